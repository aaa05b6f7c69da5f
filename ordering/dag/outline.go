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
	for _, e := range entries {
		whole := !e.Kind.Encrypted() && e.Kind != ordering.KindNull || e.Seq >= lastLine[e.Origin]
		if w.Flag(whole); whole {
			w.Bytes(e.Bytes())
			continue
		}
		origin(e.Origin)
		hash := e.Hash()
		w.Raw(hash[:])
		w.U64(e.TS)
		w.U8(uint8(len(e.Deps)))
		for _, d := range e.Deps {
			origin(d.Origin)
			w.U64(d.Seq)
		}
	}
	return w.B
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
	for len(r.B) > 0 && r.Err == nil {
		if !r.Flag() {
			r.add()
			continue
		}
		e, err := ordering.DecodeEntry(slices.Clone(r.Bytes(len(r.B))))
		if r.Check(err == nil && g.continues(e)); r.Err == nil {
			restore(e)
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
}

// add adds the next entry to its chain.
func (r *outlineReader) add() {
	o := r.origin()
	chain := r.graph.chains[o]
	v := vertex{hash: r.Hash(), ts: r.U64()}
	if len(chain) > 0 {
		r.link(&v, chain, uint64(len(chain)))
	}
	for range r.U8() {
		r.link(&v, r.graph.chains[r.origin()], r.U64())
	}
	r.graph.chains[o] = append(chain, v)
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
