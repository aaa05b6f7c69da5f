package composer

import (
	"slices"
	"strings"
	"time"

	"tertulia/chat"
)

// Some keys take effect only when a read has finished: Up needs the message that was just sent, and a paste needs the
// clipboard. The keys that follow wait for that, so that a fast typist gets the same result as a slow one.

// maxKeyWait is how long keys wait at most.
const maxKeyWait = 5 * time.Second

// keyWait is one reason why the field holds back its keys.
type keyWait struct {
	whenCurrent func() // runs once the messages on screen are current; nil if the caller ends the wait
}

// sentDraft is the last message or edit that the editor has queued.
type sentDraft struct {
	chat.Draft
	at time.Time
}

// HoldKeys holds back the keyboard input until release is called. The input then goes to the widget that has the focus.
func (e *Editor) HoldKeys() (release func()) { return e.beginWait(&keyWait{}) }

// WhenCurrent calls do as soon as the open room is loaded and shows what the user has sent. It holds back the keyboard input
// meanwhile. If that takes too long, do is not called, and the held text becomes a draft.
func (e *Editor) WhenCurrent(do func()) {
	e.Previews.Flush()
	if e.isCurrent() {
		do()
		return
	}
	e.beginWait(&keyWait{whenCurrent: do})
}

// MessagesChanged must be called after a snapshot has been drawn.
func (e *Editor) MessagesChanged() {
	if !e.isCurrent() {
		return
	}
	if e.lastSent.Room == e.shown.Room {
		e.lastSent = sentDraft{} // it has been shown, and may scroll out of the loaded messages now
	}
	i := slices.IndexFunc(e.waits, func(w *keyWait) bool { return w.whenCurrent != nil })
	if i < 0 {
		return
	}
	wait := e.waits[i]
	e.Calls.Post(func() { // the held keys may open another room, which must not happen while one is being drawn
		if slices.Contains(e.waits, wait) {
			wait.whenCurrent()
			e.endWait(wait)
		}
	})
}

// NoteSent records that a message is on its way to the node.
func (e *Editor) NoteSent(d chat.Draft) { e.lastSent = sentDraft{d, time.Now()} }

func (e *Editor) isCurrent() bool {
	sent := &e.lastSent
	switch {
	case e.shown.Opening, e.IsSendingFiles != nil && e.IsSendingFiles():
		return false
	case sent.Room != e.shown.Room || time.Since(sent.at) > maxKeyWait:
		return true
	case sent.Kind == chat.KindEdited:
		m := e.shown.Message(sent.ReplyTo)
		return m == nil || m.Text == sent.Text
	}
	return slices.ContainsFunc(e.shown.Messages, func(m chat.Message) bool {
		isPlaceholder := m.ID == m.ClientID
		return m.ClientID == sent.ClientID && !isPlaceholder
	})
}

func (e *Editor) beginWait(wait *keyWait) (end func()) {
	e.waits = append(e.waits, wait)
	e.Field.isHolding = true
	time.AfterFunc(maxKeyWait, func() {
		e.Calls.Post(func() { e.giveUp(wait) })
	})
	return func() { e.endWait(wait) }
}

// giveUp ends a wait that has failed or lasted too long. The held text was meant for something else, so it is not sent.
func (e *Editor) giveUp(wait *keyWait) {
	if slices.Contains(e.waits, wait) {
		e.keepHeldText()
		e.endWait(wait)
	}
}

// AfterHeldKeys implements [kit.ClickHolder].
func (c *Field) AfterHeldKeys(do func()) {
	if c.isHolding && len(c.held) > 0 {
		c.held.AddClick(do)
		return
	}
	do()
}

func (e *Editor) endWait(wait *keyWait) {
	i := slices.Index(e.waits, wait)
	if i < 0 {
		return
	}
	e.waits = slices.Delete(e.waits, i, i+1)
	if len(e.waits) == 0 {
		e.Field.isHolding = false
		e.Field.held.Replay(e.Win.Canvas().Focused)
	}
}

// abandonWaits puts all held text into the draft, because another room has opened without waiting for the keys.
func (e *Editor) abandonWaits() {
	e.waits = nil
	e.Field.isHolding = false
	for e.keepHeldText(); len(e.Field.held) > 0; e.keepHeldText() {
		e.Field.held = e.Field.held[1:] // a click, which the other room has overruled
	}
}

// keepHeldText puts the text that is held before the first click into the draft.
func (e *Editor) keepHeldText() {
	if text := e.Field.held.TakeText(); text != "" {
		e.Field.Fill(strings.TrimLeft(e.Field.Text+text, " "))
	}
}
