package node

import (
	"context"
	"encoding/base64"
	"io"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// Files that come with messages. The message has the key and the id; the file itself comes from any member that has
// it. Small ones are fetched at once, others when somebody asks for them. This file and addfile.go have the calls,
// cabinet.go decides which files are kept, filefetch.go gives each its turns, and pull.go moves the pieces.

// fileFrom returns the file of a draft, nil if it has none.
func (n *Node) fileFrom(d *chat.Draft) (*ordering.File, error) {
	if d.File == "" {
		return nil, nil
	}
	b, err := base64.RawURLEncoding.DecodeString(d.File)
	if err == nil {
		var f *ordering.File
		if f, err = ordering.DecodeFile(b); err == nil && n.cabinet.store.Has(files.ID(f.ID)) {
			return f, nil
		}
	}
	return nil, chat.Errorf(chat.CodeNotFound, "The file of the message is not on this node.").WithHint("Add it again.")
}

// fileIn returns the file of a message.
func (n *Node) fileIn(ctx context.Context, ref, id string) (*room, storage.Row, error) {
	r, err := n.find(ctx, ref)
	if err != nil {
		return nil, storage.Row{}, err
	}
	row, err := n.row(ctx, r, id)
	if err != nil {
		return r, row, err
	}
	if m := n.messageOf(ctx, r, row); m.Deleted() {
		err = chat.ErrDeleted
	} else if m.File == nil {
		err = chat.Errorf(chat.CodeNotFound, "No file comes with this message.")
	}
	return r, row, err
}

// FetchFile has the file of a message fetched, if it is not here. It does not wait.
func (n *Node) FetchFile(ctx context.Context, ref, id string) error {
	r, row, err := n.fileIn(ctx, ref, id)
	if err == nil {
		n.cabinet.fetch(r.shared, row.ID.Origin.Device, row.Line.File)
	}
	return err
}

// CancelFile ends the fetch of the file of a message, and deletes what has come. The file then waits until somebody
// asks for it, also after a restart. A file that is here stays.
func (n *Node) CancelFile(ctx context.Context, ref, id string) error {
	r, row, err := n.fileIn(ctx, ref, id)
	if err != nil || n.cabinet.store.Has(files.ID(row.Line.File.ID)) {
		return err
	}
	return n.cabinet.decline(r.shared, files.ID(row.Line.File.ID))
}

// ReadFile writes the file of a message, once it is here.
func (n *Node) ReadFile(ctx context.Context, ref, id string, w io.Writer) error {
	r, row, err := n.fileIn(ctx, ref, id)
	if err != nil {
		return err
	}
	if x := n.cabinet.fetch(r.shared, row.ID.Origin.Device, row.Line.File); x != nil {
		select {
		case <-x.ended:
			if x.err != nil {
				return x.err
			}
		case <-ctx.Done():
			return ctx.Err()
		case <-n.ctx.Done():
			return errStopping
		}
	}
	f, err := n.cabinet.store.Read(files.ID(row.Line.File.ID))
	if err != nil {
		return chat.Errorf(chat.CodeBusy, "Too many files are fetched already.").WithHint("Try again in a moment.")
	}
	defer f.Close()
	return f.WriteTo(w, row.Line.File.Key)
}
