package weeks

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
)

// screen is what a device shows of one room. Like a window, it is read again only when the node reports a change.
type screen struct {
	chat.Room
	world   *world
	device  *device
	model   *room
	members []chat.Member
	lines   []chat.Message
	cards   []chat.Card
}

func (w *world) screens() []*screen {
	var all []*screen
	for _, d := range w.computers() {
		for _, r := range w.rooms {
			if s := d.screens[r]; s != nil {
				all = append(all, s)
			}
		}
	}
	return all
}

func (w *world) refresh(d *device) {
	w.recordRefetches(d)
	for d.screens == nil || len(d.changes) > 0 {
		var changes chat.Changes
		select {
		case changes = <-d.changes:
		default:
		}
		w.readScreens(d, changes)
	}
}

// mayRefetch reports whether a device has a reason to fetch a room again. A recovery makes those do it whose log is on
// the losing side.
func (w *world) mayRefetch(d *device) bool { return d.wasRestored() || w.recovered }

// recordRefetches notes the rooms that a device has begun to fetch again. That may end between two glances.
func (w *world) recordRefetches(d *device) {
	for len(d.events) > 0 {
		event := <-d.events
		if w.mayRefetch(d) && event.Waiting.Reason == chat.WaitRestored {
			r := find(w.rooms, func(r *room) bool { return r.id == event.RoomID })
			d.refetchedAt[r] = time.Now()
		}
	}
}

func (w *world) readScreens(d *device, changes chat.Changes) {
	rooms, err := d.node.Rooms(w.ctx)
	w.must(err)
	before := d.screens
	d.screens = map[*room]*screen{}
	for _, listed := range rooms {
		r := find(w.rooms, func(r *room) bool { return r.id == listed.ID })
		if r == nil {
			w.fail("nobody gets an unknown room", fmt.Errorf("%s lists the room %q", d.name, listed.Name))
		}
		s := before[r]
		if _, changed := changes.Rooms[r.id]; changed || changes.All || s == nil {
			s = &screen{world: w, device: d, model: r}
			s.readLines()
		}
		s.Room = listed
		s.members, err = d.node.Members(w.ctx, r.id)
		w.must(err)
		d.screens[r] = s
		s.recordSightings()
	}
}

func (s *screen) readLines() {
	page, err := s.device.node.Page(s.world.ctx, chat.PageQuery{Room: s.model.id, Limit: chat.MaxPage})
	s.world.must(err)
	s.lines = page.Messages
	query := chat.CardQuery{Room: s.model.id}
	for _, line := range s.lines {
		if s.world.firstShown[line.ID].IsZero() {
			s.world.firstShown[line.ID] = time.Now()
		}
		if line.Card != "" {
			query.IDs = append(query.IDs, line.ID)
		}
	}
	if len(query.IDs) > 0 {
		s.cards, err = s.device.node.Cards(s.world.ctx, query)
		s.world.must(err)
	}
}

func (s *screen) recordSightings() {
	for at := (position{s.device, s.FinalIndex}); at.index > 0 && s.model.finalAt[at].IsZero(); at.index-- {
		s.model.finalAt[at] = time.Now()
	}
	if s.isActive() && s.model.joinedAt[s.device].IsZero() {
		s.model.joinedAt[s.device] = time.Now()
	}
	for _, m := range s.model.messages {
		c := m.at(s.device)
		c.mayHold = c.mayHold || s.hasLine(m.id)
		line := s.lineOf(m)
		mayBeLost := s.showsPreview() && m.from.wasRestored() // a preview may be all that two restores have left of it
		if line == nil || mayBeLost {
			continue
		}
		if line.ID != m.id && m.from.wasRestored() && !slices.Contains(m.formerIDs, line.ID) {
			m.formerIDs = append(m.formerIDs, m.id)
			m.id = line.ID
			for _, period := range s.model.timers { // the message gets the timer that is set when it is posted again
				m.shortest = min(m.shortest, period)
				m.longest = max(m.longest, period)
			}
		}
		c.mayHold = true
		c.isPreview = s.showsPreview() && (c.isPreview || !c.wasShown())
		setOnce(&c.shownAt)
		if s.device.person != m.from.person && line.File == nil || !line.Disappears.IsZero() {
			setOnce(&c.startedAt)
		}
		if line.Deleted() {
			setOnce(&c.deletedAt)
		}
		if s.device.person == m.author && !s.Private() && !s.listsOtherPeople() {
			m.hadNoAudience = true
		}
		m.mailed = m.mailed || line.Mailed
		m.texts.recordShown(secretIn(line.Text), s.device)
		for voter, option := range s.votesIn(m) {
			m.votesOf(voter).recordShown(option, s.device)
		}
	}
}

func (s *screen) recordAbsences() {
	if s.State == chat.Joining && s.world.mayRefetch(s.device) {
		s.device.refetchedAt[s.model] = time.Now()
	}
	for _, m := range s.model.messages {
		c := m.at(s.device)
		switch {
		case s.hasLine(m.id), s.refetches():
		case s.lineOf(m) != nil: // the line from before the message was posted again
		case !c.mayHold && s.isActive():
			c.absentAt = time.Now()
		case c.wasShown() && m.mayExpire():
			setOnce(&c.expiredAt)
		}
	}
}

// lineOf returns the readable line of a message, or nil.
func (s *screen) lineOf(m *message) *chat.Message {
	for i := range s.lines {
		if line := &s.lines[i]; line.ClientID == m.name && isLegible(line) {
			return line
		}
	}
	return nil
}

// isLegible is false while a line waits for its key, or for the deletion that explains why its text is missing.
func isLegible(line *chat.Message) bool { return !line.Unreadable && !line.Forgotten() }

// showsText reports whether the screen has a message that is not deleted.
func (s *screen) showsText(m *message) bool {
	line := s.lineOf(m)
	return line != nil && !line.Deleted()
}

func (s *screen) hasLine(id string) bool {
	return slices.ContainsFunc(s.lines, func(line chat.Message) bool { return line.ID == id })
}

// cardWithID returns a card, or nil if the screen does not show it.
func (s *screen) cardWithID(id string) *chat.Card {
	if i := slices.IndexFunc(s.cards, func(c chat.Card) bool { return c.ID == id }); i >= 0 {
		return &s.cards[i]
	}
	return nil
}

// showsRead reports whether a message is marked as read by a person.
func (s *screen) showsRead(m *message, person string) bool {
	line := s.lineOf(m)
	return slices.ContainsFunc(s.Readers, func(r chat.Reader) bool {
		return personNamed(r.Name) == person && r.HasRead(line.ID, line.Index)
	})
}

// votesIn returns the option that each voter has chosen in a poll.
func (s *screen) votesIn(m *message) map[string]string {
	poll := s.cardWithID(m.id)
	if poll == nil {
		return nil
	}
	votes := map[string]string{}
	for _, option := range poll.Items {
		for _, voter := range option.People {
			votes[personNamed(voter.Name)] += option.Text // a double vote gives a value that nobody chose
		}
	}
	return votes
}

// isActive reports whether the device regards itself as a member.
func (s *screen) isActive() bool {
	return s != nil && s.State == chat.Joined && s.Waiting.Reason != chat.WaitRemoved
}

// showsPreview reports whether the lines may be only a preview of the newest messages, as during an unfinished join.
func (s *screen) showsPreview() bool {
	return s != nil && (s.State == chat.Joining || s.State == chat.Failed)
}

func (s *screen) isUnaccepted() bool { return s != nil && s.Waiting.Reason == chat.WaitUnaccepted }

// refetches reports whether a device is fetching the room again. It shows only parts of it meanwhile,
// and for a few seconds more while it decides which messages have expired.
func (s *screen) refetches() bool {
	isJoining := s.State == chat.Joining && s.world.mayRefetch(s.device)
	return isJoining || time.Since(s.device.refetchedAt[s.model]) < timerSlack
}

// isMember is like isActive, but also requires that the person has not left or been removed elsewhere.
func (s *screen) isMember() bool { return s.isActive() && s.model.members[s.device.person] }

func (s *screen) canWrite() bool {
	closed := []chat.WaitReason{chat.WaitRequest, chat.WaitBlocked, chat.WaitOver}
	return s.isActive() && !slices.Contains(closed, s.Waiting.Reason)
}

func (s *screen) lists(d *device) bool {
	return slices.ContainsFunc(s.members, func(m chat.Member) bool { return m.PeerID == d.peerID })
}

func (s *screen) listsOtherPeople() bool {
	return slices.ContainsFunc(s.world.devices, func(d *device) bool { return d.person != s.device.person && s.lists(d) })
}

func (s *screen) showsOnline(d *device) bool {
	return slices.ContainsFunc(s.members, func(m chat.Member) bool {
		return m.PeerID == d.peerID && m.State == chat.PeerConnected
	})
}

// peers returns the screens of the other members' devices with which this one is exchanging messages.
func (s *screen) peers() []*screen {
	return filter(s.world.screens(), func(o *screen) bool {
		if o == s || o.model != s.model || !s.device.reaches(o.device) {
			return false
		}
		return s.exchanges() && o.exchanges() && s.showsOnline(o.device) && o.showsOnline(s.device)
	})
}

func (s *screen) exchanges() bool { return s.isMember() && s.Waiting.Reason != chat.WaitBlocked }

// personID returns the id of a member, or "" if the device does not know that person.
func (s *screen) personID(person string) string { return s.personOf(person).ID }

// personOf returns a person as the list of members shows them, or the zero value.
func (s *screen) personOf(person string) chat.Person {
	for _, m := range s.members {
		for _, p := range m.People {
			if personNamed(p.Name) == person {
				return p
			}
		}
	}
	return chat.Person{}
}

func (s *screen) describe() string {
	var text strings.Builder
	fmt.Fprintf(&text, "%s in %s: %s, %d unread, waiting %v;", s.device.name, s.model.name, s.State, s.Unread, s.Waiting)
	for _, m := range s.members {
		fmt.Fprintf(&text, " %s(%s)", m.Name, m.State)
	}
	status, _ := s.device.node.Status(s.world.ctx) // empty after an error
	for _, r := range status.Rooms {
		if r.ID == s.ID {
			fmt.Fprintf(&text, "; term %d of %s, epoch %d, view %v, voters %v", r.Term, r.Leader, r.Epoch, r.View, r.Voters)
		}
	}
	for _, line := range s.lines {
		fmt.Fprintf(&text, "\n\t%s", describeLine(&line))
	}
	return text.String()
}

// describeLine returns the properties of a line on which all devices must agree.
func describeLine(line *chat.Message) string {
	sender := line.Sender
	if line.Deleted() { // the name of that time is erased with the text
		sender = line.SenderID
	}
	text := fmt.Sprintf("%d %s %s by %s: %q", line.Index, line.ID, line.Kind, sender, line.Text)
	if line.Deleted() {
		text += " deleted"
	}
	if line.Pinned {
		text += " pinned"
	}
	if line.Unreadable {
		text += " unreadable"
	}
	return text
}
