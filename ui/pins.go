package ui

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// pinBar shows one of the pinned messages below the header. A click goes to it, and the bar turns to the one before.
type pinBar struct {
	OnGo    func(id string)
	OnUnpin func(quote)

	root  *fyne.Container
	line  *tappable
	unpin *button
	pins  []pin // oldest first
	at    int   // the one that is shown
}

// pin is a pinned message, and who pinned it.
type pin struct {
	quote
	pinner string
}

func newPinBar() *pinBar {
	b := &pinBar{}
	b.line = &tappable{paint: paint{min: fyne.NewSize(120, 2*textHeight(textSizeSmall)+10), place: b.place}, OnTap: b.next}
	b.line.ExtendBaseWidget(b.line)
	b.unpin = newIconButton(tr(textUnpin), theme.CancelIcon(), func() { b.OnUnpin(b.pins[b.at].quote) })
	b.root = container.NewStack(newGround(theme.ColorNameHeaderBackground, 0),
		column(0, padded(0, 0, padEdge, 8, container.NewBorder(nil, nil, nil, container.NewCenter(b.unpin), b.line)), widget.NewSeparator()))
	b.root.Hide()
	return b
}

// set reports whether the bar has changed.
func (b *pinBar) set(messages []chat.Message, mayUnpin bool) bool {
	pins := make([]pin, len(messages))
	for i := range messages {
		pins[i] = pin{quoteOf(messages[i].ID, &messages[i]), visibleLine(messages[i].PinnedBy.Called())}
	}
	if slices.Equal(pins, b.pins) && mayUnpin == b.unpin.Visible() {
		return false
	}
	b.pins, b.at = pins, len(pins)-1
	show(b.unpin, mayUnpin)
	show(b.root, len(pins) > 0)
	b.root.Refresh()
	return true
}

func (b *pinBar) next() {
	if n := len(b.pins); n > 0 {
		b.OnGo(b.pins[b.at].id)
		b.at = (b.at + n - 1) % n
		b.line.Refresh()
	}
}

func (b *pinBar) place(size fyne.Size) []fyne.CanvasObject {
	if len(b.pins) == 0 {
		return nil
	}
	title := tr(textPinnedOne)
	if len(b.pins) > 1 {
		title = tr(textPinnedOf, args{"Some": b.at + 1, "All": len(b.pins)})
	}
	s, high := &sketch{}, textHeight(textSizeSmall)
	top := size.Height/2 - high
	s.add(canvas.NewRectangle(theme.Color(theme.ColorNamePrimary)), 0, top, quoteBar, 2*high)
	end := quoteInset + s.word(title, ink{textSizeSmall, theme.ColorNameHyperlink, true}, quoteInset, top, size.Width-quoteInset) + 8
	s.word(tr(textPinnedBy, args{"Name": b.pins[b.at].pinner}), ink{size: textSizeSmall, color: colorMuted}, end, top, max(size.Width-end, 0))
	s.word(b.pins[b.at].text, ink{size: textSizeSmall, color: colorText}, quoteInset, top+high, size.Width-quoteInset)
	return s.objects
}

// pinned returns the pinned messages of the room. It asks the node only if they may have changed.
func (f *feed) pinned(ctx context.Context) []chat.Message {
	if f.pinsOf != f.revisions && f.room != "" {
		var err error
		if f.pins, err = f.node.Pins(ctx, f.room); !chat.Temporary(err) { // an older node has none
			f.pinsOf = f.revisions
		}
	}
	return f.pins
}

func mayPin(r *chat.Room) bool { return mayWrite(r) && r.MayPin() }

// pinItem is what the menu of a message offers to pin it or to unpin it.
func (c *conversation) pinItem(m *chat.Message) *fyne.MenuItem {
	if m.Pinned {
		return fyne.NewMenuItem(tr(textUnpin), func() { c.change(chat.Draft{Kind: chat.KindUnpinned, ReplyTo: m.ID}) })
	}
	return fyne.NewMenuItem(tr(textPin), func() {
		if len(c.shown.pins) >= chat.MaxPins {
			c.notice.say(tr(textPinsFull, args{"Count": chat.MaxPins}), "")
			return
		}
		c.change(chat.Draft{Kind: chat.KindPinned, ReplyTo: m.ID})
	})
}

// askUnpin asks first, since the button of the bar looks as if it only closed the bar.
func (c *conversation) askUnpin(pin quote) {
	c.askSure(tr(textUnpinTitle), "“"+pin.text+"”", tr(textUnpin), func(s *sheet) {
		s.hide()
		c.change(chat.Draft{Kind: chat.KindUnpinned, ReplyTo: pin.id})
	})
}
