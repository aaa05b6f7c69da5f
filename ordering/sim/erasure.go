package sim

import (
	"crypto/ed25519"
	"slices"

	"tertulia/ordering"
)

// erases reports whether nodes in this world serve some messages without bodies, as after a deletion.
func (w *World) erases() bool { return w.opt.Seed%5 == 3 }

// maybeErase returns v as peer serves it, sometimes with the last body replaced by its author's release (a signed
// erasure permit). It first checks that n rejects a release from an unauthorized signer (L2).
func (n *node) maybeErase(peer *node, v ordering.Verified) ordering.Verified {
	last := v.Run().Last()
	erasable := n.w.erases() && last.Kind.Said() && last.Seq%2 == 1
	if !erasable || n.core.Graph().HoldsRef(last.Ref()) {
		return v
	}
	if len(n.core.Graph().Awaits(v)) == 0 {
		stranger := n.w.lab.devices[maxScriptNodes-1]
		_ = n.core.Pulled(n.clock(), peer.self.Device, releasedBy(stranger, v))
		if n.core.Graph().HoldsRef(last.Ref()) {
			n.w.failf(n.i, "L2", "takes %s without its body, which nobody with the right has released",
				n.w.id(last.ID()))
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
	release := ordering.SignRelease(key, e.Room, e.Client.Key, e.Client.Hash)
	run.Entries = slices.Clone(run.Entries)
	run.Entries[len(run.Entries)-1] = e.Release(release)

	// The run's signature was already verified with the body.
	skipSignature := func(ed25519.PublicKey, []byte, []byte) bool { return true }
	v, _ = ordering.VerifyRunBy(skipSignature, run)
	return v
}
