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

// Sheet is a small window within the window: a title, a body and buttons. It shows its own errors. Enter presses
// Action, and Escape closes the topmost sheet. A sheet is not drawn while another one lies on it.
type Sheet struct {
	width  float32
	OnHide func() // called when the sheet is gone; may be nil

	Title   *widget.RichText
	Notice  *Notice
	Popup   *Popup
	Content *fyne.Container
	body    fyne.CanvasObject
	scroll  *Scroll        // around the body
	First   fyne.Focusable // where the cursor is when the sheet opens
	Action  *Button        // nil in a sheet that only shows something
	Dismiss *Button
	Buttons *fyne.Container
	Canvas  fyne.Canvas
	below   func(*fyne.KeyEvent) // gets the focus when the sheet closes
}

// Popup is the frame of a sheet.
type Popup struct {
	*widget.PopUp
	layer   fyne.CanvasObject // among the overlays of the window
	covered bool
	sheet   *Sheet
}

// popupIn has the open sheets by their layers. It belongs to the toolkit's goroutine.
var popupIn = map[fyne.CanvasObject]*Popup{}

// Visible reports whether the sheet is open, also below another one.
func (p *Popup) Visible() bool { return p.covered || p.PopUp.Visible() }

// OnTop reports whether nothing lies on the sheet.
func (p *Popup) OnTop() bool { return p.layer != nil && p.sheet.Canvas.Overlays().Top() == p.layer }

// coverTop stops or resumes drawing the topmost overlay of c, if that is a sheet.
func coverTop(c fyne.Canvas, covered bool) {
	p := popupIn[c.Overlays().Top()]
	if p == nil {
		return
	}
	if p.covered = covered; covered {
		p.BaseWidget.Hide() // it keeps its layer, and its focus
	} else {
		p.BaseWidget.Show()
		p.sheet.keepFocus()
	}
}

// barWidth is how far the scroll bar of a sheet stands in its margin, clear of the body.
const barWidth = 12

// NewSheet makes a sheet whose Dismiss button closes it. act, unless it is "",
// names a second button, which calls submit. A body that is higher than the window
// scrolls.
func NewSheet(win fyne.Window, title, dismiss, act string, body fyne.CanvasObject, submit func()) *Sheet {
	body = Padded(0, 0, 2, 2+barWidth, body) // the focus of a field is drawn around it
	const around = 44                        // the sheet's own edges, and air
	width := max(SizeForm, min(forText(SizeForm), win.Canvas().Size().Width-around))
	s := &Sheet{width: width, Notice: NewNotice(), Canvas: win.Canvas(), body: body, scroll: NewScroll(body)}
	s.Dismiss = NewButton(dismiss, nil, s.Hide)
	s.First = s.Dismiss
	s.Buttons = container.NewHBox(layout.NewSpacer(), s.Dismiss)
	if act != "" {
		s.Action = NewButton(act, nil, submit)
		s.Action.Importance = widget.HighImportance
		s.First = s.Action
		s.Buttons.Add(s.Action)
	}
	s.Title = Paragraph(title, theme.SizeNameSubHeadingText, theme.ColorNameForeground, true)
	s.Content = container.New(FixedWidth(width), Column(6, s.Title, Padded(0, 0, 0, -barWidth, s.scroll), s.Notice.Root, Padded(8, 0, 0, 0, s.Buttons)))
	s.Notice.OnSize = s.Fit
	s.Popup = &Popup{PopUp: widget.NewModalPopUp(Padded(10, 14, 14, 14, s.Content), s.Canvas), sheet: s}
	s.Popup.Hide()
	return s
}

// Widen gives the sheet a width of its own.
func (s *Sheet) Widen(width float32) {
	s.width, s.Content.Layout = width, FixedWidth(width)
}

// Pin puts something below the body that does not scroll with it.
func (s *Sheet) Pin(o fyne.CanvasObject) {
	parts := s.Content.Objects[0].(*fyne.Container)
	parts.Objects = slices.Insert(parts.Objects, slices.Index(parts.Objects, fyne.CanvasObject(s.Notice.Root)), o)
}

// PinBeside puts a caption into the line of the buttons, for a window that is too low for Pin.
func (s *Sheet) PinBeside(e *CaptionEntry) {
	e.least, e.most, e.Rows = 1, 1, 1
	buttons := container.NewHBox(s.Buttons.Objects...)
	s.Buttons.Layout, s.Buttons.Objects = layout.NewBorderLayout(nil, nil, nil, buttons), []fyne.CanvasObject{e, buttons}
}

// Show opens the sheet. It gets the window's keys until it is closed.
func (s *Sheet) Show() {
	s.Fit()
	coverTop(s.Canvas, true)
	s.Popup.Show()
	s.Popup.layer = s.Canvas.Overlays().Top()
	s.below = s.Canvas.OnTypedKey()
	s.Canvas.SetOnTypedKey(s.typed)
	s.Canvas.Focus(s.First)
	popupIn[s.Popup.layer] = s.Popup // only now, so that a button with the first focus scrolls nothing
	s.reveal(s.First)
}

// reveal scrolls down to a line of the body that has the cursor, if a low window hides it.
func (s *Sheet) reveal(focused fyne.Focusable) {
	if line, ok := focused.(*Entry); ok {
		s.Reveal(line, 0, line.Size().Height)
	}
}

// sheetOf returns the sheet on top if its body has an object, or nil.
func sheetOf(o fyne.CanvasObject) *Sheet {
	c := fyne.CurrentApp().Driver().CanvasForObject(o)
	if c == nil {
		return nil
	}
	p := popupIn[c.Overlays().Top()]
	if p == nil || !walkVisible(p.sheet.body, func(in fyne.CanvasObject, _, _ fyne.Position, _ fyne.Size) bool { return in == o }, nil) {
		return nil
	}
	return p.sheet
}

// followFocus scrolls a sheet to a control that has got the focus, and to so many points above it.
func followFocus(o fyne.CanvasObject, above float32) {
	if s := sheetOf(o); s != nil {
		s.Reveal(o, -above, above+o.Size().Height)
	}
}

// labelHeight is the space of a label above its field.
func labelHeight() float32 { return TextHeight(TextSizeSmall) + theme.InnerPadding() }

// Reveal scrolls as far as it takes to show a stretch of an object in the body.
func (s *Sheet) Reveal(o fyne.CanvasObject, top, height float32) {
	driver := fyne.CurrentApp().Driver()
	top += driver.AbsolutePositionForObject(o).Y - driver.AbsolutePositionForObject(s.body).Y
	if to := max(min(s.scroll.Offset.Y, top), top+height-s.scroll.Size().Height, 0); to != s.scroll.Offset.Y {
		s.scroll.ScrollToOffset(fyne.NewPos(0, to))
	}
}

// Fit gives the sheet the height that its body wants now, or what the window has. The body stays scrolled as it is.
func (s *Sheet) Fit() {
	const least, air = 100, 16 // of the body, and around the sheet
	at := s.scroll.Offset
	s.Content.Resize(fyne.NewSize(s.width, 0))
	s.body.Resize(fyne.NewSize(s.width+barWidth, 0)) // text wraps only where it has a width
	high := s.body.MinSize().Height
	s.scroll.SetMinSize(fyne.NewSize(s.width, 0))
	rest := s.Popup.MinSize().Height - s.scroll.MinSize().Height
	s.scroll.SetMinSize(fyne.NewSize(s.width, min(high, max(s.Canvas.Size().Height-air-rest, least))))
	size := s.Popup.MinSize()
	s.Popup.Resize(size)
	s.body.Resize(fyne.NewSize(s.width+barWidth, high))
	s.scroll.ScrollToOffset(at)
	if s.Popup.Visible() { // else it is put in the middle when it comes
		s.Popup.Move(fyne.NewPos((s.Canvas.Size().Width-size.Width)/2, (s.Canvas.Size().Height-size.Height)/2))
	}
	if s.Canvas.Focused() != nil {
		s.keepFocus()
	}
}

// keepFocus gives Dismiss the focus if the sheet is on top, and nothing that it shows has the focus.
func (s *Sheet) keepFocus() {
	if popupIn[s.Canvas.Overlays().Top()] != s.Popup {
		return
	}
	focused, _ := s.Canvas.Focused().(fyne.CanvasObject)
	if !walkVisible(s.Content, func(o fyne.CanvasObject, _, _ fyne.Position, _ fyne.Size) bool { return o == focused }, nil) {
		s.Canvas.Focus(s.Dismiss)
	}
}

// walkVisible visits all that is drawn of an object, and reports whether a visit returned true.
//
//go:linkname walkVisible fyne.io/fyne/v2/internal/driver.WalkVisibleObjectTree
func walkVisible(o fyne.CanvasObject, before func(fyne.CanvasObject, fyne.Position, fyne.Position, fyne.Size) bool, after func(fyne.CanvasObject, fyne.Position, fyne.CanvasObject)) bool

// scrolls reports whether the body is higher than its place.
func (s *Sheet) scrolls() bool { return s.body.MinSize().Height > s.scroll.MinSize().Height+1 }

// typed gets the keys that nothing in the sheet has a use for.
func (s *Sheet) typed(e *fyne.KeyEvent) {
	if !s.Popup.Visible() {
		s.below(e) // one further up was closed later than this one
		return
	}
	switch e.Name {
	case fyne.KeyEscape:
		s.Hide()
	case fyne.KeyReturn, fyne.KeyEnter:
		if s.Action != nil && !s.Action.Disabled() {
			s.Action.OnTapped()
		}
	default:
		s.scrollBy(e.Name)
	}
}

// scrollBy moves the body if key is an arrow up or down, a page key, Home or End.
func (s *Sheet) scrollBy(key fyne.KeyName) {
	const line = 40
	view, all := s.scroll.Size().Height, s.body.Size().Height
	page := max(view-line, line)
	by, ok := map[fyne.KeyName]float32{
		fyne.KeyUp: -line, fyne.KeyDown: line, fyne.KeyPageUp: -page, fyne.KeyPageDown: page, fyne.KeyHome: -all, fyne.KeyEnd: all,
	}[key]
	if ok {
		s.scroll.ScrollToOffset(fyne.NewPos(0, max(min(s.scroll.Offset.Y+by, all-view), 0)))
	}
}

// scrollSheet lets a key that a widget has no use for scroll the sheet on top, if there is one.
func scrollSheet(from fyne.CanvasObject, k *fyne.KeyEvent) {
	if c := fyne.CurrentApp().Driver().CanvasForObject(from); c != nil && popupIn[c.Overlays().Top()] != nil {
		popupIn[c.Overlays().Top()].sheet.scrollBy(k.Name)
	}
}

func isCtrlEnter(s fyne.Shortcut) bool {
	key, ok := s.(fyne.KeyboardShortcut)
	return ok && (key.Key() == fyne.KeyReturn || key.Key() == fyne.KeyEnter)
}

// CtrlEnter does what Action does from a field that has its own use for Enter. It reports whether that was the shortcut.
func (s *Sheet) CtrlEnter(shortcut fyne.Shortcut) bool {
	ok := isCtrlEnter(shortcut)
	if ok {
		s.typed(&fyne.KeyEvent{Name: fyne.KeyReturn})
	}
	return ok
}

// Hide closes the sheet, if it is open.
func (s *Sheet) Hide() {
	if !s.Popup.Visible() {
		return
	}
	s.Popup.covered = false
	s.Popup.Hide()
	delete(popupIn, s.Popup.layer)
	coverTop(s.Canvas, false)
	s.Canvas.SetOnTypedKey(s.below)
	Uncover(s.Canvas)
	if s.OnHide != nil {
		s.OnHide()
	}
}

// Offer shows Action or hides it. The other button then takes its place.
func (s *Sheet) Offer(act bool) {
	SetVisible(s.Action, act)
	Relayout(s.Buttons)
	if s.Canvas.Focused() != nil {
		s.keepFocus()
	}
}

// Begin says that Action may do what it is for: it is not under way yet.
func (s *Sheet) Begin() bool {
	if s.Action.Disabled() {
		return false
	}
	s.Action.Disable()
	return true
}

// Done handles the result of the sheet's action: it shows the error, or closes the sheet.
func (s *Sheet) Done(err error) {
	s.Action.Enable()
	if err != nil {
		s.Fail(err)
		return
	}
	s.Hide()
}

// Fail shows err in the sheet, unless it is nil.
func (s *Sheet) Fail(err error) { s.Notice.Fail(err) }
