package storage

import (
	"bytes"
	"encoding/binary"
	"math"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/linear"
)

// A place is the sort key of a line within a room, compared bytewise. Final lines come first, by index. The
// tentative lines (the "tail") follow in their predicted order. A place remains valid as a paging cursor
// after its line has moved.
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
	tailBegins = []byte{inTail} // sorts between the final and the tentative places
	pastAll    = []byte{inTail + 1}
)

// FinalPlace returns the place of the final line at index. FinalPlace(0) sorts before all lines.
func FinalPlace(index uint64) []byte {
	return binary.BigEndian.AppendUint64([]byte{inFinals}, index)
}

func tailPlace(k ordering.Key) []byte { return append([]byte{inTail}, k.Bytes()...) }

// IsPlace reports whether b is a well-formed place. It does not check that a line exists there.
func IsPlace(b []byte) bool {
	isFinal := len(b) == finalPlaceSize && b[0] == inFinals
	isTentative := len(b) == tailPlaceSize && b[0] == inTail
	return isFinal || isTentative
}

func isFinal(place []byte) bool { return len(place) > 0 && place[0] == inFinals }

// indexAt returns the index of a final place.
func indexAt(place []byte) uint64 { return binary.BigEndian.Uint64(place[1:finalPlaceSize]) }

// FinalsUpTo returns the highest final index that a line at or before place can have, or 0 if place is empty.
func FinalsUpTo(place []byte) uint64 {
	switch {
	case isFinal(place):
		return indexAt(place)
	case len(place) == 0:
		return 0
	}
	return math.MaxUint64
}

// idAt returns the entry ID contained in a tentative place.
func idAt(place []byte) ordering.EntryID { return decodeID(place[tailPlaceSize-ordering.IDSize:]) }

// decodeID reads the first IDSize bytes of b.
func decodeID(b []byte) ordering.EntryID { return (&ordering.Decoder{B: b}).ID() }

// next returns the smallest byte string that sorts after p.
func next(p []byte) []byte { return append(bytes.Clone(p), 0) }

// From returns the first place at which w may have changed the content or order of lines, or nil if it
// changed none. Call it after Commit. Final lines never move, so the result is usually the first new final
// line or the start of the tentative lines.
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
