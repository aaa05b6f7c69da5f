package node

import (
	"context"
	"io"

	"tertulia/chat"
	"tertulia/ordering"
)

// FetchFile has the file of a message fetched, if it is not here. It does not wait.
func (n *Node) FetchFile(ctx context.Context, ref, id string) error {
	r, row, err := n.history.FileIn(ctx, ref, id)
	if err == nil {
		n.cache.Fetch(r, row.ID.Origin.Device, row.Line.File)
	}
	return err
}

// CancelFile ends the fetch of the file of a message, and deletes what has come. The file then waits until somebody
// asks for it, also after a restart. A file that is here stays.
func (n *Node) CancelFile(ctx context.Context, ref, id string) error {
	r, row, err := n.history.FileIn(ctx, ref, id)
	if err != nil {
		return err
	}
	return n.cache.Cancel(r, row.Line.File)
}

// ReadFile writes the file of a message, once it is here.
func (n *Node) ReadFile(ctx context.Context, ref, id string, w io.Writer) error {
	r, row, err := n.history.FileIn(ctx, ref, id)
	if err != nil {
		return err
	}
	return n.cache.Read(ctx, r, &row, w)
}

// ClearFiles takes files off the disk. They can be fetched again, and do not come by themselves.
func (n *Node) ClearFiles(ctx context.Context, what chat.Clearing) (chat.Cleared, error) {
	r, err := n.rooms.Find(ctx, what.Room)
	if err != nil {
		return chat.Cleared{}, err
	}
	var only *ordering.File
	if what.Message != "" {
		_, row, err := n.history.FileIn(ctx, what.Room, what.Message)
		if err != nil {
			return chat.Cleared{}, err
		}
		only = row.Line.File
	}
	return n.cache.ClearRoom(ctx, r, only, what.Force)
}
