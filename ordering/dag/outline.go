package dag

import (
	"fmt"
	"slices"

	"tertulia/ordering"
)

// An outline is a compact encoding of a sequence of entries that keeps only what the graph needs: for a
// message, the hash, timestamp and links. A long history loads many times faster from outlines than from full
// entries.
//
// Entries that may affect permissions are stored in full. So is the end of each chain, starting at its last
// history line, so that every head of the graph is a full entry.

// The first byte of an entry in an outline.
const (
	formLong  = iota // legacy form, with 8-byte numbers
	formWhole        // the entry's full encoding follows
	formShort        // link count is added to this; ts is XORed with the previous ts
)

// Outline returns a compact encoding of consecutively accepted entries, for use with [Graph.RestoreOutline].
// No origin may have forked.
func Outline(entries []*ordering.Entry) []byte {
	lastLine := make(map[ordering.Origin]uint64)
	for _, e := range entries {
		if e.Kind.IsLine() {
			lastLine[e.Origin] = e.Seq
		}
	}
	var w ordering.Encoder
	numbers := make(map[ordering.Origin]int)
	origin := func(o ordering.Origin) { // writes o's index, followed by o itself on first use
		n, named := numbers[o]
		if !named {
			n = len(numbers)
			numbers[o] = n
		}
		w.U16(uint16(n))
		if !named {
			w.Origin(o)
		}
	}
	var ts uint64
	for _, e := range entries {
		if !e.Kind.Encrypted() && e.Kind != ordering.KindNull || e.Seq >= lastLine[e.Origin] {
			w.U8(formWhole)
			w.Bytes(e.Bytes())
			continue
		}
		w.U8(formShort + uint8(len(e.Deps)))
		origin(e.Origin)
		hash := e.Hash()
		w.Raw(hash[:])
		w.Uvarint(e.TS ^ ts)
		ts = e.TS
		for _, d := range e.Deps {
			origin(d.Origin)
			w.Uvarint(d.Seq)
		}
	}
	return w.B
}

// OutlineHashes returns the hashes of an outline's entries, in their order.
func OutlineHashes(outline []byte) (hashes []ordering.Hash, _ error) {
	r := outlineReader{Decoder: ordering.Decoder{B: outline}}
	for r.next() {
		hashes = append(hashes, r.hash)
	}
	return hashes, r.Err
}

// Reserve preallocates memory for chains of the given lengths.
func (g *Graph) Reserve(lengths ordering.Vector) {
	for o, chain := range g.chains {
		g.chains[o] = slices.Grow(chain, max(0, int(lengths[o])-len(chain)))
	}
}

// RestoreOutline adds the entries of an outline to the graph. Entries that the outline stores in full are
// passed to the restore callback, which must call Restore.
func (g *Graph) RestoreOutline(outline []byte, restore func(*ordering.Entry)) error {
	r := outlineReader{Decoder: ordering.Decoder{B: outline}, graph: g}
	for r.next() {
		if r.whole == nil {
			r.add()
			continue
		}
		r.Check(g.continues(r.whole))
		if r.Err == nil {
			restore(r.whole)
		}
	}
	if r.Err != nil {
		return fmt.Errorf("dag: restore an outline: %w", r.Err)
	}
	return nil
}

type outlineReader struct {
	ordering.Decoder
	graph   *Graph
	origins []ordering.Origin // indexed in order of first appearance

	// The current entry. If it is stored in full, only whole and hash are set.
	whole  *ordering.Entry
	hash   ordering.Hash
	author ordering.Origin
	ts     uint64
	links  []ordering.EntryID
}

// next reads an entry, and reports whether there was one.
func (r *outlineReader) next() bool {
	if len(r.B) == 0 {
		return false
	}
	form := r.U8()
	if form == formWhole {
		e, err := ordering.DecodeEntry(slices.Clone(r.Bytes(len(r.B))))
		r.Check(err == nil)
		if r.Err == nil {
			r.whole, r.hash = e, e.Hash()
		}
		return r.Err == nil
	}
	r.whole = nil
	r.author = r.origin()
	r.hash = r.Hash()
	r.links = r.links[:0]
	links := form - formShort
	readSeq := r.Uvarint
	if form == formLong {
		r.ts = r.U64()
		links = r.U8()
		readSeq = r.U64
	} else {
		r.ts ^= r.Uvarint()
	}
	for range links {
		r.links = append(r.links, ordering.EntryID{Origin: r.origin(), Seq: readSeq()})
	}
	return r.Err == nil
}

// add adds the entry to its chain.
func (r *outlineReader) add() {
	chain := r.graph.chains[r.author]
	v := vertex{hash: r.hash, ts: r.ts}
	if len(chain) > 0 {
		r.link(&v, chain, uint64(len(chain)))
	}
	for _, to := range r.links {
		r.link(&v, r.graph.chains[to.Origin], to.Seq)
	}
	r.graph.chains[r.author] = append(chain, v)
}

func (r *outlineReader) link(v *vertex, chain []vertex, seq uint64) {
	r.Check(seq > 0 && seq <= uint64(len(chain)))
	if r.Err == nil {
		to := &chain[seq-1]
		v.past = r.graph.members.union(to.past, v.past)
		delete(r.graph.heads, to.hash)
	}
}

func (r *outlineReader) origin() ordering.Origin {
	n := r.Count(0, len(r.origins))
	if n == len(r.origins) {
		r.origins = append(r.origins, r.Origin())
	}
	return r.origins[n]
}
