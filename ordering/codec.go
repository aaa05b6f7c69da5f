package ordering

import (
	"encoding/binary"
	"errors"
)

// Errors of a Decoder, and of the functions that use one.
var (
	ErrMalformed = errors.New("ordering: malformed bytes")
	ErrOversize  = errors.New("ordering: a field is over its limit")
	ErrUnknown   = errors.New("ordering: of a later version")
)

// Encoder appends values to B in the encoding of the protocol: big-endian numbers of a
// fixed size, byte strings after their length in 32 bits, and flags as a byte 0 or 1. A
// value has exactly one encoding.
type Encoder struct{ B []byte }

// U8 appends a number.
func (e *Encoder) U8(v uint8) { e.B = append(e.B, v) }

// U16 appends a number.
func (e *Encoder) U16(v uint16) { e.B = binary.BigEndian.AppendUint16(e.B, v) }

// U32 appends a number.
func (e *Encoder) U32(v uint32) { e.B = binary.BigEndian.AppendUint32(e.B, v) }

// U64 appends a number.
func (e *Encoder) U64(v uint64) { e.B = binary.BigEndian.AppendUint64(e.B, v) }

// Uvarint appends a variable-length number. Use it only for local storage, because the encoding is not
// canonical.
func (e *Encoder) Uvarint(v uint64) { e.B = binary.AppendUvarint(e.B, v) }

// Flag appends a flag.
func (e *Encoder) Flag(v bool) {
	if v {
		e.U8(1)
	} else {
		e.U8(0)
	}
}

// Raw appends bytes without their length.
func (e *Encoder) Raw(v []byte) { e.B = append(e.B, v...) }

// Bytes appends a byte string.
func (e *Encoder) Bytes(v []byte) {
	e.U32(uint32(len(v)))
	e.Raw(v)
}

// Str appends a string.
func (e *Encoder) Str(v string) {
	e.U32(uint32(len(v)))
	e.B = append(e.B, v...)
}

// Origin appends an origin.
func (e *Encoder) Origin(o Origin) {
	e.Raw(o.Device[:])
	e.Raw(o.Instance[:])
}

// ID appends an origin and a seq.
func (e *Encoder) ID(id EntryID) {
	e.Origin(id.Origin)
	e.U64(id.Seq)
}

// Decoder reads from B what an Encoder has written. After the first error, which is in
// Err, it returns zeros. Byte strings are slices of B, not copies.
type Decoder struct {
	B   []byte // unread input
	Err error
}

// Fail records err unless an error is already recorded.
func (d *Decoder) Fail(err error) {
	if d.Err == nil {
		d.Err = err
	}
}

// Check fails with ErrMalformed unless ok is true.
func (d *Decoder) Check(ok bool) {
	if !ok {
		d.Fail(ErrMalformed)
	}
}

// End returns Err, or an error if there are bytes left.
func (d *Decoder) End() error {
	d.Check(len(d.B) == 0)
	return d.Err
}

// Raw returns n bytes, or nil after an error.
func (d *Decoder) Raw(n int) []byte {
	if d.Err != nil || n > len(d.B) {
		d.Fail(ErrMalformed)
		return nil
	}
	v := d.B[:n:n]
	d.B = d.B[n:]
	return v
}

// Fill reads len(v) bytes into v.
func (d *Decoder) Fill(v []byte) { copy(v, d.Raw(len(v))) }

// U8 returns a number.
func (d *Decoder) U8() uint8 {
	if v := d.Raw(1); v != nil {
		return v[0]
	}
	return 0
}

// U16 returns a number.
func (d *Decoder) U16() uint16 {
	if v := d.Raw(2); v != nil {
		return binary.BigEndian.Uint16(v)
	}
	return 0
}

// U32 returns a number.
func (d *Decoder) U32() uint32 {
	if v := d.Raw(4); v != nil {
		return binary.BigEndian.Uint32(v)
	}
	return 0
}

// U64 returns a number.
func (d *Decoder) U64() uint64 {
	if v := d.Raw(8); v != nil {
		return binary.BigEndian.Uint64(v)
	}
	return 0
}

// Flag returns a flag.
func (d *Decoder) Flag() bool {
	v := d.U8()
	d.Check(v <= 1)
	return v == 1
}

// Hash returns a hash.
func (d *Decoder) Hash() (h Hash) {
	copy(h[:], d.Raw(HashSize))
	return h
}

// Device returns a device.
func (d *Decoder) Device() (k DeviceKey) {
	copy(k[:], d.Raw(DeviceSize))
	return k
}

// Instance returns an instance.
func (d *Decoder) Instance() (i Instance) {
	copy(i[:], d.Raw(InstanceSize))
	return i
}

// Origin returns an origin.
func (d *Decoder) Origin() Origin { return Origin{Device: d.Device(), Instance: d.Instance()} }

// ID returns an origin and a seq.
func (d *Decoder) ID() EntryID { return EntryID{Origin: d.Origin(), Seq: d.U64()} }

// Bytes returns a byte string of at most max bytes.
func (d *Decoder) Bytes(max int) []byte {
	n := d.U32()
	if uint64(n) > uint64(max) {
		d.Fail(ErrOversize)
		return nil
	}
	return d.Raw(int(n))
}

// Str returns a string of at most max bytes.
func (d *Decoder) Str(max int) string { return string(d.Bytes(max)) }

// Count reads a 16-bit item count. It fails and returns 0 unless the count is between least and most.
func (d *Decoder) Count(least, most int) int {
	n := int(d.U16())
	d.Check(n >= least && n <= most)
	if d.Err != nil {
		return 0
	}
	return n
}

// Items reads a 32-bit item count. It fails and returns 0 if the count exceeds most, or if the remaining
// input is too short for that many items of at least size bytes. The result is therefore safe to allocate.
func (d *Decoder) Items(most, size int) int {
	n := int(d.U32())
	if n < 0 || n > most { // negative on a 32-bit machine
		d.Fail(ErrOversize)
	}
	d.Check(n <= len(d.B)/size)
	if d.Err != nil {
		return 0
	}
	return n
}

// Uvarint returns what Encoder.Uvarint appends.
func (d *Decoder) Uvarint() uint64 {
	v, n := binary.Uvarint(d.B)
	d.Check(n > 0)
	d.Raw(max(n, 0))
	return v
}
