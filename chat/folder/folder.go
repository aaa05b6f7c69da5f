// Package folder saves the files of a room in a folder beside its export.
package folder

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"

	"tertulia/chat"
	"tertulia/internal/file/savefile"
)

// Node is the subset of chat.Node needed to read messages and their files.
type Node interface {
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
}

// Beside returns the path of the attachment folder for the export file export.
func Beside(export string) string { return strings.TrimSuffix(export, filepath.Ext(export)) + "_files" }

// Name returns the name of m's file in the folder: the message ID followed by the original file name.
func Name(m *chat.Message) string {
	return savefile.Name(strings.NewReplacer("/", "-", `\`, "-").Replace(m.ID + "_" + m.File.Name))
}

// Save writes the files of a room's final messages to dir, creating it if needed. If tentative is set, it
// includes tentative messages. It downloads nothing; missing counts the files that the node does not have.
func Save(ctx context.Context, n Node, room string, tentative bool, dir string) (saved, missing int, err error) {
	var list List
	q := chat.PageQuery{Room: room, After: chat.BeforeAll, Limit: chat.MaxPage}
	for {
		page, err := n.Page(ctx, q)
		if err != nil {
			return 0, 0, err
		}
		for _, m := range page.Messages {
			q.After = m.Position
			if tentative || m.State == chat.Final {
				list.Add(&m)
			}
		}
		if !page.Newer || len(page.Messages) == 0 {
			return list.Save(ctx, n, dir)
		}
	}
}

// List collects the files of messages, so that an export can save them without a second pass over the room.
type List struct {
	here    []chat.Message // messages whose file is stored locally, without their texts
	missing int
}

// Add notes the file of m, if it has one.
func (l *List) Add(m *chat.Message) {
	switch {
	case m.File == nil || m.Kind.Changes():
	case m.File.State != chat.FileHere:
		l.missing++
	default:
		l.here = append(l.here, chat.Message{ID: m.ID, RoomID: m.RoomID, File: m.File})
	}
}

// Save writes the files into dir, as the function [Save] does. A file that is gone by now counts as missing.
func (l *List) Save(ctx context.Context, n Node, dir string) (saved, missing int, err error) {
	missing = l.missing
	for i := range l.here {
		switch err := save(ctx, n, &l.here[i], dir); {
		case err == nil:
			saved++
		case chat.CodeOf(err) == chat.CodeNotFound:
			missing++
		default:
			return saved, missing, err
		}
	}
	return saved, missing, nil
}

// save writes m's file to dir atomically, through a temporary file.
func save(ctx context.Context, n Node, m *chat.Message, dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	f, err := os.CreateTemp(dir, ".tertulia-*")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name()) // no-op after a successful rename
	if err := savefile.Write(f, func(w io.Writer) error { return n.ReadFile(ctx, m.RoomID, m.ID, w) }); err != nil {
		return err
	}
	return os.Rename(f.Name(), filepath.Join(dir, Name(m)))
}
