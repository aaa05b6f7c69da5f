package present

import (
	"context"

	"tertulia/chat"
)

// refetchPlace is where the user was reading when the node began to fetch the open room again, as it does after a repair.
// The node has no messages for a while then, so the list falls to the end.
type refetchPlace struct {
	room string
	top  string // the ID of the topmost visible message
}

// rememberPlace is called before the changes of the open room are loaded.
func (s *Session) rememberPlace() {
	room := s.room(s.feed.room)
	if room.State == chat.Joining && !s.follows() && s.top() != "" {
		s.beforeRefetch = refetchPlace{room: room.ID, top: s.top()}
	}
}

// returnToPlace scrolls back once the room is fetched, unless the user has turned to another room or place.
func (s *Session) returnToPlace(ctx context.Context) error {
	place := s.beforeRefetch
	if place.room == "" || s.room(place.room).State == chat.Joining {
		return nil
	}
	s.beforeRefetch = refetchPlace{}
	if place.room != s.feed.room || !s.follows() {
		return nil
	}
	if err := s.enter(ctx, place.room, Place{ID: place.top}); err != nil {
		return err
	}
	if s.scrollTarget.Kind == ScrollToPlace { // the exact offset is not known
		s.scrollTarget.Kind = ScrollToTop
	}
	return nil
}
