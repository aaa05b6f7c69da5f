package api

import (
	"context"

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

func errContinued(room *chat.Room, successor string) error {
	return chat.Errorf(chat.CodeConflict, "%s continues in a new room, whose indexes begin again.", room.Name).
		WithHint("Read the room %s with from=1.", successor)
}
