package kit

import (
	"time"

	"fyne.io/fyne/v2"
)

// A fast typist goes on while a dialog still waits for the node. Those keys are meant for what follows the dialog.

// escapeAfter is how long a wait must have lasted for Escape to cancel it. An earlier Escape was typed ahead, and keeps
// its place among the held keys.
const escapeAfter = 2 * time.Second

// keyHolder is an invisible widget that has the focus during such a wait.
type keyHolder struct {
	Paint
	held   Typeahead
	since  time.Time
	before fyne.Focusable // had the focus before the wait
}

// HoldKeys holds back the keyboard input until [Sheet.Done] or [Sheet.TakeKeys]. If the dialog is
// cancelled instead, the characters are typed behind it. So a dialog that asks for a secret must not call HoldKeys.
func (s *Sheet) HoldKeys() {
	if s.holder == nil {
		s.holder = &keyHolder{}
		s.holder.Place = func(fyne.Size) []fyne.CanvasObject { return nil }
		s.holder.ExtendBaseWidget(s.holder)
		s.Buttons.Objects = append([]fyne.CanvasObject{s.holder}, s.Buttons.Objects...)
	}
	s.holder.before = s.Canvas.Focused()
	s.holder.since = time.Now()
	s.holder.Show()
	s.Canvas.Focus(s.holder)
}

// TakeKeys returns the input that was held back, and forgets it.
func (s *Sheet) TakeKeys() Typeahead {
	if s.holder == nil {
		return nil
	}
	keys := s.holder.held
	s.holder.held = nil
	return keys
}

func (s *Sheet) isHolding() bool { return s.holder != nil && s.holder.Visible() }

// ClickTarget is a widget whose meaning can change before a held click takes effect, such as a row of a list.
type ClickTarget interface {
	// ClickAction returns what a click would do now.
	ClickAction() func()
}

// holdClick queues a click on the window behind a dialog that is still waiting for the node. The user assumes that the
// dialog has closed, so the click is replayed when it does.
func (s *Sheet) holdClick(at fyne.Position) {
	var action func()
	walkVisible(s.Canvas.Content(), func(o fyne.CanvasObject, pos, clipPos fyne.Position, clipSize fyne.Size) bool {
		if !contains(pos, o.Size(), at) || !contains(clipPos, clipSize, at) {
			return false
		}
		switch target := o.(type) {
		case ClickTarget:
			action = target.ClickAction()
		case *Button:
			action = func() { target.Tapped(&fyne.PointEvent{}) }
		}
		return false
	}, nil)
	if action != nil {
		s.holder.held.AddClick(action)
	}
	s.Canvas.Focus(s.holder) // the click has taken the focus away
}

func contains(corner fyne.Position, size fyne.Size, p fyne.Position) bool {
	inWidth := p.X >= corner.X && p.X < corner.X+size.Width
	inHeight := p.Y >= corner.Y && p.Y < corner.Y+size.Height
	return inWidth && inHeight
}

// StopHolding gives the keyboard back to a dialog that stays open.
func (s *Sheet) StopHolding() {
	if !s.isHolding() {
		return
	}
	hadFocus := s.Canvas.Focused() == s.holder
	s.holder.Hide()
	if hadFocus && s.holder.before != nil {
		s.Canvas.Focus(s.holder.before)
	}
	s.keepFocus()
}

// typeHeldText types the held characters into whatever has the focus, without a key that could send them.
func (s *Sheet) typeHeldText() {
	keys := s.TakeKeys()
	text := keys.TakeText()
	if to := s.Canvas.Focused(); to != nil {
		for _, r := range text {
			to.TypedRune(r)
		}
	}
	keys.Replay(s.Canvas.Focused) // what followed a click was meant for the target of that click
}

// FocusGained implements fyne.Focusable.
func (*keyHolder) FocusGained() {}

// FocusLost implements fyne.Focusable.
func (*keyHolder) FocusLost() {}

// TypedRune implements fyne.Focusable.
func (h *keyHolder) TypedRune(r rune) { h.held.AddRune(r) }

// TypedShortcut implements fyne.Shortcutable.
func (h *keyHolder) TypedShortcut(s fyne.Shortcut) { h.held.AddShortcut(s) }

// TypedKey implements fyne.Focusable.
func (h *keyHolder) TypedKey(e *fyne.KeyEvent) {
	switch {
	case e.Name == fyne.KeyEscape && time.Since(h.since) > escapeAfter:
		ForwardKey(h, e)
	case isEnter(e) && len(h.held) == 0: // an impatient second Enter must not send the draft behind the dialog
	default:
		h.held.AddKey(e)
	}
}
