// Package inputmethod routes a window's keys through an input method, with which people compose Chinese, Japanese or
// Korean. The toolkit cannot do that: it also acts on the keys that the input method has used, and does not know the
// unfinished text.
//
// A [Router] has the rules, package ibus talks to the input method, and package hook takes the keys from the toolkit.
// Everything runs on the toolkit's goroutine and waits for the input method, so that keys and clicks keep their order.
package inputmethod

import "image"

// Key is a key event in the terms of X11.
type Key struct {
	Symbol    uint32 // the keysym
	Code      uint32 // the keycode
	Modifiers uint32
	Release   bool
}

// The bits of Key.Modifiers that make a shortcut of a key: Control, Alt and Super.
const shortcutModifiers = 1<<2 | 1<<3 | 1<<6

// Rune returns the character that the key stands for, or 0. It knows only Latin-1 and the keysyms that are code points.
func (k Key) Rune() rune {
	const unicodeFlag = 0x01000000
	switch {
	case k.Symbol >= ' ' && k.Symbol <= 0xff:
		return rune(k.Symbol)
	case k.Symbol&0xff000000 == unicodeFlag:
		return rune(k.Symbol - unicodeFlag)
	}
	return 0
}

// startsText reports whether the event is the press of a key that types a visible character.
func (k Key) startsText() bool {
	isShortcut := k.Modifiers&shortcutModifiers != 0
	isVisible := k.Rune() > ' '
	return !k.Release && isVisible && !isShortcut
}

// isModifier reports whether the key is Shift, Control, AltGr or the like.
func (k Key) isModifier() bool {
	// The modifiers form two ranges of keysyms.
	const (
		shiftLeft, hyperRight = 0xffe1, 0xffee
		isoLock, isoLast      = 0xfe01, 0xfe13
	)
	isBasicModifier := k.Symbol >= shiftLeft && k.Symbol <= hyperRight
	isISOModifier := k.Symbol >= isoLock && k.Symbol <= isoLast
	return isBasicModifier || isISOModifier
}

// An Event comes from the input method. It is a [Commit], a [Composition] or a [Key] that the input method passes on.
type Event any

// Commit is finished text.
type Commit string

// Composition is the unfinished text. It is empty while nothing is being composed.
type Composition struct {
	Text  string
	Caret int // in bytes
}

// Engine is an input method. If it fails, it handles no keys.
type Engine interface {
	// ProcessKey reports whether the input method has used a key. The key's events are available when it returns.
	ProcessKey(Key) bool
	// TakeEvents returns the events since the last call.
	TakeEvents() []Event
	// SetField says where on the screen the caret is, and whether the field shows the unfinished text. If it does
	// not, the input method shows that text beside its candidates.
	SetField(caret image.Rectangle, showsComposition bool)
	SetFocus(bool)
	// Reset discards the unfinished text.
	Reset()
}

// Field is the text field that has the focus.
type Field struct {
	Caret image.Rectangle   // in pixels, from the window's top left corner
	Show  func(Composition) // nil if the field cannot show unfinished text
}

// Router decides which keys a window gets. The caller sets the exported fields.
type Router struct {
	Engine Engine
	// Field returns the focused text field, or nil. If startsText is set and no field has the focus, it may give the
	// focus to the field that would get the text.
	Field  func(startsText bool) *Field
	Origin func() image.Point // returns the window's top left corner on the screen
	Type   func(text string)  // passes text to the window, as if it had been typed
	Press  func(Key)          // passes a key that the input method has generated to the window

	composition Composition
	shownBy     func(Composition) // shows composition; may be nil
	isFinished  bool              // Finish has typed the text, so a commit before the next key would repeat it
}

// Key offers a key to the input method, and reports whether the window must get it too.
func (r *Router) Key(k Key) (pass bool) {
	field := r.Field(k.startsText())
	if field == nil {
		return true
	}
	r.Flush()
	if !k.Release {
		r.isFinished = false
	}
	r.sendField(field)
	isUsed := r.Engine.ProcessKey(k)
	for _, e := range r.Engine.TakeEvents() {
		if forwardsKey(e, k) { // the input method has handed the key back
			isUsed = false
		} else {
			r.apply(e)
		}
	}
	if k.Release || k.isModifier() { // the toolkit must know which keys are held
		return true
	}
	return !isUsed && r.composition.Text == ""
}

// forwardsKey reports whether e is the same press or release as k.
func forwardsKey(e Event, k Key) bool {
	forwarded, isKey := e.(Key)
	if !isKey {
		return false
	}
	return forwarded.Symbol == k.Symbol && forwarded.Release == k.Release
}

// Flush applies the events that have come without a key, for example from a click on a candidate.
func (r *Router) Flush() {
	for _, e := range r.Engine.TakeEvents() {
		r.apply(e)
	}
}

// Finish types the unfinished text as it is. Call it before the window handles a click, which may move the focus.
func (r *Router) Finish() {
	r.Flush()
	text := r.composition.Text
	if text != "" {
		r.show(Composition{})
		r.Type(text)
		r.isFinished = true
	}
	r.Engine.Reset()
}

// SetFocus says whether the window has the keyboard.
func (r *Router) SetFocus(focused bool) {
	if !focused {
		r.Finish()
	}
	r.Engine.SetFocus(focused)
}

// apply passes an event of the input method to the window. It drops the events between Finish and the next key press.
func (r *Router) apply(e Event) {
	if r.isFinished {
		return
	}
	switch e := e.(type) {
	case Commit:
		r.show(Composition{})
		r.Type(string(e))
	case Composition:
		r.show(e)
	case Key:
		if !e.Release {
			r.Press(e)
		}
	}
}

// show replaces the unfinished text with c. It clears the field that showed the old text, which may have lost the
// focus, and shows c in the focused field if that field is able to.
func (r *Router) show(c Composition) {
	if r.shownBy != nil {
		r.shownBy(Composition{})
	}
	r.composition = c
	r.shownBy = nil
	field := r.Field(false)
	canShow := field != nil && field.Show != nil
	if c.Text == "" || !canShow {
		return
	}
	r.shownBy = field.Show
	field.Show(c)
	if grown := r.Field(false); grown != nil { // the text may have resized the field
		r.sendField(grown)
	}
}

// sendField tells the input method where the field's caret is on the screen, and whether it shows unfinished text.
func (r *Router) sendField(f *Field) {
	caretOnScreen := f.Caret.Add(r.Origin())
	showsComposition := f.Show != nil
	r.Engine.SetField(caretOnScreen, showsComposition)
}
