package storage

import (
	"cmp"
	"math"
	"slices"
	"sync"

	"tertulia/ordering"
	"tertulia/ordering/linear"
)

// Clients that follow a room ask for new lines after each commit. This file implements the cache that serves
// them, even before the journal is flushed to the database.

// Per-room cache limits.
const (
	maxRecent      = 1024      // lines
	maxRecentBytes = 512 << 10 // total text size
)

// lineDelta describes how a commit changed a room's lines.
type lineDelta struct {
	lines       []*Row // new lines, in arrival order
	finals      []finalLine
	invalidates bool // existing lines were hidden, unhidden or decrypted
}

// finalLine identifies a line that became final.
type finalLine struct {
	arrival uint64
	*linear.Final
}

// lineCache caches the latest lines of each room that was written to since the store was opened.
type lineCache struct {
	mu    sync.Mutex
	rooms map[ordering.RoomID]*roomLines
}

// roomLines caches the latest shown lines of one room, mirroring the disk.
type roomLines struct {
	rows       []*Row // all lines with Arrival > afterLine, in arrival order
	finals     []*Row // the subset of rows with Index > afterFinal, by index
	bytes      int
	afterLine  uint64
	afterFinal uint64 // math.MaxUint64 until a line becomes final
}

// update applies a commit's changes to the cache. Every commit must call either this method or [lineCache.reset].
func (n *lineCache) update(room ordering.RoomID, w *lineDelta) {
	n.mu.Lock()
	defer n.mu.Unlock()
	r := n.rooms[room]
	switch {
	case w.invalidates:
		delete(n.rooms, room)
		return
	case r == nil && len(w.lines) == 0:
		return // the room's last arrival number is unknown
	case r == nil:
		r = &roomLines{afterLine: w.lines[0].Arrival - 1, afterFinal: math.MaxUint64}
		n.rooms[room] = r
	}
	r.rows = append(r.rows, w.lines...)
	for _, row := range w.lines {
		r.bytes += len(row.Line.Text)
	}
	for _, f := range w.finals {
		r.markFinal(f)
	}
	r.trim()
}

func (r *roomLines) markFinal(f finalLine) {
	if r.afterFinal == math.MaxUint64 {
		r.afterFinal = f.Index - 1
	}
	if i, found := r.find(f.arrival); found {
		r.rows[i].Final = linear.Final{
			ID:        f.ID,
			Hash:      f.Hash,
			Fate:      f.Fate,
			Index:     f.Index,
			OrderHash: f.OrderHash,
			Source:    f.Source,
		}
		r.finals = append(r.finals, r.rows[i])
	} else {
		r.finals, r.afterFinal = nil, f.Index
	}
}

// find returns the position in r.rows where arrival is or would be inserted, and whether it was found.
func (r *roomLines) find(arrival uint64) (int, bool) {
	return slices.BinarySearchFunc(r.rows, arrival, func(x *Row, a uint64) int { return cmp.Compare(x.Arrival, a) })
}

func (r *roomLines) trim() {
	for len(r.rows) > maxRecent || r.bytes > maxRecentBytes {
		old := r.rows[0]
		r.rows, r.afterLine = dropFirst(r.rows, 1), old.Arrival
		r.bytes -= len(old.Line.Text)
		if old.Index > r.afterFinal {
			r.finals, r.afterFinal = dropFirst(r.finals, old.Index-r.afterFinal), old.Index
		}
	}
}

func dropFirst(rows []*Row, n uint64) []*Row {
	clear(rows[:n])
	return rows[n:]
}

// copyFirst returns copies of the first rows, up to limit.
func copyFirst(rows []*Row, limit int) []Row {
	copies := make([]Row, min(limit, len(rows)))
	for i := range copies {
		copies[i] = *rows[i]
	}
	return copies
}

// since answers Store.Since from the cache. It returns false on a miss.
func (n *lineCache) since(room ordering.RoomID, arrival uint64, limit int) ([]Row, bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	r := n.rooms[room]
	if r == nil || arrival < r.afterLine {
		return nil, false
	}
	i, _ := r.find(arrival + 1)
	return copyFirst(r.rows[i:], limit), true
}

// finals answers Store.Finals from the cache. It returns false on a miss.
func (n *lineCache) finals(room ordering.RoomID, after uint64, limit int) ([]Row, bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	r := n.rooms[room]
	if r == nil || after < r.afterFinal {
		return nil, false
	}
	return copyFirst(r.finals[min(after-r.afterFinal, uint64(len(r.finals))):], limit), true
}

// line answers Store.Find from the cache. It returns false on a miss.
func (n *lineCache) line(room ordering.RoomID, originTag string, seq uint64) (Row, bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if r := n.rooms[room]; r != nil {
		for _, row := range slices.Backward(r.rows) {
			if row.ID.Seq == seq && ordering.OriginTag(row.ID.Origin) == originTag {
				return *row, true
			}
		}
	}
	return Row{}, false
}

// reset clears the cache. It is called after changes that [lineDelta] cannot describe.
func (n *lineCache) reset() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.rooms = make(map[ordering.RoomID]*roomLines)
}
