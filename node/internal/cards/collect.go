package cards

import (
	"context"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// Timeouts and poll intervals for fetching moves before a card is closed.
const (
	// connectGrace is the time that members get to connect after this node starts, wakes from sleep or loses
	// its network.
	connectGrace = 10 * time.Second
	// memberTimeout limits the wait for a connected member's entries. Mailboxes have no timeout.
	memberTimeout = 30 * time.Second
	// absenceLimit is how long after its closing time a poll waits for absent members who may have voted.
	absenceLimit = 7 * 24 * time.Hour
	// longestLivePoll is the longest duration of a poll whose result people may be waiting for in a meeting.
	longestLivePoll = 12 * time.Hour
	// A node that is more than missedBy late for a closing time is assumed not to have been running at that
	// time.
	missedBy  = 2 * time.Second
	fetchPoll = 100 * time.Millisecond // poll interval while a connected peer's reply is expected
	alonePoll = 5 * time.Second        // poll interval while nobody else is online, which may be for days
	awayPoll  = time.Second            // poll interval at all other times
)

// collection fetches the moves that other nodes hold before this node closes a card whose time is up (C7). The close
// then has those moves in its causal past, so they come before it in the order and count.
type collection struct {
	began      time.Time
	opened     time.Time // when the card was posted
	due        time.Time // the card's closing time
	isPoll     bool
	graceUntil time.Time                        // deadline for disconnected members to connect
	asked      map[ordering.DeviceKey]time.Time // when each peer was first asked
	collected  map[ordering.DeviceKey]bool      // peers whose entries have all been fetched

	awaitedMembers []string // the names of the absent members that the last call of advance waited for
}

// newCollection starts collecting moves for a card that this node was to close at due. started is the node's start time.
func newCollection(v *roomview.View, b *board, due, started, now time.Time) *collection {
	c := &collection{
		began:      now,
		opened:     time.UnixMilli(b.message.WallMS),
		due:        b.Until(),
		isPoll:     b.Opening().Type == chat.CardPoll,
		graceUntil: started.Add(connectGrace),
		asked:      map[ordering.DeviceKey]time.Time{},
		collected:  map[ordering.DeviceKey]bool{},
	}
	if now.Sub(due) > missedBy || len(v.Connected) == 0 {
		c.graceUntil = now.Add(connectGrace)
	}
	return c
}

// advance asks the connected peers for their entries. It returns when to call it again, or zero if the card
// may be closed. offline is true if this computer has no network.
func (c *collection) advance(ctx context.Context, r *replica.Room, b *board, offline bool) (again time.Time, err error) {
	v, now := r.View(), r.Host.Now()
	var pending []ordering.DeviceKey
	for _, d := range v.Connected {
		if c.asked[d].IsZero() {
			c.asked[d] = now
		}
		isAwaitedMember := v.Member[d] && now.Sub(c.asked[d]) < memberTimeout
		if !c.collected[d] && (v.IsMailbox(d) || isAwaitedMember) {
			pending = append(pending, d)
		}
	}
	caughtUp, err := r.CatchUp(ctx, pending, c.began)
	for _, d := range caughtUp {
		c.collected[d] = true
	}
	if offline && len(v.Connected) == 0 {
		c.graceUntil = now.Add(connectGrace)
	}
	absent := len(v.Member) - 1 - v.MembersAmong(v.Connected)
	mayAnswerSoon := func(d ordering.DeviceKey) bool { return !c.collected[d] && now.Sub(c.asked[d]) < time.Second }
	c.awaitedMembers = nil
	switch {
	case slices.ContainsFunc(pending, mayAnswerSoon):
		return now.Add(fetchPoll), err
	case len(caughtUp) < len(pending), len(c.awaitedMailboxes(v)) > 0, absent > 0 && now.Before(c.graceUntil):
		return now.Add(awayPoll), err
	case c.isAlone(r), c.awaitsAbsentVoters(v, b, now):
		c.awaitedMembers = titlesOf(v, c.unheardMembers(v))
		return now.Add(alonePoll), err
	}
	return time.Time{}, err
}

// titlesOf returns the sorted titles of the devices. A title names the computer too if its owner has another that is not among them.
func titlesOf(v *roomview.View, devices []ordering.DeviceKey) (titles []string) {
	for _, d := range devices {
		title := v.TitleOf(d)
		isOwnersOther := func(m dag.Member) bool {
			return !m.Former && v.FirstOf(m.Device) == v.FirstOf(d) && !slices.Contains(devices, m.Device)
		}
		if namesComputer := strings.HasSuffix(title, ")"); !namesComputer && slices.ContainsFunc(v.Members, isOwnersOther) {
			title += " (" + v.Names[d] + ")"
		}
		titles = append(titles, title)
	}
	slices.Sort(titles)
	return slices.Compact(titles)
}

// isAlone reports whether the room has other people, of whom some may have moves, and neither their computers nor a mailbox
// has connected during this collection. It is false in a room with phone users, who may be present and waiting for the result.
func (c *collection) isAlone(r *replica.Room) bool {
	v := r.View()
	for d := range c.asked {
		if !r.IsOwnDevice(d) {
			return false
		}
	}
	return v.HasAudience() && v.Room.Phones == 0 && len(c.unheardMembers(v)) > 0
}

// isLive reports whether the card was open for so short a time that people may be waiting for its result.
func (c *collection) isLive() bool { return c.due.Sub(c.opened) <= longestLivePoll }

// unheardMembers returns the members that have neither connected nor written since the closing time.
func (c *collection) unheardMembers(v *roomview.View) (unheard []ordering.DeviceKey) {
	for d := range v.Member {
		if d != v.Origin.Device && !c.collected[d] && v.LastSeen(d).Before(c.due) {
			unheard = append(unheard, d)
		}
	}
	return unheard
}

// awaitsAbsentVoters reports whether an overdue poll must stay open for an absent member who may have voted. Once at least
// three people, and more than half of all, are online, it waits only for votes that could change the outcome. It does not wait
// in a room with a mailbox, which collects the votes, or if as many phone users may be waiting for a short poll's result as
// members are absent.
func (c *collection) awaitsAbsentVoters(v *roomview.View, b *board, now time.Time) bool {
	present := map[ordering.DeviceKey]bool{v.FirstOf(v.Origin.Device): true}
	for _, d := range v.Connected {
		if v.Member[d] {
			present[v.FirstOf(d)] = true
		}
	}
	absent := v.PeopleCount() - len(present)
	phonesMayWait := c.isLive() && v.Room.Phones >= max(1, absent)
	closesAtOnce := !c.isPoll || phonesMayWait || len(v.Room.Mailboxes) > 0
	if closesAtOnce || now.Sub(c.due) >= absenceLimit {
		return false
	}
	if areMostHere := len(present) > 2 && len(present) > absent; areMostHere {
		return b.MayTurn(c.possibleVoters(v), !c.isLive())
	}
	return len(c.unheardMembers(v)) > 0
}

// possibleVoters returns the people who may have voted on a computer that is off. A short poll is assumed to have reached
// only the computers that were seen while it was open.
func (c *collection) possibleVoters(v *roomview.View) (people []ordering.PersonKey) {
	for _, d := range c.unheardMembers(v) {
		owner, isKnown := v.Authors.Owner(d)
		mayHavePoll := !c.isLive() || v.LastSeen(d).After(c.opened)
		if isKnown && mayHavePoll && !slices.Contains(people, owner.Person) {
			people = append(people, owner.Person)
		}
	}
	return people
}

// awaitedMailboxes returns the names of the mailboxes that are out of reach and may hold moves.
func (c *collection) awaitedMailboxes(v *roomview.View) (names []string) {
	for _, b := range v.Mailboxes {
		if !b.Former && !slices.Contains(v.Connected, b.Device) && !c.collected[b.Device] {
			names = append(names, v.TitleOf(b.Device))
		}
	}
	return names
}
