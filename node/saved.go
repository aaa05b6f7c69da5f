package node

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"iter"
	"os"

	"tertulia/chat"
	"tertulia/node/archive"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/portable"
	"tertulia/node/internal/roomview"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

// SavedRoom is a room in a file, or in a data directory that no node uses.
type SavedRoom struct {
	Name string // of a room in a directory
	ID   string // "" where nothing is signed
	// Differs is the first message at which another member has another order; 0 = none is known.
	Differs uint64
	lines   func(context.Context) iter.Seq2[portable.SavedLine, error]
}

// OpenSaved returns the rooms of a data directory or of a file. The caller calls done at the end.
func OpenSaved(ctx context.Context, path string, access datakey.Access) (rooms []*SavedRoom, done func() error, err error) {
	info, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil, chat.Errorf(chat.CodeNotFound, "There is no file or directory %s.", path)
	}
	if err == nil && !info.IsDir() { // else an unreadable file would pass for one that is not sound
		var f *os.File
		if f, err = os.Open(path); err == nil {
			f.Close()
		}
	}
	if err != nil {
		return nil, nil, chat.Errorf(chat.CodeForbidden, "%s cannot be read.", path).WithCause(err).WithHint("See whether this user may read it.")
	}
	done = func() error { return nil }
	if !info.IsDir() {
		r := &SavedRoom{lines: func(context.Context) iter.Seq2[portable.SavedLine, error] {
			return portable.Check(portable.FileLines(path))
		}}
		r.identify(ctx)
		return []*SavedRoom{r}, done, nil
	}
	if !storage.Exists(path) {
		return nil, nil, chat.Errorf(chat.CodeNotFound, "There is no data of Tertulia in %s.", path)
	}
	store, err := storage.Open(path, access)
	if chat.CodeOf(err) == chat.CodeBusy {
		return nil, nil, chat.Errorf(chat.CodeBusy, "A node uses %s.", path).
			WithHint("End it first. Or check an export: `tertulia export ROOM --output FILE`, then `tertulia verify FILE`.")
	}
	if err != nil {
		return nil, nil, err
	}
	metas, err := store.Rooms(ctx)
	for _, m := range metas {
		if m.State == roomview.StateLeft || portable.IsHidden(m.State) || err != nil {
			continue
		}
		r := &SavedRoom{Name: m.Name, ID: m.ID.String()}
		list, damage := portable.ListOf(ctx, store, m.ID)
		if damage == nil {
			r.Differs, _ = list.Diverged()
		}
		r.lines = func(ctx context.Context) iter.Seq2[portable.SavedLine, error] {
			return portable.StoredLines(ctx, store, m, list, damage)
		}
		if m.State == string(chat.Archived) {
			r.lines = func(ctx context.Context) iter.Seq2[portable.SavedLine, error] {
				return portable.Check(portable.ArchivedLines(ctx, store, m.ID))
			}
			r.identify(ctx)
		}
		rooms = append(rooms, r)
	}
	if err != nil {
		return nil, nil, errors.Join(err, store.Close())
	}
	return rooms, store.Close, nil
}

// identify finds the id of the room that an archive is of. Check says if something is wrong with it.
func (r *SavedRoom) identify(ctx context.Context) {
	next, stop := iter.Pull2(r.lines(ctx))
	defer stop()
	if line, err, _ := next(); err == nil && line.Entry != nil {
		r.ID = entrytext.RoomOf(line.Entry).String()
	}
}

// Checked is what a check of a room has found.
type Checked struct {
	Messages  uint64 // that are sound
	OrderHash string // of the last final one; "" where nothing is signed
	Err       error  // the first mistake; nil if the room is sound
}

// Check checks a room. It calls tell with the number of each message.
func (r *SavedRoom) Check(ctx context.Context, tell func(uint64)) Checked {
	w := walk(ctx, r)
	defer w.stop()
	for w.step() != nil {
		tell(w.Messages)
	}
	return w.Checked
}

// Difference is the first message at which two histories differ.
type Difference struct {
	Index uint64
	A, B  *archive.Record
}

// Compare checks two rooms and compares their messages. Without a difference it returns nil, also
// if one has more messages than the other.
func Compare(ctx context.Context, a, b *SavedRoom, tell func(uint64)) (Checked, Checked, *Difference) {
	var d *Difference
	wa, wb := walk(ctx, a), walk(ctx, b)
	defer wa.stop()
	defer wb.stop()
	for {
		ra, rb := wa.step(), wb.step()
		if ra == nil && rb == nil {
			return wa.Checked, wb.Checked, d
		}
		if d == nil && ra != nil && rb != nil && !portable.SameLine(ra, rb) {
			d = &Difference{wa.Messages, ra, rb}
		}
		tell(max(wa.Messages, wb.Messages))
	}
}

// walker goes through the lines of a room until the first mistake.
type walker struct {
	Checked
	next func() (portable.SavedLine, error, bool)
	stop func()
}

func walk(ctx context.Context, r *SavedRoom) *walker {
	w := &walker{}
	w.next, w.stop = iter.Pull2(r.lines(ctx))
	return w
}

// step returns the next record, nil after the last one.
func (w *walker) step() *archive.Record {
	if w.Err != nil {
		return nil
	}
	l, err, more := w.next()
	if w.Err = err; err != nil || !more {
		return nil
	}
	w.Messages++
	w.OrderHash = cmp.Or(l.OrderHash, w.OrderHash)
	return &l.Record
}

// Import makes an archive of the history in a file, and returns how many messages were new. If the
// file does not name its room, the archive gets the name given. When a file is imported again,
// only messages that were added to it since are new. A file with a mistake makes no archive.
func (n *Node) Import(ctx context.Context, name string, file io.Reader) (room chat.Room, added uint64, err error) {
	r, added, err := n.archives.ImportFile(ctx, name, file)
	if err != nil {
		return room, 0, err
	}
	room, err = n.history.RoomOf(ctx, r)
	return room, added, err
}
