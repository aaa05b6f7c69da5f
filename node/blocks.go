package node

import (
	"cmp"
	"context"
	"encoding/hex"
	"maps"
	"slices"
	"strings"
	"sync"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
)

// blocks are the people from whom the person here does not want to hear. Nobody else is told.
type blocks struct {
	mu    sync.RWMutex
	names map[ordering.PersonKey]string
}

func (b *blocks) load(ctx context.Context, store *storage.Store) error {
	b.names = make(map[ordering.PersonKey]string)
	kept, err := store.Settings(ctx, settingBlocked)
	for setting, name := range kept {
		if key, _ := hex.DecodeString(strings.TrimPrefix(setting, settingBlocked)); len(key) == len(ordering.PersonKey{}) {
			b.names[ordering.PersonKey(key)] = string(name)
		}
	}
	return err
}

func (b *blocks) has(p ordering.PersonKey) bool {
	b.mu.RLock()
	defer b.mu.RUnlock()
	return b.names[p] != ""
}

func (b *blocks) all() map[ordering.PersonKey]string {
	b.mu.RLock()
	defer b.mu.RUnlock()
	return maps.Clone(b.names)
}

// hides is has for a call: guests read everybody.
func (b *blocks) hides(ctx context.Context, p ordering.PersonKey) bool {
	return b.has(p) && mayKnow(ctx)
}

// list returns those who are blocked, by name, to a call that may know.
func (b *blocks) list(ctx context.Context) (people []chat.Person) {
	if !mayKnow(ctx) {
		return nil
	}
	b.mu.RLock()
	defer b.mu.RUnlock()
	for key, name := range b.names {
		p := personOf(key, name)
		p.Blocked = true
		people = append(people, p)
	}
	slices.SortFunc(people, func(a, b chat.Person) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) })
	return people
}

// called returns those who are blocked and have an id or else a name. They may be in no room any more.
func (b *blocks) called(ref string) (keys []ordering.PersonKey) {
	b.mu.RLock()
	defer b.mu.RUnlock()
	for key, name := range b.names {
		if personOf(key, name).ID == ref {
			return []ordering.PersonKey{key}
		}
		if name == ref {
			keys = append(keys, key)
		}
	}
	return keys
}

// SetBlocked blocks a person of a room, or of any if room is "", or ends that.
func (n *Node) SetBlocked(ctx context.Context, room, person string, blocked bool) error {
	if keys := n.blocks.called(person); !blocked && len(keys) == 1 {
		return n.block(ctx, keys[0], "")
	}
	c, err := n.contactCalled(ctx, room, person)
	if err != nil {
		return err
	}
	if _, own := n.keyOf(c.key); !blocked {
		c.name = ""
	} else if own {
		return chat.Errorf(chat.CodeInvalid, "%s writes on this node.", c.name).WithHint("Name somebody else.")
	}
	return n.block(ctx, c.key, c.name)
}

// block blocks a person, who is listed under a name. Without a name it ends that.
func (n *Node) block(ctx context.Context, p ordering.PersonKey, name string) error {
	var kept []byte
	if name != "" {
		kept = []byte(name)
	}
	if err := n.store.Put(ctx, settingBlocked+hex.EncodeToString(p[:]), kept); err != nil {
		return err
	}
	n.blocks.mu.Lock()
	if n.blocks.names[p] = name; name == "" {
		delete(n.blocks.names, p)
	}
	n.blocks.mu.Unlock()
	defer n.membersChanged()
	return n.showPeopleAnew(ctx)
}
