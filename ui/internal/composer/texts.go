package composer

import (
	"maps"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
)

// Texts returns the unsent text of each room that has one. An edit of a message does not count, but the draft from before it does.
func (e *Editor) Texts() map[string]string {
	texts := map[string]string{}
	note := func(room string, d Draft) {
		text := d.Text
		if d.Reply.Edits {
			text = d.Before
		}
		if text != "" {
			texts[room] = text
		}
	}
	for room, d := range e.Drafts {
		if room != e.shown.Room {
			note(room, d)
		}
	}
	note(e.shown.Room, e.Draft())
	return texts
}

// ReplaceText sets the unsent text of a room, which need not be open. During an edit, it sets the text that returns afterwards.
func (e *Editor) ReplaceText(room, text string) {
	switch d := e.Drafts[room]; {
	case room == e.shown.Room && e.Reply.To.Edits:
		e.before = text
	case room == e.shown.Room:
		e.Field.Fill(text)
	case d.Reply.Edits:
		d.Before = text
		e.Drafts[room] = d
	default:
		d.Text = text
		e.Drafts[room] = d
	}
}

// EndReply removes the reply target from the draft of a room, which need not be open. It does not cancel an edit.
func (e *Editor) EndReply(room string) {
	switch d := e.Drafts[room]; {
	case room == e.shown.Room && !e.Reply.To.Edits:
		e.SetReply(rowview.Quote{})
	case room != e.shown.Room && !d.Reply.Edits:
		d.Reply = rowview.Quote{}
		e.Drafts[room] = d
	}
}

// MoveToSuccessors moves the unsent texts of the rooms that others have replaced; see [roomtext.SuccessorOf]. A successor may
// already have the beginning of such a text, or all of it, from a linked device.
func (e *Editor) MoveToSuccessors(before, now []chat.Room) {
	for _, room := range slices.Sorted(maps.Keys(e.Drafts)) {
		successor := roomtext.SuccessorOf(room, before, now)
		if successor == "" {
			continue
		}
		texts := e.Texts()
		delete(e.Drafts, room)
		switch moved := texts[room]; {
		case strings.Contains(texts[successor], moved):
		case strings.HasPrefix(moved, texts[successor]):
			e.ReplaceText(successor, moved)
		default:
			e.AddToDraft(successor, moved)
		}
	}
}
