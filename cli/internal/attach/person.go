package attach

import (
	"bytes"
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"github.com/natefinch/atomic"

	"tertulia/chat"
	"tertulia/internal/file/bounded"
	"tertulia/node/invite"
	"tertulia/p2p"
)

// person is the identity of the client's user. It uses the same key on all nodes, so that a resubmitted
// message is recognised as a duplicate.
type person struct {
	dir      string
	accounts []string // one [accountOf] key per attach link

	mu  sync.Mutex
	key personSeed
}

// personSeed is the seed of the user's signing key. It is zero until the first node assigns it.
type personSeed [ed25519.SeedSize]byte

const personsFile = "persons.json" // maps [accountOf] keys to hex seeds

// accountOf returns the key under which a link's seed is stored: the node's peer id and the username.
func accountOf(link invite.Attach) string {
	return p2p.PeerIDOf(link.Node.Device) + " " + link.Username
}

func (p *person) read() (map[string]string, error) {
	known := make(map[string]string)
	text, err := bounded.ReadFile(filepath.Join(p.dir, personsFile), bounded.SmallFile)
	if errors.Is(err, fs.ErrNotExist) {
		return known, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &known)
	}
	if err != nil {
		return nil, chat.Errorf(chat.CodeDisk, "The keys in %s cannot be read.", filepath.Join(p.dir, personsFile)).
			WithCause(err).
			WithHint("Delete that file to continue with a new identity.")
	}
	return known, nil
}

// load restores the key that was stored for any of the links.
func (p *person) load() error {
	known, err := p.read()
	for _, place := range p.accounts {
		if seed, _ := hex.DecodeString(known[place]); len(seed) == len(p.key) {
			p.key = personSeed(seed)
			break
		}
	}
	return err
}

func (p *person) seed() personSeed {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.key
}

// keep stores the key that a node assigned to the user. It returns false if the client already has a
// different key, because another node responded first.
func (p *person) keep(place string, key personSeed) (same bool, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.key != (personSeed{}) && p.key != key {
		return false, nil
	}
	known, err := p.read()
	text := hex.EncodeToString(key[:])
	if err != nil || known[place] == text {
		p.key = key
		return err == nil, err
	}
	known[place] = text
	if err := p.write(known); err != nil {
		return false, chat.Errorf(chat.CodeDisk, "The key for the attach link cannot be saved in %s.", p.dir).
			WithCause(err)
	}
	p.key = key
	return true, nil
}

func (p *person) write(known map[string]string) error {
	text, err := json.Marshal(known)
	if err != nil {
		return err
	}
	name := filepath.Join(p.dir, personsFile)
	return errors.Join(os.MkdirAll(p.dir, 0o700), atomic.WriteFile(name, bytes.NewReader(text)))
}

// id returns the SenderID of the person.
func (p *person) id() string {
	seed := p.seed()
	return hex.EncodeToString(ed25519.NewKeyFromSeed(seed[:]).Public().(ed25519.PublicKey)[:8])
}
