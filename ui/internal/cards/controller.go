// Package cards shows the cards of the open room: interactive messages such as polls, speaker lists and
// minutes. It provides their drawing, the bar of open cards, the dialog for chairing them, and the forms that
// create them. It draws any type of card from a cardview.View, and does not depend on the message list.
//
// An action on a card, such as a vote, is called a move. [Controller] turns clicks into moves.
package cards

import (
	"context"
	"maps"
	"math/bits"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
	"tertulia/ui/internal/typeset"
)

// Node is the part of a node that cards use. It may also implement chat.Cards.
type Node interface {
	Send(ctx context.Context, d chat.Draft) (chat.Sent, error)
	Members(ctx context.Context, room string) ([]chat.Member, error)
}

// Controller handles user actions on the open room's cards, wherever they are drawn.
type Controller struct {
	*sheets.Host
	OnRedraw func()      // called when a checkbox or countdown changes
	OnOpened func()      // called after the user has created a card
	Hidden   func() bool // reports whether all cards are out of sight; call Redraw when they reappear

	Bar *Bar

	node  Node
	cards chat.Cards            // nil if the node does not support cards
	shown *present.Snapshot     // the currently displayed snapshot
	send  func(chat.Draft) bool // queues a move; false if the queue is full

	ticks   map[ballotID]uint64 // bitmask of options checked but not yet submitted
	ballots map[string]int      // by card ID: index of the ballot on screen
	panel   *panel              // the cards dialog; nil unless open
	asked   *question           // the most recent confirmation dialog, or nil
	wakes   map[int64]bool      // Unix times with a scheduled redraw
	later   func(time.Duration, func())
}

// New returns a [Controller] for the room that is open in shown.
func New(h *sheets.Host, node Node, shown *present.Snapshot, say func(chat.Draft) bool) *Controller {
	d := &Controller{
		Host:     h,
		OnRedraw: func() {},
		OnOpened: func() {},
		Hidden:   func() bool { return false },
		node:     node,
		shown:    shown,
		send:     say,
		ticks:    map[ballotID]uint64{},
		ballots:  map[string]int{},
		wakes:    map[int64]bool{},
		later:    func(wait time.Duration, do func()) { time.AfterFunc(wait, func() { h.Calls.Post(do) }) },
	}
	d.cards = capability.Of(node).Cards
	d.Bar = newBar(d)
	return d
}

// Update updates the bar and any open dialogs from the snapshot. It reports whether the bar's visibility
// changed.
func (d *Controller) Update() bool {
	maps.DeleteFunc(d.ticks, func(id ballotID, ticks uint64) bool {
		v := d.shown.Cards.ByID[id.card]
		return v == nil || chosen(v.WithBallot(id.index)) == ticks
	})
	maps.DeleteFunc(d.ballots, func(id string, _ int) bool { return d.shown.Cards.ByID[id] == nil })
	if d.panel != nil {
		d.panel.update()
	}
	if d.asked != nil {
		d.asked.update(d.shown.Cards.ByID)
	}
	return d.Bar.set(d.shown.Cards.Docked)
}

// Redraw redraws the checkboxes and countdowns.
func (d *Controller) Redraw() {
	d.Update()
	d.OnRedraw()
}

// LocalState returns the current local state of a visible card. If the card has a countdown, it also schedules the
// next Redraw.
func (d *Controller) LocalState(v *cardview.View) LocalState {
	if d == nil || v == nil {
		return LocalState{}
	}
	ticks, ok := d.ticks[d.shownBallot(v)]
	if !ok {
		ticks = chosen(v.WithBallot(d.ballots[v.ID]))
	}
	return LocalState{ticks: ticks, ballot: d.ballots[v.ID], clock: d.clock(v)}
}

// Press performs the action of the clickable region s of v. If that opens a menu, at is the menu's position
// in the window.
func (d *Controller) Press(v *cardview.View, s *Spot, at fyne.Position) {
	switch {
	case s.action != nil:
		d.do(v, s.action)
	case s.tick != 0:
		if ticks := d.LocalState(v).ticks ^ s.tick; v.Seats == 0 || bits.OnesCount64(ticks) <= v.Seats {
			d.ticks[d.shownBallot(v)] = ticks
			d.Redraw()
		}
	case s.ballot != 0:
		d.showBallot(v, s.ballot-1)
	case s.all:
		d.Show(v.ID)
	default:
		items := make([]*fyne.MenuItem, len(s.menu))
		for i := range s.menu {
			items[i] = fyne.NewMenuItem(s.menu[i].Label, func() { d.do(v, &s.menu[i]) })
		}
		if s.about != "" { // name the item, since items may have moved just before the click
			name := bold(kit.ColorText).Text(typeset.FitLine(s.about, maxMenuHead, kit.TextSizeBody, true))
			kit.PopMenuBelow(d.Win.Canvas(), at, kit.Padded(gap, gap, 2*gap, 2*gap, name), items...)
			return
		}
		kit.PopMenu(d.Win.Canvas(), at, items...)
	}
}

// ballotID identifies one of the user's ballots on a card.
type ballotID struct {
	card  string
	index int
}

func (d *Controller) shownBallot(v *cardview.View) ballotID { return ballotID{v.ID, d.ballots[v.ID]} }

// showBallot shows another of the user's ballots.
func (d *Controller) showBallot(v *cardview.View, i int) {
	if d.ballots[v.ID] != i {
		d.ballots[v.ID] = i
		d.Redraw()
	}
}

// showDue opens v in a dialog, at the first ballot that the user has not cast.
func (d *Controller) showDue(v *cardview.View) {
	d.showBallot(v, max(slices.IndexFunc(v.Ballots, func(b cardview.Ballot) bool { return len(b.Chosen) == 0 }), 0))
	d.Show(v.ID)
}

func (d *Controller) do(v *cardview.View, a *cardview.Action) {
	move := a.Draft(d.shown.Room, v.ID)
	move.Username = d.shown.View.Username
	at := d.ballots[v.ID]
	if a.Do == chat.DoVote && at < len(v.Ballots) {
		move.Move.For = v.Ballots[at].For
	}
	if a.Do == chat.DoVote && a.Needs == "" { // abstaining or retracting replaces the ticks
		delete(d.ticks, d.shownBallot(v))
		defer d.Redraw()
	}
	switch a.Needs {
	case cardview.NeedsChoices:
		ticks := d.LocalState(v).ticks
		for i := range v.Items {
			if ticks&(1<<i) != 0 {
				move.Move.Choices = append(move.Move.Choices, i+1)
			}
		}
		if ticks != chosen(v.WithBallot(at)) {
			d.sendMove(move)
		}
	case cardview.NeedsText:
		if a.Do == chat.DoAsk {
			d.askQuestion(v, a, move)
		} else {
			d.askLines(a, move)
		}
	case cardview.NeedsSeconds:
		d.askSeconds(a, move)
	case cardview.NeedsReading:
		d.read(v, a, move)
	case cardview.NeedsNames:
		d.showNames(v, a)
	case cardview.NeedsCSV:
		d.saveCSV(v, a)
	case cardview.NeedsPage:
		d.savePage(v, a)
	case cardview.NeedsDialog:
		d.Open(d.Actions().CardMenu(move.Room, v.ID), a.Path...)
	default:
		if a.Sure == "" {
			d.sendMove(move)
			return
		}
		d.confirm(v, a, move)
	}
}

// sendMove queues a move. If the node rejects it, the session calls Refused.
func (d *Controller) sendMove(move chat.Draft) {
	if d.panel != nil {
		d.panel.Notice.Hide()
	}
	if !d.send(move) {
		d.Refused(present.Busy())
	}
}

// Refused shows why a move or card was rejected: in the cards dialog if it is open, otherwise in the window's
// notice.
func (d *Controller) Refused(err error) {
	if d.panel != nil {
		d.panel.Fail(err)
		return
	}
	d.Notice.FailBriefly(err, d.later) // briefly, because the notice covers the newest card's buttons
}

// submit sends draft and keeps the dialog s open until the node accepts it. On success it calls then, which
// may be nil.
func (d *Controller) submit(s *kit.Sheet, draft chat.Draft, then func()) {
	if !s.Begin() {
		return
	}
	s.HoldKeys()
	d.Calls.Do(func(ctx context.Context) error {
		_, err := d.node.Send(ctx, draft)
		return err
	}, func(err error) {
		if err != nil && !s.Popup.Visible() {
			d.Refused(err)
		}
		s.Done(err)
		if err == nil && then != nil {
			then()
		}
	})
}

// MessageItems returns the card-related items of m's context menu: opening its card in a keyboard-accessible
// dialog, and creating minutes. selected holds the selected messages, oldest first, if m is among them.
func (d *Controller) MessageItems(m *chat.Message, selected []chat.Message) (items []*fyne.MenuItem) {
	id := m.ID
	if m.Result != nil {
		id = m.ReplyTo
	}
	if v := d.shown.Cards.ByID[id]; v != nil {
		items = append(items, kit.Item(kit.Tr(phrase.Open), Icon, func() { d.Show(v.ID) }))
	}
	if room, _ := d.shown.OpenedRoom(); d.Offered(&room) && len(selected) > 0 {
		items = append(items, kit.Item(kit.Tr(phrase.CardMinutes)+"…", iconOf(chat.CardMinutes), func() {
			d.askMinutes(selected)
		}))
	}
	return items
}
