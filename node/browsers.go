package node

import (
	"context"

	"tertulia/chat"
)

// PhoneCalled returns the phone user who holds name, or a name that looks like it, in a room. It reports false if
// there is none.
func (n *Node) PhoneCalled(ctx context.Context, roomID, name string) (chat.Person, bool) {
	return n.phones.Called(ctx, roomID, name)
}

// AnnounceBrowser tells the room that the calling phone user has confirmed another browser as their own. It
// returns once that line is durable.
func (n *Node) AnnounceBrowser(ctx context.Context) error {
	return n.phones.AnnounceBrowser(ctx)
}
