package ui

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/view/present"
)

// orderedNode is the node for files and voice messages, which bypass the session's queue of drafts. It keeps such a
// message from overtaking a text that the user sent earlier.
type orderedNode struct {
	Node
	session *present.Session
}

// Send sends a message after the drafts that are queued for its room.
func (n orderedNode) Send(ctx context.Context, d chat.Draft) (chat.Sent, error) {
	if err := n.session.AwaitDrafts(ctx, d.Room); err != nil {
		return chat.Sent{}, err
	}
	return n.Node.Send(ctx, d)
}

func (c *connection) orderedNode() orderedNode {
	return orderedNode{Node: c.source.Node, session: c.Session}
}
