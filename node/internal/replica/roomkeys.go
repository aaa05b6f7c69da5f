package replica

import (
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomkey"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p/wire"
)

// This file chooses the room's encryption key and rotates it when a member leaves or is removed.

// Limits and delays for room keys.
const (
	KeysEvery        = 5 * time.Second // initial delay between requests for a missing key; doubles
	maxKeyRetryDelay = 10 * time.Minute
	maxWanted        = 1024 // missing keys tracked at once
	rekeyFirst       = 500 * time.Millisecond
	rekeyStep        = 2 * time.Second // extra delay for each member that ranks before this device
	reopenBatch      = 256             // entries decrypted per commit
)

// keys tracks the room's keys and grants, and chooses the key that encrypts new entries.
type keys struct {
	state *shared
	View  func() *roomview.View

	Ring    roomkey.Ring
	Grants  []KeyGrant
	gone    ordering.Key // sort key of the latest leave or removal entry
	RekeyAt time.Time    // when to rotate the key, unless another member does first
	// named has the MembersVersion and the numbers of grants and keys when ungranted last found nothing
	// missing, so that the scan can be skipped (M2).
	named [3]int
}

// KeyGrant records that the entry with the sort key At gave the room key ID to the devices To.
type KeyGrant struct {
	At ordering.Key
	ID ordering.KeyID
	To []ordering.DeviceKey
}

// take records a durable entry if it is a key grant, a leave or a removal.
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

// safe yields, in tentative order, the grants that a current member wrote and whose key only members hold.
func (ks *keys) safe(yield func(KeyGrant) bool) {
	for _, g := range ks.Grants {
		if !ks.leaked(g) && ks.state.core.Graph().IsMember(g.At.Origin.Device) && !yield(g) {
			return
		}
	}
}

// Current returns the key for encrypting new entries: the earliest locally available key that only members
// hold. A later key has no advantage, and nobody can verify that its author gave it to all members. If there
// is no such key, the caller must rekey.
func (ks *keys) Current() (ordering.RoomKey, bool) {
	if k, ok := ks.Ring.First(); ok && !ks.hasFormerMember() {
		return k, true
	}
	for g := range ks.safe {
		if k, ok := ks.Ring.Get(g.ID); ok {
			return k, true
		}
	}
	return ordering.RoomKey{}, false
}

// leaked reports whether a non-member may hold the key of g: the grant precedes the latest departure, or
// names a device that is not a member.
func (ks *keys) leaked(g KeyGrant) bool {
	isNonMember := func(d ordering.DeviceKey) bool { return !ks.state.core.Graph().IsMember(d) }
	return g.At.Compare(ks.gone) < 0 || slices.ContainsFunc(g.To, isNonMember)
}

// hasFormerMember reports whether the room has a former member, which still holds the room's first key.
func (ks *keys) hasFormerMember() bool {
	return slices.ContainsFunc(ks.state.core.Graph().Known(), func(m dag.Member) bool { return m.Former })
}

// Newest returns the keys sent in a join reply: the room's first key and the most recent ones. The new member
// requests other keys as needed.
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

// needsRotation reports whether a new key is needed: every existing key may be known to a non-member.
func (ks *keys) needsRotation() bool {
	for range ks.safe {
		return false
	}
	return ks.hasFormerMember()
}

// scheduleRekey sets RekeyAt if a key rotation or a repeated grant is needed. The delay grows with this device's rank
// among the connected members, so the first acts soon and the others are fallbacks.
func (ks *keys) scheduleRekey(now time.Time) {
	mayGrant := ks.state.isMember() && ks.state.meta.State == string(chat.Joined)
	shouldGrant := mayGrant && (ks.needsRotation() || len(ks.ungranted()) > 0)
	if !shouldGrant {
		ks.RekeyAt = time.Time{}
		return
	}
	if !ks.RekeyAt.IsZero() {
		return
	}
	rank := 0
	for _, d := range ks.state.core.Connected() {
		if ks.state.core.Graph().IsMember(d) && string(d[:]) < string(ks.state.device[:]) {
			rank++
		}
	}
	step := rekeyStep + ks.state.core.ReplyLag()
	ks.RekeyAt = now.Add(rekeyFirst + time.Duration(rank)*step)
}

// rekey generates a room key, grants it to the current members whose owners have not left, and returns it. Entries written
// next can use the key, because they are persisted in the same commit as the grant.
func (o *outbox) rekey() (key ordering.RoomKey, err error) {
	var devices []ordering.DeviceKey
	for _, m := range o.state.core.Graph().Members() {
		if !o.View().HasDeparted(m.Device) {
			devices = append(devices, m.Device)
		}
	}
	key = roomkey.New()
	g, err := roomkey.Grant(key, devices)
	if err == nil {
		recordError := func(_ ordering.Ref, _ bool, failed error) { err = failed }
		grant := PlainEntry(ordering.KindKey, g.Encode(), recordError)
		o.writeRun([]*PendingEntry{grant}, key)
	}
	if err != nil {
		o.Log.Warn("could not make a room key", "err", err)
	}
	return key, err
}
