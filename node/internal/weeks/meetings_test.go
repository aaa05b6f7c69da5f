package weeks

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/minutes"
)

// This file holds formal meetings, and checks that nothing changes their record afterwards.

// meetingPrefix begins the client id of each card of a meeting.
const meetingPrefix = "meeting-"

// meeting is a formal meeting with one motion. One device chairs all meetings of a room.
type meeting struct {
	chair                *device
	roll, agenda, motion string         // the ids of its cards
	ballots              map[string]int // the option that each person has chosen
	attendance           string         // what the chair's device showed when the meeting ended; empty until then
	result               string         // what a device has shown as the final result
	laterChanges         int
}

func (m *meeting) hasEnded() bool { return m.attendance != "" }

func (r *room) lastMeeting() *meeting {
	if len(r.meetings) == 0 {
		return nil
	}
	return r.meetings[len(r.meetings)-1]
}

// isAboutMeeting reports whether a line is a card of a meeting, or a posted result.
func isAboutMeeting(line *chat.Message) bool {
	return strings.HasPrefix(line.ClientID, meetingPrefix) || line.Result != nil
}

// mayBeAboutMeeting also allows for lines whose key has not arrived.
func (r *room) mayBeAboutMeeting(line *chat.Message) bool {
	return isAboutMeeting(line) || len(r.meetings) > 0 && line.Unreadable
}

// meeting plans a whole meeting, or a part of one. Other steps may come between the parts.
func (p *planner) meeting(device, _ string) {
	room := p.pick(p.ownGroups(device)...)
	if room == "" {
		return
	}
	if !p.inSession[room] {
		p.add(device, "convene", room)
		p.add(everybody, "wait", p.pick("50ms", "4s"))
	}
	for _, voter := range sortedKeys(p.running) {
		if p.running[voter] && slices.Contains(p.members[room], personOf(voter)) {
			p.add(p.actorAt(voter, room), "ballot", room)
		}
	}
	p.inSession[room] = p.oneIn(3)
	if !p.inSession[room] {
		p.add(everybody, "wait", p.pick("3ms", "4s"))
		p.add(device, "adjourn", room)
	}
}

func (p *planner) inOwnGroup(device, verb string) {
	if room := p.pick(p.ownGroups(device)...); room != "" {
		p.add(device, verb, room)
	}
}

// chairIn returns the actor of a step as a writer, or nil if the actor cannot chair a meeting in the room.
func (w *world) chairIn(s step) *writer {
	by := w.writerIn(s, s.args[0])
	if by == nil || !by.Admin || by.Private() || by.device.wasRestored() {
		return nil
	}
	if last := by.model.lastMeeting(); last != nil && last.chair != by.device {
		return nil
	}
	return by
}

func (by *writer) open(spec chat.CardSpec) string {
	id := fmt.Sprint(meetingPrefix, spec.Type, len(by.model.meetings))
	return by.send(chat.Draft{Card: &spec, ClientID: id}).ID
}

func (by *writer) move(card string, m chat.Move) { by.send(chat.Draft{ReplyTo: card, Move: &m}) }

// card returns a card as the writer sees it, or nil.
func (by *writer) card(id string) *chat.Card {
	cards, err := by.device.node.Cards(by.ctx, chat.CardQuery{Room: by.ID, IDs: []string{id}, Names: true})
	if chat.CodeOf(err) == chat.CodeNotFound {
		return nil
	}
	by.world.must(err)
	if len(cards) == 0 {
		return nil
	}
	return &cards[0]
}

// convene opens a meeting and its vote. Those who are online and the phone users attend, and one member has a proxy.
func (w *world) convene(s step) bool {
	by := w.chairIn(s)
	if by == nil {
		return false
	}
	if last := by.model.lastMeeting(); last != nil && !last.hasEnded() {
		return false
	}
	roll := []chat.RollEntry{{Name: "far away", Proxy: by.name}}
	for i, person := range people {
		roll = append(roll, chat.RollEntry{Name: person, Weight: chat.Weight(i+1) * chat.OneVote})
	}
	phoneUsers := by.phoneUsers()
	for _, name := range phoneUsers {
		roll = append(roll, chat.RollEntry{Name: name})
	}
	m := &meeting{chair: by.device, ballots: map[string]int{}}
	by.model.meetings = append(by.model.meetings, m)
	m.roll = by.open(chat.CardSpec{Type: chat.CardRoll, Title: "Members", Entries: roll})
	by.move(m.roll, chat.Move{Do: chat.DoPresent})
	for _, e := range by.card(m.roll).Roll.Entries {
		if !e.Present && slices.Contains(phoneUsers, e.Name) {
			by.move(m.roll, chat.Move{Do: chat.DoPresent, Item: e.Name})
		}
	}
	m.agenda = by.open(chat.CardSpec{Type: chat.CardAgenda, Title: "Assembly", Options: []string{"The roof"}})
	by.move(m.agenda, chat.Move{Do: chat.DoBegin})
	m.motion = by.open(chat.CardSpec{Type: chat.CardMotion, Title: "Mend the roof"})
	return true
}

func (s *screen) phoneUsers() []string {
	names := set[string]{}
	for _, m := range s.members {
		for _, p := range m.People {
			if strings.HasPrefix(p.Name, guestPrefix) {
				names[p.Name] = true
			}
		}
	}
	return sortedKeys(names)
}

func (w *world) castBallot(s step) bool {
	by := w.writerIn(s, s.args[0])
	if by == nil || by.model.lastMeeting() == nil {
		return false
	}
	m := by.model.lastMeeting()
	motion := by.card(m.motion)
	if motion == nil || motion.Closed || motion.Barred {
		return false
	}
	option := 1 + int(by.name[0])%len(motion.Items) // each person always chooses the same
	by.move(m.motion, chat.Move{Do: chat.DoVote, Choices: []int{option}})
	m.ballots[by.name] = option
	return true
}

// adjourn closes the vote and ends the meeting.
func (w *world) adjourn(s step) bool {
	by := w.chairIn(s)
	if by == nil {
		return false
	}
	m := by.model.lastMeeting()
	if m == nil || m.hasEnded() || by.card(m.roll) == nil {
		return false
	}
	by.move(m.motion, chat.Move{Do: chat.DoClose})
	by.move(m.agenda, chat.Move{Do: chat.DoClose})
	m.attendance = attendanceOn(by.card(m.roll).Roll)
	return true
}

// changeRoll strikes, adds and reweighs entries after a meeting.
func (w *world) changeRoll(s step) bool {
	by := w.chairIn(s)
	if by == nil {
		return false
	}
	m := by.model.lastMeeting()
	if m == nil || !m.hasEnded() || by.card(m.roll) == nil {
		return false
	}
	entries := by.card(m.roll).Roll.Entries
	m.laterChanges++
	by.move(m.roll, chat.Move{Do: chat.DoEnrol, Roll: []chat.RollEntry{
		{Name: fmt.Sprint("newcomer ", m.laterChanges), Present: true},
		{Name: entries[0].Name, Weight: entries[0].Weight + chat.OneVote},
	}})
	by.move(m.roll, chat.Move{Do: chat.DoStrike, Item: entries[1].Name})
	return true
}

func attendanceOn(roll *chat.Roll) string {
	var text strings.Builder
	for _, e := range roll.Entries {
		fmt.Fprintf(&text, "%s: %v, present %t, proxy %q; ", e.Name, e.Weight, e.Present, e.Proxy)
	}
	return text.String()
}

func resultOf(motion *chat.Card) string {
	text := fmt.Sprintf("%s with %v of %v:", motion.Verdict, motion.Roll.Attending, motion.Roll.Total)
	for _, option := range motion.Items {
		text += fmt.Sprint(" ", option.Weight)
	}
	return text
}

// keepsResults checks that a final result has only ballots that were cast, and is the same everywhere and for good.
func (s *screen) keepsResults() error {
	for _, m := range s.model.meetings {
		motion := s.cardWithID(m.motion)
		if motion == nil || motion.State != chat.Final || s.world.mayHaveLostOrder() {
			continue
		}
		for n, option := range motion.Items {
			for _, voter := range option.People {
				if m.ballots[voter.Name] != n+1 {
					return fmt.Errorf("%s never voted for %q", voter.Name, option.Text)
				}
			}
		}
		if m.result == "" {
			m.result = resultOf(motion)
		}
		if now := resultOf(motion); now != m.result {
			return fmt.Errorf("the result was %q, and is now %q", m.result, now)
		}
	}
	return nil
}

// checkMinutes draws up the minutes of each room's last meeting, and compares them with what the meeting showed.
func (w *world) checkMinutes() {
	for _, r := range w.rooms {
		m := r.lastMeeting()
		if m == nil || !m.hasEnded() || w.mayHaveLostOrder() {
			continue
		}
		if err := m.isRecordedIn(w.drawUpMinutes(m.chair, r)); err != nil {
			w.fail("minutes have the attendance and the results of the meeting", err)
		}
	}
}

func (w *world) drawUpMinutes(chair *device, r *room) *minutes.Minutes {
	spec := &chat.CardSpec{Type: chat.CardMinutes, Title: "Assembly"}
	if slices.ContainsFunc(r.messages, func(m *message) bool { return m.isPoll }) {
		spec.First = r.lastMeeting().agenda // after a vote of today, the minutes would otherwise cover today
	}
	var page bytes.Buffer
	w.must(w.during(func() error {
		sent, err := chair.node.Send(w.ctx, chat.Draft{Room: r.id, Card: spec, ClientID: meetingPrefix + "minutes"})
		if err != nil {
			return err
		}
		return chair.node.Minutes(w.ctx, r.id, sent.ID, chat.MinutesPage, &page)
	}))
	verified, err := minutes.Verify(page.Bytes())
	w.must(err)
	return verified
}

func (m *meeting) isRecordedIn(record *minutes.Minutes) error {
	if recorded := attendanceOn(record.Roll); recorded != m.attendance {
		return fmt.Errorf("the attendance was %q, but the minutes have %q", m.attendance, recorded)
	}
	i := slices.IndexFunc(record.Cards, func(c chat.Card) bool { return c.ID == m.motion })
	if i < 0 {
		return fmt.Errorf("the minutes lack the motion %s", m.motion)
	}
	if recorded := resultOf(&record.Cards[i]); recorded != m.result {
		return fmt.Errorf("the result was %q, but the minutes have %q", m.result, recorded)
	}
	return nil
}
