package kit

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/text/markup"
	"tertulia/ui/internal/textedit"
	"tertulia/ui/internal/typeset"
)

// Area is a multi-line input for messages. Unlike Fyne's entry, it renders markup as in a sent message and
// supports bidirectional text. Its caret does not blink.
type Area struct {
	Paint
	Text        string // read-only; use SetText
	PlaceHolder string
	Rows        int // current height in lines

	OnChanged func()                  // the text has changed
	OnMoved   func()                  // the text, the caret or the selection may have changed
	OnTooLong func()                  // text beyond the limit was dropped
	OnGrow    func()                  // Rows has changed
	MoreItems func() []*fyne.MenuItem // extra context menu items; they go first, so that a submenu fits
	Modifiers func() fyne.KeyModifier

	// Corrections passes the spelling menu for the word at an offset to show, perhaps later. It may be nil as
	// long as no word is misspelt.
	Corrections func(at int, show func([]*fyne.MenuItem))

	buffer            *textedit.Buffer
	minRows, maxRows  int // bounds of Rows
	focused, disabled bool
	behind            bool    // see typeset.Caret
	column            float32 // the x that Up and Down preserve; negative after any other move
	top               int     // the first visible line
	pointer           areaPointer
	swapped           swap // the last emoticon replacement; zero after any other edit or move
	misspelt          []Range
	composition       composition
	dialog            *Popup // the last dialog that opened while the area had the focus

	ruler     *typeset.Ruler
	draft     *typeset.Draft
	layoutKey layoutKey
}

// layoutKey is the cache key for an Area's line layout.
type layoutKey struct {
	text       string
	size, room float32
}

// Init initializes an Area embedded in the widget self. Its height grows from least to most rows, after which
// the text scrolls.
func (a *Area) Init(self fyne.Widget, least, most, limitBytes int) {
	nothing := func() {}
	a.OnChanged = nothing
	a.OnMoved = nothing
	a.OnTooLong = nothing
	a.OnGrow = nothing
	a.MoreItems = func() []*fyne.MenuItem { return nil }
	a.Modifiers = CurrentModifiers
	a.Place = a.draw
	a.buffer = textedit.New(limitBytes)
	a.minRows = least
	a.maxRows = most
	a.Rows = least
	a.column = -1
	a.ExtendBaseWidget(self)
}

// SetText replaces the text and moves the caret to its end. It cannot be undone.
func (a *Area) SetText(text string) { a.edited(a.buffer.Reset(text)) }

// Selection returns the ends of the selection in Text. Both are the caret if nothing is selected.
func (a *Area) Selection() (from, to int) { return a.buffer.Selection() }

// SelectedText returns what is selected.
func (a *Area) SelectedText() string {
	from, to := a.Selection()
	return a.Text[from:to]
}

// Select selects the text between two offsets.
func (a *Area) Select(from, to int) { a.moveTo(from, typeset.Caret{At: to, Behind: true}) }

// Replace replaces the range between two byte offsets with text.
func (a *Area) Replace(from, to int, text string) { a.write(from, to, text, textedit.Other) }

// Insert inserts text at the caret, replacing any selection.
func (a *Area) Insert(text string) {
	from, to := a.Selection()
	a.Replace(from, to, text)
}

func (a *Area) write(from, to int, text string, how textedit.Gesture) {
	if !a.disabled {
		a.edited(a.buffer.Replace(from, to, text, how))
	}
}

// edited updates the widget after a buffer change. whole is false if the length limit truncated the change.
func (a *Area) edited(whole bool) {
	was := a.Text
	a.swapped = swap{}
	a.Text = a.buffer.Text()
	a.behind = true
	a.column = -1
	if a.Text != was {
		a.misspelt = nil
	}
	a.show()
	if a.Text != was {
		a.OnChanged()
	}
	a.OnMoved()
	if !whole {
		a.OnTooLong()
	}
}

func (a *Area) moveTo(anchor int, c typeset.Caret) {
	a.buffer.Select(anchor, c.At)
	a.behind = c.Behind
	a.column = -1
	a.swapped = swap{}
	a.show()
	a.OnMoved()
}

// show adjusts the height to the text and scrolls the caret into view.
func (a *Area) show() {
	if rows := min(max(len(a.lines().Lines), a.minRows), a.maxRows); rows != a.Rows {
		a.Rows = rows
		a.OnGrow()
	}
	line, _ := a.caret()
	a.scrollTo(max(min(a.top, line), line+1-a.Rows))
}

func (a *Area) scrollTo(top int) {
	a.top = max(min(top, len(a.lines().Lines)-a.Rows), 0)
	a.Refresh()
}

// lines returns the text wrapped to the current width.
func (a *Area) lines() *typeset.Draft {
	const unplaced = 1 << 12 // assumed width before the first layout
	text, _ := a.shownText()
	now := layoutKey{text, TextSizeBody, a.Size().Width - 2*theme.InnerPadding()}
	if now.room <= 0 {
		now.room = unplaced
	}
	if now.size != a.layoutKey.size {
		a.ruler = typeset.NewRuler(now.size)
	}
	if now != a.layoutKey {
		a.draft, a.layoutKey = a.ruler.Draft(now.text, now.room), now
	}
	return a.draft
}

func (a *Area) caret() (line int, x float32) {
	_, at := a.shownText()
	return a.lines().Place(typeset.Caret{At: at, Behind: a.behind})
}

// MinSize implements fyne.CanvasObject.
func (a *Area) MinSize() fyne.Size {
	textSize := fyne.NewSize(TextSizeBody, float32(a.Rows)*TextHeight(TextSizeBody))
	return textSize.AddWidthHeight(2*theme.InnerPadding(), 2*theme.InnerPadding())
}

// Resize implements fyne.CanvasObject.
func (a *Area) Resize(size fyne.Size) {
	was := a.Size().Width
	a.Paint.Resize(size)
	if size.Width != was {
		a.show()
	}
}

// FocusGained implements fyne.Focusable.
func (a *Area) FocusGained() { a.set(&a.focused, true) }

// FocusLost implements fyne.Focusable.
func (a *Area) FocusLost() { a.set(&a.focused, false) }

// Enable implements fyne.Disableable.
func (a *Area) Enable() { a.set(&a.disabled, false) }

// Disable implements fyne.Disableable.
func (a *Area) Disable() { a.set(&a.disabled, true) }

// Disabled implements fyne.Disableable.
func (a *Area) Disabled() bool { return a.disabled }

// coverWith hides the caret and the focus ring while the dialog p is open, or shows them again if p is nil.
func (a *Area) coverWith(p *Popup) {
	a.dialog = p
	a.Refresh()
}

func (a *Area) set(flag *bool, to bool) {
	if *flag != to {
		*flag = to
		a.Refresh()
	}
}

func (a *Area) draw(size fyne.Size) []fyne.CanvasObject {
	const caretWidth, barWidth, hintGap = 1.5, 3, 3
	s := &Sketch{}
	d := a.lines()
	pad := theme.InnerPadding()
	high := TextHeight(TextSizeBody)
	box := canvas.NewRectangle(theme.Color(theme.ColorNameInputBackground))
	box.CornerRadius = theme.Size(theme.SizeNameInputRadius)
	box.StrokeWidth = theme.InputBorderSize()
	box.StrokeColor = theme.Color(theme.ColorNameInputBorder)
	active := a.focused && !a.disabled
	if active && a.dialog != nil {
		active = !a.dialog.Visible()
	}
	hint := Ink{Size: TextSizeBody, Color: theme.ColorNamePlaceHolder}
	if active {
		box.StrokeColor = theme.Color(theme.ColorNamePrimary)
	}
	s.Add(box, box.StrokeWidth/2, box.StrokeWidth/2, size.Width-box.StrokeWidth, size.Height-box.StrokeWidth)
	if a.disabled {
		hint.Color = theme.ColorNameDisabled
	}
	if a.Text == "" && a.composition.text == "" {
		s.Label(a.PlaceHolder, hint, pad+hintGap, pad, size.Width-2*pad-hintGap)
	}
	underlined := a.Underlined()
	for i := a.top; i < min(a.top+a.Rows, len(d.Lines)); i++ {
		a.drawLine(s, &d.Lines[i], underlined, pad, pad+float32(i-a.top)*high)
	}
	if line, x := a.caret(); active && line >= a.top && line < a.top+a.Rows {
		caretBar := canvas.NewRectangle(theme.Color(theme.ColorNamePrimary))
		s.Add(caretBar, pad+x-caretWidth/2, pad+float32(line-a.top)*high, caretWidth, high)
	}
	if hidden := len(d.Lines) - a.Rows; hidden > 0 {
		track := size.Height - 2*pad
		bar := canvas.NewRectangle(theme.Color(theme.ColorNameScrollBar))
		long := max(track*float32(a.Rows)/float32(len(d.Lines)), high)
		bar.CornerRadius = barWidth / 2.0
		s.Add(bar, size.Width-2*barWidth, pad+(track-long)*float32(a.top)/float32(hidden), barWidth, long)
	}
	return s.Objects
}

func (a *Area) drawLine(s *Sketch, l *typeset.Line, underlined []Range, x, y float32) {
	size, base := fyne.CurrentApp().Driver().RenderedTextSize("M", TextSizeBody, fyne.TextStyle{}, nil)
	from, to := a.Selection()
	if a.composition.text != "" { // it replaces the selection, and shifts the misspelt words
		to, underlined = from, nil
	}
	for i := range l.Runs {
		r := &l.Runs[i]
		if r.Manner == markup.MannerCode || r.Emphasis&markup.Spoiler != 0 {
			s.Add(canvas.NewRectangle(theme.Color(theme.ColorNameHover)), x+r.X, y, r.Width, size.Height)
		}
		if left, width := a.draft.Part(r, from, to); width > 0 {
			s.Add(canvas.NewRectangle(theme.Color(theme.ColorNameSelection)), x+left, y, width, size.Height)
		}
		t := SetText(NewText(TextSizeBody), r.Shown(), a.ink(r))
		t.TextStyle = r.Style()
		s.Add(t, x+r.X, y+base-r.Base, r.Width, r.Height)
		a.underline(s, r, underlined, x, y+base)
		a.underlineComposition(s, r, x, y+base)
	}
}

func (a *Area) ink(r *typeset.Run) color.Color {
	switch {
	case a.disabled:
		return theme.Color(theme.ColorNameDisabled)
	case a.draft.IsMark(r):
		return theme.Color(theme.ColorNamePlaceHolder)
	case r.Manner == markup.MannerLink:
		return theme.Color(theme.ColorNameHyperlink)
	}
	return theme.Color(theme.ColorNameForeground)
}
