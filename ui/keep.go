package ui

import (
	"maps"
	"slices"
	"strings"

	"tertulia/chat"
)

// restore has the conversations open where s says they were left. It is called before build.
func (w *Window) restore(s State) {
	w.drafts, w.places, w.advised = map[string]draft{}, map[string]place{}, map[string]advised{}
	for id, r := range s.Rooms {
		if r.Draft != "" || r.ReplyTo != "" {
			to := quoteOf(r.ReplyTo, nil)
			to.edits = r.Edits
			w.drafts[id] = draft{r.Draft, to, r.Before}
		}
		if r.Top != "" {
			w.places[id] = place{r.Top, r.Bottom}
		}
		if a := (advised{r.Advised, r.AdvisedClass}); a != (advised{}) {
			w.advised[id] = a
		}
	}
	w.lastEmoji = s.Emoji
	w.loop.begin = want{room: s.Room, at: w.places[s.Room]}
	w.loop.kept.Store(&s)
}

// leave notes what is being written in the room that is open, and where it is
// read.
func (w *Window) leave(room string) {
	w.drafts[room] = w.draft()
	w.notePlace(room)
}

func (w *Window) notePlace(room string) {
	w.places[room] = w.list.position()
}

// keep hands over how the window is now, if that has changed.
func (w *Window) keep() {
	keep := w.loop.source.KeepState
	if keep == nil || w.shown.room == "" {
		return
	}
	s := w.stateNow()
	if was := w.loop.kept.Load(); s.Width == was.Width && s.Height == was.Height && s.Room == was.Room && maps.Equal(s.Rooms, was.Rooms) &&
		slices.Equal(s.Emoji, was.Emoji) {
		return
	}
	w.loop.kept.Store(&s)
	keep(s)
}

func (w *Window) stateNow() State {
	size := w.win.Canvas().Size()
	s := State{Width: size.Width, Height: size.Height, Room: w.shown.room, Emoji: w.lastEmoji, Rooms: map[string]RoomState{}}
	w.notePlace(s.Room)
	for id, at := range w.places {
		if at != (place{}) {
			s.Rooms[id] = RoomState{Top: at.id, Bottom: at.bottom}
		}
	}
	for id, a := range w.advised {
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
	for id, d := range w.drafts {
		note(id, d)
	}
	note(s.Room, w.draft())
	maps.DeleteFunc(s.Rooms, func(id string, _ RoomState) bool { return !hasRoom(w.shown.view.Rooms, id) })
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
