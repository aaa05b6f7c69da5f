package node

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/storage"
)

var _ chat.LastingExporter = (*Node)(nil)

// ExportLasting implements chat.LastingExporter.
func (n *Node) ExportLasting(ctx context.Context, room string, tentative bool, each func(object []byte) error) error {
	return n.archives.ExportWithout(ctx, room, tentative, n.disappears, each)
}

// disappears reports whether a line is a disappearing message, or changes one.
func (n *Node) disappears(ctx context.Context, r *replica.Room, row *storage.Row) bool {
	if len(r.View().Timers) == 0 {
		return false
	}
	if row.Kind.Changes() && row.Line.ReplyTo != nil {
		changed, err := n.history.Row(ctx, r, row.Line.ReplyTo.String())
		if err != nil {
			return true // the message may have a timer
		}
		row = &changed
	}
	m := n.history.MessageOf(ctx, r, *row)
	return m.WillDisappear() || m.Disappeared
}
