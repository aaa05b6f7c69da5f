package portable

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"

	"tertulia/internal/clientid"
	"tertulia/node/archive"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/ordering/linear"
	"tertulia/storage"
)

// An import commits after ImportedAtOnce lines or bytesAtOnce bytes, whichever comes first.
const (
	ImportedAtOnce = 1000
	bytesAtOnce    = 1 << 20 // total size of the lines' records
)

// draft builds an archive in a hidden temporary room.
type draft struct {
	store *storage.Store
	meta  storage.Room
	room  ordering.RoomID // room id written into the entries
	index uint64          // of the last line
	order ordering.Hash   // order hash at index

	write   storage.Write // lines added since the last commit
	bytes   int
	authors map[storage.Author]bool // authors already added to write
}

func newDraft(s *storage.Store, room ordering.RoomID) *draft {
	d := &draft{
		store:   s,
		room:    room,
		order:   ordering.Hash(room),
		meta:    storage.Room{State: stateImporting},
		authors: make(map[storage.Author]bool),
	}
	rand.Read(d.meta.ID[:])
	return d
}

// add appends a line from the imported file. A signed line is stored as a substitute entry with the
// original's id, times, author and links. The links decide between changes to the same value.
func (d *draft) add(ctx context.Context, l *SavedLine, file *ordering.File) error {
	s := l.Entry
	if s == nil {
		e, line := unsigned(&l.Record, d.index+1, file)
		return d.put(ctx, &l.Line, e, line)
	}
	line := entrytext.LineOf(s, l.payload)
	if l.Unreadable && l.Sender != "" { // its text was erased
		line.Sender, line.Readable = naming.Shown(l.Sender, s.Origin.Tag()), true
	}
	if l.hiddenTarget != nil && isOrdinary(s) {
		if err := d.redirect(ctx, line, l.hiddenTarget); err != nil {
			return err
		}
	}
	e := ordering.Entry{
		Origin: s.Origin,
		Seq:    s.Seq,
		Deps:   s.Deps,
		TS:     s.TS,
		WallMS: s.WallMS,
		Kind:   s.Kind,
		Client: s.Client,
	}
	if s.Kind == ordering.LineDecision { // the body determines the type of the line
		e.Body = s.Body
	}
	return d.put(ctx, &l.Line, e, line)
}

// isOrdinary reports whether e applies to any copy of a message. Moves of cards and the lines that nodes write name one copy.
func isOrdinary(e *ordering.Entry) bool {
	purpose, _ := clientid.Parse(e.Kind, e.Client.ID)
	return purpose == clientid.None && !e.Kind.IsMove(e.Client.ID)
}

// redirect points line at the shown copy of the message with the given stamp, as the room's members do.
func (d *draft) redirect(ctx context.Context, line *storage.Line, stamp *ordering.Stamp) error {
	if err := d.commit(ctx); err != nil {
		return err
	}
	shown, found, err := d.store.Client(ctx, d.meta.ID, stamp.Key, stamp.ID)
	if found && shown.ClientHash == stamp.Hash {
		line.ReplyTo = &shown.ID
	}
	return err
}

// copy adds a line of another archive.
func (d *draft) copy(ctx context.Context, from *oldArchive, l *oldLine) error {
	if !from.signed {
		return d.add(ctx, &SavedLine{Line: l.Line}, l.row.Line.File)
	}
	e, _, err := d.store.Entry(ctx, from.ID, l.row.ID)
	if err != nil {
		return err
	}
	if e.Client != nil && e.Kind.IsMove(e.Client.ID) { // the row does not store the card move, so parse it again
		l.row.Line.Move = entrytext.LineOf(e, &ordering.Payload{Text: l.row.Line.Text}).Move
	}
	return d.put(ctx, &l.Line, *e, &l.row.Line)
}

func (d *draft) put(ctx context.Context, l *archive.Line, entry ordering.Entry, line *storage.Line) error {
	entry.Room = d.room
	e := ordering.Seal(entry)
	d.index++
	d.order = ordering.NextOrderHash(d.order, e.Hash())
	f := linear.Final{
		ID:        e.ID(),
		Hash:      e.Hash(),
		Fate:      linear.Shown,
		Index:     d.index,
		OrderHash: d.order,
		Source:    ordering.Source{Epoch: l.Epoch, Late: l.Late},
	}
	if b, err := hex.DecodeString(l.OrderHash); err == nil && len(b) == ordering.HashSize {
		f.OrderHash = ordering.Hash(b)
	}
	if l.Leader != "" {
		f.Leader = ordering.Origin{Device: archive.DeviceCalled(l.Leader)}
		d.name(storage.Author{Device: f.Leader.Device, Name: shown(l.Leader, "?"), Marks: storage.AuthorAtHome})
	}
	d.name(storage.Author{
		Device: e.Origin.Device,
		Name:   cmp.Or(shown(l.Node, ""), e.Origin.Tag()),
		Marks:  storage.AuthorAtHome,
	})
	if l.SenderID != "" && line.Sender != "" {
		d.name(storage.Author{Person: line.SenderKey, Name: line.Sender})
	}
	d.write.Entries = append(d.write.Entries, storage.Entry{Entry: e, Run: 1, Line: line, Record: l.Object})
	d.write.Finals = append(d.write.Finals, f)
	d.bytes += len(l.Object)
	if len(d.write.Entries) == ImportedAtOnce || d.bytes >= bytesAtOnce {
		return d.commit(ctx)
	}
	return nil
}

// name adds a node's or person's name to the next commit, unless it is already there.
func (d *draft) name(a storage.Author) {
	if !d.authors[a] {
		d.authors[a], d.write.Authors = true, append(d.write.Authors, a)
	}
}

// isCommitted reports whether the disk has all lines.
func (d *draft) isCommitted() bool { return len(d.write.Entries) == 0 }

func (d *draft) commit(ctx context.Context) error {
	w := d.write
	w.Room, w.Meta = d.meta.ID, &d.meta
	d.write, d.bytes = storage.Write{}, 0
	clear(d.authors)
	return d.store.AppendArchived(ctx, &w)
}
