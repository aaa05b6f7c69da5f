package weeks

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
)

// This file checks that members who are on together connect, and then show the same.

// compare waits until the running devices have connected and exchanged all that they know. Unlike settle, it does not
// allow for restores, wrong dates or partitions.
func (w *world) compare(step) bool {
	w.pass(connectTime)
	w.awaitAll(promisesOfCompany)
	w.spreadDeeds()
	w.awaitAll(promisesOfDeeds)
	w.awaitAll(promisesAtRest)
	return true
}

// canFind reports whether a device must connect to another one in its room. The stories have no mDNS, so a device
// without the internet search finds only the members that it lists.
func (s *screen) canFind(d *device) bool {
	return s.device.reaches(d) && (s.world.dht != nil || s.lists(d))
}

func (s *screen) connects() error {
	if !s.exchanges() {
		return nil
	}
	for _, d := range without(s.world.computers(), s.device) {
		other := d.screens[s.model]
		isSibling := d.person == s.device.person
		if isSibling && !other.isActive() && !s.model.everDeparted(d.person) && !s.Private() {
			return fmt.Errorf("the linked device %s is not in the room", d.name)
		}
		mustConnect := other.exchanges() && s.canFind(d) && !s.rejects(d) && !other.rejects(s.device)
		if mustConnect && !(s.showsOnline(d) && other.showsOnline(s.device)) {
			return fmt.Errorf("there is no connection with %s", d.name)
		}
	}
	return nil
}

func (s *screen) agreesWithPeers() error {
	for _, peer := range s.peers() {
		own, theirs := s.sharedState(), peer.sharedState()
		if s.mayLackProofAbove(peer.FinalIndex) || peer.mayLackProofAbove(s.FinalIndex) {
			own, theirs = withoutOrder(own), withoutOrder(theirs)
		}
		if !slices.Equal(own, theirs) {
			return fmt.Errorf("%s shows %q instead of %q", peer.device.name, without(theirs, own...), without(own, theirs...))
		}
	}
	return nil
}

// attestationDelay is how long a voter may take to sign a final position (P15).
const attestationDelay = 2 * time.Second

// mayLackProofAbove reports whether this device has final positions above low, and got all of them in the last moments before
// a crash, or from a linked device that did. Only a voter can prove those positions to other members.
func (s *screen) mayLackProofAbove(low uint64) bool {
	for index := low + 1; index <= s.FinalIndex; index++ {
		gotBeforeCrash := func(d *device) bool {
			at := s.model.finalAt[position{d, index}]
			follows := func(crash interval) bool { return at.After(crash.from.Add(-attestationDelay)) && !at.After(crash.to) }
			return slices.ContainsFunc(s.world.crashes, follows)
		}
		if !slices.ContainsFunc(s.world.devicesOf(s.device.person), gotBeforeCrash) {
			return false
		}
	}
	return low < s.FinalIndex
}

// withoutOrder removes the positions, and what depends on them, from a result of sharedState.
func withoutOrder(state []string) (rest []string) {
	for _, fact := range state {
		if !strings.HasPrefix(fact, "final index ") && !strings.HasPrefix(fact, "result ") {
			rest = append(rest, strings.TrimLeft(fact, "0123456789"))
		}
	}
	slices.Sort(rest)
	return rest
}

// sharedState describes all that must be the same on connected devices. It leaves out the lines that have a timer,
// which disappear at a different time on each device.
func (s *screen) sharedState() []string {
	var state []string
	for i := range s.lines {
		line := &s.lines[i]
		switch {
		case slices.ContainsFunc(s.model.messages, func(m *message) bool { return m.hasID(line.ID) && m.mayExpire() }):
		case line.Result != nil: // each device shows its own count, which depends on the order
			state = append(state, "result "+describeLine(line))
		default:
			state = append(state, describeLine(line))
		}
	}
	state = append(state,
		fmt.Sprint("timer ", s.Timer),
		fmt.Sprint("final index ", s.FinalIndex),
		fmt.Sprint("members ", s.Members),
	)
	if !s.Private() {
		state = append(state, "title "+s.Name, "description "+s.Description)
	}
	for _, m := range s.model.messages {
		if votes := s.votesIn(m); len(votes) > 0 {
			state = append(state, fmt.Sprint("votes in ", m.name, " ", votes))
		}
	}
	for _, m := range s.model.meetings {
		if motion := s.cardWithID(m.motion); motion != nil && motion.Roll != nil {
			state = append(state, fmt.Sprint("result ", resultOf(motion), " ", motion.State))
		}
	}
	return state
}

// sharesReading checks that a device shows what the owners of its peers have read there.
func (s *screen) sharesReading(m *message) error {
	if !s.showsText(m) {
		return nil
	}
	for _, peer := range s.peers() {
		reader := peer.device.person
		sendsReceipts := peer.Waiting.Reason != chat.WaitRequest
		hasRead := reader != m.author && !m.at(peer.device).readAt.IsZero()
		if m.author == s.device.person && sendsReceipts && hasRead && !s.showsRead(m, reader) {
			return fmt.Errorf("%s has read the message, but is not shown as a reader", peer.device.name)
		}
	}
	return nil
}

// sharesUnreadCount checks that a person's devices have the same number of unread messages.
func (s *screen) sharesUnreadCount() error {
	for _, peer := range s.peers() {
		isSibling := peer.device.person == s.device.person
		if isSibling && s.hasReadHistory() && peer.hasReadHistory() && s.Unread != peer.Unread {
			return fmt.Errorf("%d messages are unread, but %d on %s", s.Unread, peer.Unread, peer.device.name)
		}
	}
	return nil
}

// hasReadHistory reports whether the person has read every message from before the device's admission. The device
// may count such messages as read in any case.
func (s *screen) hasReadHistory() bool {
	d := s.device
	return len(s.model.meetings) == 0 && !slices.ContainsFunc(s.model.messages, func(m *message) bool {
		isRead := func(own *device) bool { return !m.at(own).readAt.IsZero() }
		isHistory := !m.at(d).isRecipient && m.author != d.person
		return isHistory && !slices.ContainsFunc(s.world.devicesOf(d.person), isRead)
	})
}
