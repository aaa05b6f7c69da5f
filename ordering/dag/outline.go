package dag

import (
	"fmt"
	"slices"

	"tertulia/ordering"
)

// An outline has the part of some entries that a graph needs: of a message, its hash, ts and links. A long
// room is restored from outlines many times faster than from its entries.
//
// Entries that may change who can do what stay whole. So does the end of each chain from its last line on,
// so every head of the graph is a whole entry.

// The first byte of an entry in an outline.
const (
	formLong  = iota // earlier versions wrote it: numbers have 8 bytes
	formWhole        // its encoding follows
	formShort        // plus the number of its links; the ts is given by the bits that differ from the last one
)

// Outline returns the outline of entries that were accepted one after the other. No origin may have forked.
func Outline(entries []*ordering.Entry) []byte {
	lastLine := make(map[ordering.Origin]uint64)
	for _, e := range entries {
		if e.Kind.IsLine() {
			lastLine[e.Origin] = e.Seq
		}
	}
	var w ordering.Encoder
	numbers := make(map[ordering.Origin]int)
	origin := func(o ordering.Origin) { // its number, and the first time the origin itself
		n, named := numbers[o]
		if !named {
			n = len(numbers)
			numbers[o] = n
		}
		if w.U16(uint16(n)); !named {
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

// Reserve takes the memory for chains of these lengths at once. It changes nothing else.
func (g *Graph) Reserve(lengths ordering.Vector) {
	for o, chain := range g.chains {
		g.chains[o] = slices.Grow(chain, max(0, int(lengths[o])-len(chain)))
	}
}

// RestoreOutline is Restore for the entries of an outline. It hands the whole ones to restore, which must
// call Restore.
func (g *Graph) RestoreOutline(outline []byte, restore func(*ordering.Entry)) error {
	r := outlineReader{Decoder: ordering.Decoder{B: outline}, graph: g}
	for r.next() {
		if r.whole == nil {
			r.add()
		} else if r.Check(g.continues(r.whole)); r.Err == nil {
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
	origins []ordering.Origin // by their numbers

	// The entry that was read last. Of a whole one, only whole and hash are set.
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
		if r.Check(err == nil); r.Err == nil {
			r.whole, r.hash = e, e.Hash()
		}
		return r.Err == nil
	}
	r.whole, r.author, r.hash, r.links = nil, r.origin(), r.Hash(), r.links[:0]
	links, number := form-formShort, r.Uvarint
	if form == formLong {
		r.ts, links, number = r.U64(), r.U8(), r.U64
	} else {
		r.ts ^= r.Uvarint()
	}
	for range links {
		r.links = append(r.links, ordering.EntryID{Origin: r.origin(), Seq: number()})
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
	if r.Check(seq > 0 && seq <= uint64(len(chain))); r.Err == nil {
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
