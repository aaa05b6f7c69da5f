package people

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"tertulia/chat"
	"tertulia/internal/async/longlock"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/storage"
)

// maxClients is the maximum number of usernames on one node.
const maxClients = 1024

// Persons holds the signing keys of the node's local users, one for each username.
type Persons struct {
	store    *storage.Store
	naming   longlock.Mutex                            // serializes key changes, including their commit
	Mu       sync.Mutex                                // guards the fields below
	Clients  map[string]ed25519.PrivateKey             // by username
	own      map[ordering.PersonKey]ed25519.PrivateKey // by public key
	username string                                    // name of the node's own person; "" if none was chosen
	version  int64                                     // of username; 0 if an earlier release has set the name
}

// Profile is the name and key pair of a local person.
type Profile struct {
	Name   string
	Key    ed25519.PrivateKey
	Person ordering.PersonKey
}

// GuestKey returns a guest's signing key: the key derived from seed or, if seed is zero, this node's key for
// name. A guest with a seed has the same identity on every node.
func (p *Persons) GuestKey(ctx context.Context, name string, seed [ed25519.SeedSize]byte) (ed25519.PrivateKey, error) {
	if seed == [ed25519.SeedSize]byte{} {
		return p.keyFor(ctx, name, NewClientKey)
	}
	key := ed25519.NewKeyFromSeed(seed[:])
	if _, err := p.keyFor(ctx, name, func() ed25519.PrivateKey { return key }); err != nil {
		return nil, err
	}
	p.Mu.Lock()
	defer p.Mu.Unlock()
	if len(p.own) < 2*maxClients { // beyond the limit, the guest only loses delivery ticks
		p.own[PersonKey(key)] = key
	}
	return key, nil
}

func (p *Persons) loadPersons(ctx context.Context) error {
	name, err := p.store.Get(ctx, host.SettingUsername)
	if err != nil {
		return err
	}
	p.username = string(name)
	version, err := p.store.Get(ctx, host.SettingRenamed)
	if err != nil {
		return err
	}
	p.version, _ = strconv.ParseInt(string(version), 10, 64) // an earlier release stored none
	seeds, err := p.store.Settings(ctx, host.SettingClient)
	for key, seed := range seeds {
		if len(seed) == ed25519.SeedSize {
			p.add(strings.TrimPrefix(key, host.SettingClient), ed25519.NewKeyFromSeed(seed))
		}
	}
	return err
}

func (p *Persons) add(username string, key ed25519.PrivateKey) {
	p.Clients[username], p.own[PersonKey(key)] = key, key
}

// ClientKey returns the caller's signing key for username, creating it on first use. A guest signs with its
// own key, and only the owner may use other names.
func (p *Persons) ClientKey(ctx context.Context, username string) (ed25519.PrivateKey, error) {
	switch g := chat.GuestOf(ctx); {
	case g == nil:
	case g.Kind == chat.GrantPhone && (g.Key == nil || g.Username != username):
		return nil, host.ErrPhone
	case g.Username == username:
		return g.Key, nil
	case !g.Owner:
		return nil, chat.Errorf(chat.CodeForbidden, "This attach link is for %s, not for %s.", g.Username, username).
			WithHint("Omit --username, or ask for a link for that name.")
	}
	return p.keyFor(ctx, username, NewClientKey)
}

// UsedKey returns the existing key for username. Unlike ClientKey, it never creates one.
func (p *Persons) UsedKey(ctx context.Context, username string) (ed25519.PrivateKey, bool) {
	if g := chat.GuestOf(ctx); g != nil && (g.Username == username || g.Kind == chat.GrantPhone) {
		return g.Key, g.Username == username && g.Key != nil
	}
	p.Mu.Lock()
	defer p.Mu.Unlock()
	key, ok := p.Clients[username]
	return key, ok
}

// keyFor returns the key for a local username. On first use, it calls create and persists the result.
func (p *Persons) keyFor(
	ctx context.Context,
	username string,
	create func() ed25519.PrivateKey,
) (ed25519.PrivateKey, error) {
	p.naming.Lock()
	defer p.naming.Unlock()
	p.Mu.Lock()
	k, ok := p.Clients[username]
	known := len(p.Clients)
	p.Mu.Unlock()
	if ok {
		return k, nil
	}
	if known >= maxClients {
		return nil, chat.Errorf(chat.CodeBusy, "This node has reached its limit of %d usernames.", maxClients).
			WithHint("Use an existing username, or another node.")
	}
	k = create()
	if err := p.store.Put(ctx, host.SettingClient+username, k.Seed()); err != nil {
		return nil, err
	}
	p.Mu.Lock()
	defer p.Mu.Unlock()
	p.add(username, k)
	return k, nil
}

// NewClientKey generates a random key for a new person.
func NewClientKey() ed25519.PrivateKey {
	seed := make([]byte, ed25519.SeedSize)
	rand.Read(seed)
	return ed25519.NewKeyFromSeed(seed)
}

// rename renames the node's own person, who keeps the same key. If another local user already has the new
// name, that user becomes the node's own person instead. The caller must hold p.naming.
func (p *Persons) rename(ctx context.Context, name string, version int64) error {
	p.Mu.Lock()
	old := p.username
	key, had := p.Clients[old]
	_, taken := p.Clients[name]
	p.Mu.Unlock()
	put := map[string][]byte{
		host.SettingUsername: []byte(name),
		host.SettingRenamed:  strconv.AppendInt(nil, version, 10),
	}
	if !taken {
		had = had && old != ""
		if !had {
			key = NewClientKey()
		} else {
			put[host.SettingClient+old] = nil
		}
		put[host.SettingClient+name] = key.Seed()
	}
	if err := p.store.Commit(ctx, &storage.Write{Put: put}); err != nil {
		return err
	}
	p.Mu.Lock()
	defer p.Mu.Unlock()
	p.username = name
	p.version = version
	if !taken {
		if had {
			delete(p.Clients, old)
		}
		p.add(name, key)
	}
	return nil
}

// Adopt makes an existing identity, given by name and key, the node's own person.
func (p *Persons) Adopt(ctx context.Context, name string, key ed25519.PrivateKey) error {
	p.naming.Lock()
	defer p.naming.Unlock()
	put := map[string][]byte{
		host.SettingUsername:      []byte(name),
		host.SettingRenamed:       nil,
		host.SettingClient + name: key.Seed(),
	}
	if err := p.store.Commit(ctx, &storage.Write{Put: put}); err != nil {
		return err
	}
	p.Mu.Lock()
	defer p.Mu.Unlock()
	p.username = name
	p.version = 0
	p.add(name, key)
	return nil
}

// Profile returns the node's own person, if a name was chosen and has a key.
func (p *Persons) Profile() (own Profile, ok bool) {
	p.Mu.Lock()
	defer p.Mu.Unlock()
	own.Name = p.username
	own.Key, ok = p.Clients[own.Name]
	if !ok || own.Name == "" {
		return Profile{}, false
	}
	own.Person = PersonKey(own.Key)
	return own, true
}

// Chosen returns the name of the node's own person, or "" if none was chosen.
func (p *Persons) Chosen() string {
	p.Mu.Lock()
	defer p.Mu.Unlock()
	return p.username
}

// Only returns the local username if there is exactly one, or else "".
func (p *Persons) Only() (name string) {
	p.Mu.Lock()
	defer p.Mu.Unlock()
	if len(p.Clients) == 1 {
		for name = range p.Clients {
		}
	}
	return name
}

// Names returns all local usernames, sorted.
func (p *Persons) Names() []string {
	p.Mu.Lock()
	defer p.Mu.Unlock()
	return slices.Sorted(maps.Keys(p.Clients))
}

// KeyOf returns the private key of a local person.
func (p *Persons) KeyOf(person ordering.PersonKey) (ed25519.PrivateKey, bool) {
	p.Mu.Lock()
	defer p.Mu.Unlock()
	key, ok := p.own[person]
	return key, ok
}

// PersonKey returns the public half of a person's key.
func PersonKey(key ed25519.PrivateKey) (p ordering.PersonKey) {
	copy(p[:], key.Public().(ed25519.PublicKey))
	return p
}

// ProfileOf returns the profile of the local person with the given public key.
func (p *Persons) ProfileOf(person ordering.PersonKey) (Profile, bool) {
	if own, ok := p.Profile(); ok && own.Person == person {
		return own, true
	}
	p.Mu.Lock()
	defer p.Mu.Unlock()
	for name, key := range p.Clients {
		if PersonKey(key) == person {
			return Profile{name, key, person}, true
		}
	}
	return Profile{}, false
}
