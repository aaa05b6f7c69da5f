package sim

import (
	"crypto/ed25519"
	"slices"

	"tertulia/ordering"
)

// erases reports whether nodes in this world serve some messages without bodies, as after a deletion.
func (w *World) erases() bool { return w.opt.Seed%5 == 3 }

// erased returns v as peer serves it, sometimes with the last body replaced by its author's release (a signed
// erasure permit). It first checks that n rejects a release from an unauthorized signer (L2).
func (n *node) erased(peer *node, v ordering.Verified) ordering.Verified {
	last := v.Run().Last()
	if !n.w.erases() || !last.Kind.Said() || last.Seq%2 == 0 || n.core.Graph().HoldsRef(last.Ref()) {
		return v
	}
	if len(n.core.Graph().Awaits(v)) == 0 {
		_ = n.core.Pulled(n.clock(), peer.self.Device, releasedBy(n.w.lab.devices[maxCrowd-1], v))
		if n.core.Graph().HoldsRef(last.Ref()) {
			n.w.failf(n.i, "L2", "takes %s without its body, which nobody with the right has released", n.w.id(last.ID()))
		}
	}
	person := slices.IndexFunc(n.w.lab.people, func(k ed25519.PrivateKey) bool {
		return [32]byte(k[ed25519.SeedSize:]) == last.Client.Key
	})
	return releasedBy(n.w.lab.people[person], v)
}

// releasedBy returns a run whose last entry has a release in place of its body.
func releasedBy(key ed25519.PrivateKey, v ordering.Verified) ordering.Verified {
	run := v.Run()
	e := run.Last()
	run.Entries = append(slices.Clone(run.Entries[:len(run.Entries)-1]), e.Release(ordering.SignRelease(key, e.Room, e.Client.Key, e.Client.Hash)))
	v, _ = ordering.VerifyRunBy(func(ed25519.PublicKey, []byte, []byte) bool { return true }, run) // already verified with its body
	return v
}
