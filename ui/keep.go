package ui

import (
	"maps"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"tertulia/chat"
)

// memory is what the window keeps of each room over a restart.
type memory struct {
	*unsentWork
	places  map[string]place   // by room: where the person stopped reading
	advised map[string]advised // by room
}

// recall returns the memory that s has.
func recall(s *State) *memory {
	m := &memory{&unsentWork{drafts: map[string]draft{}, lastEmoji: s.Emoji}, map[string]place{}, map[string]advised{}}
	for id, r := range s.Rooms {
		if r.Draft != "" || r.ReplyTo != "" {
			to := quoteOf(r.ReplyTo, nil)
			to.edits = r.Edits
			m.drafts[id] = draft{r.Draft, to, r.Before}
		}
		if r.Top != "" {
			m.places[id] = place{r.Top, r.Bottom}
		}
		if a := (advised{r.Advised, r.AdvisedClass}); a != (advised{}) {
			m.advised[id] = a
		}
	}
	return m
}

// keep hands over how the window is now, if that has changed.
func (w *Window) keep() {
	keep := w.loop.source.KeepState
	if keep == nil || w.shown.room == "" {
		return
	}
	w.places[w.shown.room] = w.list.position()
	s := w.stateNow(&w.shown, w.win.Canvas().Size(), w.draft())
	if was := w.loop.kept.Load(); s.Width == was.Width && s.Height == was.Height && s.Room == was.Room && maps.Equal(s.Rooms, was.Rooms) &&
		slices.Equal(s.Emoji, was.Emoji) {
		return
	}
	w.loop.kept.Store(&s)
	keep(s)
}

// stateNow returns what is to be kept of a window with this snapshot, size and draft.
func (m *memory) stateNow(shown *state, size fyne.Size, writing draft) State {
	s := State{Width: size.Width, Height: size.Height, Room: shown.room, Emoji: m.lastEmoji, Rooms: map[string]RoomState{}}
	for id, at := range m.places {
		if at != (place{}) {
			s.Rooms[id] = RoomState{Top: at.id, Bottom: at.bottom}
		}
	}
	for id, a := range m.advised {
		r := s.Rooms[id]
		r.Advised, r.AdvisedClass = a.admin, a.class
		s.Rooms[id] = r
	}
	note := func(id string, d draft) {
		r := s.Rooms[id]
		r.Draft, r.ReplyTo, r.Edits, r.Before = d.text, d.reply.id, d.reply.edits, d.before
		if r == (RoomState{}) {
			delete(s.Rooms, id)
			return
		}
		s.Rooms[id] = r
	}
	for id, d := range m.drafts {
		note(id, d)
	}
	note(s.Room, writing)
	maps.DeleteFunc(s.Rooms, func(id string, _ RoomState) bool { return !hasRoom(shown.view.Rooms, id) })
	return s
}

// withUnsent is s with messages that were not sent before what is being
// written.
func withUnsent(s *State, unsent []chat.Draft) State {
	out := *s
	out.Rooms = map[string]RoomState{}
	maps.Copy(out.Rooms, s.Rooms)
	texts := map[string][]string{}
	for _, d := range unsent {
		if d.Kind.Changes() && d.Kind != chat.KindEdited || d.Forward.ID != "" {
			continue
		}
		texts[d.Room] = append(texts[d.Room], d.Text)
		if r := out.Rooms[d.Room]; r.ReplyTo == "" {
			r.ReplyTo, r.Edits = d.ReplyTo, d.Kind == chat.KindEdited
			out.Rooms[d.Room] = r
		}
	}
	for id, lines := range texts {
		r := out.Rooms[id]
		r.Draft = strings.TrimSpace(strings.Join(append(lines, r.Draft), "\n"))
		out.Rooms[id] = r
	}
	return out
}
