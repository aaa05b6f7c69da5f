package storage

import (
	"tertulia/ordering"
	"tertulia/ordering/linear"
)

// Row is a line of a room's history together with the metadata of its entry.
type Row struct {
	Arrival uint64 // increases in storage order; 0 for a join preview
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
