// Package datakey keeps the key that encrypts a data directory. The file key.json
// in the directory has that key, sealed with a secret, and says where the secret
// is: in the system's keyring, in the file itself, or known to a person as a
// passphrase. Where it is can change; the key never does.
package datakey

import (
	"bytes"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"github.com/natefinch/atomic"
	"golang.org/x/crypto/chacha20poly1305"

	"tertulia/chat"
	"tertulia/internal/file/bounded"
)

// Key encrypts the files of a data directory.
type Key [chacha20poly1305.KeySize]byte

// Overhead is by how many bytes a sealed text is longer than the text.
const Overhead = chacha20poly1305.NonceSizeX + chacha20poly1305.Overhead

// Seal encrypts text.
func (k Key) Seal(text []byte) []byte { return k.AppendSealed(nil, text) }

// AppendSealed appends what Seal returns.
func (k Key) AppendSealed(to, text []byte) []byte {
	at := len(to)
	to = slices.Grow(to, len(text)+Overhead)[:at+chacha20poly1305.NonceSizeX]
	nonce := to[at:]
	rand.Read(nonce)
	aead, err := chacha20poly1305.NewX(k[:])
	if err != nil {
		panic(err) // of the key's length alone
	}
	return aead.Seal(to, nonce, text, nil)
}

// Open decrypts what Seal returned. It fails when another key sealed it, or when
// it was changed since.
func (k Key) Open(sealed []byte) ([]byte, error) {
	if len(sealed) < Overhead {
		return nil, errors.New("datakey: sealed text is too short")
	}
	aead, err := chacha20poly1305.NewX(k[:])
	if err != nil {
		panic(err) // of the key's length alone
	}
	nonce := sealed[:chacha20poly1305.NonceSizeX]
	return aead.Open(nil, nonce, sealed[len(nonce):], nil)
}

// Database returns the key of the database in hex.
func (k Key) Database() string {
	sub, err := hkdf.Key(sha256.New, k[:], nil, "tertulia database v1", len(k))
	if err != nil {
		panic(err) // of the length alone
	}
	return hex.EncodeToString(sub)
}

// Place is where the secret is that opens the key.
type Place string

// The places.
const (
	InKeyring  Place = "keyring"
	InFile     Place = "file" // key.json itself
	Passphrase Place = "passphrase"
)

// FileName is the file in a data directory that has its key.
const FileName = "key.json"

const (
	version  = 1
	saltSize = 16
)

// slot is what key.json says.
type slot struct {
	Version int    `json:"version"`
	Place   Place  `json:"secret_in"`
	Salt    []byte `json:"salt"`             // of the passphrase; names the secret in the keyring
	Secret  []byte `json:"secret,omitempty"` // InFile alone
	Key     []byte `json:"sealed_key"`

	// Retyped is the key sealed with the text of a passphrase, if Key is sealed with the bytes of its file.
	Retyped []byte `json:"sealed_key_retyped,omitempty"`
}

// Access is what there is to open a key with.
type Access struct {
	Keyring    bool   // the system may have a keyring
	Passphrase string // as typed, or the bytes of its file; "": none
	ReadOnly   bool   // Open does not change a key file that is there
}

// Where returns where the secret to the data in dir is, "" when there is no key yet.
func Where(dir string) (Place, error) {
	s, err := read(dir)
	return s.Place, err
}

// Open returns the key to the data in dir. Where there is none yet it makes one if
// fresh is set: there is no data that another key encrypts. A passphrase that is
// given is needed from then on. The error is a chat.Error that says what to do.
func (a Access) Open(dir string, fresh bool) (Key, error) {
	s, err := read(dir)
	if err != nil {
		return Key{}, err
	}
	if s.Place == "" {
		if !fresh {
			return Key{}, chat.Errorf(chat.CodeDisk, "The key to the data in %s is missing.", dir).
				WithHint("Restore the file %s from a backup. Nobody can read the data without it; another directory begins anew.", FileName)
		}
		var k Key
		rand.Read(k[:])
		return k, a.keep(dir, k)
	}
	if s.Place == Passphrase {
		return a.openByPassphrase(dir, s)
	}
	secret, err := a.secret(dir, s)
	if err != nil {
		return Key{}, err
	}
	k, ok := secret.openKey(s.Key)
	if !ok {
		return Key{}, wrongSecret(dir, s.Place)
	}
	if a.Passphrase != "" && !a.ReadOnly {
		return k, a.keep(dir, k)
	}
	return k, nil
}

// openKey returns the key that k has sealed.
func (k Key) openKey(sealed []byte) (Key, bool) {
	b, err := k.Open(sealed)
	if err != nil || len(b) != len(Key{}) {
		return Key{}, false
	}
	return Key(b), true
}

// SetPassphrase has the key to the data in dir need another passphrase from now
// on, or none if next is "".
func (a Access) SetPassphrase(dir, next string) error {
	k, err := a.Open(dir, false)
	if err != nil {
		return err
	}
	if a.Passphrase = next; strings.TrimSpace(next) == "" {
		a.Passphrase = ""
	}
	return a.keep(dir, k)
}

// keep seals k with a new secret and puts that where a says. What was in the
// keyring stays there: a backup may need it.
func (a Access) keep(dir string, k Key) error {
	s := slot{Version: version, Salt: make([]byte, saltSize)}
	rand.Read(s.Salt)
	var secret Key
	rand.Read(secret[:])
	switch {
	case a.Passphrase != "":
		if err := CheckPassphrase(a.Passphrase); err != nil {
			return err
		}
		s.Place, secret = Passphrase, derive(Typed(a.Passphrase), s.Salt)
	case a.Keyring && putInKeyring(s.Salt, secret) == nil:
		s.Place = InKeyring
	default:
		s.Place, s.Secret = InFile, secret[:]
	}
	s.Key = secret.Seal(k[:])
	return s.write(dir)
}

func (s slot) write(dir string) error {
	name := filepath.Join(dir, FileName)
	if err := atomic.WriteFile(name, bytes.NewReader(s.text())); err != nil {
		return chat.Errorf(chat.CodeDisk, "%s cannot be written.", name).WithCause(err).
			WithHint("Look at the space on the disk, and at who may write there.")
	}
	return nil
}

// text returns key.json.
func (s slot) text() []byte {
	text, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		panic(err) // there is nothing in it that JSON does not have
	}
	return append(text, '\n')
}

// Portable returns a key.json with which the data opens on every computer, for
// everybody.
func (k Key) Portable() []byte {
	var secret Key
	rand.Read(secret[:])
	return slot{Version: version, Place: InFile, Secret: secret[:], Key: secret.Seal(k[:])}.text()
}

// secret fetches what opens the key of s.
func (a Access) secret(dir string, s slot) (Key, error) {
	switch s.Place {
	case InFile:
		if len(s.Secret) == len(Key{}) {
			return Key(s.Secret), nil
		}
	case InKeyring:
		return a.fromKeyring(dir, s.Salt)
	case Passphrase: // it may have several spellings
	}
	return Key{}, wrongSecret(dir, s.Place)
}

func wrongSecret(dir string, p Place) error {
	if p == InKeyring {
		return keyringFailed(dir, errors.New("datakey: the keyring has another secret"))
	}
	return chat.Errorf(chat.CodeDisk, "%s is damaged.", filepath.Join(dir, FileName)).
		WithHint("Restore the file from a backup. Nobody can read the data without it.")
}

// Foreign is the error when the key in dir opens nothing there.
func Foreign(dir string) error {
	return chat.Errorf(chat.CodeDisk, "%s does not belong to the data beside it.", filepath.Join(dir, FileName)).
		WithHint("Restore the %s that was saved with this data. Do not delete the data: that key opens it.", FileName)
}

// read returns the zero slot when there is no file.
func read(dir string) (slot, error) {
	name := filepath.Join(dir, FileName)
	text, err := bounded.ReadFile(name, bounded.SmallFile)
	if errors.Is(err, fs.ErrNotExist) {
		return slot{}, nil
	}
	if err != nil {
		return slot{}, chat.Errorf(chat.CodeDisk, "%s cannot be read.", name).WithCause(err).WithHint("Run this as the user to whom the data belongs.")
	}
	var s slot
	if err := json.Unmarshal(text, &s); err != nil || s.Place == "" {
		return slot{}, wrongSecret(dir, InFile)
	}
	if s.Version > version {
		return slot{}, chat.Errorf(chat.CodeInvalid, "%s was written by a newer Tertulia.", name).WithHint("Update Tertulia.")
	}
	return s, nil
}
