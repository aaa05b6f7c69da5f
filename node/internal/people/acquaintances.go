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

// acquaintances tracks the people seen in any room, which of them are verified, and whose names look alike.
// Other members cannot see this data.
type acquaintances struct {
	store *storage.Store

	mu       sync.RWMutex // guards the fields below
	verified map[ordering.PersonKey]bool
	people   map[ordering.PersonKey]acquaintance
	alike    map[string][]ordering.PersonKey // people grouped by the lookalike.Outline of their name
}

// acquaintance is a current or former author in some room.
type acquaintance struct {
	outline string             // lookalike.Outline of the latest name
	room    ordering.RoomID    // room in which the person was first seen
	own     bool               // this device holds the person's key
	taken   ordering.PersonKey // the earlier person with this name (see storage.Namesake)
}

func newAcquaintances(store *storage.Store) acquaintances {
	return acquaintances{
		store:    store,
		verified: make(map[ordering.PersonKey]bool),
		people:   make(map[ordering.PersonKey]acquaintance),
		alike:    make(map[string][]ordering.PersonKey),
	}
}

// Remember records a room's authors. self is the local device, used to recognize local people.
func (as *acquaintances) Remember(room ordering.RoomID, self ordering.DeviceKey, authors []storage.Author) {
	as.mu.Lock()
	defer as.mu.Unlock()
	for _, a := range authors {
		p, met := as.people[a.Person]
		if !met {
			p.room = room
		}
		p.own = p.own || a.Device == self && a.Marks&storage.AuthorAtHome != 0
		p.taken = a.Namesake.Of
		if a.Namesake.SeenMS == 0 {
			p.taken = ordering.PersonKey{}
		}
		if outline := lookalike.Outline(a.Name); outline != p.outline {
			as.alike[p.outline] = slices.DeleteFunc(as.alike[p.outline], func(k ordering.PersonKey) bool {
				return k == a.Person
			})
			as.alike[outline] = append(as.alike[outline], a.Person)
			p.outline = outline
		}
		as.people[a.Person] = p
	}
}

// seenFirstAs returns another person whom this device has seen under a name with the given outline, or the zero key. It prefers
// a local person, then a verified one. Reclaiming one's own name from an imitator does not count.
func (as *acquaintances) seenFirstAs(person ordering.PersonKey, outline string, together ordering.RoomID) (of ordering.PersonKey) {
	as.mu.RLock()
	defer as.mu.RUnlock()
	if outline == "" { // names made only of symbols are not compared
		return of
	}
	if p, met := as.people[person]; met && p.outline == outline {
		return p.taken // already checked in another room or on another device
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

// Namesake reports whether a known or verified person has this name or a lookalike. It is used to warn that a
// newcomer with the name may be somebody else.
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

// WarningOf returns the impersonation warning for an author's current or former name, or "".
func (as *acquaintances) WarningOf(ctx context.Context, a storage.Author) chat.Namesake {
	as.mu.RLock()
	defer as.mu.RUnlock()
	switch {
	case a.Namesake.Of == (ordering.PersonKey{}), as.verified[a.Person] && host.IsOwner(ctx):
		return ""
	case as.people[a.Namesake.Of].own:
		return chat.NamesakeOwn
	case as.verified[a.Namesake.Of] && host.IsOwner(ctx):
		return chat.NamesakeVerified
	}
	return chat.NamesakeKnown
}

// CurrentWarningOf returns the impersonation warning for a person's current name, regardless of room, or "".
func (as *acquaintances) CurrentWarningOf(ctx context.Context, p ordering.PersonKey) chat.Namesake {
	as.mu.RLock()
	taken := as.people[p].taken
	as.mu.RUnlock()
	return as.WarningOf(ctx, storage.Author{Person: p, Namesake: storage.Namesake{Of: taken}})
}

func (as *acquaintances) loadAcquaintances(ctx context.Context) error {
	marks, err := as.store.Settings(ctx, host.SettingVerified)
	for key := range marks {
		personHex := strings.TrimPrefix(key, host.SettingVerified)
		if b, err := hex.DecodeString(personHex); err == nil && len(b) == len(ordering.PersonKey{}) {
			as.verified[ordering.PersonKey(b)] = true
		}
	}
	return err
}

// IsVerified reports whether the user has compared verification codes with person. It returns false for
// callers without access to the owner's private data.
func (as *acquaintances) IsVerified(ctx context.Context, person ordering.PersonKey) bool {
	as.mu.RLock()
	defer as.mu.RUnlock()
	return as.verified[person] && host.IsOwner(ctx)
}

func (as *acquaintances) AllVerified() []ordering.PersonKey {
	as.mu.RLock()
	defer as.mu.RUnlock()
	return slices.Collect(maps.Keys(as.verified))
}

// Verify sets or clears a person's verified mark and persists it.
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
