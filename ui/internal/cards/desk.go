// Package cards has the polls, lists and minutes of the open room: their drawing, the bar of those that are open, the
// sheet in which they are chaired, and the forms that open them. It draws a cardview.View whatever its type, and does
// not know the list of messages.
package cards

import (
	"context"
	"maps"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
	"tertulia/ui/internal/typeset"
)

// Node is what cards need of a node. It may also be a chat.Cards.
type Node interface {
	Send(ctx context.Context, d chat.Draft) (chat.Sent, error)
	Members(ctx context.Context, room string) ([]chat.Member, error)
}

// Desk does what is pressed on the cards of the open room, wherever they are drawn.
type Desk struct {
	*sheets.Host
	OnRedraw func()      // a tick or a clock has changed
	OnOpened func()      // the person has opened a card
	Hidden   func() bool // reports whether no card can be seen; call Redraw when that ends

	Bar *Bar

	node  Node
	cards chat.Cards            // nil if the node knows none
	shown *present.Snapshot     // the snapshot in the window
	say   func(chat.Draft) bool // queues a move, and reports whether there was room for it

	ticks map[string]uint32 // by card: the ticks that are no vote yet
	panel *panel            // nil unless it is open
	asked *question         // the last one, or nil
	wakes map[int64]bool    // the Unix times for which clocks wait
	later func(time.Duration, func())
}

// New returns a desk for the open room of shown.
func New(h *sheets.Host, node Node, shown *present.Snapshot, say func(chat.Draft) bool) *Desk {
	d := &Desk{
		Host: h, OnRedraw: func() {}, OnOpened: func() {}, Hidden: func() bool { return false },
		node: node, shown: shown, say: say, ticks: map[string]uint32{}, wakes: map[int64]bool{},
		later: func(wait time.Duration, do func()) { time.AfterFunc(wait, func() { h.Calls.Post(do) }) },
	}
	d.cards, _ = node.(chat.Cards)
	d.Bar = newBar(d)
	return d
}

// Follow brings the bar and the sheet up to the snapshot. It reports whether the bar has come or gone.
func (d *Desk) Follow() bool {
	maps.DeleteFunc(d.ticks, func(id string, ticks uint32) bool {
		v := d.shown.Cards.ByID[id]
		return v == nil || chosen(v) == ticks
	})
	if d.panel != nil {
		d.panel.follow()
	}
	if d.asked != nil {
		d.asked.follow(d.shown.Cards.ByID)
	}
	return d.Bar.set(d.shown.Cards.Docked)
}

// Redraw draws the ticks and the clocks again.
func (d *Desk) Redraw() {
	d.Follow()
	d.OnRedraw()
}

// Look returns how a view that is in sight looks now. If it has a clock, Redraw is called at the next second.
func (d *Desk) Look(v *cardview.View) Look {
	if d == nil || v == nil {
		return Look{}
	}
	ticks, ok := d.ticks[v.ID]
	if !ok {
		ticks = chosen(v)
	}
	return Look{ticks: ticks, clock: d.clock(v)}
}

// Press does what a spot of a view is for. A menu opens at a place of the window.
func (d *Desk) Press(v *cardview.View, s *Spot, at fyne.Position) {
	switch {
	case s.action != nil:
		d.do(v, s.action)
	case s.tick != 0:
		d.ticks[v.ID] = d.Look(v).ticks ^ s.tick
		d.Redraw()
	case s.all:
		d.Show(v.ID)
	default:
		items := make([]*fyne.MenuItem, len(s.menu))
		for i := range s.menu {
			items[i] = fyne.NewMenuItem(s.menu[i].Label, func() { d.do(v, &s.menu[i]) })
		}
		if s.about != "" { // the items may have moved just before the click
			name := bold(kit.ColorText).Text(typeset.FitLine(s.about, maxMenuHead, kit.TextSizeBody, true))
			kit.PopMenuBelow(d.Win.Canvas(), at, kit.Padded(gap, gap, 2*gap, 2*gap, name), items...)
			return
		}
		kit.PopMenu(d.Win.Canvas(), at, items...)
	}
}

func (d *Desk) do(v *cardview.View, a *cardview.Action) {
	move := a.Draft(d.shown.Room, v.ID)
	move.Username = d.shown.View.Username
	switch a.Needs {
	case cardview.NeedsChoices:
		ticks := d.Look(v).ticks
		for i := range v.Items {
			if ticks&(1<<i) != 0 {
				move.Move.Choices = append(move.Move.Choices, i+1)
			}
		}
		if ticks != chosen(v) {
			d.play(move)
		}
	case cardview.NeedsText:
		d.askText(v, a, move)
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
	default:
		if a.Sure == "" {
			d.play(move)
			return
		}
		d.confirm(v, a, move)
	}
}

// play queues a move. If the node refuses it, the session has Refused called.
func (d *Desk) play(move chat.Draft) {
	if d.panel != nil {
		d.panel.Notice.Hide()
	}
	if !d.say(move) {
		d.Refused(present.Busy())
	}
}

// Refused says where the person looks why a move or a card was not taken.
func (d *Desk) Refused(err error) {
	if d.panel != nil {
		d.panel.Fail(err)
		return
	}
	d.Notice.FailBriefly(err, d.later) // it lies over the buttons of the newest card
}

// submit sends the draft of a sheet. The sheet stays until the node has taken it. then may be nil.
func (d *Desk) submit(s *kit.Sheet, draft chat.Draft, then func()) {
	if !s.Begin() {
		return
	}
	d.Calls.Do(func(ctx context.Context) error {
		_, err := d.node.Send(ctx, draft)
		return err
	}, func(err error) {
		if err != nil && !s.Popup.Visible() {
			d.Refused(err)
		}
		if s.Done(err); err == nil && then != nil {
			then()
		}
	})
}

// MessageItems are what the menu of a message offers: its card in a sheet, where keys reach it, or minutes that
// begin with it. selected are the selected messages if it is one of them, oldest first.
func (d *Desk) MessageItems(m *chat.Message, selected []chat.Message) (items []*fyne.MenuItem) {
	if v := d.shown.Cards.ByID[m.ID]; v != nil {
		items = append(items, kit.Item(kit.Tr(phrase.Open), Icon, func() { d.Show(v.ID) }))
	}
	if room, _ := d.shown.OpenedRoom(); d.Offered(&room) && len(selected) > 0 {
		items = append(items, kit.Item(kit.Tr(phrase.CardMinutes)+"…", iconOf(chat.CardMinutes), func() { d.askMinutes(selected) }))
	}
	return items
}
