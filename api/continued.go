package api

import (
	"context"
	"net/http"
	"slices"

	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// untilContinued is a receiver that ends its stream once the user has followed the room to a successor. A program would
// otherwise wait for messages that go elsewhere.
type untilContinued struct {
	receiver
	ctx  context.Context
	node Node
	room string // the ID
}

func (u untilContinued) await(changes <-chan chat.Changes) (chat.Changes, error) {
	c, err := u.receiver.await(changes)
	if err != nil || !c.All {
		return c, err
	}
	if room, _ := u.node.Room(u.ctx, u.room); room.Successor != "" { // the stream itself reports an error
		return c, errContinued(&room, room.Successor)
	}
	return c, nil
}

// resumeInSuccessor makes a stream start at the beginning of room, if the parameter from_room says that the index of req belongs to
// a room that room continues. It refuses an index that is evidently from another room.
func resumeInSuccessor(r *http.Request, req *pb.MessagesRequest, room *chat.Room) error {
	fromRoom := r.URL.Query().Get("from_room")
	if r.Header.Get("Last-Event-ID") != "" { // the header overrides both parameters
		fromRoom = ""
	}
	switch {
	case fromRoom == room.ID:
	case slices.Contains(room.Continues, fromRoom):
		req.Resume = &pb.Cursor{}
	case fromRoom != "":
		return chat.Errorf(chat.CodeConflict, "The parameter from_room does not belong to %s.", room.Name).
			WithHint("Leave out from and from_room to start with new messages.")
	case len(room.Continues) > 0 && req.GetRoom() != room.ID && req.GetResume().GetIndex() > room.FinalIndex:
		return errContinued(room, room.ID) // the index is from the room that the name meant before
	}
	return nil
}

func errContinued(room *chat.Room, successor string) error {
	return chat.Errorf(chat.CodeConflict, "%s continues in a new room, whose indexes begin again.", room.Name).
		WithHint("Read the room %s with from=1.", successor)
}
