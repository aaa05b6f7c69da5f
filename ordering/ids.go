// Package ordering defines the types of the ordering protocol (docs/protocol.md) and their encodings.
//
// Each [Origin], an instance of a device, writes a hash chain of [Entry] values. Entries are signed and sent
// in groups called runs ([Run]). A [Vector] summarizes which entries a replica stores, and replicas exchange
// [Message] values to synchronize entries and agree on their order.
//
// [DecodeRun] parses a run and [VerifyRun] turns it into a [Verified], the only form that the rest of the
// program accepts.
//
// The subpackages implement the protocol's rules. None of them starts a goroutine, reads a clock or does I/O.
package ordering

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/base32"
	"encoding/hex"
	"errors"
	"strconv"
	"strings"
)

// Sizes of the fixed fields, in bytes.
const (
	HashSize     = sha256.Size
	DeviceSize   = 32
	InstanceSize = 8
	OriginSize   = DeviceSize + InstanceSize
	IDSize       = OriginSize + 8 // size of an EntryID
)

// Hash is a SHA-256 digest.
type Hash [HashSize]byte

// String returns 64 hex digits.
func (h Hash) String() string { return hex.EncodeToString(h[:]) }

// RoomID is the hash of a room's genesis entry.
type RoomID Hash

// String returns 64 hex digits.
func (r RoomID) String() string { return hex.EncodeToString(r[:]) }

// DeviceKey is the Ed25519 public key of a device. It is also its id on the network.
// Devices are members, not people.
type DeviceKey [DeviceSize]byte

// Fingerprint returns a digest of the key that people can compare: 8 groups of 4 base32
// characters (160 bits).
func (d DeviceKey) Fingerprint() string {
	s := tag(d[:], 32)
	groups := make([]string, 0, 8)
	for ; s != ""; s = s[4:] {
		groups = append(groups, s[:4])
	}
	return strings.Join(groups, " ")
}

// Compare orders devices bytewise.
func (d DeviceKey) Compare(e DeviceKey) int { return bytes.Compare(d[:], e[:]) }

// Instance is a random number generated with a data directory. A device whose disk was lost or rolled back
// continues under a new instance, so that it cannot contradict its earlier entries, votes or
// acknowledgements.
type Instance [InstanceSize]byte

// Origin is a device and its instance. It writes one chain.
type Origin struct {
	Device   DeviceKey
	Instance Instance
}

// Bytes returns 40 bytes that sort like the origin.
func (o Origin) Bytes() []byte { return append(o.Device[:], o.Instance[:]...) }

// Compare orders origins bytewise, the device first.
func (o Origin) Compare(p Origin) int {
	if c := o.Device.Compare(p.Device); c != 0 {
		return c
	}
	return bytes.Compare(o.Instance[:], p.Instance[:])
}

// Tag returns 8 base32 characters of the origin's hash. They are enough to tell two
// members with the same name apart.
func (o Origin) Tag() string { return tag(o.Bytes(), 8) }

// idTagLen is the length of an OriginTag. Its 80 bits keep ids unique even against a deliberate search for
// collisions.
const idTagLen = 16

// EntryID is a position in an origin's chain. Seq starts at 1.
type EntryID struct {
	Origin Origin
	Seq    uint64
}

// String returns the id that people and programs see. It is the same on all nodes, and unique.
func (id EntryID) String() string {
	return tag(id.Origin.Bytes(), idTagLen) + "/" + strconv.FormatUint(id.Seq, 10)
}

// OriginTag returns the part of EntryID.String that identifies the origin.
func OriginTag(o Origin) string { return tag(o.Bytes(), idTagLen) }

// ParseEntryID reads what EntryID.String returns. The first result is an OriginTag.
func ParseEntryID(s string) (originTag string, seq uint64, err error) {
	originTag, digits, ok := strings.Cut(s, "/")
	seq, err = strconv.ParseUint(digits, 10, 64)
	validTag := ok && len(originTag) == idTagLen
	validSeq := err == nil && seq > 0
	if !validTag || !validSeq {
		return "", 0, errors.New("ordering: not a message id")
	}
	return originTag, seq, nil
}

func tag(b []byte, chars int) string {
	h := sha256.Sum256(b)
	return tagLetters.EncodeToString(h[:(5*chars+7)/8])[:chars]
}

var tagLetters = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567")

// Ref identifies an entry by its ID and hash.
type Ref struct {
	EntryID
	Hash Hash
}

// Key is an entry's sort key: Lamport timestamp, origin and seq. Every entry sorts after all the entries that
// it depends on.
type Key struct {
	TS uint64
	EntryID
}

// Compare orders keys.
func (k Key) Compare(l Key) int {
	return cmp.Or(cmp.Compare(k.TS, l.TS), k.Origin.Compare(l.Origin), cmp.Compare(k.Seq, l.Seq))
}

// KeySize is the length of Key.Bytes.
const KeySize = 8 + OriginSize + 8

// Bytes returns 56 bytes that sort like the key.
func (k Key) Bytes() []byte {
	var e Encoder
	e.U64(k.TS)
	e.Origin(k.Origin)
	e.U64(k.Seq)
	return e.B
}
