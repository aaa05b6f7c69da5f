package node

import (
	"errors"
	"sync"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomkey"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// What hostile members, crashes and hasty callers try.

func TestEntryVerifiedBeforeItsKeyArrivedIsReadable(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		key := must(a.people.ClientKey(t.Context(), "Ana"))(t)
		readable := inRoom(a, func(r *replica.Room) bool {
			k, _ := r.Probe().Keys.Current()
			e := r.Probe().Core().Graph().Next(r.Host.Opened)
			stamp, plain := roomkey.Stamped(key, r.ID, r.Host.Device, "c1", ordering.Payload{Name: "Ana", Text: "hello"})
			e.Kind, e.Client = ordering.LineMessage, stamp
			e.Body = roomkey.Encrypt(k, plain, ordering.BodyPlace(r.ID, 0, e.ID(), e.Kind))
			l := r.Probe().Lines.Line(ordering.Seal(e), nil) // as if the key had come after the check
			return l.Readable && l.Text == "hello"
		})
		if !readable {
			t.Error("not readable although the key is here")
		}
	})
}

func TestKeysForJoinerAreCappedAtMaxRoomKeys(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		first := a.keyInUse()
		keys := inRoom(a, func(r *replica.Room) []ordering.RoomKey {
			for n := range uint64(wire.MaxRoomKeys + 100) {
				k := roomkey.New()
				r.Probe().Keys.Ring.Add(k)
				r.Probe().Keys.Grants = append(r.Probe().Keys.Grants, replica.KeyGrant{At: ordering.Key{TS: n + 10, EntryID: ordering.EntryID{Origin: r.Host.Opened, Seq: n + 2}}, ID: k.ID()})
			}
			return r.Probe().Keys.Newest()
		})
		if len(keys) != wire.MaxRoomKeys || keys[0].ID() != first {
			t.Errorf("%d keys, the room's first among them: %t", len(keys), keys[0].ID() == first)
		}
	})
}

func TestKeyGrantedByRemovedMemberIsNotUsedForEncryption(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, c := nodes[0], nodes[2]
		// n3 hands out a key with a clock far ahead, then is removed.
		evil := roomkey.New()
		if err := a.RemoveMember(t.Context(), lobby, "n3"); err != nil {
			t.Fatal(err)
		}
		used := inRoom(a, func(r *replica.Room) ordering.KeyID {
			r.Probe().Keys.Ring.Add(evil)
			r.Probe().Keys.Grants = append(r.Probe().Keys.Grants, replica.KeyGrant{At: ordering.Key{TS: 1 << 40, EntryID: ordering.EntryID{Origin: c.host.Opened, Seq: 99}}, ID: evil.ID(), To: []ordering.DeviceKey{a.device(), nodes[1].device()}})
			k, _ := r.Probe().Keys.Current()
			return k.ID()
		})
		if used == evil.ID() {
			t.Error("the others seal with the key of one who was removed")
		}
	})
}

func TestJoinCompletesAfterCrashBetweenHistorySyncAndStateSave(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		// As a crash leaves it that comes after the last entry and before the state.
		err := inRoom(a, func(r *replica.Room) error {
			r.Probe().Meta.State, r.Probe().Meta.Via, r.Probe().Meta.Target = string(chat.Joining), ordering.DeviceKey{1}, r.Probe().Core().Graph().Have().Clone()
			return r.Probe().SaveMeta()
		})
		if err != nil {
			t.Fatal(err)
		}
		a.stop()
		a.again().untilState(lobby, chat.Joined)
	})
}

func TestJoinCompletesDespiteNonexistentTargetHeads(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		b := nodes[1]
		inRoom(b, func(r *replica.Room) bool {
			r.Probe().Meta.State, r.Probe().Meta.Via = string(chat.Joining), nodes[0].device()
			r.Probe().Meta.Target = r.Probe().Core().Graph().Have().Clone()
			r.Probe().Meta.Target[ordering.Origin{Device: ordering.DeviceKey{7}}] = 5
			r.Probe().Joining.StallAt = time.Now()
			return true
		})
		b.untilState(lobby, chat.Joined)
	})
}

func TestAJoinerAsksAnotherMemberWhenTheOneThatAdmittedItIsGone(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		c := start(t, loopback(t, "n3"))
		link := nodes[0].invite(chat.InviteOptions{})
		meta := must(c.JoinRoom(t.Context(), link))(t)
		c.untilState(meta.ID, chat.Joined)
		// As if the admitting member had gone before it told anybody.
		inRoom(c, func(r *replica.Room) bool {
			r.Probe().Meta.State, r.Probe().Meta.Via = string(chat.Joining), ordering.DeviceKey{7}
			r.Probe().Meta.Target = ordering.Vector{ordering.Origin{Device: ordering.DeviceKey{7}}: 5}
			for d := range r.Probe().Peers {
				r.Probe().Core().Disconnect(time.Now(), d)
				delete(r.Probe().Peers, d)
			}
			r.Probe().Joining.StallAt = time.Now()
			return true
		})
		c.until("it was admitted by another", func() bool { return c.state(lobby).State == chat.Joined })
	})
}

func TestARoomIsEnteredOnceHoweverOftenItsInviteIsPasted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
		a.create(lobby)
		link := a.invite(chat.InviteOptions{})
		var hands sync.WaitGroup
		for range 8 {
			hands.Go(func() {
				if _, err := b.JoinRoom(t.Context(), link); err != nil {
					t.Error(err)
				}
			})
		}
		hands.Wait()
		b.untilState(lobby, chat.Joined)
		if rooms := must(b.Rooms(t.Context()))(t); len(rooms) != 1 {
			t.Errorf("%d rooms", len(rooms))
		}
	})
}

func TestStartingRunningRoomAgainIsNoOp(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		inRoom(a, func(*replica.Room) bool { return true }) // it runs
		a.startRoom(a.inner())
		if n := len(a.runRooms); n != 0 {
			t.Errorf("started %d times more", n)
		}
	})
}

func TestInviteWithInvalidAddressIsRefusedAndDoesNotBlockStartup(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		l := must(invite.Parse(a.invite(chat.InviteOptions{}), time.Now()))(t)
		l.Room[0] ^= 1
		l.Peers = []invite.Peer{{Device: a.device(), Addrs: []string{"hello"}}}
		_, err := a.JoinRoom(t.Context(), l.String())
		wantCode(t, err, chat.CodeInvalid)
		// One that an older program stored does not keep the node from starting.
		stored := storage.Room{ID: l.Room, Name: "other", State: string(chat.Joining), Invite: l.String(), Mode: ordering.Lamport}
		if err := a.host.Store.Commit(t.Context(), &storage.Write{Room: l.Room, Meta: &stored}); err != nil {
			t.Fatal(err)
		}
		a.stop()
		a.again().untilState(lobby, chat.Joined)
	})
}

func TestRoomWithFailedDiskWaitsForNextProbeWithoutBusyLooping(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		soon := inRoom(a, func(r *replica.Room) time.Duration {
			*r.Probe().Broken, *r.Probe().ProbeAt = true, time.Now().Add(replica.ProbeEvery)
			r.Probe().Keys.RekeyAt = time.Now().Add(-time.Hour) // something else is overdue
			d := time.Until(r.Probe().Deadline())
			*r.Probe().Broken = false
			return d
		})
		if soon < replica.ProbeEvery/2 {
			t.Errorf("it looks again after %s", soon)
		}
	})
}

// People write as soon as the disk takes writes again; peers are told once it is
// steady, so that one at the edge does not change who leads with every try.
func TestFailedDiskIsReportedHealthyOnlyAfterStablePeriod(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		r := start(t, loopback(t, "n1"))
		is := func(when string, writes, counts bool) {
			t.Helper()
			if w := must(r.Status(t.Context()))(t).Disk == "ok"; w != writes || r.host.DiskOK() != counts {
				t.Errorf("%s: takes writes %t, counts %t; want %t, %t", when, w, r.host.DiskOK(), writes, counts)
			}
		}
		is("at first", true, true)
		r.rooms.SetDisk(nil)
		is("without a failure", true, true)
		r.rooms.SetDisk(errors.New("full"))
		is("full", false, false)
		r.rooms.SetDisk(nil)
		r.host.Steady(time.Now())
		is("freed", true, false)
		r.rooms.SetDisk(errors.New("full"))
		r.host.Steady(time.Now().Add(time.Hour))
		is("full again", false, false)
		r.rooms.SetDisk(nil)
		r.rooms.SetDisk(nil) // by another room
		r.host.Steady(time.Now().Add(host.DiskSteady))
		is("steady", true, true)
	})
}
