package ordering

import (
	"crypto/ed25519"
	"slices"
)

// An index cannot describe the reading of tentative messages, or of final messages that follow an unread one. An entry
// mark is a [Receipt] that names such messages by their entry IDs. It complements the person's index mark.

// MaxMarkedChains is the maximum number of chains that an entry mark names.
const MaxMarkedChains = 256

const entryMarkDomain = "tertulia entry mark v1\x00"

// PackedVector is an encoded [Vector]. Unlike a Vector, it is immutable and comparable.
type PackedVector string

// Vector decodes p.
func (p PackedVector) Vector() Vector {
	if p == "" {
		return Vector{}
	}
	return (&Decoder{B: []byte(p)}).Vector()
}

func pack(v Vector) PackedVector {
	var e Encoder
	e.Vector(v)
	return PackedVector(e.B)
}

// SignEntryMark returns a signed entry mark for the messages that read covers. If read has more than MaxMarkedChains
// chains, the mark omits the rest. version must not be 0.
func SignEntryMark(device, person ed25519.PrivateKey, room RoomID, name string, version uint64, read Vector) Receipt {
	marked := read.Clone()
	origins := read.Origins()
	for _, o := range slices.Delete(origins, 0, min(len(origins), MaxMarkedChains)) {
		delete(marked, o)
	}
	r := Receipt{Name: name, Version: version, Entries: pack(marked)}
	r.sign(device, person, room)
	return r
}

// IsEntryMark reports whether r names entries instead of an index.
func (r *Receipt) IsEntryMark() bool { return r.Version > 0 }

// Progress orders the receipts of one kind from one person and device. A receipt replaces those with a lower Progress.
func (r *Receipt) Progress() uint64 { return max(r.UpTo, r.Version) }

// encodeExtent writes the fields that say what was read.
func (r *Receipt) encodeExtent(e *Encoder) {
	e.U64(r.Progress())
	e.Raw([]byte(r.Entries))
}

// decodeEntryMark reads what encodeExtent writes for an entry mark.
func (r *Receipt) decodeEntryMark(d *Decoder) {
	r.Version = d.U64()
	read := d.Vector()
	d.Check(len(read) > 0 && len(read) <= MaxMarkedChains)
	r.Entries = pack(read)
}

// Ephemerals distributes receipts over messages. Each message has only one kind of receipt, and is within the limits
// MaxReceipts and MaxEphemeral. phones is the value of Ephemeral.Phones.
func Ephemerals(receipts []Receipt, phones bool) (all []*Ephemeral) {
	for _, entryMarks := range []bool{false, true} {
		var last *Ephemeral
		size := 0
		for i := range receipts {
			r := &receipts[i]
			if r.IsEntryMark() != entryMarks {
				continue
			}
			needed := maxReceiptSize + len(r.Entries)
			if last == nil || size+needed > MaxReceipts*maxReceiptSize {
				last, size = &Ephemeral{Phones: phones}, 0
				all = append(all, last)
			}
			last.Receipts = append(last.Receipts, *r)
			size += needed
		}
	}
	return all
}
