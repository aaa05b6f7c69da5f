package sim

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

// This file has members that come and go, and the checks of rule H6. They do not use
// package dag: they read the causal past of an Admit.

// admits has a member, mostly the creator, admit a node: by the first invite of the room,
// or by a new one if a removal has ended that.
func (n *node) admits(joiner *node) {
	if joiner.mailbox {
		n.keepsAt(joiner, true)
		return
	}
	key := invite
	if n.core.Graph().CheckInvite(key, n.self.Device, joiner.self.Device, 0) != "" {
		key = ordering.InviteKey{2, byte(n.core.NextSeq()), byte(n.core.NextSeq() >> 8)}
		n.say("invite", room.Draft{Kind: ordering.KindInvite, Body: ordering.Invite{Key: key}.Encode()})
	}
	n.admitsBy(key, joiner)
}

func (n *node) admitsBy(key ordering.InviteKey, joiner *node) {
	n.say("admit", room.Draft{Kind: ordering.KindAdmit, Body: ordering.Admit{Device: joiner.self.Device, Invite: key, Name: joiner.name()}.Encode()})
}

func (n *node) removes(member *node) {
	if member.mailbox {
		n.keepsAt(member, false)
		return
	}
	n.say("remove", room.Draft{Kind: ordering.KindRemove, Body: ordering.Remove{Device: member.self.Device}.Encode()})
}

// comeBack readmits a node that was removed, and starts it on its old disk. The node
// counts as staying when all others know it as a member.
func (w *World) comeBack(n *node) {
	c := w.readmitter(n)
	again := func(f func()) { w.during(300*time.Millisecond, f) }
	if n.state != gone || c.core == nil || !c.saidNothing() {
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
		if c := w.readmitter(n); c.core != nil && c.saidNothing() && !c.core.Graph().Keeps(n.self.Device) {
			c.admits(n) // the first one was removed itself, or has lost the right
		}
		again(look)
	}
	again(look)
}

// known reports whether all staying nodes know a node as a member, with all its removals in mind.
func (w *World) known(n *node) bool {
	var removals []ordering.Ref
	for _, e := range w.canon.entries {
		if gone, removes := e.Excludes(); removes && gone == n.self.Device {
			removals = append(removals, e.Ref())
		}
	}
	return !slices.ContainsFunc(w.staying(), func(m *node) bool {
		return !m.leaving && (m.core == nil || !m.saidNothing() || !m.core.Graph().Keeps(n.self.Device) ||
			slices.ContainsFunc(removals, func(r ordering.Ref) bool { return !m.core.Graph().HoldsRef(r) }))
	})
}

// admits reports whether a disk has the entry by which a node became a member.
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
