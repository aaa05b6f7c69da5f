package ui

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/view/present"
)

// orderedNode is the node for files, voice messages and dialogs, which bypass the session's queue of drafts. It keeps
// their messages from overtaking a text or a vote that the user sent earlier.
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

// Unwrap implements capability.Wrapper.
func (n orderedNode) Unwrap() chat.Interactive { return n.Node }

func (c *connection) orderedNode() orderedNode {
	return orderedNode{Node: c.source.Node, session: c.Session}
}
