// Package packed saves disk space by storing entries without the bytes that can be reconstructed: the fields
// common to all of an author's entries (kept in the contexts table), two hashes, and the ciphertext of a text
// whose plaintext is in the same row.
//
// The encoding is stored on users' disks and must never change.
//
// Packing halves the disk space of a message. In return, reading an entry repeats its encryption and hashing, and a
// row must be unpacked before its text changes.
package packed

import (
	"bytes"
	"crypto/cipher"
	"crypto/sha256"
	"errors"
	"slices"

	"github.com/google/uuid"
	"golang.org/x/crypto/chacha20poly1305"

	"tertulia/ordering"
)

// Flags in the first byte of a packed entry. An unpacked entry starts with its version instead.
const (
	isPacked    = 0x80
	hasUUID     = 0x01 // the client ID is a UUID, stored as 16 bytes
	isDecrypted = 0x02 // the plaintext payload replaces the body and its hashes
	isSimple    = 0x04 // the payload has only a salt and the row's Words
	hasNonce    = 0x08 // the nonce is stored, since it cannot be derived
)

const (
	entryVersion = 2 // the version that ordering.Seal writes
	checkSize    = 4 // length of the hash prefix stored as a checksum
	nonceEnd     = ordering.KeyIDSize + chacha20poly1305.NonceSizeX
)

var errDamaged = errors.New("storage: an entry does not fit its row")

// shared is an entry's context: the fields common to one person's entries from one origin.
type shared struct {
	person [32]byte
	room   ordering.RoomID
	origin ordering.Origin
	keyID  ordering.KeyID // zero if the body is stored encrypted
	key    ordering.RoomKey
}

func (s *shared) encode() []byte {
	return slices.Concat(s.person[:], s.room[:], s.origin.Bytes(), s.keyID[:], s.key[:])
}

func decodeShared(b []byte) shared {
	d := ordering.Decoder{B: b}
	s := shared{person: d.Hash(), room: ordering.RoomID(d.Hash()), origin: d.Origin()}
	d.Fill(s.keyID[:])
	d.Fill(s.key[:])
	return s
}

// Words holds the row's columns that may be needed to unpack its entry.
type Words struct{ Sender, Text string }

// Header holds the fields of a stored entry that can be read without its context.
type Header struct {
	Size   uint64 // unpacked size in bytes
	Kind   ordering.Kind
	WallMS int64
}

// HeaderOf returns the header of a packed or unpacked entry.
func HeaderOf(stored []byte) (Header, error) {
	if isUnpacked(stored) {
		e, err := ordering.DecodeEntry(stored)
		if err != nil {
			return Header{}, err
		}
		return Header{uint64(len(stored)), e.Kind, e.WallMS}, nil
	}
	d := ordering.Decoder{B: stored[1:]}
	h := decodeHeader(&d)
	return h, d.Err
}

func isUnpacked(stored []byte) bool { return len(stored) == 0 || stored[0]&isPacked == 0 }

func decodeHeader(d *ordering.Decoder) Header {
	return Header{d.Uvarint(), ordering.Kind(d.U8()), int64(d.Uvarint())}
}

// pack returns the packed form of e, which must have a client stamp. If unpack could not restore e, it
// returns the full encoding.
func pack(e *ordering.Entry, s *shared, words Words) []byte {
	if e.Version != entryVersion || e.Gen != 0 || e.Erased {
		return e.Bytes()
	}
	w, hash := ordering.Encoder{B: make([]byte, 0, len(e.Head()))}, e.Hash()
	w.U8(isPacked)
	w.Uvarint(uint64(len(e.Bytes())))
	w.U8(uint8(e.Kind))
	w.Uvarint(uint64(e.WallMS))
	w.Raw(hash[:checkSize])
	w.Uvarint(e.TS)
	w.Raw(e.Prev[:])
	w.U8(uint8(len(e.Deps)))
	for _, d := range e.Deps {
		w.Origin(d.Origin)
		w.Uvarint(d.Seq)
		w.Raw(d.Hash[:])
	}
	if id, err := uuid.Parse(e.Client.ID); err == nil && id.String() == e.Client.ID {
		w.B[0] |= hasUUID
		w.Raw(id[:])
	} else {
		w.U8(uint8(len(e.Client.ID)))
		w.Raw([]byte(e.Client.ID))
	}
	w.Raw(e.Client.Sig[:])
	packBody(&w, e, s, words)
	return w.B
}

func packBody(w *ordering.Encoder, e *ordering.Entry, s *shared, words Words) {
	var plain []byte
	place := placeOf(e)
	if s.keyID != (ordering.KeyID{}) && len(e.Body) > nonceEnd && ordering.KeyID(e.Body) == s.keyID {
		nonce, ciphertext := e.Body[ordering.KeyIDSize:nonceEnd], e.Body[nonceEnd:]
		plain, _ = s.cipher().Open(nil, nonce, ciphertext, place) // a failure is handled below
	}
	before, after, found := bytes.Cut(plain, []byte(words.Text))
	if !found || len(plain) <= ordering.SaltSize || sha256.Sum256(plain) != e.Client.Hash {
		w.Raw(e.Client.Hash[:])
		w.Raw(e.Body)
		return
	}
	w.B[0] |= isDecrypted
	nonce := e.Body[ordering.KeyIDSize:nonceEnd]
	derivedNonce := s.key.Nonce(place, e.Client.Hash)
	if [chacha20poly1305.NonceSizeX]byte(nonce) != derivedNonce {
		w.B[0] |= hasNonce
		w.Raw(nonce)
	}
	if salt := plain[1 : 1+ordering.SaltSize]; bytes.Equal(plain, simplePayload(salt, words)) {
		w.B[0] |= isSimple
		w.Raw(salt)
		return
	}
	w.Bytes(before)
	w.Raw(after)
}

// unpack reconstructs the signed bytes of an entry. It verifies their hash, so that a different plaintext is
// never sent under the same nonce.
func unpack(stored []byte, s *shared, seq uint64, words Words) ([]byte, error) {
	if isUnpacked(stored) {
		return stored, nil
	}
	form, d := stored[0], ordering.Decoder{B: stored[1:]}
	h, check := decodeHeader(&d), d.Raw(checkSize)
	e := ordering.Entry{
		Room:   s.room,
		Origin: s.origin,
		Kind:   h.Kind,
		WallMS: h.WallMS,
		Client: &ordering.Stamp{Key: s.person},
		Seq:    seq,
		TS:     d.Uvarint(),
		Prev:   d.Hash(),
	}
	for range d.U8() {
		e.Deps = append(e.Deps, ordering.Ref{
			EntryID: ordering.EntryID{Origin: d.Origin(), Seq: d.Uvarint()},
			Hash:    d.Hash(),
		})
	}
	if form&hasUUID != 0 {
		var id uuid.UUID
		d.Fill(id[:])
		e.Client.ID = id.String()
	} else {
		e.Client.ID = string(d.Raw(int(d.U8())))
	}
	d.Fill(e.Client.Sig[:])
	unpackBody(&d, form, &e, s, words)
	whole := ordering.Seal(e)
	if hash := whole.Hash(); d.Err != nil || !bytes.Equal(check, hash[:checkSize]) {
		return nil, errDamaged
	}
	return whole.Bytes(), nil
}

func unpackBody(d *ordering.Decoder, form byte, e *ordering.Entry, s *shared, words Words) {
	if form&isDecrypted == 0 {
		e.Client.Hash = d.Hash()
		e.Body = d.B
		return
	}
	var nonce [chacha20poly1305.NonceSizeX]byte
	if form&hasNonce != 0 {
		d.Fill(nonce[:])
	}
	var plain []byte
	if form&isSimple != 0 {
		plain = simplePayload(d.B, words)
	} else {
		before := d.Bytes(ordering.MaxBody)
		plain = slices.Concat(before, []byte(words.Text), d.B)
	}
	place := placeOf(e)
	e.Client.Hash = sha256.Sum256(plain)
	if form&hasNonce == 0 {
		nonce = s.key.Nonce(place, e.Client.Hash)
	}
	body := append(append(make([]byte, 0, nonceEnd+len(plain)+chacha20poly1305.Overhead), s.keyID[:]...), nonce[:]...)
	e.Body = s.cipher().Seal(body, nonce[:], plain, place)
}

func simplePayload(salt []byte, words Words) []byte {
	p := ordering.Payload{Name: words.Sender, Text: words.Text}
	copy(p.Salt[:], salt)
	return p.Encode()
}

func placeOf(e *ordering.Entry) []byte { return ordering.BodyPlace(e.Room, e.Gen, e.ID(), e.Kind) }

func (s *shared) cipher() cipher.AEAD {
	aead, err := chacha20poly1305.NewX(s.key[:])
	if err != nil {
		panic(err) // impossible: the key has a fixed size
	}
	return aead
}
