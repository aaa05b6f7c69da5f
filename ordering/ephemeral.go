package ordering

import (
	"bytes"
	"crypto/ed25519"
	"encoding/binary"
	"slices"
)

// MaxReceipts is the maximum number of receipts in an Ephemeral.
const MaxReceipts = 64

// MaxEphemeral is the maximum size of an encoded Ephemeral, in bytes.
const MaxEphemeral = 64 + (MaxReceipts+1)*maxReceiptSize

// maxReceiptSize is the maximum size of an encoded receipt without its Entries, in bytes.
const maxReceiptSize = MaxName + DeviceSize + PersonSize + 8 + 2*ed25519.SignatureSize + 8

// PersonSize is the size of a PersonKey in bytes.
const PersonSize = ed25519.PublicKeySize

// PersonKey is the public key of a person. A device may have several people.
type PersonKey [PersonSize]byte

// Ephemeral carries read receipts and typing notifications. It is not an entry, and losing one is harmless
// because the next supersedes it.
type Ephemeral struct {
	Receipts []Receipt // at most MaxReceipts, all of one kind; see [Ephemerals]
	Typing   *Typing   // who is typing on the sending device, or nil
	// Phones is set if the receipts and Typing belong to phone users. Older versions decode such a message as
	// empty.
	Phones bool
	// Private is set if the receiver, a linked device, must neither store nor forward the receipts. Older versions decode
	// such a message as empty.
	Private bool
}

// Receipt records how far a person has read. It is either an index mark, whose UpTo never decreases, or an entry mark,
// which has Version and Entries instead. Both the person and the device sign it, so any member can forward a receipt but
// none can forge one.
type Receipt struct {
	Device DeviceKey
	Person PersonKey
	Name   string
	UpTo   uint64                      // the index of the last message that was read, from 1
	Signed [ed25519.SignatureSize]byte // the person's signature
	Sig    [ed25519.SignatureSize]byte // the device's signature
	// Order identifies the final order in which UpTo is an index (see [OrderTag]). It is not signed, and is 0 if the
	// receipt comes from or through an older version.
	Order uint32

	Version uint64       // orders the entry marks of a person and device; 0 in an index mark
	Entries PackedVector // the last line of each chain that was read; empty in an index mark
}

// OrderTag returns the value of Receipt.Order for the order hash at the index Receipt.UpTo.
func OrderTag(orderHash Hash) uint32 { return binary.BigEndian.Uint32(orderHash[:]) }

// Typing identifies a person who is typing on the sending device.
type Typing struct {
	Person PersonKey
	Name   string
}

func (*Ephemeral) message() {}

// orderTagSize is the encoded size of Receipt.Order, in bytes.
const orderTagSize = 4

const receiptDomain = "tertulia receipt v1\x00"

// SignReceipt returns a signed index mark.
func SignReceipt(device, person ed25519.PrivateKey, room RoomID, name string, upTo uint64) Receipt {
	r := Receipt{Name: name, UpTo: upTo}
	r.sign(device, person, room)
	return r
}

func (r *Receipt) sign(device, person ed25519.PrivateKey, room RoomID) {
	copy(r.Device[:], device.Public().(ed25519.PublicKey))
	copy(r.Person[:], person.Public().(ed25519.PublicKey))
	m := receiptMessage(room, r)
	copy(r.Signed[:], ed25519.Sign(person, m))
	copy(r.Sig[:], ed25519.Sign(device, m))
}

// Verify reports whether both signatures are valid for the room.
func (r *Receipt) Verify(room RoomID) bool {
	m := receiptMessage(room, r)
	return ed25519.Verify(r.Device[:], m, r.Sig[:]) && ed25519.Verify(r.Person[:], m, r.Signed[:])
}

func receiptMessage(room RoomID, r *Receipt) []byte {
	domain := receiptDomain
	if r.IsEntryMark() {
		domain = entryMarkDomain
	}
	e := Encoder{B: []byte(domain)}
	e.Raw(room[:])
	e.Raw(r.Device[:])
	e.Raw(r.Person[:])
	e.Str(r.Name)
	r.encodeExtent(&e)
	return e.B
}

// An Ephemeral that older versions must skip begins with an empty Ephemeral and a byte of flags.
const (
	emptyEphemeral = "\x00\x00"
	flagPhones     = 1 // Ephemeral.Phones
	flagEntryMarks = 2 // the receipts are entry marks
	flagPrivate    = 4 // Ephemeral.Private
)

// cutFlags splits an encoded Ephemeral into its flags and its content. Unknown flags leave the message as it is, so that
// it decodes as empty.
func cutFlags(b []byte) (flags uint8, content []byte) {
	rest, isEmpty := bytes.CutPrefix(b, []byte(emptyEphemeral))
	if !isEmpty || len(rest) == 0 || rest[0] == 0 || rest[0] > flagPhones|flagEntryMarks|flagPrivate {
		return 0, b
	}
	return rest[0], rest[1:]
}

// EncodeEphemeral returns the encoding of an Ephemeral.
func EncodeEphemeral(m *Ephemeral) []byte {
	var e Encoder
	var flags uint8
	if m.Phones {
		flags |= flagPhones
	}
	if m.Private {
		flags |= flagPrivate
	}
	if len(m.Receipts) > 0 && m.Receipts[0].IsEntryMark() {
		flags |= flagEntryMarks
	}
	if flags != 0 {
		e.Raw([]byte(emptyEphemeral))
		e.U8(flags)
	}
	e.U8(uint8(len(m.Receipts)))
	for i := range m.Receipts {
		r := &m.Receipts[i]
		e.Raw(r.Device[:])
		e.Raw(r.Person[:])
		e.Str(r.Name)
		r.encodeExtent(&e)
		e.Raw(r.Signed[:])
		e.Raw(r.Sig[:])
	}
	e.Flag(m.Typing != nil)
	if m.Typing != nil {
		e.Raw(m.Typing.Person[:])
		e.Str(m.Typing.Name)
	}
	// The order tags come last, where older versions ignore them.
	if slices.ContainsFunc(m.Receipts, func(r Receipt) bool { return r.Order != 0 }) {
		for i := range m.Receipts {
			e.U32(m.Receipts[i].Order)
		}
	}
	return e.B
}

// DecodeEphemeral reads what EncodeEphemeral returns. It does not check signatures.
func DecodeEphemeral(b []byte) (*Ephemeral, error) {
	if len(b) > MaxEphemeral {
		return nil, ErrOversize
	}
	flags, b := cutFlags(b)
	entryMarks := flags&flagEntryMarks != 0
	d := Decoder{B: b}
	n := int(d.U8())
	if n > MaxReceipts || entryMarks && n == 0 {
		return nil, ErrMalformed
	}
	m := &Ephemeral{Phones: flags&flagPhones != 0, Private: flags&flagPrivate != 0}
	if n > 0 {
		m.Receipts = make([]Receipt, n)
	}
	for i := range m.Receipts {
		r := &m.Receipts[i]
		r.Device = d.Device()
		r.Person = PersonKey(d.Hash())
		r.Name = d.Name()
		if entryMarks {
			r.decodeEntryMark(&d)
		} else {
			r.UpTo = d.U64()
		}
		copy(r.Signed[:], d.Raw(len(r.Signed)))
		copy(r.Sig[:], d.Raw(len(r.Sig)))
		d.Check(r.Progress() > 0)
	}
	if d.Flag() {
		m.Typing = &Typing{Person: PersonKey(d.Hash()), Name: d.Name()}
	}
	if !entryMarks && len(d.B) >= n*orderTagSize {
		for i := range m.Receipts {
			m.Receipts[i].Order = d.U32()
		}
	}
	if d.Err != nil {
		return nil, d.Err
	}
	return m, nil
}
