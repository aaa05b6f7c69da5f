// Package portable exports a room with its signatures, verifies such an export or a data directory, and
// imports a file as a read-only archive. It does not use the network.
package portable

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"

	"tertulia/chat"
	"tertulia/node/archive"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomkey"
	"tertulia/ordering"
	"tertulia/storage"
)

// runsAhead is how many bytes of an author's runs are read at once for an export.
const runsAhead = 64 << 10

// Export calls each with every final message of a room, in order, as a JSON object in the format of package
// archive. If tentative is set, the tentative messages follow. It stops at the first error.
func (as *Archives) Export(ctx context.Context, ref string, tentative bool, each func(object []byte) error) error {
	return as.ExportWithout(ctx, ref, tentative, nil, each)
}

// Filter selects lines of a room. A nil Filter selects none.
type Filter func(context.Context, *replica.Room, *storage.Row) bool

func (f Filter) selects(ctx context.Context, r *replica.Room, row *storage.Row) bool {
	return f != nil && f(ctx, r, row)
}

// ExportWithout is like Export, but exports the lines that omit selects as unreadable. An archive is exported as it
// was imported.
func (as *Archives) ExportWithout(
	ctx context.Context, ref string, tentative bool, omit Filter, each func(object []byte) error,
) error {
	r, err := as.rooms.Find(ctx, ref)
	if err != nil {
		return err
	}
	if r.IsArchive() {
		for object, err := range records(ctx, as.host.Store, r.ID) {
			if err == nil {
				err = each(object)
			}
			if err != nil {
				return err
			}
		}
		return nil
	}
	v := r.View()
	x := NewExporter(as.host.Store, v.Meta, r.Keyring(), v.NameOf)
	deleted, err := as.awaitingErasure(ctx, r)
	if err != nil {
		return err
	}
	x.withholds = func(row *storage.Row) bool {
		changesDeleted := row.Line.Changes && row.Line.ReplyTo != nil && deleted[*row.Line.ReplyTo]
		if deleted[row.ID] || changesDeleted {
			return true
		}
		return as.Misstates.selects(ctx, r, row) || omit.selects(ctx, r, row)
	}
	lines := x.lines(ctx, v.Order.FinalIndex)
	// While joining, the tentative lines are a preview whose dependencies are missing.
	if tentative && v.Meta.State != string(chat.Joining) {
		lines = x.withTail(ctx, lines)
	}
	for line, err := range lines {
		if err != nil {
			return err
		}
		object, err := line.Encode()
		if err == nil {
			err = each(object)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// awaitingErasure returns the deleted messages whose texts are still stored, as they are until the deletion is final.
func (as *Archives) awaitingErasure(ctx context.Context, r *replica.Room) (map[ordering.EntryID]bool, error) {
	deleted := map[ordering.EntryID]bool{}
	for after := uint64(0); ; {
		deletions, err := as.host.Store.Deletions(ctx, r.ID, after, chat.MaxPage)
		if err != nil || len(deletions) == 0 {
			return deleted, err
		}
		for _, d := range deletions {
			after = d.Arrival
			of, err := as.host.Store.Find(ctx, r.ID, ordering.OriginTag(d.Line.ReplyTo.Origin), d.Line.ReplyTo.Seq)
			if err != nil && !errors.Is(err, storage.ErrNotFound) {
				return nil, err
			}
			if err == nil && entrytext.Changes(&d, &of) && !r.View().Overrules(&d, &of) {
				deleted[of.ID] = true
			}
		}
	}
}

// Exporter converts a room's messages to archive records.
type Exporter struct {
	store  *storage.Store
	room   storage.Room
	ring   *roomkey.Ring
	name   func(ordering.Origin) string // returns an origin's node id
	chains map[ordering.Origin]*exportedChain

	withholds func(*storage.Row) bool // reports whether a line is exported without its text; may be nil
}

// NewExporter returns an Exporter of a room. name returns the node id of an origin.
func NewExporter(s *storage.Store, room storage.Room, ring *roomkey.Ring, name func(ordering.Origin) string) *Exporter {
	return &Exporter{store: s, room: room, ring: ring, name: name, chains: make(map[ordering.Origin]*exportedChain)}
}

// Line pairs a stored history line with its export record.
type Line struct {
	archive.Record
	row   storage.Row
	entry *ordering.Entry
	said  *storage.Line // the line as derived from the signed entry
}

// lines yields the final lines up to an index.
func (x *Exporter) lines(ctx context.Context, last uint64) iter.Seq2[Line, error] {
	return func(yield func(Line, error) bool) {
		for after := uint64(0); after < last; {
			rows, err := x.store.Finals(ctx, x.room.ID, after, int(min(chat.MaxPage, last-after)))
			if err == nil && len(rows) == 0 {
				err = fmt.Errorf("node: export %s: nothing after message %d", x.room.ID, after)
			}
			if err != nil {
				yield(Line{}, err)
				return
			}
			for _, row := range rows {
				line, err := x.Line(ctx, row)
				if !yield(line, err) || err != nil {
					return
				}
				after = row.Index
			}
		}
	}
}

// withTail yields the final lines, and then those that are not final.
func (x *Exporter) withTail(ctx context.Context, finals iter.Seq2[Line, error]) iter.Seq2[Line, error] {
	return func(yield func(Line, error) bool) {
		last := storage.FinalPlace(0)
		for line, err := range finals {
			if !yield(line, err) || err != nil {
				return
			}
			last = line.row.Place()
		}
		rows, err := x.store.LinesAfter(ctx, x.room.ID, last)
		if err != nil {
			yield(Line{}, err)
			return
		}
		for _, row := range rows {
			line, err := x.Line(ctx, row)
			if !yield(line, err) || err != nil {
				return
			}
		}
	}
}

// rest yields the runs that [Exporter.lines] has not exported: those after each author's last line, and all
// runs of authors without a line.
func (x *Exporter) rest(ctx context.Context) iter.Seq2[ordering.Run, error] {
	return func(yield func(ordering.Run, error) bool) {
		origins, err := x.store.Origins(ctx, x.room.ID)
		if err != nil {
			yield(ordering.Run{}, err)
			return
		}
		var wants []ordering.Want
		for _, o := range origins {
			c := x.chainOf(o)
			for _, run := range c.ahead {
				if !yield(run, nil) {
					return
				}
			}
			wants = append(wants, ordering.Want{Origin: o, After: c.read})
		}
		x.store.Runs(ctx, x.room.ID, wants, 0)(yield)
	}
}

// Line returns the export record for row. It includes the author's runs up to that row that were not exported
// before.
func (x *Exporter) Line(ctx context.Context, row storage.Row) (Line, error) {
	c := x.chainOf(row.ID.Origin)
	runs, err := c.upTo(ctx, x, row)
	if err != nil {
		return Line{}, err
	}
	e := c.take(row.Hash)
	line := Line{row: row, entry: e, Record: archive.Record{
		Type:      typeOf(e),
		Timestamp: archive.Seconds(e.WallMS),
		ID:        e.ID().String(),
		Lamport:   e.TS,
		Node:      x.name(e.Origin),
		Room:      x.room.Name,
		Tentative: row.Index == 0,
		Index:     row.Index,
		Epoch:     row.Epoch,
		Late:      row.Late,
		Runs:      runs,
	}}
	if row.Index > 0 {
		line.OrderHash = row.OrderHash.String()
	}
	if row.Leader != (ordering.Origin{}) {
		line.SeqNumber, line.Leader = row.Index, x.name(row.Leader)
	}
	var p *ordering.Payload
	if e.Kind.Encrypted() {
		p, _ = x.ring.Read(e) // nil if the room key is missing
		hasContent := p != nil && (p.Text != "" || p.File != nil)
		omitted := hasContent && x.omitsContent(&row)
		if p == nil || e.Client == nil || omitted {
			line.Unreadable = true
			line.Sender = row.Line.Sender
			line.said = &row.Line
			return line, nil
		}
		unsaid := *p
		unsaid.Text = ""
		line.Signed, line.Bot = unsaid.Encode(), p.Bot
		if p.ReplyTo != nil {
			line.ReplyTo = p.ReplyTo.String()
			proof, err := x.runsOfRepeat(ctx, *p.ReplyTo, row.Line.ReplyTo)
			if err != nil {
				return Line{}, err
			}
			line.Runs = append(line.Runs, proof...)
		}
	}
	line.Sender, line.Message = signedText(e, p)
	line.said = entrytext.LineOf(e, p)
	return line, nil
}

func (x *Exporter) chainOf(o ordering.Origin) *exportedChain {
	if x.chains[o] == nil {
		x.chains[o] = &exportedChain{}
	}
	return x.chains[o]
}

// runsOfRepeat returns the runs up to the entry that a line names, if the line applies to another copy of that message and the
// runs were not exported yet. An import finds the shown copy by the stamp of that entry.
func (x *Exporter) runsOfRepeat(ctx context.Context, named ordering.EntryID, applied *ordering.EntryID) ([][]byte, error) {
	if applied == nil || *applied == named {
		return nil, nil
	}
	c := x.chainOf(named.Origin)
	isExported := named.Seq <= c.read && (len(c.ahead) == 0 || named.Seq < c.ahead[0].First().Seq)
	if isExported {
		return nil, nil
	}
	repeat, _, err := x.store.Entry(ctx, x.room.ID, named)
	if err != nil {
		return nil, err
	}
	return c.upTo(ctx, x, storage.Row{ID: named, Hash: repeat.Hash()})
}

// omitsContent reports whether the content of row is erased, dismissed or withheld, and so must not be exported.
func (x *Exporter) omitsContent(row *storage.Row) bool {
	if row.Line.Empty() || row.Dismissed {
		return true
	}
	return x.withholds != nil && x.withholds(row)
}

// signedText returns the name and the text that the author of a line has signed.
func signedText(e *ordering.Entry, p *ordering.Payload) (name, text string) {
	if p != nil {
		return p.Name, p.Text
	}
	if setsTimer(e) {
		return "", ""
	}
	l := entrytext.PlainLine(e)
	return l.Sender, l.Text
}

// typeOf returns the archive.Record.Type of a line.
func typeOf(e *ordering.Entry) string {
	if e.Kind.Said() {
		return archive.Chat
	}
	if setsTimer(e) {
		return string(chat.KindUnknown)
	}
	d, _ := entrytext.DecisionIn(e)
	return string(entrytext.KindOf(e.Kind, d.Deed))
}

// setsTimer reports whether e sets the timer of disappearing messages. Its record is the one that earlier versions
// write, of an unknown type and without a text, so that each version can verify the exports of the other.
func setsTimer(e *ordering.Entry) bool {
	d, _ := entrytext.DecisionIn(e)
	return d.Deed == ordering.SetTimer
}

// exportedChain tracks the export's progress through one origin's chain.
type exportedChain struct {
	ahead    []ordering.Run    // runs read from disk but not yet exported
	read     uint64            // the seq up to which runs were read
	exported []*ordering.Entry // entries of exported runs that take has not consumed
}

// upTo returns the encoded runs not yet exported, up to and including the run that contains row's entry.
func (c *exportedChain) upTo(ctx context.Context, x *Exporter, row storage.Row) (runs [][]byte, err error) {
	for !slices.ContainsFunc(c.exported, func(e *ordering.Entry) bool { return e.Hash() == row.Hash }) {
		if len(c.ahead) == 0 {
			if err := c.readOn(ctx, x, row); err != nil {
				return nil, err
			}
		}
		run := c.ahead[0]
		c.ahead = c.ahead[1:]
		c.exported = append(c.exported, run.Entries...)
		runs = append(runs, withoutSecrets(run).Bytes())
	}
	return runs, nil
}

// readOn reads the next runs of the author of a row.
func (c *exportedChain) readOn(ctx context.Context, x *Exporter, row storage.Row) error {
	// After a fork, the entry may be in a run before c.read, so also request it by hash.
	named := ordering.Want{Origin: row.ID.Origin, After: row.ID.Seq - 1, Tip: ordering.TipOf(row.ID.Seq, row.Hash)}
	for _, want := range []ordering.Want{{Origin: row.ID.Origin, After: c.read}, named} {
		for run, err := range x.store.Runs(ctx, x.room.ID, []ordering.Want{want}, runsAhead) {
			if err != nil {
				return err
			}
			c.ahead = append(c.ahead, run)
			c.read = max(c.read, run.Last().Seq)
		}
		if len(c.ahead) > 0 {
			return nil
		}
	}
	return errors.New("node: export: the run of entry " + row.ID.String() + " is not here")
}

// take returns the exported entry with this hash, and discards it and all earlier entries.
func (c *exportedChain) take(hash ordering.Hash) *ordering.Entry {
	i := slices.IndexFunc(c.exported, func(e *ordering.Entry) bool { return e.Hash() == hash })
	e := c.exported[i]
	c.exported = slices.DeleteFunc(c.exported, func(o *ordering.Entry) bool { return o.Seq <= e.Seq })
	return e
}

// withoutSecrets returns run with its encrypted bodies and key grants erased. The signature remains valid.
func withoutSecrets(run ordering.Run) ordering.Run {
	entries := slices.Clone(run.Entries)
	for i, e := range entries {
		if e.Kind.Encrypted() || e.Kind == ordering.KindKey {
			entries[i] = e.Erase()
		}
	}
	return ordering.Run{Entries: entries, Sig: run.Sig}
}

// records yields the original JSON records stored for an archive.
func records(ctx context.Context, s *storage.Store, room ordering.RoomID) iter.Seq2[[]byte, error] {
	return func(yield func([]byte, error) bool) {
		for after := uint64(0); ; {
			page, err := s.Records(ctx, room, after, chat.MaxPage)
			if err != nil {
				yield(nil, err)
				return
			}
			for _, object := range page {
				if !yield(object, nil) {
					return
				}
			}
			after += uint64(len(page))
			if len(page) < chat.MaxPage {
				return
			}
		}
	}
}
