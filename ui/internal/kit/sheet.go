package kit

import (
	"slices"
	_ "unsafe" // for go:linkname

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"
)

// Sheet is a modal dialog inside the window, with a title, a body, buttons and its own error notice. Enter
// presses Action, and Escape closes the topmost dialog, after a question if text would be lost. A dialog is not drawn while another one covers it.
type Sheet struct {
	win            fyne.Window
	initial        map[fyne.CanvasObject]string // the texts of the fields when the dialog opened
	width          float32
	OnHide         func() // called after the dialog closes; may be nil
	Stays          bool   // a click beside the dialog does not close it
	KeepsText      bool   // the caller saves the text of a cancelled dialog, so Escape asks nothing
	busyIfDisabled bool   // whether a disabled Action means that the action is running, rather than that input is missing

	Title          *widget.RichText
	Notice         *Notice
	Popup          *Popup
	Content        *fyne.Container
	body           fyne.CanvasObject
	scroll         *Scroll        // contains the body
	First          fyne.Focusable // gets the focus when the dialog opens
	Action         *Button        // nil in a purely informational dialog
	Dismiss        *Button
	Buttons        *fyne.Container
	Canvas         fyne.Canvas
	prevKeyHandler func(*fyne.KeyEvent) // the key handler to restore on close
	holder         *keyHolder           // nil until HoldKeys is called
	behind         coverable            // the text area that had the focus before the dialog opened; may be nil
}

// coverable is a widget that embeds an Area. Fyne does not tell it when a dialog takes over the keyboard.
type coverable interface{ coverWith(*Popup) }

// Popup is the pop-up widget that contains a Sheet.
type Popup struct {
	*widget.PopUp
	layer   fyne.CanvasObject // the popup's entry in the window's overlay stack
	covered bool
	sheet   *Sheet
}

// popupIn maps overlay layers to their open dialogs. Only the toolkit's goroutine may access it.
var popupIn = map[fyne.CanvasObject]*Popup{}

// Visible reports whether the dialog is open, even if another one covers it.
func (p *Popup) Visible() bool { return p.covered || p.PopUp.Visible() }

// OnTop reports whether the dialog is the topmost overlay.
func (p *Popup) OnTop() bool { return p.layer != nil && p.sheet.Canvas.Overlays().Top() == p.layer }

// coverTop stops or resumes drawing the topmost overlay of c, if that is a dialog.
func coverTop(c fyne.Canvas, covered bool) {
	p := popupIn[c.Overlays().Top()]
	if p == nil {
		return
	}
	p.covered = covered
	if covered {
		p.BaseWidget.Hide() // keeps the overlay layer and the focus
	} else {
		p.BaseWidget.Show()
		p.sheet.keepFocus()
	}
}

// barWidth is how far a dialog's scroll area extends into the margin, so that the scroll bar clears the body.
const barWidth = 12

// NewSheet creates a dialog whose Dismiss button closes it. If act is not empty, it labels a second button
// that calls submit. A body taller than the window scrolls.
func NewSheet(win fyne.Window, title, dismiss, act string, body fyne.CanvasObject, submit func()) *Sheet {
	body = Padded(0, 0, 2, 2+barWidth, body) // leave room for focus outlines
	const around = 44                        // the dialog's padding plus a margin
	width := max(SizeForm, min(forText(SizeForm), win.Canvas().Size().Width-around))
	s := &Sheet{win: win, width: width, Notice: NewNotice(), Canvas: win.Canvas(), body: body, scroll: NewScroll(body)}
	s.Dismiss = NewButton(dismiss, nil, s.Hide)
	s.Dismiss.Importance, s.Dismiss.modest = widget.LowImportance, true
	s.First = s.Dismiss
	s.Buttons = container.NewHBox(layout.NewSpacer(), s.Dismiss)
	if act != "" {
		s.Action = NewButton(act, nil, submit)
		s.Action.Importance = widget.HighImportance
		s.First = s.Action
		s.Buttons.Add(s.Action)
	}
	s.Title = Paragraph(title, theme.SizeNameSubHeadingText, theme.ColorNameForeground, true)
	column := Column(6, s.Title, Padded(0, 0, 0, -barWidth, s.scroll), s.Notice.Root, Padded(8, 0, 0, 0, s.Buttons))
	s.Content = container.New(FixedWidth(width), column)
	s.Notice.OnSize = s.Fit
	s.Popup = &Popup{PopUp: widget.NewModalPopUp(Padded(10, 14, 14, 14, s.Content), s.Canvas), sheet: s}
	s.Popup.Hide()
	return s
}

// Widen overrides the dialog's default width.
func (s *Sheet) Widen(width float32) {
	s.width, s.Content.Layout = width, FixedWidth(width)
}

// Pin adds o below the body, outside the scrolling area.
func (s *Sheet) Pin(o fyne.CanvasObject) {
	parts := s.Content.Objects[0].(*fyne.Container)
	parts.Objects = slices.Insert(parts.Objects, slices.Index(parts.Objects, fyne.CanvasObject(s.Notice.Root)), o)
}

// PinBeside puts a caption field into the button row, for windows too short for Pin.
func (s *Sheet) PinBeside(e *CaptionEntry) {
	e.minRows, e.maxRows, e.Rows = 1, 1, 1
	buttons := container.NewHBox(s.Buttons.Objects...)
	s.Buttons.Layout = layout.NewBorderLayout(nil, nil, nil, buttons)
	s.Buttons.Objects = []fyne.CanvasObject{e, buttons}
}

// Show opens the dialog, which receives the window's key events until it is closed.
func (s *Sheet) Show() {
	s.Fit()
	s.initial, s.busyIfDisabled = s.texts(), s.busyIfDisabled || s.Action != nil && !s.Action.Disabled()
	coverTop(s.Canvas, true)
	s.behind, _ = s.Canvas.Focused().(coverable)
	s.Popup.Show()
	if s.behind != nil {
		s.behind.coverWith(s.Popup)
	}
	s.Popup.layer = s.Canvas.Overlays().Top()
	s.prevKeyHandler = s.Canvas.OnTypedKey()
	s.Canvas.SetOnTypedKey(s.typed)
	s.Canvas.Focus(s.First)
	popupIn[s.Popup.layer] = s.Popup // register last, so that initially focusing a button does not scroll
	s.reveal(s.First)
	s.addBackdrop()
	CoverChanged(s.Canvas)
}

// SheetOpen reports whether a dialog is open on c. Menus do not count.
func SheetOpen(c fyne.Canvas) bool {
	return slices.ContainsFunc(c.Overlays().List(), func(layer fyne.CanvasObject) bool { return popupIn[layer] != nil })
}

// reveal scrolls the focused widget into view if it is an Entry.
func (s *Sheet) reveal(focused fyne.Focusable) {
	if line, ok := focused.(*Entry); ok {
		s.Reveal(line, 0, line.Size().Height)
	}
}

// sheetOf returns the topmost dialog if its body contains o, and nil otherwise.
func sheetOf(o fyne.CanvasObject) *Sheet {
	c := fyne.CurrentApp().Driver().CanvasForObject(o)
	if c == nil {
		return nil
	}
	p := popupIn[c.Overlays().Top()]
	isTarget := func(in fyne.CanvasObject, _, _ fyne.Position, _ fyne.Size) bool { return in == o }
	if p == nil || !walkVisible(p.sheet.body, isTarget, nil) {
		return nil
	}
	return p.sheet
}

// followFocus scrolls a newly focused control of a dialog into view, along with the given number of points
// above it.
func followFocus(o fyne.CanvasObject, above float32) {
	if s := sheetOf(o); s != nil {
		s.Reveal(o, -above, above+o.Size().Height)
	}
}

// labelHeight returns the height of a label above its field.
func labelHeight() float32 { return TextHeight(TextSizeSmall) + theme.InnerPadding() }

// Reveal scrolls the body just enough to show the given vertical range of o.
func (s *Sheet) Reveal(o fyne.CanvasObject, top, height float32) {
	driver := fyne.CurrentApp().Driver()
	top += driver.AbsolutePositionForObject(o).Y - driver.AbsolutePositionForObject(s.body).Y
	if to := max(min(s.scroll.Offset.Y, top), top+height-s.scroll.Size().Height, 0); to != s.scroll.Offset.Y {
		s.scroll.ScrollToOffset(fyne.NewPos(0, to))
	}
}

// Fit resizes the dialog to its body, up to the window's height. It preserves the scroll position.
func (s *Sheet) Fit() {
	const least, air = 100, 16 // minimum body height; margin around the dialog
	at := s.scroll.Offset
	s.Content.Resize(fyne.NewSize(s.width, 0))
	s.body.Resize(fyne.NewSize(s.width+barWidth, 0)) // the text needs a width before it can wrap
	high := s.body.MinSize().Height
	s.scroll.SetMinSize(fyne.NewSize(s.width, 0))
	rest := s.Popup.MinSize().Height - s.scroll.MinSize().Height
	s.scroll.SetMinSize(fyne.NewSize(s.width, min(high, max(s.Canvas.Size().Height-air-rest, least))))
	size := s.Popup.MinSize()
	s.Popup.Resize(size)
	parts := s.Content.Objects[0].(*fyne.Container)
	parts.Layout.Layout(parts.Objects, parts.Size()) // a dialog at its greatest height keeps its size when the notice appears
	s.body.Resize(fyne.NewSize(s.width+barWidth, high))
	s.scroll.ScrollToOffset(at)
	if s.Popup.Visible() { // a hidden dialog is centred when it is shown
		s.Popup.Move(fyne.NewPos((s.Canvas.Size().Width-size.Width)/2, (s.Canvas.Size().Height-size.Height)/2))
	}
	if s.Canvas.Focused() != nil {
		s.keepFocus()
	}
}

// keepFocus gives the focus to First, or else to Dismiss, if the dialog is on top and none of its visible widgets has it.
func (s *Sheet) keepFocus() {
	if popupIn[s.Canvas.Overlays().Top()] != s.Popup {
		return
	}
	first, _ := s.First.(fyne.Disableable)
	switch {
	case s.shows(s.Canvas.Focused()):
	case s.shows(s.First) && (first == nil || !first.Disabled()):
		s.Canvas.Focus(s.First)
	default:
		s.Canvas.Focus(s.Dismiss)
	}
}

// shows reports whether a widget is a visible part of the dialog.
func (s *Sheet) shows(widget fyne.Focusable) bool {
	wanted, _ := widget.(fyne.CanvasObject)
	isWanted := func(o fyne.CanvasObject, _, _ fyne.Position, _ fyne.Size) bool { return o == wanted }
	return walkVisible(s.Content, isWanted, nil)
}

// walkVisible visits the visible objects under o, and reports whether a visit returned true.
//
//go:linkname walkVisible fyne.io/fyne/v2/internal/driver.WalkVisibleObjectTree
func walkVisible(
	o fyne.CanvasObject,
	before func(fyne.CanvasObject, fyne.Position, fyne.Position, fyne.Size) bool,
	after func(fyne.CanvasObject, fyne.Position, fyne.CanvasObject),
) bool

// scrolls reports whether the body is taller than its scroll area.
func (s *Sheet) scrolls() bool { return s.body.MinSize().Height > s.scroll.MinSize().Height+1 }

// typed handles the keys that no widget in the dialog consumed.
func (s *Sheet) typed(e *fyne.KeyEvent) {
	if !s.Popup.Visible() {
		s.prevKeyHandler(e) // stale handler, restored because dialogs closed out of order
		return
	}
	switch e.Name {
	case fyne.KeyEscape:
		s.escape()
	case fyne.KeyReturn, fyne.KeyEnter:
		if s.Action != nil && !s.Action.Disabled() {
			s.Action.OnTapped()
		}
	default:
		s.scrollBy(e.Name)
	}
}

// scrollBy scrolls the body if key is Up, Down, Page Up, Page Down, Home or End.
func (s *Sheet) scrollBy(key fyne.KeyName) {
	const line = 40
	view, all := s.scroll.Size().Height, s.body.Size().Height
	page := max(view-line, line)
	by, ok := map[fyne.KeyName]float32{
		fyne.KeyUp:       -line,
		fyne.KeyDown:     line,
		fyne.KeyPageUp:   -page,
		fyne.KeyPageDown: page,
		fyne.KeyHome:     -all,
		fyne.KeyEnd:      all,
	}[key]
	if ok {
		s.scroll.ScrollToOffset(fyne.NewPos(0, max(min(s.scroll.Offset.Y+by, all-view), 0)))
	}
}

// scrollSheet uses a key that a widget did not consume to scroll the topmost dialog, if any.
func scrollSheet(from fyne.CanvasObject, k *fyne.KeyEvent) {
	if c := fyne.CurrentApp().Driver().CanvasForObject(from); c != nil && popupIn[c.Overlays().Top()] != nil {
		popupIn[c.Overlays().Top()].sheet.scrollBy(k.Name)
	}
}

func isCtrlEnter(s fyne.Shortcut) bool {
	key, ok := s.(fyne.KeyboardShortcut)
	return ok && (key.Key() == fyne.KeyReturn || key.Key() == fyne.KeyEnter)
}

// CtrlEnter presses Action if shortcut is Ctrl+Enter, and reports whether it was. It serves fields that
// consume plain Enter.
func (s *Sheet) CtrlEnter(shortcut fyne.Shortcut) bool {
	ok := isCtrlEnter(shortcut)
	if ok {
		s.typed(&fyne.KeyEvent{Name: fyne.KeyReturn})
	}
	return ok
}

// Hide closes the dialog if it is open.
func (s *Sheet) Hide() {
	if !s.Popup.Visible() {
		return
	}
	s.Popup.covered = false
	s.Popup.Hide()
	if s.behind != nil {
		s.behind.coverWith(nil)
	}
	delete(popupIn, s.Popup.layer)
	coverTop(s.Canvas, false)
	s.Canvas.SetOnTypedKey(s.prevKeyHandler)
	OverlayClosed(s.Canvas)
	s.typeHeldText()
	if s.OnHide != nil {
		s.OnHide()
	}
}

// ShowAction shows or hides the Action button and lays out the button row again.
func (s *Sheet) ShowAction(act bool) {
	SetVisible(s.Action, act)
	Relayout(s.Buttons)
	if s.Canvas.Focused() != nil {
		s.keepFocus()
	}
}

// Begin marks the dialog's action as running by disabling Action. It reports false if Action was already
// disabled.
func (s *Sheet) Begin() bool {
	if s.Action.Disabled() {
		return false
	}
	s.busyIfDisabled = true
	s.Action.Disable()
	return true
}

// Done handles the result of the dialog's action: it shows the error, or closes the dialog on success.
func (s *Sheet) Done(err error) {
	s.Action.Enable()
	if err != nil {
		s.StopHolding()
		s.Fail(err)
		return
	}
	keys := s.TakeKeys()
	s.Hide()
	keys.Replay(s.Canvas.Focused)
}

// Fail shows err in the dialog, unless err is nil.
func (s *Sheet) Fail(err error) { s.Notice.Fail(err) }
