package node

import (
	"bytes"
	"crypto/ed25519"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// told waits until a node knows where another listens.
func (r *rig) told(who *rig) {
	r.t.Helper()
	r.until("it is told where "+who.NodeID()+" is", func() bool {
		return slices.ContainsFunc(must(r.host.Store.Peers(r.t.Context()))(r.t), func(p storage.Peer) bool { return p.Device == who.device() })
	})
}

// b is away while a admits c, and c d. Then b and d meet, and nobody else is there.
func TestReturningMemberSyncsWithMemberAdmittedInItsAbsence(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b, c, d := start(t, loopback(t, "a")), start(t, loopback(t, "b")), start(t, loopback(t, "c")), start(t, loopback(t, "d"))
		a.create(lobby)
		b.join(a.invite(chat.InviteOptions{}))
		b.stop()
		c.join(a.invite(chat.InviteOptions{}))
		d.join(c.invite(chat.InviteOptions{}))
		said := c.say("while b was away")
		d.untilShown(said.ID)
		d.told(b)
		a.stop()
		c.stop()
		b = b.again()
		b.untilShown(said.ID)
		b.untilShown(d.say("to b").ID)
		d.untilShown(b.say("to d").ID)
		if n := inRoom(b, func(r *replica.Room) int { return len(r.Probe().Strangers.Vouched) }); n > 0 {
			t.Errorf("%d are vouched for, who are members", n)
		}
	})
}

func TestUnknownDeviceIsTrustedOnlyWithAdmissionSignedByMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3", "n4")
		a, b, c, gone := nodes[0], nodes[1], nodes[2], nodes[3]
		id := b.inner().ID
		remove := func(who *rig) {
			a.remove(who)
			b.until(who.NodeID()+" is removed", func() bool { return !b.inner().View().Member[who.device()] })
		}
		remove(gone)
		key, stranger := testDevice(99)
		_, other := testDevice(98)

		in := id
		// show hands b an Admit entry, of which only the signature matters yet.
		show := func(by ordering.DeviceKey, key ed25519.PrivateKey, whom ordering.DeviceKey, spoil func(*ordering.Run)) (listens bool) {
			e := ordering.Entry{Room: in, Origin: ordering.Origin{Device: by}, Seq: 77, TS: 77, Kind: ordering.KindAdmit, Body: ordering.Admit{Device: whom, Name: "x"}.Encode()}
			run := ordering.SignRun(key, ordering.Seal(e)).Run()
			spoil(&run)
			handler{b.Node}.Message(other, id, &ordering.Push{Run: run})
			return inRoom(b, func(r *replica.Room) bool { return r.Probe().Strangers.HasVoucher(whom) })
		}
		good := func(*ordering.Run) {}
		if show(stranger, key, stranger, good) {
			t.Error("a stranger vouches for itself")
		}
		if show(c.device(), c.host.Key, stranger, func(r *ordering.Run) { r.Sig[0] ^= 1 }) {
			t.Error("a forged entry vouches")
		}
		if show(gone.device(), gone.host.Key, stranger, good) {
			t.Error("one who was removed vouches")
		}
		if show(c.device(), c.host.Key, gone.device(), good) {
			t.Error("one who was removed is listened to")
		}
		in = ordering.RoomID{1}
		if show(c.device(), c.host.Key, stranger, good) {
			t.Error("an admission to another room vouches")
		}
		in = id
		if !show(c.device(), c.host.Key, stranger, good) {
			t.Error("a member does not vouch")
		}
		if !show(stranger, key, other, good) {
			t.Error("who is vouched for does not")
		}
		remove(c)
		if n := inRoom(b, func(r *replica.Room) int { return len(r.Probe().Strangers.Vouched) }); n > 0 {
			t.Errorf("%d are listened to on the word of one who was removed", n)
		}
		for range replica.MaxShown {
			show(c.device(), c.host.Key, stranger, good)
		}
		if show(a.device(), a.host.Key, stranger, good) {
			t.Error("a stranger may show what it likes as often as it likes")
		}
	})
}

func testDevice(b byte) (ed25519.PrivateKey, ordering.DeviceKey) {
	k := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{b}, ed25519.SeedSize))
	return k, ordering.DeviceKey(k.Public().(ed25519.PublicKey))
}
