package node

import (
	"sync"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomkey"
	"tertulia/ordering"
)

// sealedBy returns the id of the room key that sealed a message of this node.
func (r *rig) sealedBy(id string) (key ordering.KeyID) {
	r.t.Helper()
	_, seq, err := ordering.ParseEntryID(id)
	if err != nil {
		r.t.Fatal(err)
	}
	for run, err := range r.host.Store.Runs(r.t.Context(), r.inner().ID, []ordering.Want{{Origin: r.host.Opened, After: seq - 1}}, 1) {
		if err != nil {
			r.t.Fatal(err)
		}
		key, _ = roomkey.KeyOf(run.First())
		return key
	}
	r.t.Fatalf("%s is not on the disk", id)
	return key
}

// grants counts the room keys that were handed out.
func (r *rig) grants() int {
	return inRoom(r, func(r *replica.Room) int { return len(r.Probe().Keys.Grants) })
}

// Nobody has written a new key yet when the others write on.
func TestRoomKeyIsRotatedBeforeSendingAfterMemberLeaves(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3", "n4")
		gone, stay := nodes[3], nodes[:3]
		if err := gone.LeaveRoom(t.Context(), lobby); err != nil {
			t.Fatal(err)
		}
		for _, r := range stay {
			r.until("one left", func() bool { return !r.inner().View().Member[gone.device()] })
		}
		var said sync.WaitGroup
		for _, r := range stay {
			said.Go(func() {
				sent, err := r.Send(t.Context(), chat.Draft{Room: lobby, Text: "without you"})
				if err != nil {
					t.Error(err)
				} else if gone.holdsKey(r.sealedBy(sent.ID)) {
					t.Errorf("one who left can read %s", r.NodeID())
				}
			})
		}
		said.Wait()
		sameLists(3, stay...)
		for _, r := range stay {
			r.until("all seal with one key", func() bool { return r.keyInUse() == stay[0].keyInUse() })
			for _, m := range r.history() {
				if m.Unreadable {
					t.Errorf("%s cannot read %+v", r.NodeID(), m)
				}
			}
		}
		if n := stay[0].grants(); n > len(stay) {
			t.Errorf("%d new keys for %d members", n, len(stay))
		}
	})
}

// Scene 37: b admits carol while a removes x. When carol meets a, x could read carol: both have the
// key that b handed out.
func TestRemovedMemberCannotDecryptNewcomersMessages(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "a", "b", "x")
		a, b, x := nodes[0], nodes[1], nodes[2]
		a.stop()
		x.stop()
		carol := start(t, loopback(t, "carol"))
		carol.join(b.invite(chat.InviteOptions{}))
		carol.told(a)
		b.stop()
		carol.stop()
		a = a.again()
		old := a.keyInUse()
		if err := a.RemoveMember(t.Context(), lobby, "x"); err != nil {
			t.Fatal(err)
		}
		a.until("it has a new key", func() bool { return a.keyInUse() != old })
		carol = carol.again()
		carol.until("it knows of the removal", func() bool { return !carol.inner().View().Member[x.device()] }, a, carol)
		sent := carol.say("not for x")
		if x.holdsKey(carol.sealedBy(sent.ID)) {
			t.Error("one who was removed can read a newcomer")
		}
		if m := a.untilShown(sent.ID); m.Unreadable {
			t.Errorf("a shows %+v", m)
		}
		b = b.again()
		stay := []*rig{a, b, carol}
		sameLists(1, stay...)
		for _, r := range stay {
			r.until("all seal with one key", func() bool { return r.keyInUse() == a.keyInUse() })
		}
	})
}

func TestAMessageThatComesWithItsKeyIsReadableAtOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		b.stop()
		key := roomkey.New()
		shown := inRoom(a, func(r *replica.Room) []chat.Message {
			handsOut := r.Probe().Core().Graph().Next(b.host.Opened)
			handsOut.Kind, handsOut.Body = ordering.KindKey, must(roomkey.Grant(key, []ordering.DeviceKey{a.device()}))(t).Encode()
			first := ordering.SignRun(b.host.Key, ordering.Seal(handsOut))
			e := ordering.Entry{Room: r.ID, Origin: b.host.Opened, Seq: handsOut.Seq + 1, TS: handsOut.TS + 1, Prev: first.Run().Last().Hash(), Kind: ordering.LineMessage}
			stamp, plain := roomkey.Stamped(b.host.Key, r.ID, b.device(), "c1", ordering.Payload{Name: "Bea", Text: "with its key"})
			e.Client, e.Body = stamp, roomkey.Encrypt(key, plain, ordering.BodyPlace(r.ID, 0, e.ID(), e.Kind))
			for _, run := range []ordering.Verified{first, ordering.SignRun(b.host.Key, ordering.Seal(e))} {
				if err := r.Probe().Core().Receive(time.Now(), b.device(), run); err != nil {
					t.Error(err)
				}
			}
			ready := r.Probe().Core().Ready()
			keys, err := r.Probe().Persist(ready)
			if err != nil {
				t.Error(err)
			}
			defer func() { r.Probe().Core().Advance(time.Now()); r.Probe().Learn(ready.Persist, keys) }()
			return a.history()
		})
		if len(shown) != 1 || shown[0].Text != "with its key" {
			t.Errorf("shown: %+v", shown)
		}
	})
}

// handsOut has a node write a new room key for some devices alone.
func (r *rig) handsOut(k ordering.RoomKey, to ...*rig) {
	r.t.Helper()
	var devices []ordering.DeviceKey
	for _, x := range to {
		devices = append(devices, x.device())
	}
	g := must(roomkey.Grant(k, devices))(r.t)
	if err := r.inner().WriteAndWait(r.t.Context(), replica.PlainEntry(ordering.KindKey, g.Encode(), nil)); err != nil {
		r.t.Fatal(err)
	}
}

// Otherwise the words of those others would be unreadable for everybody that did not get the key.
func TestMemberCannotForceOthersToSwitchRoomKey(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, gone := nodes[0], nodes[1], nodes[2]
		keeps := func(when string) {
			t.Helper()
			used := a.keyInUse()
			k := roomkey.New()
			b.handsOut(k, a)
			a.until("it has the key", func() bool { return a.holdsKey(k.ID()) })
			if a.keyInUse() != used {
				t.Errorf("%s: a member changed the key of another", when)
			}
		}
		keeps("all are here")
		k := roomkey.New()
		inRoom(a, func(r *replica.Room) bool { r.Probe().Lines.AddKey(k); return true }) // one that a member gave for its own words
		for range 20 {
			if a.keyInUse() == k.ID() {
				t.Fatal("it seals with a key that nobody was given")
			}
		}
		old := a.keyInUse()
		if err := gone.LeaveRoom(t.Context(), lobby); err != nil {
			t.Fatal(err)
		}
		for _, r := range []*rig{a, b} {
			r.until("there is a new key", func() bool {
				used := r.keyInUse()
				return used != old && r.holdsKey(used) && used == a.keyInUse()
			})
		}
		keeps("one has left")
		// A removal by a member that may not remove anybody.
		called(map[*rig]string{b: "Bob"})
		claim := must(b.inner().AdminEntry(t.Context(), ordering.Decision{Deed: ordering.Expel, Device: a.device(), Name: "Ana"}, 0, nil))(t)
		if err := b.inner().WriteAndWait(t.Context(), claim); err != nil {
			t.Fatal(err)
		}
		keeps("one claims to remove somebody")
	})
}

func TestMissingRoomKeysAreRequestedFromEveryMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		k := []ordering.RoomKey{roomkey.New(), roomkey.New()}
		for i, r := range nodes[:2] {
			inRoom(r, func(r *replica.Room) bool { r.Probe().Keys.Ring.Add(k[i]); return true })
		}
		c := nodes[2]
		inRoom(c, func(r *replica.Room) bool {
			for _, k := range k {
				r.Probe().Lines.Wanted[k.ID()] = &replica.KeyRetry{At: time.Now(), Pause: time.Hour} // there is one round
			}
			r.Probe().Lines.AskKeys(time.Now())
			return true
		})
		c.until("both are here", func() bool { return c.holdsKey(k[0].ID()) && c.holdsKey(k[1].ID()) })
	})
}
