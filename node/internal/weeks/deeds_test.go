package weeks

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"tertulia/chat"
)

// This file checks that whatever a person did reaches everybody to whom a chain of shifts leads. The model passes each
// deed on by itself, whenever devices are compared, and then demands that the devices show it.

// deed is something that a person did in a room.
type deed struct {
	what    string
	from    *device
	reached set[*device]
	check   func(*screen) error // fails unless the screen shows the deed, or something that has replaced it

	// concerns is the person whom the deed admits or removes, or who leaves by it. Their devices exchange no messages
	// with the members, but must still learn or tell the news.
	concerns string

	isTakenBy func(*screen) bool // if set, only these devices take the deed and pass it on
}

func (r *room) addDeed(from *device, what string, check func(*screen) error) *deed {
	d := &deed{what: what, from: from, reached: set[*device]{from: true}, check: check}
	r.deeds = append(r.deeds, d)
	return d
}

// spreadDeeds passes the deeds on between the devices that are on together.
func (w *world) spreadDeeds() {
	for _, s := range w.screens() {
		for _, d := range s.model.deeds {
			if slices.ContainsFunc(w.computers(), func(from *device) bool { return d.reached[from] && s.learns(d, from) }) {
				d.reached[s.device] = true
			}
		}
	}
}

// learns reports whether a running device that knows of a deed must pass it on to this one.
func (s *screen) learns(d *deed, from *device) bool {
	r := s.model
	switch {
	case d.isTakenBy != nil && !d.isTakenBy(s):
		return false
	case slices.ContainsFunc(s.peers(), func(peer *screen) bool { return peer.device == from }):
		return true
	case r.leftOn[from]:
		mayHaveTold := r.hasToldOfLeaving(from) || r.hasLeaverMetOtherThan(from, s.device)
		meets := r.knownToLeaver[from][s.device] && (s.lists(from) || !mayHaveTold)
		isRefused := s.rejects(from) || s.hasRemovalOf(from)
		return d.from == from && s.exchanges() && meets && !isRefused
	case d.concerns == s.device.person:
		return from.screens[r].exchanges() && (s.lists(from) || r.requests[s.device].names(from))
	}
	return false
}

// rejects reports whether this device has learnt of a member's removal before it learnt of d, which came in through that
// member, or says that d needs a new invite. It accepts no entries from d then (H6).
func (s *screen) rejects(d *device) bool {
	if s.lists(d) && d.screens[s.model].isUnaccepted() && s.world.warningOf(s.device, chat.WarnUninvited) != nil {
		return true
	}
	for range s.world.devices { // returns can make the chain of admitters a cycle
		admitter := s.model.admitters[d]
		if admitter == nil || s.lists(d) {
			return false
		}
		if len(s.removalsOf(admitter.person)) > 0 {
			return true
		}
		d = admitter
	}
	return false
}

// hasRemovalOf reports whether this device knows d as removed. It takes none of d's own entries from d then (H6).
func (s *screen) hasRemovalOf(d *device) bool {
	isCurrent := func(line chat.Message) bool { return !s.model.pastRemovals[line.ID] }
	return !s.lists(d) && slices.ContainsFunc(s.removalsOf(d.person), isCurrent)
}

// hasToldOfLeaving reports whether a member has learnt that a device has left. The device then stops looking for members.
func (r *room) hasToldOfLeaving(leaver *device) bool {
	for _, d := range slices.Backward(r.deeds) {
		if d.what == deedOfLeaving && d.from == leaver {
			return len(d.reached) > 1
		}
	}
	return false
}

// recordLeaversInReach notes the devices that have left the room, and that this member may confirm that to. Deeds spread
// only when devices are compared, but a confirmation needs no more than a short meeting.
func (s *screen) recordLeaversInReach() {
	for _, leaver := range s.world.computers() {
		met := s.model.metByLeaver[leaver]
		if met != nil && s.model.leftOn[leaver] && s.isMember() && s.device.reaches(leaver) {
			met[s.device] = true
		}
	}
}

// hasLeaverMetOtherThan reports whether a device that has left has since been on together with a member besides d.
func (r *room) hasLeaverMetOtherThan(leaver, d *device) bool {
	for member := range r.metByLeaver[leaver] {
		if member != d && member.person != leaver.person {
			return true
		}
	}
	return false
}

const deedOfLeaving = "leaving"

func (s *screen) showsDeeds() error {
	for _, d := range s.model.deeds {
		isOutsider := !s.isMember() && d.concerns != s.device.person
		if !d.reached[s.device] || isOutsider {
			continue
		}
		if err := d.check(s); err != nil {
			return fmt.Errorf("%s on %s: %w", d.what, d.from.name, err)
		}
	}
	return nil
}

// recordPost adds the deed of writing a message.
func (m *message) recordPost() {
	m.room.addDeed(m.from, "writing "+m.name, func(s *screen) error {
		if m.mustStay() && !s.showsText(m) {
			return errors.New("the message is missing")
		}
		return nil
	})
}

// recordFile adds the deed of sending a message's file, if it has one. The file travels as the message does.
func (m *message) recordFile() {
	if m.file == "" {
		return
	}
	d := m.room.addDeed(m.from, "sending the file of "+m.name, func(s *screen) error {
		if m.mustStay() && s.showsText(m) && s.mustFetchFileOf(m) && !s.hasFile(m) {
			return fmt.Errorf("the file is %s", s.lineOf(m).File.State)
		}
		return nil
	})
	d.isTakenBy = func(s *screen) bool { return s.mustFetchFileOf(m) }
}

func (m *message) mustStay() bool { return !m.mayExpire() && len(m.deletions) == 0 }

// mustFetchFileOf reports whether a device downloads a message's file without a click. It carries a video for a month,
// if there is a third device that may lack it.
func (s *screen) mustFetchFileOf(m *message) bool {
	if !s.canWrite() || m.room.removed[m.from.person] {
		return false
	}
	return !isVideo(m.file) || len(s.members) > 2 && time.Since(m.written) < chat.DeliveryLimit
}

// recordRevision adds the deed of the last revision in a list. A device must show that revision or a later one. shown
// returns the value on a screen, and false if the screen need not show any.
func (r *room) recordRevision(what string, list *revisions, shown func(*screen) (string, bool)) {
	position := len(*list) - 1
	made := (*list)[position]
	r.addDeed(made.from, what, func(s *screen) error {
		value, isShown := shown(s)
		if isShown && (*list)[position:].withValue(value) == nil {
			return fmt.Errorf("%q is shown, which is older than %q", value, made.value)
		}
		return nil
	})
}

// recordMembership adds the deed that has just admitted or removed a person, or by which the person has left.
func (r *room) recordMembership(what string, from *device, person string, devices []*device) *deed {
	isIn := r.members[person]
	r.membershipChanges[person]++
	number := r.membershipChanges[person]
	d := r.addDeed(from, what, func(s *screen) error {
		if r.membershipChanges[person] != number {
			return nil
		}
		// A member that has never heard of the leaver does not list it either.
		saysLeft := func(line chat.Message) bool { return line.Kind == chat.KindLeft }
		if what == deedOfLeaving && s.isActive() && !slices.ContainsFunc(s.lines, saysLeft) {
			return errors.New("no line says so")
		}
		for _, d := range devices {
			shown := s.lists(d)
			if d == s.device {
				shown = s.isActive()
			}
			if shown != isIn && (d == s.device || s.isActive()) {
				return fmt.Errorf("%s is shown as a member: %t", d.name, shown)
			}
		}
		return nil
	})
	d.concerns = person
	return d
}
