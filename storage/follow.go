package storage

import (
	"cmp"
	"math"
	"slices"
	"sync"

	"tertulia/ordering"
	"tertulia/ordering/linear"
)

// Clients that follow a room ask for new lines after each commit. They get them from memory, also before
// the database has them.

// Limits of what is remembered of a room.
const (
	maxRecent      = 1024      // lines
	maxRecentBytes = 512 << 10 // of their texts
)

// news is what a commit changes in the lines of a room.
type news struct {
	lines  []*Row // new ones, in the order of storing
	finals []finalLine
	others bool // it hides, shows or opens lines that are here
}

// finalLine is a line that gets its index.
type finalLine struct {
	arrival uint64
	*linear.Final
}

// newest has the last lines of each room that was written to since the start.
type newest struct {
	mu    sync.Mutex
	rooms map[ordering.RoomID]*recent
}

// recent has the last shown lines of a room as they are on the disk.
type recent struct {
	rows       []*Row // all that arrived after afterLine, in that order
	finals     []*Row // all after the index afterFinal, in that order; they are among rows
	bytes      int
	afterLine  uint64
	afterFinal uint64 // math.MaxUint64 until a line becomes final
}

// take notes what a commit has changed. Every commit is told, or forget is called.
func (n *newest) take(room ordering.RoomID, w *news) {
	n.mu.Lock()
	defer n.mu.Unlock()
	r := n.rooms[room]
	switch {
	case w.others:
		delete(n.rooms, room)
		return
	case r == nil && len(w.lines) == 0:
		return // it is not known where the room ends
	case r == nil:
		r = &recent{afterLine: w.lines[0].Arrival - 1, afterFinal: math.MaxUint64}
		n.rooms[room] = r
	}
	r.rows = append(r.rows, w.lines...)
	for _, row := range w.lines {
		r.bytes += len(row.Line.Text)
	}
	for _, f := range w.finals {
		r.settle(f)
	}
	r.trim()
}

func (r *recent) settle(f finalLine) {
	if r.afterFinal == math.MaxUint64 {
		r.afterFinal = f.Index - 1
	}
	if i, found := r.find(f.arrival); found {
		r.rows[i].Final = linear.Final{ID: f.ID, Hash: f.Hash, Fate: f.Fate, Index: f.Index, OrderHash: f.OrderHash, Source: f.Source}
		r.finals = append(r.finals, r.rows[i])
	} else {
		r.finals, r.afterFinal = nil, f.Index
	}
}

// find returns where the line with an arrival is, or would be.
func (r *recent) find(arrival uint64) (int, bool) {
	return slices.BinarySearchFunc(r.rows, arrival, func(x *Row, a uint64) int { return cmp.Compare(x.Arrival, a) })
}

func (r *recent) trim() {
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

// copyFirst returns up to limit rows.
func copyFirst(rows []*Row, limit int) []Row {
	copies := make([]Row, min(limit, len(rows)))
	for i := range copies {
		copies[i] = *rows[i]
	}
	return copies
}

// since returns what Store.Since does, and whether it is known.
func (n *newest) since(room ordering.RoomID, arrival uint64, limit int) ([]Row, bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	r := n.rooms[room]
	if r == nil || arrival < r.afterLine {
		return nil, false
	}
	i, _ := r.find(arrival + 1)
	return copyFirst(r.rows[i:], limit), true
}

// finals returns what Store.Finals does, and whether it is known.
func (n *newest) finals(room ordering.RoomID, after uint64, limit int) ([]Row, bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	r := n.rooms[room]
	if r == nil || after < r.afterFinal {
		return nil, false
	}
	return copyFirst(r.finals[min(after-r.afterFinal, uint64(len(r.finals))):], limit), true
}

// line returns what Store.Find does, and whether it is known.
func (n *newest) line(room ordering.RoomID, originTag string, seq uint64) (Row, bool) {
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

// forget is called after changes of another kind.
func (n *newest) forget() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.rooms = make(map[ordering.RoomID]*recent)
}
