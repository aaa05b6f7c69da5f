package inputmethod

import (
	"image"
	"testing"
)

const enter = 0xff0d

// script is an engine whose next answer the test sets, and the window's only field.
type script struct {
	uses   bool
	reply  []Event
	queued []Event
	caret  image.Rectangle

	typed, shown string
}

func (s *script) ProcessKey(Key) bool {
	s.queued, s.reply = s.reply, nil
	return s.uses
}

func (s *script) TakeEvents() []Event {
	events := s.queued
	s.queued = nil
	return events
}

func (s *script) SetField(caret image.Rectangle, _ bool) { s.caret = caret }
func (s *script) SetFocus(bool)                          {}
func (s *script) Reset()                                 {}

func composing(t *testing.T, text string) (*Router, *script) {
	t.Helper()
	s := &script{uses: true, reply: []Event{Composition{Text: text}}}
	field := &Field{Caret: image.Rect(10, 20, 11, 40), Show: func(c Composition) { s.shown = c.Text }}
	r := &Router{
		Engine: s,
		Field:  func(bool) *Field { return field },
		Origin: func() image.Point { return image.Pt(100, 200) },
		Type:   func(text string) { s.typed += text },
	}
	if r.Key(Key{Symbol: 'n'}) || s.shown != text || s.caret.Min != image.Pt(110, 220) {
		t.Fatalf("the field shows %q, and the caret is at %v", s.shown, s.caret)
	}
	return r, s
}

func TestUnhandledKeyIsSwallowedDuringComposition(t *testing.T) {
	r, s := composing(t, "ni")
	s.uses = false
	if r.Key(Key{Symbol: enter}) {
		t.Error("Enter would send half a message")
	}
}

func TestForwardedKeyIsDeliveredAfterCommittedText(t *testing.T) {
	r, s := composing(t, "한")
	s.reply = []Event{Commit("한"), Key{Symbol: enter}}
	if !r.Key(Key{Symbol: enter}) || s.typed != "한" || s.shown != "" {
		t.Errorf("%q is typed, and %q is unfinished", s.typed, s.shown)
	}
}

func TestFinishCommitsCompositionExactlyOnce(t *testing.T) {
	r, s := composing(t, "한")
	r.Finish()
	s.queued = []Event{Commit("한")} // some engines commit when they are reset
	r.Flush()
	s.reply = []Event{Commit("글")}
	r.Key(Key{Symbol: 'r'})
	if s.typed != "한글" || s.shown != "" {
		t.Errorf("%q is typed, and %q is unfinished", s.typed, s.shown)
	}
}
