package storage

import (
	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/linear"
	"tertulia/storage/internal/journal"
)

// record is a routine write (see journalrules.go) as stored in the journal. Later versions must be able to decode
// it, because the program may be killed and then upgraded.
type record struct {
	*Write
	first     int64 // row number of the first entry; the rest are consecutive
	arrivedMS int64
}

// size estimates the size of w in bytes.
func (w *Write) size() int {
	const small = 256 // allowance for the fixed-size fields of each item
	n := small*(1+len(w.Entries)+len(w.Finals)+len(w.Seen)+len(w.Authors)) + len(w.Mark)
	for i := range w.Entries {
		n += len(w.Entries[i].Entry.Bytes()) + len(w.Entries[i].Entry.Body) // ciphertext plus plaintext
	}
	if w.Control != nil {
		for _, r := range w.Control.Append {
			n += small + len(r.Data)
		}
	}
	return n
}

// readRecords returns the records of a journal after the number j.Last.
func readRecords(j *journal.File) (records []*record, _ error) {
	if err := j.Read(func(d *ordering.Decoder) { records = append(records, decodeRecord(d)) }); err != nil {
		return nil, err
	}
	return records, nil
}

func (r *record) encode(e *ordering.Encoder) {
	e.Raw(r.Room[:])
	e.U64(uint64(r.first))
	e.U64(uint64(r.arrivedMS))
	encodeList(e, r.Entries, encodeEntry)
	encodeList(e, r.Finals, encodeFinal)
	encodeList(e, r.Seen, func(e *ordering.Encoder, s *ordering.Seen) {
		e.Origin(s.Origin)
		e.U64(s.Seq)
		e.Bytes(ordering.EncodePledge(s.Pledge))
	})
	encodeOptional(e, r.Mark)
	e.Flag(r.Control != nil)
	if r.Control != nil {
		encodeControl(e, r.Control)
	}
	if len(r.Authors) > 0 {
		encodeList(e, r.Authors, encodeAuthor)
	}
}

func decodeRecord(d *ordering.Decoder) *record {
	r := &record{&Write{Room: ordering.RoomID(d.Hash())}, int64(d.U64()), int64(d.U64())}
	r.Entries = decodeList(d, decodeEntry)
	r.Finals = decodeList(d, decodeFinal)
	r.Seen = decodeList(d, func(d *ordering.Decoder) ordering.Seen {
		return ordering.Seen{Origin: d.Origin(), Seq: d.U64(), Pledge: decodeBy(d, ordering.DecodePledge)}
	})
	r.Mark = decodeOptional(d)
	if d.Flag() {
		r.Control = decodeControl(d)
	}
	if len(d.B) > 0 { // the list is omitted if it is empty, as in the records of format 4 and earlier
		r.Authors = decodeList(d, decodeAuthor)
	}
	return r
}

func encodeAuthor(e *ordering.Encoder, a *Author) {
	e.Raw(a.Device[:])
	e.Raw(a.Person[:])
	e.Str(a.Name)
	e.U8(uint8(a.Marks))
	e.Raw(a.Namesake.Of[:])
	e.Str(a.Namesake.Line)
	e.U64(uint64(a.Namesake.SeenMS))
}

func decodeAuthor(d *ordering.Decoder) Author {
	var a Author
	d.Fill(a.Device[:])
	d.Fill(a.Person[:])
	a.Name = d.Str(journal.MaxBytes)
	a.Marks = AuthorMarks(d.U8())
	d.Fill(a.Namesake.Of[:])
	a.Namesake.Line = d.Str(journal.MaxBytes)
	a.Namesake.SeenMS = int64(d.U64())
	return a
}

func encodeEntry(e *ordering.Encoder, x *Entry) {
	e.Bytes(x.Entry.Bytes())
	e.U16(uint16(x.Run))
	e.Flag(x.Quiet)
	e.Raw(x.Sig[:])
	l := x.Line
	e.Flag(l != nil)
	if l == nil {
		return
	}
	e.Str(l.Sender)
	e.Raw(l.SenderKey[:])
	e.Str(l.Text)
	e.Flag(l.Bot)
	e.Flag(l.Readable)
	e.Raw(l.KeyID[:])
	e.Flag(l.ReplyTo != nil)
	if l.ReplyTo != nil {
		e.ID(*l.ReplyTo)
	}
}

func decodeEntry(d *ordering.Decoder) Entry {
	x := Entry{Entry: decodeBy(d, ordering.DecodeEntry), Run: int(d.U16()), Quiet: d.Flag()}
	d.Fill(x.Sig[:])
	if !d.Flag() {
		return x
	}
	x.Line = &Line{
		Sender:    d.Str(journal.MaxBytes),
		SenderKey: d.Hash(),
		Text:      d.Str(journal.MaxBytes),
		Bot:       d.Flag(),
		Readable:  d.Flag(),
	}
	d.Fill(x.Line.KeyID[:])
	if d.Flag() {
		x.Line.ReplyTo = new(d.ID())
	}
	return x
}

func encodeFinal(e *ordering.Encoder, f *linear.Final) {
	e.ID(f.ID)
	e.Raw(f.Hash[:])
	e.U8(uint8(f.Fate))
	e.U64(f.Index)
	e.Raw(f.OrderHash[:])
	e.U64(f.Epoch)
	e.U64(f.Term)
	e.Origin(f.Leader)
	e.Flag(f.Late)
}

func decodeFinal(d *ordering.Decoder) linear.Final {
	return linear.Final{
		ID:        d.ID(),
		Hash:      d.Hash(),
		Fate:      linear.Fate(d.U8()),
		Index:     d.U64(),
		OrderHash: d.Hash(),
		Source:    ordering.Source{Epoch: d.U64(), Term: d.U64(), Leader: d.Origin(), Late: d.Flag()},
	}
}

func encodeControl(e *ordering.Encoder, c *control.Save) {
	e.U64(c.CompactTo)
	e.U64(c.RaftApplied)
	encodeOptional(e, c.Conf)
	encodeList(e, c.Append, func(e *ordering.Encoder, r *control.Record) {
		e.U64(r.Index)
		e.U64(r.Term)
		e.U8(uint8(r.Kind))
		encodeOptional(e, r.Data)
	})
	e.Flag(c.Hard != nil)
	if c.Hard != nil {
		e.U64(c.Hard.Term)
		e.U64(c.Hard.Vote)
		e.U64(c.Hard.Commit)
	}
	e.Flag(c.Snapshot != nil)
	if c.Snapshot != nil {
		e.U64(c.Snapshot.Index)
		e.U64(c.Snapshot.Term)
		encodeOptional(e, c.Snapshot.Conf)
		encodeOptional(e, c.Snapshot.State)
	}
}

func decodeControl(d *ordering.Decoder) *control.Save {
	c := &control.Save{CompactTo: d.U64(), RaftApplied: d.U64(), Conf: decodeOptional(d)}
	c.Append = decodeList(d, func(d *ordering.Decoder) control.Record {
		return control.Record{Index: d.U64(), Term: d.U64(), Kind: control.RecordKind(d.U8()), Data: decodeOptional(d)}
	})
	if d.Flag() {
		c.Hard = &control.Hard{Term: d.U64(), Vote: d.U64(), Commit: d.U64()}
	}
	if d.Flag() {
		c.Snapshot = &control.Snapshot{Index: d.U64(), Term: d.U64(), Conf: decodeOptional(d), State: decodeOptional(d)}
	}
	return c
}

func encodeList[T any](e *ordering.Encoder, list []T, item func(*ordering.Encoder, *T)) {
	e.U32(uint32(len(list)))
	for i := range list {
		item(e, &list[i])
	}
}

func decodeList[T any](d *ordering.Decoder, item func(*ordering.Decoder) T) (list []T) {
	for n := d.Items(len(d.B), 1); n > 0 && d.Err == nil; n-- {
		list = append(list, item(d))
	}
	return list
}

// encodeOptional encodes b, preserving the difference between nil and empty.
func encodeOptional(e *ordering.Encoder, b []byte) {
	e.Flag(b != nil)
	if b != nil {
		e.Bytes(b)
	}
}

func decodeOptional(d *ordering.Decoder) []byte {
	if !d.Flag() {
		return nil
	}
	return d.Bytes(len(d.B))
}

// decodeBy reads a length-prefixed byte string and parses it with decode.
func decodeBy[T any](d *ordering.Decoder, decode func([]byte) (T, error)) T {
	v, err := decode(d.Bytes(len(d.B)))
	d.Fail(err)
	return v
}
