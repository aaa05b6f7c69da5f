package node

import (
	"context"
	"io"

	"tertulia/chat"
	"tertulia/ordering"
)

// FetchFile starts downloading a message's attachment if it is not stored locally. It does not wait for the
// download.
func (n *Node) FetchFile(ctx context.Context, ref, id string) error {
	r, row, err := n.history.FileIn(ctx, ref, id)
	if err == nil {
		n.cache.Fetch(r, row.ID.Origin.Device, row.Line.File)
	}
	return err
}

// CancelFile cancels the download of a message's attachment and deletes the partial data. The download does
// not resume until requested, even after a restart. A complete file is kept.
func (n *Node) CancelFile(ctx context.Context, ref, id string) error {
	r, row, err := n.history.FileIn(ctx, ref, id)
	if err != nil {
		return err
	}
	return n.cache.Cancel(r, row.Line.File)
}

// ReadFile waits until a message's attachment is available and writes it to w. A [chat.TempWriter]
// receives the file during the download.
func (n *Node) ReadFile(ctx context.Context, ref, id string, w io.Writer) error {
	r, row, err := n.history.FileIn(ctx, ref, id)
	if err != nil {
		return err
	}
	return n.cache.Read(ctx, r, &row, w)
}

// ClearFiles deletes attachments from disk. They are downloaded again only on request.
func (n *Node) ClearFiles(ctx context.Context, what chat.Clearing) (chat.Cleared, error) {
	r, err := n.rooms.Find(ctx, what.Room)
	if err != nil {
		return chat.Cleared{}, err
	}
	var only *ordering.File
	if what.Message != "" {
		holder, row, err := n.history.FileIn(ctx, what.Room, what.Message)
		if err != nil {
			return chat.Cleared{}, err
		}
		r, only = holder, row.Line.File
	}
	return n.cache.ClearRoom(ctx, r, only, what.Force)
}
