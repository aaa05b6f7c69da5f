package storage

import (
	"cmp"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/ordering/linear"
)

// An outline's finals are sorted by index and encoded compactly. Each origin is written once, numbers are
// XORed with their predecessor, and an order hash is omitted if it can be computed from the previous one.

// outlinedFinal maps an entry of an outline to its index and order hash in the final list.
type outlinedFinal struct {
	index, entry uint64
	order        ordering.Hash
}

func encodeFinals(finals []outlinedFinal, entries []*ordering.Entry) []byte {
	slices.SortFunc(finals, func(a, b outlinedFinal) int { return cmp.Compare(a.index, b.index) })
	var w ordering.Encoder
	var chains []ordering.EntryID // last entry written for each origin
	var last outlinedFinal
	for _, f := range finals {
		e := entries[f.entry]
		n := slices.IndexFunc(chains, func(id ordering.EntryID) bool { return id.Origin == e.Origin })
		w.Uvarint(uint64(n + 1))
		if n < 0 {
			n, chains = len(chains), append(chains, ordering.EntryID{Origin: e.Origin})
			w.Origin(e.Origin)
		}
		w.Uvarint(e.Seq ^ chains[n].Seq)
		w.Uvarint(f.entry ^ last.entry)
		if f.index == last.index+1 && f.order == ordering.NextOrderHash(last.order, e.Hash()) {
			w.Uvarint(0)
		} else {
			w.Uvarint(f.index)
			w.Raw(f.order[:])
		}
		stamp := linear.DigestOf(e.Client)
		w.Raw(stamp[:])
		chains[n], last = e.ID(), f
	}
	return w.B
}

// finalsDecoder reads the finals of an outline.
type finalsDecoder struct {
	ordering.Decoder
	hashes []ordering.Hash // hashes of the outline's entries
	chains []ordering.EntryID
	last   outlinedFinal
}

// decodeRecent decodes b and appends the finals with an index greater than after to o.Recent. o.Graph must be
// set.
func (o *Outline) decodeRecent(b []byte, brief bool, after uint64) error {
	d := finalsDecoder{Decoder: ordering.Decoder{B: b}}
	next := d.long
	if brief && len(b) > 0 {
		d.hashes, d.Err = dag.OutlineHashes(o.Graph)
		next = d.brief
	}
	for len(d.B) > 0 && d.Err == nil {
		r := next()
		d.Fill(r.Stamp[:])
		if r.Index > after {
			o.Recent = append(o.Recent, r)
		}
	}
	return d.Err
}

// long decodes a final in the uncompressed format of earlier versions.
func (d *finalsDecoder) long() linear.Recent {
	return linear.Recent{Index: d.U64(), ID: d.ID(), OrderHash: d.Hash()}
}

func (d *finalsDecoder) brief() linear.Recent {
	n := d.Uvarint()
	d.Check(n <= uint64(len(d.chains)))
	if n == 0 || d.Err != nil {
		d.chains = append(d.chains, ordering.EntryID{Origin: d.Origin()})
		n = uint64(len(d.chains))
	}
	id := &d.chains[n-1]
	f := &d.last
	id.Seq ^= d.Uvarint()
	f.entry ^= d.Uvarint()
	if index := d.Uvarint(); index > 0 {
		f.index = index
		f.order = d.Hash()
	} else {
		d.Check(f.entry < uint64(len(d.hashes)))
		if d.Err == nil {
			f.index++
			f.order = ordering.NextOrderHash(f.order, d.hashes[f.entry])
		}
	}
	return linear.Recent{Index: f.index, ID: *id, OrderHash: f.order}
}
