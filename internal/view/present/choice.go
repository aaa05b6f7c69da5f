package present

import (
	"context"
	"errors"
	"slices"

	"tertulia/chat"
	"tertulia/internal/view/roomtext"
)

// What the reader types belongs to the room that the reader chose last, even if the session has not loaded that room
// yet. A front end therefore shows the room at once, without its messages ([Snapshot.OpeningOf]). It keeps doing so
// until a snapshot has the number of its choice.

// Choose opens a room at a scroll position, or at its first unread message if at is zero. It returns the number that
// Snapshot.Choice has once the room is open. Unlike other requests, a choice is never dropped, and is retried if it fails.
func (s *Session) Choose(room string, at Place) int {
	return s.askToOpen(request{room: room, at: at})
}

// ChooseMessage is like [Session.Choose], but opens the room at a message.
func (s *Session) ChooseMessage(room, id string) int {
	return s.askToOpen(request{room: room, id: id})
}

func (s *Session) askToOpen(w request) int {
	w.kind = reqChoice
	w.choice = int(s.choices.Add(1))
	s.lastChoice.Store(&w)
	s.ask(w)
	return w.choice
}

// serveChoice opens the room of a choice, unless the reader has made a later one that is served already.
func (s *Session) serveChoice(ctx context.Context, w request) error {
	if w.choice <= s.servedChoice {
		return nil
	}
	if s.read.answered { // no snapshot has been made since
		s.markRead(ctx)
	}
	if err := s.reloadView(ctx); err != nil { // the room may be new
		return err
	}
	if !roomtext.HasRoom(s.view.Rooms, w.room) {
		s.servedChoice = w.choice
		return s.choose(ctx)
	}
	notUnmarked := unmark(ctx, s.node, s.room(w.room))
	if err := s.enter(ctx, w.room, w.at); err != nil {
		return err
	}
	s.servedChoice = w.choice
	if w.id == "" {
		return notUnmarked
	}
	return errors.Join(notUnmarked, s.serveMessage(ctx, w.room, w.id))
}

// catchUpWithChoice serves the last choice if its request was dropped or has failed. It waits for an empty queue, because
// the queued requests may be meant for an earlier room.
func (s *Session) catchUpWithChoice(ctx context.Context) error {
	last := s.lastChoice.Load()
	unserved := last != nil && last.choice > s.servedChoice
	if !unserved || len(s.requests) > 0 || s.link.Lost != "" {
		return nil
	}
	return s.serve(ctx, *last)
}

// OpeningOf returns a snapshot that has room open, but none of its messages. It adds the room to the list if necessary.
// shown is the snapshot that the front end displays now.
func (s *Snapshot) OpeningOf(room chat.Room, shown *Snapshot) *Snapshot {
	view := s.View
	if !roomtext.HasRoom(view.Rooms, room.ID) {
		view.Rooms = slices.Concat([]chat.Room{room}, view.Rooms)
	}
	return &Snapshot{
		View:        view,
		Room:        room.ID,
		Opening:     true,
		Looks:       s.Looks,
		Passed:      s.Passed,
		Visited:     s.Visited,
		Link:        s.Link,
		Revisions:   shown.Revisions,
		RoomChanges: shown.RoomChanges,
		Jumps:       shown.Jumps,
	}
}
