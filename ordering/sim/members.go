package sim

import (
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

// This file simulates admitting and removing members. The H6 checks, in check_members.go, walk the causal
// past of an Admit themselves instead of using package dag.

// admit makes n admit joiner. It uses the room's initial invite, or a new one if a removal has invalidated
// that.
func (n *node) admit(joiner *node) {
	if joiner.mailbox {
		n.setMailbox(joiner, true)
		return
	}
	key := invite
	if n.core.Graph().CheckInvite(key, n.self.Device, joiner.self.Device, 0) != "" {
		key = ordering.InviteKey{2, byte(n.core.NextSeq()), byte(n.core.NextSeq() >> 8)}
		n.post("invite", room.Draft{Kind: ordering.KindInvite, Body: ordering.Invite{Key: key}.Encode()})
	}
	n.admitWithInvite(key, joiner)
}

// admitWithInvite makes n admit joiner with the given invite, whether or not that is valid.
func (n *node) admitWithInvite(key ordering.InviteKey, joiner *node) {
	joiner.admitter = n
	joiner.admitterHeads = n.core.Graph().Have().Clone()
	n.post("admit", room.Draft{
		Kind: ordering.KindAdmit,
		Body: ordering.Admit{Device: joiner.self.Device, Invite: key, Name: joiner.name()}.Encode(),
	})
}

// remove makes n post the removal of a member or mailbox.
func (n *node) remove(member *node) {
	if member.mailbox {
		n.setMailbox(member, false)
		return
	}
	n.post("remove", room.Draft{Kind: ordering.KindRemove, Body: ordering.Remove{Device: member.self.Device}.Encode()})
}

// rejoin readmits the removed node n and restarts it with its old disk. n.leaving is cleared once all other
// nodes see n as a member.
func (w *World) rejoin(n *node) {
	const retryDelay = 300 * time.Millisecond
	admitter := w.readmitter(n)
	admitterIsReady := admitter.core != nil && admitter.allPersisted()
	if n.state != gone || !admitterIsReady {
		w.afterInPhase(retryDelay, func() { w.rejoin(n) })
		return
	}
	w.note(n.i, "comes back")
	admitter.admitIfAbsent(n)
	n.state = dead
	n.start()
	var poll func()
	poll = func() {
		if w.isReadmittedEverywhere(n) {
			n.leaving = false
			return
		}
		w.readmitter(n).admitIfAbsent(n) // the earlier admitter may have been removed or demoted
		w.afterInPhase(retryDelay, poll)
	}
	w.afterInPhase(retryDelay, poll)
}

// admitIfAbsent makes n admit joiner, unless joiner is in the room already, or n has no core or unsaved posts.
func (n *node) admitIfAbsent(joiner *node) {
	isReady := n.core != nil && n.allPersisted()
	if isReady && !n.core.Graph().Keeps(joiner.self.Device) {
		n.admit(joiner)
	}
}

// isReadmittedEverywhere reports whether every remaining node has all removals of n and still considers n a member.
func (w *World) isReadmittedEverywhere(n *node) bool {
	var removals []ordering.Ref
	for _, e := range w.canon.entries {
		if removed, removes := e.Excludes(); removes && removed == n.self.Device {
			removals = append(removals, e.Ref())
		}
	}
	for _, m := range w.staying() {
		if m.leaving {
			continue
		}
		if m.core == nil || !m.allPersisted() {
			return false
		}
		if !m.core.Graph().Keeps(n.self.Device) || !m.holdsAll(removals) {
			return false
		}
	}
	return true
}

// holdsAll reports whether n's graph contains all entries in refs.
func (n *node) holdsAll(refs []ordering.Ref) bool {
	for _, r := range refs {
		if !n.core.Graph().HoldsRef(r) {
			return false
		}
	}
	return true
}

// admits reports whether d contains the entry that admitted m. The creator needs no such entry.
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
