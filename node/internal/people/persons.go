package people

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"maps"
	"slices"
	"strings"
	"sync"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/storage"
)

// maxClients is how many usernames one profile has.
const maxClients = 1024

// Persons are the people of this profile. Each name that somebody wrote under here has a key.
type Persons struct {
	store    *storage.Store
	naming   sync.Mutex                                // held while a key is made, across its commit
	Mu       sync.Mutex                                // guards what follows
	Clients  map[string]ed25519.PrivateKey             // by username
	own      map[ordering.PersonKey]ed25519.PrivateKey // the same
	username string                                    // of the window's person; "": none was chosen
}

// Profile is the person of this node's window.
type Profile struct {
	Name   string
	Key    ed25519.PrivateKey
	Person ordering.PersonKey
}

// GuestKey returns the key with which a guest acts: its own or, if it has none, that of its
// name here. So a person who comes by several nodes is the same at all of them.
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
	if len(p.own) < 2*maxClients { // else only the ticks of its messages are missing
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

// ClientKey returns the key with which a call signs under a name. A guest has its own.
func (p *Persons) ClientKey(ctx context.Context, username string) (ed25519.PrivateKey, error) {
	switch g := chat.GuestOf(ctx); {
	case g == nil:
	case g.Kind == chat.GrantPhone && (g.Key == nil || g.Username != username):
		return nil, host.ErrPhone
	case g.Username == username:
		return g.Key, nil
	case !g.Owner:
		return nil, chat.Errorf(chat.CodeForbidden, "This attach link is for %s, not for %s.", g.Username, username).
			WithHint("Leave out --username, or ask for a link for that name.")
	}
	return p.keyFor(ctx, username, NewClientKey)
}

// UsedKey returns the key of a name, if somebody has used the name here.
func (p *Persons) UsedKey(ctx context.Context, username string) (ed25519.PrivateKey, bool) {
	if g := chat.GuestOf(ctx); g != nil && (g.Username == username || g.Kind == chat.GrantPhone) {
		return g.Key, g.Username == username && g.Key != nil
	}
	p.Mu.Lock()
	defer p.Mu.Unlock()
	key, ok := p.Clients[username]
	return key, ok
}

// keyFor returns the key of a name of this profile. At its first use, create makes it.
func (p *Persons) keyFor(ctx context.Context, username string, create func() ed25519.PrivateKey) (ed25519.PrivateKey, error) {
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
		return nil, chat.Errorf(chat.CodeBusy, "This node knows %d names already.", maxClients).
			WithHint("Use one of them, or another node.")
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

// NewClientKey draws the key of a new person.
func NewClientKey() ed25519.PrivateKey {
	seed := make([]byte, ed25519.SeedSize)
	rand.Read(seed)
	return ed25519.NewKeyFromSeed(seed)
}

// Rename gives this profile's person another name. The key goes with it, unless
// somebody writes under the new name here already: then the profile is that person's.
func (p *Persons) Rename(ctx context.Context, name string) error {
	p.naming.Lock()
	defer p.naming.Unlock()
	p.Mu.Lock()
	old := p.username
	key, had := p.Clients[old]
	_, taken := p.Clients[name]
	p.Mu.Unlock()
	put := map[string][]byte{host.SettingUsername: []byte(name)}
	if !taken {
		if had = had && old != ""; !had {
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
	if !taken {
		if had {
			delete(p.Clients, old)
		}
		p.add(name, key)
	}
	return nil
}

// Adopt makes this profile that of a person who has a key already.
func (p *Persons) Adopt(ctx context.Context, name string, key ed25519.PrivateKey) error {
	p.naming.Lock()
	defer p.naming.Unlock()
	if err := p.store.Commit(ctx, &storage.Write{Put: map[string][]byte{host.SettingUsername: []byte(name), host.SettingClient + name: key.Seed()}}); err != nil {
		return err
	}
	p.Mu.Lock()
	defer p.Mu.Unlock()
	p.username = name
	p.add(name, key)
	return nil
}

// Profile returns the window's person, if one was chosen and has a key.
func (p *Persons) Profile() (own Profile, ok bool) {
	p.Mu.Lock()
	defer p.Mu.Unlock()
	own.Name = p.username
	if own.Key, ok = p.Clients[own.Name]; !ok || own.Name == "" {
		return Profile{}, false
	}
	own.Person = PersonKey(own.Key)
	return own, true
}

// Chosen returns the name of the window's person, "" while none was chosen.
func (p *Persons) Chosen() string {
	p.Mu.Lock()
	defer p.Mu.Unlock()
	return p.username
}

// Only returns the name of the only person of this profile; "" if there are several, or none.
func (p *Persons) Only() (name string) {
	p.Mu.Lock()
	defer p.Mu.Unlock()
	if len(p.Clients) == 1 {
		for name = range p.Clients {
		}
	}
	return name
}

// Names returns those under which people have written here.
func (p *Persons) Names() []string {
	p.Mu.Lock()
	defer p.Mu.Unlock()
	return slices.Sorted(maps.Keys(p.Clients))
}

// KeyOf returns the key of a person of this profile.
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

// ProfileOf returns a person of this node.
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
