package storage

import (
	"bytes"

	"tertulia/ordering"
	"tertulia/ordering/linear"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// Row is a line of a room's history together with the metadata of its entry.
type Row struct {
	Arrival uint64 // increases in storage order; 0 for a preview
	// Final holds the entry's ID, hash and position in the final list. Fate is 0 if the entry is tentative or
	// an installed snapshot omitted it from the list. Stamp and Of are not set.
	linear.Final
	TS        uint64
	WallMS    int64
	Kind      ordering.Kind
	Deed      ordering.AdminAction // the admin action, if Kind is LineDecision
	ClientKey [32]byte
	ClientID  string
	// ClientHash is the payload digest that the client signed.
	ClientHash ordering.Hash
	BodyBytes  int // size of the entry's body, which is usually encrypted
	Line       Line
	Changed    bool // other lines modify this one; see Store.Changes
	Dismissed  bool // this line or the one it modifies was dismissed
	Hidden     bool // a duplicate (L7), or left out of the final list

	Disappeared bool // Dismissed, because the timer of the message has ended
}

// Key returns the row's sort key in the predicted order.
func (r Row) Key() ordering.Key { return ordering.Key{TS: r.TS, EntryID: r.ID} }

// Place returns the row's current position, for use in Query and Write.ReadTo.
func (r Row) Place() []byte {
	if r.Final.Index > 0 {
		return FinalPlace(r.Final.Index)
	}
	return tailPlace(r.Key())
}

// Column lists that match Row.columns: for the entries table (aliased e), for the previews table, and for a
// subquery of either.
const (
	rowColumns = `e.num, e.hidden, e.final, coalesce(e.fate, 0) AS fate, e.order_hash,
		e.epoch, e.term, ` + leaderBytes + ` AS leader, coalesce(e.late, 0) AS late,
		e.readable, e.sealed_by, ` + packed.SenderKey + ` AS sender_key,
		e.reply, e.sender, e.text, e.bot, e.file, e.forwarded,
		e.about IS NOT NULL AS changes, ` + isChanged + ` AS changed, ` + whyDismissed + ` AS dismissed,
		` + packed.Bytes + ` AS bytes`
	previewColumns = `0 AS num, 0 AS hidden, NULL AS final, 0 AS fate, NULL AS order_hash,
		NULL AS epoch, NULL AS term, NULL AS leader, 0 AS late,
		` + lineColumns + `, 0 AS changes, 0 AS changed, NULL AS dismissed, bytes`
	rowNames = `num, hidden, final, fate, order_hash, epoch, term, leader, late,
		` + lineColumns + `, changes, changed, dismissed, bytes`

	isChanged = `EXISTS (SELECT 1 FROM entries c INDEXED BY lines_changing
		WHERE c.room = e.room AND c.about = e.origin AND c.about_seq = e.seq AND c.about IS NOT NULL AND c.hidden = 0)`
)

func (r *Row) columns() []any {
	return []any{
		&r.Arrival, &r.Hidden, (*query.Unsigned)(&r.Index), &r.Fate, query.Array(r.OrderHash[:]),
		(*query.Unsigned)(&r.Epoch), (*query.Unsigned)(&r.Term), query.Origin(&r.Leader), &r.Late,
		&r.Line.Readable, query.Array(r.Line.KeyID[:]), query.Array(r.Line.SenderKey[:]), query.Blob(r.Line.scanReply),
		&r.Line.Sender, &r.Line.Text, &r.Line.Bot, query.Blob(r.Line.scanFile), &r.Line.Forwarded,
		&r.Line.Changes, &r.Changed, (*dismissal)(r), query.Blob(r.scanEntry),
	}
}

func (l *Line) scanReply(b []byte) error {
	if len(b) == ordering.IDSize {
		id := decodeID(b)
		l.ReplyTo = &id
	}
	return nil
}

func (l *Line) scanFile(b []byte) (err error) {
	if b != nil {
		l.File, err = ordering.DecodeFile(bytes.Clone(b))
	}
	return err
}

func (r *Row) scanEntry(b []byte) error {
	e, err := ordering.DecodeEntry(b)
	if err == nil {
		r.describe(e)
	}
	return err
}

// describe fills in the fields of r that come from e.
func (r *Row) describe(e *ordering.Entry) {
	r.ID = e.ID()
	r.Hash = e.Hash()
	r.TS = e.TS
	r.WallMS = e.WallMS
	r.Kind = e.Kind
	r.BodyBytes = len(e.Body)
	if e.Kind == ordering.LineDecision {
		d, _ := ordering.DecodeDecision(e.Body) // a newer version's decision has no known action
		r.Deed = d.Deed
	}
	if c := e.Client; c != nil {
		r.ClientKey = c.Key
		r.ClientID = c.ID
		r.ClientHash = c.Hash
	}
}

// rowOf returns the Row that a query would return for the newly stored line x.
func rowOf(num int64, x *Entry) *Row {
	r := &Row{Arrival: uint64(num), Line: *x.Line}
	r.describe(x.Entry)
	if !r.Line.Readable {
		r.Line.Text = ""
	}
	return r
}
