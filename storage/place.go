package storage

import (
	"bytes"
	"encoding/binary"
	"math"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/linear"
)

// A place is where a line stands in a room: the final list by index first, then
// the tail in the predicted order. Places compare bytewise. A place stays good to
// page from when the line that stood there is elsewhere.
const (
	finalPlaceSize = 1 + 8
	tailPlaceSize  = 1 + ordering.KeySize
)

// The first byte of a place.
const (
	inFinals = 0
	inTail   = 1
)

var (
	tailBegins = []byte{inTail} // below every place in the tail, above every final one
	pastAll    = []byte{inTail + 1}
)

// FinalPlace returns the place of the line at an index. That of index 0 is below
// all lines.
func FinalPlace(index uint64) []byte {
	return binary.BigEndian.AppendUint64([]byte{inFinals}, index)
}

func tailPlace(k ordering.Key) []byte { return append([]byte{inTail}, k.Bytes()...) }

// IsPlace reports whether b may be a place: of a line that is here or not.
func IsPlace(b []byte) bool {
	return len(b) == finalPlaceSize && b[0] == inFinals || len(b) == tailPlaceSize && b[0] == inTail
}

func isFinal(place []byte) bool { return len(place) > 0 && place[0] == inFinals }

// indexAt returns the index of a final place.
func indexAt(place []byte) uint64 { return binary.BigEndian.Uint64(place[1:finalPlaceSize]) }

// FinalsUpTo returns the highest index that a line at or before a place may have; 0 for no place.
func FinalsUpTo(place []byte) uint64 {
	switch {
	case isFinal(place):
		return indexAt(place)
	case len(place) == 0:
		return 0
	}
	return math.MaxUint64
}

// idAt returns the entry of a place in the tail.
func idAt(place []byte) ordering.EntryID { return decodeID(place[tailPlaceSize-ordering.IDSize:]) }

// decodeID reads the first IDSize bytes of b.
func decodeID(b []byte) ordering.EntryID { return (&ordering.Decoder{B: b}).ID() }

// next returns the least place above p: bytewise, p with a zero appended.
func next(p []byte) []byte { return append(bytes.Clone(p), 0) }

// From returns, after a Commit, the first place from which on w may let lines read otherwise or stand
// elsewhere, nil when it lets all of them be. Final lines stay where they are, so that is the
// first new one, or where the tail begins.
func (w *Write) From() []byte {
	if w.Install != nil || len(w.Opened) > 0 || w.changes {
		return FinalPlace(0)
	}
	var from []byte
	for i := range w.Finals {
		if f := &w.Finals[i]; f.Index > 0 {
			return FinalPlace(f.Index)
		} else if f.Fate != linear.Silent {
			from = tailBegins
		}
	}
	if slices.ContainsFunc(w.Entries, func(e Entry) bool { return e.Line != nil }) {
		from = tailBegins
	}
	return from
}
