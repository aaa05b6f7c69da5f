package sim

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

// This file simulates admitting and removing members. The H6 checks, in check_members.go, walk the causal
// past of an Admit themselves instead of using package dag.

// admits makes n admit joiner. It uses the room's initial invite, or a new one if a removal has invalidated
// that.
func (n *node) admits(joiner *node) {
	if joiner.mailbox {
		n.setMailbox(joiner, true)
		return
	}
	key := invite
	if n.core.Graph().CheckInvite(key, n.self.Device, joiner.self.Device, 0) != "" {
		key = ordering.InviteKey{2, byte(n.core.NextSeq()), byte(n.core.NextSeq() >> 8)}
		n.post("invite", room.Draft{Kind: ordering.KindInvite, Body: ordering.Invite{Key: key}.Encode()})
	}
	n.admitsBy(key, joiner)
}

func (n *node) admitsBy(key ordering.InviteKey, joiner *node) {
	n.post("admit", room.Draft{
		Kind: ordering.KindAdmit,
		Body: ordering.Admit{Device: joiner.self.Device, Invite: key, Name: joiner.name()}.Encode(),
	})
}

func (n *node) removes(member *node) {
	if member.mailbox {
		n.setMailbox(member, false)
		return
	}
	n.post("remove", room.Draft{Kind: ordering.KindRemove, Body: ordering.Remove{Device: member.self.Device}.Encode()})
}

// comeBack readmits the removed node n and restarts it with its old disk. n.leaving is cleared once all other
// nodes see n as a member.
func (w *World) comeBack(n *node) {
	c := w.readmitter(n)
	again := func(f func()) { w.during(300*time.Millisecond, f) }
	if n.state != gone || c.core == nil || !c.allPersisted() {
		again(func() { w.comeBack(n) })
		return
	}
	w.note(n.i, "comes back")
	if !c.core.Graph().Keeps(n.self.Device) {
		c.admits(n)
	}
	n.state = dead
	n.start()
	var look func()
	look = func() {
		if w.known(n) {
			n.leaving = false
			return
		}
		if c := w.readmitter(n); c.core != nil && c.allPersisted() && !c.core.Graph().Keeps(n.self.Device) {
			c.admits(n) // the earlier admitter was removed or demoted
		}
		again(look)
	}
	again(look)
}

// known reports whether every remaining node has all removals of n and still considers n a member.
func (w *World) known(n *node) bool {
	var removals []ordering.Ref
	for _, e := range w.canon.entries {
		if gone, removes := e.Excludes(); removes && gone == n.self.Device {
			removals = append(removals, e.Ref())
		}
	}
	return !slices.ContainsFunc(w.staying(), func(m *node) bool {
		return !m.leaving && (m.core == nil || !m.allPersisted() || !m.core.Graph().Keeps(n.self.Device) ||
			slices.ContainsFunc(removals, func(r ordering.Ref) bool { return !m.core.Graph().HoldsRef(r) }))
	})
}

// admits reports whether d contains the entry that admitted m.
func (d *disk) admits(m *node) bool {
	for _, run := range d.runs {
		for _, e := range run.Entries() {
			if device, includes := e.Includes(); includes && device == m.self.Device {
				return true
			}
		}
	}
	return m.creator
}
