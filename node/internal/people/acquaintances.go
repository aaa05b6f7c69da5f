package people

import (
	"context"
	"encoding/hex"
	"maps"
	"slices"
	"strings"
	"sync"

	"tertulia/chat"
	"tertulia/chat/lookalike"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/storage"
)

// acquaintances are what the person of this node knows of others. Nobody else is told.
type acquaintances struct {
	store *storage.Store

	mu       sync.RWMutex // guards what follows
	verified map[ordering.PersonKey]bool
	people   map[ordering.PersonKey]acquaintance
	alike    map[string][]ordering.PersonKey // those whose names look alike, by lookalike.Outline
}

// acquaintance is somebody who writes in a room, or did.
type acquaintance struct {
	outline string             // of the newest name
	room    ordering.RoomID    // where this node met the person first
	own     bool               // the person writes on this device itself
	taken   ordering.PersonKey // whose name it is, as of storage.Namesake
}

func newAcquaintances(store *storage.Store) acquaintances {
	return acquaintances{
		store: store, verified: make(map[ordering.PersonKey]bool),
		people: make(map[ordering.PersonKey]acquaintance), alike: make(map[string][]ordering.PersonKey),
	}
}

// Remember notes who writes in a room, and whether on the device itself.
func (as *acquaintances) Remember(room ordering.RoomID, self ordering.DeviceKey, authors []storage.Author) {
	as.mu.Lock()
	defer as.mu.Unlock()
	for _, a := range authors {
		p, met := as.people[a.Person]
		if !met {
			p.room = room
		}
		p.own = p.own || a.Device == self && a.Marks&storage.AuthorAtHome != 0
		if p.taken = a.Namesake.Of; a.Namesake.SeenMS == 0 {
			p.taken = ordering.PersonKey{}
		}
		if outline := lookalike.Outline(a.Name); outline != p.outline {
			as.alike[p.outline] = slices.DeleteFunc(as.alike[p.outline], func(k ordering.PersonKey) bool { return k == a.Person })
			as.alike[outline] = append(as.alike[outline], a.Person)
			p.outline = outline
		}
		as.people[a.Person] = p
	}
}

// NamesakeOf returns whose name a person takes: that of somebody whom this node knew before, by
// another key. A person of this node comes first, but only if the other came later.
// Those who were met first in the room together came with the person. Somebody may take back a
// name that was taken from them.
func (as *acquaintances) NamesakeOf(person ordering.PersonKey, name string, together ordering.RoomID) (of ordering.PersonKey) {
	as.mu.RLock()
	defer as.mu.RUnlock()
	outline := lookalike.Outline(name)
	if outline == "" { // nothing but signs, which differ
		return of
	}
	if p, met := as.people[person]; met && p.outline == outline {
		return p.taken // in another room, or at another device
	}
	for _, other := range as.alike[outline] {
		switch o := as.people[other]; {
		case o.own && together != ordering.RoomID{}:
			return ordering.PersonKey{}
		case o.own:
			return other
		case o.room == together, o.taken == person:
		case of == (ordering.PersonKey{}) || as.verified[other] && !as.verified[of]:
			of = other
		}
	}
	return of
}

// Namesake says whether this node knows somebody by a name, or one that looks like it. Whoever asks to
// join under it may be another person.
func (as *acquaintances) Namesake(name string) (known chat.Namesake) {
	as.mu.RLock()
	defer as.mu.RUnlock()
	outline := lookalike.Outline(name)
	if outline == "" {
		return ""
	}
	for _, p := range as.alike[outline] {
		if as.verified[p] {
			return chat.NamesakeVerified
		}
		known = chat.NamesakeKnown
	}
	return known
}

// WarningOf says what people are to know of the name that an author has, or had once.
func (as *acquaintances) WarningOf(ctx context.Context, a storage.Author) chat.Namesake {
	as.mu.RLock()
	defer as.mu.RUnlock()
	switch {
	case a.Namesake.Of == (ordering.PersonKey{}), as.verified[a.Person] && host.MayKnow(ctx):
		return ""
	case as.people[a.Namesake.Of].own:
		return chat.NamesakeOwn
	case as.verified[a.Namesake.Of] && host.MayKnow(ctx):
		return chat.NamesakeVerified
	}
	return chat.NamesakeKnown
}

// DoubtOf says what people are to know of the name that a person has now, in whichever room.
func (as *acquaintances) DoubtOf(ctx context.Context, p ordering.PersonKey) chat.Namesake {
	as.mu.RLock()
	taken := as.people[p].taken
	as.mu.RUnlock()
	return as.WarningOf(ctx, storage.Author{Person: p, Namesake: storage.Namesake{Of: taken}})
}

func (as *acquaintances) loadAcquaintances(ctx context.Context) error {
	marks, err := as.store.Settings(ctx, host.SettingVerified)
	for key := range marks {
		var person ordering.PersonKey
		if b, err := hex.DecodeString(strings.TrimPrefix(key, host.SettingVerified)); err == nil && len(b) == len(person) {
			as.verified[ordering.PersonKey(b)] = true
		}
	}
	return err
}

// IsVerified reports whether the codes of a person and the one here were compared, to those who
// may know.
func (as *acquaintances) IsVerified(ctx context.Context, person ordering.PersonKey) bool {
	as.mu.RLock()
	defer as.mu.RUnlock()
	return as.verified[person] && host.MayKnow(ctx)
}

func (as *acquaintances) AllVerified() []ordering.PersonKey {
	as.mu.RLock()
	defer as.mu.RUnlock()
	return slices.Collect(maps.Keys(as.verified))
}

// Verify marks a person as verified, or takes the mark back.
func (as *acquaintances) Verify(ctx context.Context, person ordering.PersonKey, verified bool) error {
	var mark []byte
	if verified {
		mark = []byte{1}
	}
	if err := as.store.Put(ctx, host.SettingVerified+hex.EncodeToString(person[:]), mark); err != nil {
		return err
	}
	as.mu.Lock()
	defer as.mu.Unlock()
	if verified {
		as.verified[person] = true
	} else {
		delete(as.verified, person)
	}
	return nil
}
