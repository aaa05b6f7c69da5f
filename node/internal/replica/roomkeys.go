package replica

import (
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomkey"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p/wire"
)

// A room's keys: which one seals, which are asked for, when a new one is due.

// Limits and waits of a room's keys.
const (
	KeysEvery   = 5 * time.Second // between asking members for a room key, doubling
	keysRarely  = 10 * time.Minute
	maxWanted   = 1024 // room keys asked for
	rekeyFirst  = 500 * time.Millisecond
	rekeyStep   = 2 * time.Second // more for each member that ranks before us
	reopenBatch = 256             // entries made readable in one commit
)

// keys knows which room key seals.
type keys struct {
	*shared
	Ring    roomkey.Ring
	Grants  []KeyGrant
	gone    ordering.Key // of the last entry by which somebody left or was removed
	RekeyAt time.Time    // when to write a new room key unless somebody else did
	named   [3]int       // how many facts, grants and keys there were when every member was last named for every key (M2)
}

// KeyGrant says that an entry at a place handed out a room key.
type KeyGrant struct {
	At ordering.Key
	ID ordering.KeyID
	To []ordering.DeviceKey
}

// take notes a durable entry that hands out a key, or by which somebody goes who holds them.
func (ks *keys) take(e *ordering.Entry, g *dag.Graph) {
	_, removes := e.Removes()
	removes = removes && (e.Kind != ordering.LineDecision || g.Decided(e.Ref()))
	if (e.Kind == ordering.KindLeave || removes) && e.Key().Compare(ks.gone) > 0 {
		ks.gone = e.Key()
	}
	if e.Kind != ordering.KindKey {
		return
	}
	granted, err := ordering.DecodeKeyGrant(e.Body)
	if err != nil {
		return
	}
	grant := KeyGrant{At: e.Key(), ID: granted.ID}
	for _, k := range granted.Keys {
		grant.To = append(grant.To, k.Device)
	}
	ks.Grants = append(ks.Grants, grant)
	slices.SortFunc(ks.Grants, func(a, b KeyGrant) int { return a.At.Compare(b.At) })
}

// safe yields the grants of members whose keys only members hold, the first in the predicted
// order first.
func (ks *keys) safe(yield func(KeyGrant) bool) {
	for _, g := range ks.Grants {
		if !ks.leaked(g) && ks.core.Graph().IsMember(g.At.Origin.Device) && !yield(g) {
			return
		}
	}
}

// Current returns the room key that seals: the first one that is here and that only members hold. A
// later one has no use, and nobody can tell whether its author gave it to all members. Without a key,
// it is time for rekey.
func (ks *keys) Current() (ordering.RoomKey, bool) {
	if k, ok := ks.Ring.First(); ok && !ks.somebodyWent() {
		return k, true
	}
	for g := range ks.safe {
		if k, ok := ks.Ring.Get(g.ID); ok {
			return k, true
		}
	}
	return ordering.RoomKey{}, false
}

// leaked reports whether somebody who is no member may hold a key: it was handed out before
// they went, or to them beside it.
func (ks *keys) leaked(g KeyGrant) bool {
	return g.At.Compare(ks.gone) < 0 || slices.ContainsFunc(g.To, func(d ordering.DeviceKey) bool { return !ks.core.Graph().IsMember(d) })
}

// somebodyWent reports whether a device that was a member is none. It holds the room's first key.
func (ks *keys) somebodyWent() bool {
	return slices.ContainsFunc(ks.core.Graph().Known(), func(m dag.Member) bool { return m.Former })
}

// Newest returns the keys that a joiner is told at once, the room's first and
// the newest; it asks for others when it meets them.
func (ks *keys) Newest() []ordering.RoomKey {
	var keys []ordering.RoomKey
	told := make(map[ordering.RoomKey]bool)
	tell := func(k ordering.RoomKey) {
		if !told[k] && len(keys) < wire.MaxRoomKeys {
			told[k] = true
			keys = append(keys, k)
		}
	}
	if k, ok := ks.Ring.First(); ok {
		tell(k)
	}
	for _, g := range slices.Backward(ks.Grants) {
		if k, ok := ks.Ring.Get(g.ID); ok {
			tell(k)
		}
	}
	return keys
}

// owed reports whether somebody who is no member may hold every room key.
func (ks *keys) owed() bool {
	for range ks.safe {
		return false
	}
	return ks.somebodyWent()
}

// plan sets the time at which this member writes a new room key or repeats a grant, if that is
// due: the first of those connected soon, the others in turn in case it does not.
func (ks *keys) plan() {
	if !ks.isMember() || ks.meta.State != string(chat.Joined) || !ks.owed() && len(ks.ungranted()) == 0 {
		ks.RekeyAt = time.Time{}
		return
	}
	if !ks.RekeyAt.IsZero() {
		return
	}
	rank := 0
	for _, d := range ks.core.Connected() {
		if ks.core.Graph().IsMember(d) && string(d[:]) < string(ks.Host.Device[:]) {
			rank++
		}
	}
	ks.RekeyAt = time.Now().Add(rekeyFirst + time.Duration(rank)*rekeyStep)
}

// rekey writes a new room key for those who are members now, and returns it. What is said next
// is sealed with it, and becomes durable in the same commit.
func (o *outbox) rekey() (key ordering.RoomKey, err error) {
	var devices []ordering.DeviceKey
	for _, m := range o.core.Graph().Members() {
		devices = append(devices, m.Device)
	}
	key = roomkey.New()
	g, err := roomkey.Grant(key, devices)
	if err == nil {
		o.sayRun([]*Saying{Act(ordering.KindKey, g.Encode(), func(_ ordering.Ref, _ bool, failed error) { err = failed })}, key)
	}
	if err != nil {
		o.Log.Warn("could not make a room key", "err", err)
	}
	return key, err
}
