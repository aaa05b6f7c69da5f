package ordering

import (
	"crypto/sha256"
	"maps"
	"slices"
)

// MaxOrigins is the maximum number of chains in a room.
const MaxOrigins = 4096

// Vector is a version vector: the highest stored seq of each origin, or 0 if the origin is absent. Chains
// have no gaps, so a Vector describes a set of entries exactly.
type Vector map[Origin]uint64

// Clone returns a copy.
func (v Vector) Clone() Vector { return maps.Clone(v) }

// Covers reports whether v has everything that w has.
func (v Vector) Covers(w Vector) bool {
	for o, s := range w {
		if v[o] < s {
			return false
		}
	}
	return true
}

// Merge adds to v everything that w has.
func (v Vector) Merge(w Vector) {
	for o, s := range w {
		v[o] = max(v[o], s)
	}
}

// Count returns the number of entries.
func (v Vector) Count() uint64 {
	var n uint64
	for _, s := range v {
		n += s
	}
	return n
}

// Origins returns the origins in ascending order.
func (v Vector) Origins() []Origin {
	return slices.SortedFunc(maps.Keys(v), Origin.Compare)
}

// Hash returns a hash of the vector.
func (v Vector) Hash() Hash {
	var e Encoder
	e.Vector(v)
	return sha256.Sum256(e.B[4:]) // skip the count prefix
}

// Vector appends a vector: the number of chains that are not empty, then each origin
// and seq.
func (e *Encoder) Vector(v Vector) {
	origins := slices.DeleteFunc(v.Origins(), func(o Origin) bool { return v[o] == 0 })
	e.B = slices.Grow(e.B, 4+len(origins)*IDSize)
	e.U32(uint32(len(origins)))
	for _, o := range origins {
		e.ID(EntryID{o, v[o]})
	}
}

// Vector returns a vector.
func (d *Decoder) Vector() Vector {
	n := d.Items(MaxOrigins, IDSize)
	v := make(Vector, n)
	var last Origin
	for i := range n {
		id := d.ID()
		d.Check(id.Seq > 0 && (i == 0 || last.Compare(id.Origin) < 0))
		v[id.Origin], last = id.Seq, id.Origin
	}
	return v
}

// Want requests the entries of Origin after seq After, on all branches. If Tip is set, it requests only the
// run that contains that entry.
type Want struct {
	Origin Origin
	After  uint64
	Tip    Tip
}

// Message is a message between two replicas of a room: a *Push, *Digest, *Have, *Relay,
// *Ephemeral or *Notice, or a Signal.
type Message interface{ message() }

// Push has a run that the receiver probably lacks. If it is lost, the receiver fetches
// the run later.
type Push struct{ Run Run }

// Digest has the hash of the sender's vector, and its number of entries.
type Digest struct {
	Hash  Hash
	Count uint64
}

// Have carries the sender's vector. If Answer is set, the receiver should reply with its own.
type Have struct {
	Vector Vector
	Answer bool
}

func (*Push) message()   {}
func (*Digest) message() {}
func (*Have) message()   {}
