package kit

import (
	"math"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/typeset"
)

// areaPointer is the mouse state of an Area.
type areaPointer struct {
	clicks   int // consecutive clicks: two select a word, three a paragraph
	when     time.Time
	where    fyne.Position
	from, to int  // what the last click selected
	onBar    bool // the scroll bar is being dragged
	wheel    Notches
}

// Cursor implements desktop.Cursorable.
func (a *Area) Cursor() desktop.Cursor { return desktop.TextCursor }

// under returns the caret position nearest to a point in the area.
func (a *Area) under(at fyne.Position) typeset.Caret {
	pad := theme.InnerPadding()
	row := int(math.Floor(float64((at.Y - pad) / TextHeight(TextSizeBody))))
	if at.Y >= 0 && at.Y <= a.Size().Height {
		row = max(min(row, a.Rows-1), 0)
	}
	return a.lines().Hit(max(min(a.top+row, len(a.lines().Lines)-1), 0), at.X-pad)
}

// unit returns the range that the current click count selects at c: a paragraph, a word or nothing.
func (a *Area) unit(c typeset.Caret) (from, to int) {
	switch {
	case a.pointer.clicks == 3:
		return a.buffer.Paragraph(c.At)
	case a.pointer.clicks == 2 && c.Behind:
		return a.buffer.Word(a.buffer.Previous(c.At))
	case a.pointer.clicks == 2:
		return a.buffer.Word(c.At)
	}
	return c.At, c.At
}

// MouseDown implements desktop.Mouseable. It detects double clicks itself, because Fyne's detection would
// delay every single click.
func (a *Area) MouseDown(e *desktop.MouseEvent) {
	const near = 4 // maximum distance between consecutive clicks, in points
	p := &a.pointer
	driver := fyne.CurrentApp().Driver()
	if c := driver.CanvasForObject(a.Self); c != nil && !a.disabled {
		c.Focus(a.Self.(fyne.Focusable))
	}
	if e.Button != desktop.MouseButtonPrimary && a.SelectedText() != "" {
		return
	}
	moved := e.Position.Subtract(p.where)
	tooLate := time.Since(p.when) > driver.DoubleTapDelay()
	tooFar := max(moved.X, -moved.X, moved.Y, -moved.Y) > near
	if tooLate || tooFar || e.Button != desktop.MouseButtonPrimary {
		p.clicks = 0
	}
	p.clicks = p.clicks%3 + 1
	p.when = time.Now()
	p.where = e.Position
	p.onBar = len(a.lines().Lines) > a.Rows && e.Position.X > a.Size().Width-theme.InnerPadding()
	p.from, p.to = a.unit(a.under(e.Position))
	if e.Modifier&Shift != 0 {
		p.from, p.to = a.buffer.Anchor(), a.buffer.Anchor()
	}
	a.Dragged(&fyne.DragEvent{PointEvent: e.PointEvent})
}

// MouseUp implements desktop.Mouseable.
func (a *Area) MouseUp(*desktop.MouseEvent) {}

// Dragged implements fyne.Draggable.
func (a *Area) Dragged(e *fyne.DragEvent) {
	if a.pointer.onBar {
		a.scrollTo(int(e.Position.Y/a.Size().Height*float32(len(a.lines().Lines))) - a.Rows/2)
		return
	}
	c := a.under(e.Position)
	if from, to := a.unit(c); from < a.pointer.from {
		a.moveTo(a.pointer.to, typeset.Caret{At: from, Behind: c.Behind && from == to})
	} else {
		a.moveTo(a.pointer.from, typeset.Caret{At: to, Behind: c.Behind || from != to})
	}
}

// DragEnd implements fyne.Draggable.
func (a *Area) DragEnd() {}

// Scrolled implements fyne.Scrollable.
func (a *Area) Scrolled(e *fyne.ScrollEvent) {
	a.scrollTo(a.top + a.pointer.wheel.Rows(e, TextHeight(TextSizeBody)))
}

// TappedSecondary implements fyne.SecondaryTappable.
func (a *Area) TappedSecondary(e *fyne.PointEvent) {
	app := fyne.CurrentApp()
	item := func(label string, s fyne.Shortcut, possible bool) *fyne.MenuItem {
		return &fyne.MenuItem{
			Label:    Tr(label),
			Disabled: !possible,
			Action:   func() { a.Self.(fyne.Shortcutable).TypedShortcut(s) },
		}
	}
	writable, selected := !a.disabled, a.SelectedText() != ""
	items := []*fyne.MenuItem{
		item(phrase.EditUndo, &fyne.ShortcutUndo{}, writable && a.buffer.CanUndo()),
		item(phrase.EditRedo, &fyne.ShortcutRedo{}, writable && a.buffer.CanRedo()),
		fyne.NewMenuItemSeparator(),
		item(phrase.EditCut, &fyne.ShortcutCut{Clipboard: app.Clipboard()}, writable && selected),
		item(phrase.Copy, &fyne.ShortcutCopy{Clipboard: app.Clipboard()}, selected),
		item(phrase.EditPaste, &fyne.ShortcutPaste{Clipboard: app.Clipboard()}, writable),
		item(phrase.EditSelectAll, &fyne.ShortcutSelectAll{}, a.Text != ""),
	}
	at := e.AbsolutePosition
	show := func(corrections []*fyne.MenuItem) {
		if len(corrections) > 0 {
			corrections = append(corrections, fyne.NewMenuItemSeparator())
		}
		if c := app.Driver().CanvasForObject(a.Self); c != nil {
			PopMenu(c, at, slices.Concat(corrections, a.MoreItems(), items)...)
		}
	}
	if a.Corrections == nil || a.disabled {
		show(nil)
		return
	}
	a.Corrections(a.under(e.Position).At, show)
}
