package ordering

import (
	"crypto/ed25519"
	"fmt"
	"slices"
)

// Limits of a run.
const (
	MaxRunEntries = 64
	MaxRunBytes   = 256 << 10
	runVersion    = 1
)

// Run has 1 to 64 consecutive entries of one origin, with one signature. It is accepted,
// stored, sent and proposed as a whole.
type Run struct {
	Entries []*Entry
	Sig     [ed25519.SignatureSize]byte
}

// First returns the first entry.
func (r Run) First() *Entry { return r.Entries[0] }

// Last returns the last entry.
func (r Run) Last() *Entry { return r.Entries[len(r.Entries)-1] }

// Origin returns the author.
func (r Run) Origin() Origin { return r.Entries[0].Origin }

// Size returns the length of Bytes.
func (r Run) Size() int {
	n := 3 + len(r.Sig)
	for _, e := range r.Entries {
		n += 4 + len(e.raw)
	}
	return n
}

// Bytes returns the run's encoding.
func (r Run) Bytes() []byte {
	e := Encoder{B: make([]byte, 0, r.Size())}
	e.run(r)
	return e.B
}

func (e *Encoder) run(r Run) {
	e.B = slices.Grow(e.B, r.Size())
	e.U8(runVersion)
	e.U16(uint16(len(r.Entries)))
	for _, x := range r.Entries {
		e.Bytes(x.raw)
	}
	e.Raw(r.Sig[:])
}

// Run appends the encoding of a run as a byte string.
func (e *Encoder) Run(r Run) {
	e.U32(uint32(r.Size()))
	e.run(r)
}

// Run reads a length-prefixed run and decodes it with DecodeRun.
func (d *Decoder) Run() Run {
	b := d.Bytes(MaxRunBytes)
	if d.Err != nil {
		return Run{}
	}
	r, err := DecodeRun(b)
	if err != nil {
		d.Fail(err)
	}
	return r
}

// DecodeRun decodes a run, which aliases b. It checks only the format and limits; VerifyRun checks the rest.
func DecodeRun(b []byte) (Run, error) {
	if len(b) > MaxRunBytes {
		return Run{}, ErrOversize
	}
	d := Decoder{B: b}
	if v := d.U8(); d.Err == nil && v != runVersion {
		return Run{}, fmt.Errorf("%w: run version %d", ErrUnknown, v)
	}
	n := int(d.U16())
	if d.Err == nil && (n == 0 || n > MaxRunEntries) {
		return Run{}, ErrMalformed
	}
	r := Run{Entries: make([]*Entry, 0, min(n, MaxRunEntries))}
	for range n {
		raw := d.Bytes(MaxRunBytes)
		if d.Err != nil {
			return Run{}, d.Err
		}
		e, err := DecodeEntry(raw)
		if err != nil {
			return Run{}, err
		}
		r.Entries = append(r.Entries, e)
	}
	copy(r.Sig[:], d.Raw(len(r.Sig)))
	return r, d.End()
}

// SignRun signs consecutive entries of the key's own chain.
func SignRun(key ed25519.PrivateKey, entries ...*Entry) Verified {
	r := Run{Entries: entries}
	copy(r.Sig[:], ed25519.Sign(key, runMessage(r)))
	return Verified{run: r, Plain: make([]*Payload, len(entries))}
}

// Verified is a run with valid signatures and consecutive entries. Only VerifyRun and
// SignRun make one.
type Verified struct {
	run Run
	// Plain has the decrypted payload of each entry; nil if the kind is not encrypted, or
	// the payload cannot be read here.
	Plain []*Payload
}

// Run returns the run.
func (v Verified) Run() Run { return v.run }

// VerifyRun checks the signatures of the author and of the clients, and that the entries
// are consecutive. The error is a *Refusal.
func VerifyRun(r Run) (Verified, error) { return VerifyRunBy(ed25519.Verify, r) }

// VerifyFunc is ed25519.Verify, or a faster function that accepts exactly the same signatures.
type VerifyFunc func(key ed25519.PublicKey, message, sig []byte) bool

// VerifyRunBy is VerifyRun with another VerifyFunc.
func VerifyRunBy(verify VerifyFunc, r Run) (Verified, error) {
	if len(r.Entries) == 0 || len(r.Entries) > MaxRunEntries {
		return Verified{}, Refuse(Malformed, EntryID{})
	}
	first := r.First()
	for i, e := range r.Entries {
		if i > 0 {
			prev := r.Entries[i-1]
			sameChain := e.Origin == first.Origin && e.Room == first.Room && e.Gen == first.Gen
			followsPrev := e.Seq == prev.Seq+1 && e.Prev == prev.hash
			if !sameChain || !followsPrev {
				return Verified{}, Refuse(BadChain, e.ID())
			}
		}
		if c := e.Client; c != nil && !c.Verify(verify, e.Room, e.Gen, e.Origin.Device) {
			return Verified{}, Refuse(BadClientSignature, e.ID())
		}
	}
	if !verify(first.Origin.Device[:], runMessage(r), r.Sig[:]) {
		return Verified{}, Refuse(BadSignature, r.Last().ID())
	}
	return Verified{run: r, Plain: make([]*Payload, len(r.Entries))}, nil
}

// runMessage returns the bytes that the author signs: the entry count, which prevents truncation, and the
// hash of the last entry, which covers all earlier entries.
func runMessage(r Run) []byte {
	e := Encoder{B: []byte(runDomain)}
	e.U16(uint16(len(r.Entries)))
	h := r.Last().hash
	e.Raw(h[:])
	return e.B
}
