package weeks

import (
	"errors"
	"fmt"
	"slices"

	"tertulia/chat"
)

// This file checks that ticks, unread counts and reasons for waiting are true.

func (s *screen) hasTrueTicks(m *message) error {
	line := s.lineOf(m)
	if line == nil || m.author != s.device.person {
		return nil
	}
	// In a room without other people, the tick refers to linked devices.
	if line.Received > 1 && s.world.possibleHolders(m) == 1 && !m.hadNoAudience {
		return errors.New("the message is said to be delivered, but nobody else has it")
	}
	if box := s.world.device(mailboxName); line.Mailed && (box == nil || box.ranUntil.Before(m.written)) {
		return errors.New("the mailbox is said to have the message, but has been off")
	}
	for _, reader := range s.Readers {
		person := personNamed(reader.Name)
		if s.showsText(m) && s.showsRead(m, person) && s.model.lastRead[person].Before(m.written) && !s.isReadPast(m, person) {
			return fmt.Errorf("%s is said to have read the message", reader.Name)
		}
	}
	return nil
}

// isReadPast reports whether a person who has blocked a message's author may have read a line that now follows the
// message. A receipt names one position, so it cannot leave out a collapsed message.
func (s *screen) isReadPast(m *message, person string) bool {
	follows := func(other *message) bool {
		line := s.lineOf(other)
		hasExpired := line == nil && other.mayExpire() // its position is no longer known
		mayFollow := hasExpired || line != nil && line.Index > s.lineOf(m).Index
		return mayFollow && !other.written.After(s.model.lastRead[person])
	}
	isLaterNotice := func(line chat.Message) bool {
		existedAtReading := !s.world.firstShown[line.ID].After(s.model.lastRead[person])
		isOutsideModel := !line.Kind.Said() || isAboutMeeting(&line)
		return isOutsideModel && line.Index > s.lineOf(m).Index && existedAtReading
	}
	hasReadPast := slices.ContainsFunc(s.model.messages, follows) || slices.ContainsFunc(s.lines, isLaterNotice)
	return s.world.everBlocked(person, m.author) && hasReadPast
}

// possibleHolders counts the people who may have stored a message.
func (w *world) possibleHolders(m *message) int {
	holders := set[string]{}
	for _, d := range w.devices {
		if _, wasMember := m.room.members[d.person]; !wasMember {
			continue
		}
		c := m.at(d)
		mayBeHidden := m.room.everDeparted(d.person) ||
			m.mayExpire() && (!c.isRecipient || len(m.deletions) > 0 || d.wasRestored())
		// In a room with timers, a device stores a message from before its admission for some seconds before it shows it.
		isWithheld := len(m.room.timers) > 0 && d.screens[m.room] != nil && !m.room.joinedBefore(d, m.written)
		if c.mayHold || mayBeHidden || isWithheld {
			holders[d.person] = true
		}
	}
	return len(holders)
}

func (s *screen) hasAllTicks(m *message) error {
	if !s.isMember() || !s.showsText(m) || m.author != s.device.person || m.file != "" || s.isStrandedRequest() {
		return nil
	}
	if received := s.lineOf(m).Received; s.Members > 1 && (received < 2 || received > s.Members) {
		return fmt.Errorf("%d of %d members are said to have the message", received, s.Members)
	}
	return nil
}

// countsPeopleOnce checks that a linked device is not shown as another person.
func (s *screen) countsPeopleOnce() error {
	people := set[string]{}
	for _, d := range filter(s.world.devices, s.lists) {
		people[d.person] = true
		// The guest of a removed member gets no key from those who do not accept it, so it cannot read whose a new device is.
		if other := d.screens[s.model]; len(s.model.removed) > 0 && other.isActive() && !other.lists(s.device) {
			people[d.name] = true
		}
	}
	if s.isMember() && !s.Private() && s.Members > len(people) {
		return fmt.Errorf("%d people are shown as %d members", len(people), s.Members)
	}
	return nil
}

// countsUnread checks a range, because reading on a linked device takes effect at an unknown time, and because the
// history that a newcomer gets may count as read. A device that lost the room in a restore is a newcomer again.
func (s *screen) countsUnread() error {
	if !s.isMember() {
		return nil
	}
	person := s.device.person
	least := 0
	most := len(filter(s.lines, func(line chat.Message) bool { return s.model.mayBeAboutMeeting(&line) }))
	for _, m := range s.model.messages {
		c := m.at(s.device)
		line := s.lineOf(m)
		if line == nil && s.hasLine(m.id) { // its key has not arrived
			most++
		}
		if !s.showsText(m) || line.Blocked || m.author == person || !c.readAt.IsZero() {
			continue
		}
		most++
		readableFrom := m.written
		if len(s.world.devicesOf(person)) == 1 {
			readableFrom = c.absentAt
		}
		isAddressed := c.isRecipient && m.written.After(s.model.joinedAt[s.device]) && !s.model.forgottenBy[s.device]
		isNews := isAddressed && readableFrom.After(s.model.lastRead[person])
		if isNews && !s.world.everBlocked(person, m.author) && !s.model.everDeparted(person) {
			least++
		}
	}
	if s.Unread < least || s.Unread > most {
		return fmt.Errorf("the count is %d, but should be from %d to %d", s.Unread, least, most)
	}
	return nil
}

func (s *screen) waitsForTrueReason() error {
	person := s.device.person
	for _, d := range without(s.world.devices, s.device) {
		if s.isMember() && s.showsOnline(d) && !s.device.reaches(d) {
			return fmt.Errorf("%s is shown as online", d.name)
		}
	}
	hasCompany := slices.ContainsFunc(s.peers(), func(peer *screen) bool { return peer.device.person != person })
	isFalse := map[chat.WaitReason]bool{
		chat.WaitAlone:   hasCompany,
		chat.WaitNobody:  hasCompany,
		chat.WaitRemoved: !s.model.removed[person],
		chat.WaitBlocked: !s.world.everBlocked(person, personNamed(s.With.Name)),
		chat.WaitRequest: person == s.model.creator,
		chat.WaitConsent: person != s.model.creator,
		chat.WaitOver:    len(s.model.hasLeft) == 0,
		chat.WaitDiffers: true,

		chat.WaitSplit:      !s.world.mayHaveLostOrder(),
		chat.WaitUnaccepted: len(s.model.removed) == 0,
	}
	if isFalse[s.Waiting.Reason] {
		return fmt.Errorf("the room shows %+v", s.Waiting)
	}
	// A restored device forks its chain if it writes before it meets a member that remembers more.
	for _, name := range s.Forked {
		if !slices.ContainsFunc(s.world.devicesOf(personOf(name)), (*device).wasRestored) {
			return fmt.Errorf("%s is said to have forked", name)
		}
	}
	return nil
}
