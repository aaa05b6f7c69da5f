package messages

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/poster"
)

// PinBar shows one pinned message below the header. A click jumps to that message and advances the bar to the
// previous pin.
type PinBar struct {
	OnGo    func(id string)
	OnUnpin func(rowview.Quote)
	IsMe    func(chat.Person) bool
	Pages   *poster.Files // stores the page for printing

	Root   *fyne.Container
	Line   *kit.Tappable
	Unpin  *kit.Button
	All    *kit.Button    // the caller connects it to ShowAll
	Pins   []pin          // oldest first
	whole  []chat.Message // the full messages of Pins
	at     int            // index of the displayed pin
	away   bool           // hidden to make room for the search bar
	relist func()         // refreshes the ShowAll dialog; nil unless it is open
}

// pin is a pinned message, and who pinned it.
type pin struct {
	rowview.Quote
	pinner string
	text   string // the full text, to detect edits
	mine   bool   // the reader pinned it
}

// by translates other with the name of the person who pinned p, or own if that is the reader.
func (p *pin) by(other, own string) string {
	if p.mine {
		return kit.Tr(own)
	}
	return kit.Tr(other, locale.Args{"Name": p.pinner})
}

// NewPinBar returns a bar that is hidden.
func NewPinBar() *PinBar {
	b := &PinBar{Pages: &poster.Files{}, IsMe: func(chat.Person) bool { return false }}
	b.Line = &kit.Tappable{
		Paint: kit.Paint{Min: fyne.NewSize(120, 2*kit.TextHeight(kit.TextSizeSmall)+10), Place: b.place},
		OnTap: b.Next,
	}
	b.Line.ExtendBaseWidget(b.Line)
	b.Unpin = kit.NewIconButton(kit.Tr(phrase.Unpin), theme.CancelIcon(), func() { b.OnUnpin(b.Pins[b.at].Quote) })
	b.All = kit.NewIconButton(kit.Tr(phrase.AllPins), theme.ListIcon(), nil)
	buttons := container.NewCenter(container.NewHBox(b.All, b.Unpin))
	row := container.NewBorder(nil, nil, nil, buttons, b.Line)
	content := kit.Column(0, kit.Padded(0, 0, kit.PadEdge, 8, row), widget.NewSeparator())
	b.Root = container.NewStack(kit.NewBackground(theme.ColorNameHeaderBackground, 0), content)
	b.Root.Hide()
	return b
}

// Set replaces the pinned messages and reports whether the bar changed.
func (b *PinBar) Set(messages []chat.Message, mayUnpin bool) bool {
	pins := make([]pin, len(messages))
	for i := range messages {
		quote := rowview.QuoteOf(kit.Lang(), messages[i].ID, &messages[i])
		pinnedBy := markup.VisibleLine(messages[i].PinnedBy.Called())
		pins[i] = pin{quote, pinnedBy, messages[i].Text, b.IsMe(messages[i].PinnedBy)}
	}
	b.whole = messages
	if slices.Equal(pins, b.Pins) && mayUnpin == b.Unpin.Visible() {
		return false
	}
	b.Pins, b.at = pins, len(pins)-1
	kit.SetVisible(b.Unpin, mayUnpin)
	kit.SetVisible(b.Root, len(pins) > 0 && !b.away)
	b.Root.Refresh()
	if b.relist != nil {
		b.relist()
	}
	return true
}

// MakeWay hides the bar while something else needs its space.
func (b *PinBar) MakeWay(away bool) {
	b.away = away
	kit.SetVisible(b.Root, len(b.Pins) > 0 && !away)
}

// Next jumps to the displayed pin and advances the bar to the previous one.
func (b *PinBar) Next() {
	if n := len(b.Pins); n > 0 {
		b.OnGo(b.Pins[b.at].ID)
		b.at = (b.at + n - 1) % n
		b.Line.Refresh()
	}
}

func (b *PinBar) place(size fyne.Size) []fyne.CanvasObject {
	if len(b.Pins) == 0 {
		return nil
	}
	title := kit.Tr(phrase.PinnedOne)
	if len(b.Pins) > 1 {
		title = kit.Tr(phrase.PinnedOf, locale.Args{"Some": b.at + 1, "All": len(b.Pins)})
	}
	s := &kit.Sketch{}
	high := kit.TextHeight(kit.TextSizeSmall)
	top := size.Height/2 - high
	s.Add(canvas.NewRectangle(theme.Color(theme.ColorNamePrimary)), 0, top, quoteBar, 2*high)
	titleInk := kit.Ink{Size: kit.TextSizeSmall, Color: theme.ColorNameHyperlink, Bold: true}
	end := quoteInset + s.Label(title, titleInk, quoteInset, top, size.Width-quoteInset) + 4
	mutedInk := kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorMuted}
	s.Label(b.Pins[b.at].by(phrase.PinBarBy, phrase.PinBarByYou), mutedInk, end, top, max(size.Width-end, 0))
	textInk := kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorText}
	s.Label(b.Pins[b.at].Text, textInk, quoteInset, top+high, size.Width-quoteInset)
	return s.Objects
}
