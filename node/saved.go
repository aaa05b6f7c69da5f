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

// SavedRoom is a room in an exported file or in the data directory of a stopped node.
type SavedRoom struct {
	Name string // set only for a room in a data directory
	ID   string // "" for an unsigned history
	// Differs is the index of the first message at which another member's order is known to differ, or 0.
	Differs uint64
	lines   func(context.Context) iter.Seq2[portable.SavedLine, error]
}

// OpenSaved returns the rooms in a data directory or exported file. The caller must call done when finished.
func OpenSaved(
	ctx context.Context,
	path string,
	access datakey.Access,
) (rooms []*SavedRoom, done func() error, err error) {
	info, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil, chat.Errorf(chat.CodeNotFound, "There is no file or directory %s.", path)
	}
	if err == nil && !info.IsDir() { // so that an unreadable file is not reported as corrupt
		var f *os.File
		f, err = os.Open(path)
		if err == nil {
			f.Close()
		}
	}
	if err != nil {
		return nil, nil, chat.Errorf(chat.CodeForbidden, "%s cannot be read.", path).WithCause(err).
			WithHint("Check that this user has permission to read it.")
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
		return nil, nil, chat.Errorf(chat.CodeNotFound, "There is no Tertulia data in %s.", path)
	}
	store, err := storage.OpenUnconverted(path, access)
	if chat.CodeOf(err) == chat.CodeBusy {
		return nil, nil, chat.Errorf(chat.CodeBusy, "%s is in use by a running node.", path).
			WithHint(
				"Stop the node first. Or verify an export instead: `tertulia export ROOM --output FILE`, then " +
					"`tertulia verify FILE`.")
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
			return explainDamage(path, portable.StoredLines(ctx, store, m, list, damage))
		}
		if m.State == string(chat.Archived) {
			r.lines = func(ctx context.Context) iter.Seq2[portable.SavedLine, error] {
				return explainDamage(path, portable.Check(portable.ArchivedLines(ctx, store, m.ID)))
			}
			r.identify(ctx)
		}
		rooms = append(rooms, r)
	}
	if err != nil {
		return nil, nil, errors.Join(storage.StartError(path, err), store.Close())
	}
	return rooms, store.Close, nil
}

// explainDamage replaces the database errors among lines with errors for the user. dir is the data directory.
func explainDamage(dir string, lines iter.Seq2[portable.SavedLine, error]) iter.Seq2[portable.SavedLine, error] {
	return func(yield func(portable.SavedLine, error) bool) {
		for line, err := range lines {
			if err != nil {
				err = storage.StartError(dir, err)
			}
			if !yield(line, err) {
				return
			}
		}
	}
}

// identify sets r.ID from the first signed line. It ignores errors, which Check reports.
func (r *SavedRoom) identify(ctx context.Context) {
	next, stop := iter.Pull2(r.lines(ctx))
	defer stop()
	if line, err, _ := next(); err == nil && line.Entry != nil {
		r.ID = entrytext.RoomOf(line.Entry).String()
	}
}

// Checked is the result of verifying a room.
type Checked struct {
	Messages  uint64 // number of valid messages
	OrderHash string // at the last final message; "" for an unsigned history
	Err       error  // the first problem found, or nil
}

// Check verifies the room's history. It reports progress by calling tell with each message's number.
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

// Compare verifies two rooms and returns their first difference. The difference is nil if one history equals
// the other or is a prefix of it.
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
		bothHaveLine := ra != nil && rb != nil
		if d == nil && bothHaveLine && !portable.SameLine(ra, rb) {
			d = &Difference{wa.Messages, ra, rb}
		}
		tell(max(wa.Messages, wb.Messages))
	}
}

// walker iterates over a room's lines and stops at the first error.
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
	w.Err = err
	if err != nil || !more {
		return nil
	}
	w.Messages++
	w.OrderHash = cmp.Or(l.OrderHash, w.OrderHash)
	return &l.Record
}

// Import imports a history file as a read-only archive and returns the number of new messages. name is used
// if the file does not name its room. Importing a file again adds only the messages that are new. An invalid
// file creates no archive.
func (n *Node) Import(ctx context.Context, name string, file io.Reader) (room chat.Room, added uint64, err error) {
	r, added, err := n.archives.ImportFile(ctx, name, file)
	if err != nil {
		return room, 0, err
	}
	room, err = n.history.RoomOf(ctx, r)
	return room, added, err
}
