package people

import (
	"cmp"
	"context"
	"encoding/hex"
	"maps"
	"slices"
	"strings"
	"sync"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/storage"
)

// blocks is the user's list of blocked people. Other members cannot see it.
type blocks struct {
	store *storage.Store

	mu    sync.RWMutex
	names map[ordering.PersonKey]string
}

func (b *blocks) load(ctx context.Context) error {
	b.names = make(map[ordering.PersonKey]string)
	kept, err := b.store.Settings(ctx, host.SettingBlocked)
	for setting, name := range kept {
		personHex := strings.TrimPrefix(setting, host.SettingBlocked)
		if key, _ := hex.DecodeString(personHex); len(key) == len(ordering.PersonKey{}) {
			b.names[ordering.PersonKey(key)] = string(name)
		}
	}
	return err
}

func (b *blocks) Has(p ordering.PersonKey) bool {
	b.mu.RLock()
	defer b.mu.RUnlock()
	return b.names[p] != ""
}

func (b *blocks) All() map[ordering.PersonKey]string {
	b.mu.RLock()
	defer b.mu.RUnlock()
	return maps.Clone(b.names)
}

// Hides reports whether p's messages are hidden from the caller. Blocks do not apply to guests.
func (b *blocks) Hides(ctx context.Context, p ordering.PersonKey) bool {
	return b.Has(p) && host.IsOwner(ctx)
}

// List returns the blocked people sorted by name, or nil if the caller may not see the owner's private data.
func (b *blocks) List(ctx context.Context) (people []chat.Person) {
	if !host.IsOwner(ctx) {
		return nil
	}
	b.mu.RLock()
	defer b.mu.RUnlock()
	for key, name := range b.names {
		p := PersonOf(key, name)
		p.Blocked = true
		people = append(people, p)
	}
	slices.SortFunc(people, func(a, b chat.Person) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return people
}

// Lookup returns the blocked person whose id is ref, or else all whose name is ref. They need not be in any
// room.
func (b *blocks) Lookup(ref string) (keys []ordering.PersonKey) {
	b.mu.RLock()
	defer b.mu.RUnlock()
	for key, name := range b.names {
		if PersonOf(key, name).ID == ref {
			return []ordering.PersonKey{key}
		}
		if name == ref {
			keys = append(keys, key)
		}
	}
	return keys
}

// Set blocks p and lists them under name. An empty name unblocks p.
func (b *blocks) Set(ctx context.Context, p ordering.PersonKey, name string) error {
	var kept []byte
	if name != "" {
		kept = []byte(name)
	}
	if err := b.store.Put(ctx, host.SettingBlocked+hex.EncodeToString(p[:]), kept); err != nil {
		return err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.names[p] = name
	if name == "" {
		delete(b.names, p)
	}
	return nil
}
