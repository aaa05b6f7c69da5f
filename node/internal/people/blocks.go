package people

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"maps"
	"slices"
	"strconv"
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
	// elsewhereAt has the time, in Unix milliseconds, of each block that this device has taken over from a linked one.
	elsewhereAt map[ordering.PersonKey]int64
}

func (b *blocks) load(ctx context.Context) error {
	b.names = make(map[ordering.PersonKey]string)
	b.elsewhereAt = make(map[ordering.PersonKey]int64)
	kept, err := b.store.Settings(ctx, host.SettingBlocked)
	times, timesErr := b.store.Settings(ctx, host.SettingBlockedAt)
	for setting, name := range kept {
		personHex := strings.TrimPrefix(setting, host.SettingBlocked)
		if key, _ := hex.DecodeString(personHex); len(key) == len(ordering.PersonKey{}) {
			p := ordering.PersonKey(key)
			b.names[p] = string(name)
			b.elsewhereAt[p], _ = strconv.ParseInt(string(times[host.SettingBlockedAt+personHex]), 10, 64) // 0 if absent
		}
	}
	return errors.Join(err, timesErr)
}

func (b *blocks) Has(p ordering.PersonKey) bool {
	b.mu.RLock()
	defer b.mu.RUnlock()
	return b.names[p] != ""
}

// MadeElsewhereBefore reports whether a linked device had blocked p by the time atMS. This device may have taken p's direct
// messages until it learned of that.
func (b *blocks) MadeElsewhereBefore(p ordering.PersonKey, atMS int64) bool {
	b.mu.RLock()
	defer b.mu.RUnlock()
	return b.elsewhereAt[p] != 0 && b.elsewhereAt[p] < atMS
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

// Set blocks p and lists them under name. An empty name unblocks p. elsewhereAtMS is when a linked device made the block,
// or 0 if this device made it. A person who is blocked already keeps the earlier time.
func (b *blocks) Set(ctx context.Context, p ordering.PersonKey, name string, elsewhereAtMS int64) error {
	b.mu.RLock()
	if b.names[p] != "" {
		elsewhereAtMS = b.elsewhereAt[p]
	}
	b.mu.RUnlock()
	personHex := hex.EncodeToString(p[:])
	nameSetting, timeSetting := host.SettingBlocked+personHex, host.SettingBlockedAt+personHex
	put := map[string][]byte{nameSetting: nil, timeSetting: nil}
	if name != "" {
		put[nameSetting] = []byte(name)
		put[timeSetting] = strconv.AppendInt(nil, elsewhereAtMS, 10)
	}
	if err := b.store.Commit(ctx, &storage.Write{Put: put}); err != nil {
		return err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.names[p], b.elsewhereAt[p] = name, elsewhereAtMS
	if name == "" {
		delete(b.names, p)
		delete(b.elsewhereAt, p)
	}
	return nil
}
