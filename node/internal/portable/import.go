package portable

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"iter"
	"math"
	"strconv"

	"tertulia/chat"
	"tertulia/node/archive"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/ordering/linear"
	"tertulia/storage"
)

// ImportedAtOnce is how many lines go into one commit.
const ImportedAtOnce = 500

var errImporting = chat.Errorf(chat.CodeBusy, "The node is importing another file.").WithHint("Wait until that is done, then try again.")

// ImportFile makes an archive of the history in a file, or adds to it. It returns how many messages were new.
func (as *Archives) ImportFile(ctx context.Context, name string, file io.Reader) (*replica.Room, uint64, error) {
	if !as.importing.TryLock() {
		return nil, 0, errImporting
	}
	defer as.importing.Unlock()
	i := &importer{Archives: as, name: name}
	for line, err := range Check(archive.Read(file)) {
		if err == nil {
			err = i.take(ctx, &line)
		}
		if err != nil {
			i.giveUp()
			return nil, 0, err
		}
	}
	r, err := i.finish(ctx)
	if err != nil {
		i.giveUp()
		return nil, 0, err
	}
	return r, i.added, nil
}

// importer writes the lines of a file into an archive.
type importer struct {
	*Archives
	name  string
	meta  storage.Room
	write storage.Write // of the lines since the last commit
	order ordering.Hash // after the last line
	added uint64

	old    *replica.Room                // the archive that an earlier import has made, or nil
	stored func() ([]byte, error, bool) // the next line there
	close  func()
}

// take adds a line to the archive, unless it is there.
func (i *importer) take(ctx context.Context, l *SavedLine) error {
	if l.Index == 1 {
		if err := i.begin(ctx, l); err != nil {
			return err
		}
	}
	e, line := i.entry(l)
	i.order = ordering.NextOrderHash(i.order, e.Hash())
	if known, err := i.known(l); known || err != nil {
		return err
	}
	f := linear.Final{
		ID: e.ID(), Hash: e.Hash(), Fate: linear.Shown, Index: l.Index, OrderHash: i.order,
		Source: ordering.Source{Epoch: l.Epoch, Late: l.Late},
	}
	if b, err := hex.DecodeString(l.OrderHash); err == nil && len(b) == ordering.HashSize {
		f.OrderHash = ordering.Hash(b)
	}
	if l.Leader != "" {
		f.Leader = ordering.Origin{Device: deviceCalled(l.Leader)}
		i.write.Authors = append(i.write.Authors, storage.Author{Device: f.Leader.Device, Name: l.Leader, Marks: storage.AuthorAtHome})
	}
	i.write.Authors = append(i.write.Authors, storage.Author{Device: e.Origin.Device, Name: cmp.Or(l.Node, e.Origin.Tag()), Marks: storage.AuthorAtHome})
	i.write.Entries = append(i.write.Entries, storage.Entry{Entry: e, Run: 1, Line: line, Quiet: true, Record: l.Object})
	i.write.Finals = append(i.write.Finals, f)
	i.added++
	if len(i.write.Entries) == ImportedAtOnce {
		return i.commit(ctx)
	}
	return nil
}

// begin finds the archive of an earlier import, or makes one.
func (i *importer) begin(ctx context.Context, first *SavedLine) error {
	source := first.ID + first.Sender + first.Message
	if first.Entry != nil {
		source = entrytext.RoomOf(first.Entry).String()
	}
	id := ordering.RoomID(sha256.Sum256([]byte("tertulia archive v1\x00" + source)))
	i.order, i.write.Room = ordering.Hash(id), id
	for _, r := range i.rooms.Archives() {
		if r.ID == id {
			i.old, i.meta = r, r.View().Meta
			i.stored, i.close = iter.Pull2(records(ctx, i.host.Store, id))
			return nil
		}
	}
	if len(i.rooms.Archives()) >= maxArchives {
		return chat.Errorf(chat.CodeBusy, "This node keeps %d archives already.", maxArchives).WithHint("Remove one first: tertulia rooms leave NAME")
	}
	if err := i.host.Store.Drop(ctx, id); err != nil { // the archive may have been removed just now
		return err
	}
	i.meta = storage.Room{ID: id, Name: naming.OfRoom(cmp.Or(first.Room, i.name), id), State: stateImporting, Mode: ordering.Lamport}
	return i.host.Store.Commit(ctx, &storage.Write{Room: id, Meta: &i.meta})
}

// known reports whether a line is in the archive already. It fails if another is in its place.
func (i *importer) known(l *SavedLine) (bool, error) {
	if i.old == nil {
		return false, nil
	}
	object, err, more := i.stored()
	if !more || err != nil {
		return false, err
	}
	was, err := archive.Decode(object)
	if err == nil && !SameLine(&was.Record, &l.Record) {
		err = chat.Errorf(chat.CodeConflict, "Message %d (%s) is another one in the archive %s, which is here already.", l.Index, quote(&l.Record), i.meta.Name).
			WithHint("To replace the archive, remove it first: tertulia rooms leave %.12s", i.meta.ID)
	}
	return true, err
}

// entry returns the entry that stands for a line in the archive, and how it reads. It has the id,
// the times and the person of the original, and no links.
func (i *importer) entry(l *SavedLine) (*ordering.Entry, *storage.Line) {
	if s := l.Entry; s != nil {
		line := entrytext.LineOf(s, l.payload)
		if l.Unreadable && l.Sender != "" { // its text was erased
			line.Sender, line.Readable = naming.Shown(l.Sender, s.Origin.Tag()), true
		}
		e := ordering.Entry{Room: i.meta.ID, Origin: s.Origin, Seq: s.Seq, TS: s.TS, WallMS: s.WallMS, Kind: s.Kind, Client: s.Client}
		if s.Kind == ordering.LineDecision { // it says what kind of line this is
			e.Body = s.Body
		}
		return ordering.Seal(e), line
	}
	// The earlier programs knew people by their names alone.
	person := &ordering.Stamp{Key: sha256.Sum256([]byte(l.Sender)), ID: l.ID, Hash: sha256.Sum256([]byte(l.Message))}
	if l.ID == "" || len(l.ID) > ordering.MaxClientID {
		person.ID = strconv.FormatUint(l.Index, 10)
	}
	e := ordering.Seal(ordering.Entry{
		Room: i.meta.ID, Origin: ordering.Origin{Device: deviceCalled(l.Node)}, Seq: l.Index, TS: cmp.Or(l.Lamport, l.Index),
		WallMS: int64(math.Round(l.Timestamp * 1000)), Kind: ordering.LineMessage, Client: person,
	})
	return e, &storage.Line{Sender: naming.Shown(l.Sender, "?"), SenderKey: person.Key, Text: cmp.Or(l.Message, "("+l.Type+")"), Readable: true}
}

// deviceCalled returns the key that stands for a node of which only the name is known.
func deviceCalled(node string) ordering.DeviceKey {
	return sha256.Sum256([]byte("tertulia node v1\x00" + node))
}

func (i *importer) commit(ctx context.Context) error {
	err := i.host.Store.Commit(ctx, &i.write)
	i.write = storage.Write{Room: i.meta.ID}
	return err
}

// finish makes the archive one that people see.
func (i *importer) finish(ctx context.Context) (*replica.Room, error) {
	if i.order == (ordering.Hash{}) {
		return nil, chat.Errorf(chat.CodeInvalid, "There are no messages in the file.")
	}
	meta := i.meta
	meta.State = string(chat.Archived)
	i.write.Meta = &meta
	if err := i.commit(ctx); err != nil {
		return nil, err
	}
	r, err := replica.OpenArchive(ctx, i.env, meta)
	if err != nil {
		return nil, err
	}
	if i.old != nil {
		i.close()
	}
	i.rooms.PutArchive(r)
	i.host.Notify(chat.Changes{Rooms: map[string]string{r.ID.String(): chat.BeforeAll}})
	return r, nil
}

// giveUp deletes a new archive that could not be finished. An old one keeps what it has.
func (i *importer) giveUp() {
	switch {
	case i.old != nil:
		i.close()
	case i.meta.State == stateImporting:
		if err := i.discard(context.Background(), i.meta); err != nil {
			i.host.Log.Warn("could not delete an archive", "room", i.meta.ID.String(), "err", err) // the next start does
		}
	}
}
