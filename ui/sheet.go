package ui

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"
)

// sheet is a small window within the window: a title, a body, buttons. What
// goes wrong in it is said in it. Enter does what act does, Escape closes the one
// on top.
type sheet struct {
	width  float32
	OnHide func() // called when the sheet is gone; may be nil

	title   *widget.RichText
	notice  *notice
	popup   *widget.PopUp
	content *fyne.Container
	body    fyne.CanvasObject
	scroll  *scroll        // around the body
	first   fyne.Focusable // where the cursor is when the sheet opens
	act     *button        // nil in a sheet that only shows something
	dismiss *button
	buttons *fyne.Container
	canvas  fyne.Canvas
	below   func(*fyne.KeyEvent) // who gets keys once the sheet is gone
}

// newSheet makes a sheet whose dismiss button closes it. act, unless it is "",
// names a second button, which calls submit. A body that is higher than the window
// scrolls.
func newSheet(win fyne.Window, title, dismiss, act string, body fyne.CanvasObject, submit func()) *sheet {
	body = padded(0, 0, 2, 2, body) // the focus of a field is drawn around it
	s := &sheet{width: sizeForm, notice: newNotice(), canvas: win.Canvas(), body: body, scroll: newScroll(body)}
	s.dismiss = newButton(dismiss, nil, s.hide)
	s.first = s.dismiss
	s.buttons = container.NewHBox(layout.NewSpacer(), s.dismiss)
	if act != "" {
		s.act = newButton(act, nil, submit)
		s.act.Importance = widget.HighImportance
		s.first = s.act
		s.buttons.Add(s.act)
	}
	s.title = paragraph(title, theme.SizeNameSubHeadingText, theme.ColorNameForeground, true)
	s.content = container.New(fixedWidth(sizeForm), column(6, s.title, s.scroll, s.notice.root, padded(8, 0, 0, 0, s.buttons)))
	s.notice.OnSize = s.fit
	s.popup = widget.NewModalPopUp(padded(10, 14, 14, 14, s.content), s.canvas)
	s.popup.Hide()
	return s
}

// widen gives the sheet a width of its own.
func (s *sheet) widen(width float32) {
	s.width, s.content.Layout = width, fixedWidth(width)
}

// pin puts something below the body that does not scroll with it.
func (s *sheet) pin(o fyne.CanvasObject) {
	parts := s.content.Objects[0].(*fyne.Container)
	parts.Objects = slices.Insert(parts.Objects, slices.Index(parts.Objects, fyne.CanvasObject(s.scroll))+1, o)
}

func (s *sheet) show() {
	s.fit()
	s.popup.Show()
	s.below = s.canvas.OnTypedKey()
	s.canvas.SetOnTypedKey(s.typed)
	s.canvas.Focus(s.first)
}

// fit gives the sheet the height that its body wants now, or what the window has.
func (s *sheet) fit() {
	const least, air = 100, 16 // of the body, and around the sheet
	s.content.Resize(fyne.NewSize(s.width, 0))
	s.body.Resize(fyne.NewSize(s.width, 0)) // text wraps only where it has a width
	high := s.body.MinSize().Height
	s.scroll.SetMinSize(fyne.NewSize(s.width, 0))
	rest := s.popup.MinSize().Height - s.scroll.MinSize().Height
	s.scroll.SetMinSize(fyne.NewSize(s.width, min(high, max(s.canvas.Size().Height-air-rest, least))))
	size := s.popup.MinSize()
	s.popup.Resize(size)
	if s.popup.Visible() { // else it is put in the middle when it comes
		s.popup.Move(fyne.NewPos((s.canvas.Size().Width-size.Width)/2, (s.canvas.Size().Height-size.Height)/2))
	}
}

// typed gets the keys that nothing in the sheet has a use for.
func (s *sheet) typed(e *fyne.KeyEvent) {
	if !s.popup.Visible() {
		s.below(e) // one further up was closed later than this one
		return
	}
	switch e.Name {
	case fyne.KeyEscape:
		s.hide()
	case fyne.KeyReturn, fyne.KeyEnter:
		if s.act != nil && !s.act.Disabled() {
			s.act.OnTapped()
		}
	}
}

func isCtrlEnter(s fyne.Shortcut) bool {
	key, ok := s.(fyne.KeyboardShortcut)
	return ok && (key.Key() == fyne.KeyReturn || key.Key() == fyne.KeyEnter)
}

// ctrlEnter does what act does from a field that has its own use for Enter. It reports whether that was the shortcut.
func (s *sheet) ctrlEnter(shortcut fyne.Shortcut) bool {
	ok := isCtrlEnter(shortcut)
	if ok {
		s.typed(&fyne.KeyEvent{Name: fyne.KeyReturn})
	}
	return ok
}

func (s *sheet) hide() {
	if !s.popup.Visible() {
		return
	}
	s.popup.Hide()
	s.canvas.SetOnTypedKey(s.below)
	uncover(s.canvas)
	if s.OnHide != nil {
		s.OnHide()
	}
}

// offer shows act or hides it. The other button then takes its place.
func (s *sheet) offer(act bool) {
	show(s.act, act)
	relayout(s.buttons)
}

// begin says that act may do what it is for: it is not under way yet.
func (s *sheet) begin() bool {
	if s.act.Disabled() {
		return false
	}
	s.act.Disable()
	return true
}

// done is what to do with the answer to what the sheet asked for.
func (s *sheet) done(err error) {
	s.act.Enable()
	if err != nil {
		s.fail(err)
		return
	}
	s.hide()
}

func (s *sheet) fail(err error) { s.notice.fail(err) }
