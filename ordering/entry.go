package ordering

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"strings"
)

// Limits of an entry.
const (
	MaxText      = 65536          // bytes of UTF-8 plaintext in a message
	MaxBody      = MaxText + 1024 // bytes of a body
	MaxDeps      = 64             // links to other entries
	MaxClientID  = 64             // bytes
	entryVersion = 2
	headHint     = 384 // maximum size of a head without links, in bytes
)

// Kind identifies the type of an entry's body.
type Kind uint8

// The entry kinds, each commented with its body type. Kinds below 16 manage members and keys and are not
// encrypted. Kinds from 16 up are lines of the chat history, most of them encrypted with the room key. A line
// of unknown kind still gets a position in the order.
const (
	KindGenesis Kind = 1 // Genesis; the creator's first entry, whose hash is the room id
	KindAdmit   Kind = 2 // Admit
	KindInvite  Kind = 3 // Invite
	KindRevoke  Kind = 4 // Revoke
	KindLeave   Kind = 5 // empty: the author's device leaves
	KindRemove  Kind = 6 // Remove
	KindKey     Kind = 7 // KeyGrant
	KindNull    Kind = 8 // empty: only links to entries so that they become final (L8)

	LineMessage Kind = 16 // Payload
	LineJoined  Kind = 17 // Payload: the person Name joined
	LineLeft    Kind = 18 // Payload: the person Name left
	LineRenamed Kind = 19 // Payload: Name is the new name, Text the old
	LineSwitch  Kind = 20 // Switch, in plain text: the room changes its mode
	LineTitle   Kind = 21 // Title, in plain text: the room has a new name
	LineRemoved Kind = 22 // Removed, in plain text: a member was removed

	LineDecision Kind = 23 // Decision, in plain text: an administrator decided something

	LineEdited    Kind = 24 // Payload: Text replaces the text of the message ReplyTo
	LineDeleted   Kind = 25 // Payload: the message ReplyTo is deleted
	LineReacted   Kind = 26 // Payload: adds the reaction Text to the message ReplyTo
	LineUnreacted Kind = 27 // Payload: removes that reaction
	LinePinned    Kind = 28 // Payload: the message ReplyTo is pinned for everybody
	LineUnpinned  Kind = 29 // Payload: the message ReplyTo is unpinned

	LinePortrait Kind = 30 // Payload: Text is the profile picture of the person in base64, or empty for none

	// LineMove has a Payload whose Text is a move, such as a vote, on the card ReplyTo. It reuses the value
	// of LinePortrait, which older versions silently skip; the client id distinguishes the two.
	LineMove = LinePortrait
)

// ClientPortrait is the client id prefix of profile picture entries.
const ClientPortrait = "tertulia/portrait/"

// ClientRoomProfile is the client id prefix of the entries of kind LinePortrait that set the room's picture or description.
const ClientRoomProfile = ClientPortrait + "room/"

// IsMove reports whether a line of this kind, with a client id, is a move on a card.
func (k Kind) IsMove(clientID string) bool {
	return k == LineMove && !strings.HasPrefix(clientID, ClientPortrait)
}

// IsLine reports whether the kind is a line of the history.
func (k Kind) IsLine() bool { return k >= 16 }

// Said reports whether the kind is an ordinary message. It is false for room events, edits, reactions and moves.
func (k Kind) Said() bool { return k == LineMessage }

// Changes reports whether the kind modifies another line (an edit, deletion, reaction or pin) instead of
// being displayed itself. Administrators' changes are Decisions and are not included. Neither are moves on
// cards, unlike in package chat.
func (k Kind) Changes() bool { return k >= LineEdited && k <= LineUnpinned }

// Pins reports whether an entry of this kind pins or unpins a message.
func (k Kind) Pins() bool { return k == LinePinned || k == LineUnpinned }

// OfCreator reports whether only the creator of the room may write the kind.
func (k Kind) OfCreator() bool { return k == LineSwitch || k == LineTitle || k == LineRemoved }

// Encrypted reports whether the body is encrypted with the room key. Administrative actions are not
// encrypted, so that every replica can validate them.
func (k Kind) Encrypted() bool { return k.IsLine() && !k.OfCreator() && k != LineDecision }

// NeedsStamp reports whether entries of this kind are rejected without a [Stamp]. The other lines are exempt
// because older versions did not require a stamp on them.
func (k Kind) NeedsStamp() bool { return k == LineMessage || k > LineRemoved }

// Known reports whether this version of the program knows the kind.
func (k Kind) Known() bool {
	if k >= LineMessage && k <= LinePortrait {
		return true
	}
	return k >= KindGenesis && k <= KindNull
}

// Stamp is a client's signature on a message that it submits to a node (docs/protocol/entries.md#entries). It lets
// replicas deduplicate a message that was submitted to two nodes.
type Stamp struct {
	Key  [ed25519.PublicKeySize]byte
	ID   string // 1 to MaxClientID bytes
	Hash Hash   // hash of the plaintext payload
	Sig  [ed25519.SignatureSize]byte
}

// Entry is one element of an origin's hash chain. Entries returned by Seal or DecodeRun must not be modified.
//
// The encoding is a head followed by the body. The head contains the SHA-256 of the body, and the entry's
// hash covers only the head, so the chain remains verifiable after a body is erased. In the older version 1,
// the hash also covers the body.
type Entry struct {
	Version uint8 // set by Seal and DecodeRun

	Room   RoomID // zero in the genesis entry
	Gen    uint64 // room generation; reserved, always 0 (P11)
	Origin Origin
	Seq    uint64
	Prev   Hash  // hash of the author's previous entry; zero at seq 1
	Deps   []Ref // links to entries of other origins, at most one for each, sorted by origin
	TS     uint64
	WallMS int64 // the author's wall clock; it affects neither acceptance nor the order
	Kind   Kind
	Client *Stamp // nil unless a client submitted the entry
	Body   []byte
	Erased bool // the body has been erased

	raw  []byte // the head, then the body
	head int    // length of the head within raw
	hash Hash
}

// ID returns the entry's origin and sequence number.
func (e *Entry) ID() EntryID { return EntryID{e.Origin, e.Seq} }

// Key returns the sort key of the entry.
func (e *Entry) Key() Key { return Key{e.TS, e.ID()} }

// Ref returns the entry's ID and hash.
func (e *Entry) Ref() Ref { return Ref{e.ID(), e.hash} }

// Hash returns the hash of the entry.
func (e *Entry) Hash() Hash { return e.hash }

// Head returns the bytes that the hash covers. The caller must not change them.
func (e *Entry) Head() []byte { return e.raw[:e.head] }

// Bytes returns the encoding that is sent and stored: the head, and the body unless it is
// erased. The caller must not change it.
func (e *Entry) Bytes() []byte { return e.raw }

const (
	entryDomain   = "tertulia entry v2\x00"
	entryDomainV1 = "tertulia entry v1\x00"
	runDomain     = "tertulia run v1\x00"
	clientDomain  = "tertulia client v1\x00"
)

// Seal returns a copy of e with its encoding and hash computed.
func Seal(e Entry) *Entry {
	w := Encoder{B: make([]byte, 0, headHint+len(e.Deps)*(IDSize+HashSize)+len(e.Body))}
	w.U8(entryVersion)
	w.Raw(e.Room[:])
	w.U64(e.Gen)
	w.Origin(e.Origin)
	w.U64(e.Seq)
	w.Raw(e.Prev[:])
	w.U16(uint16(len(e.Deps)))
	for _, d := range e.Deps {
		w.Origin(d.Origin)
		w.U64(d.Seq)
		w.Raw(d.Hash[:])
	}
	w.U64(e.TS)
	w.U64(uint64(e.WallMS))
	w.U8(uint8(e.Kind))
	w.Flag(e.Client != nil)
	if c := e.Client; c != nil {
		w.Raw(c.Key[:])
		w.Str(c.ID)
		w.Raw(c.Hash[:])
		w.Raw(c.Sig[:])
	}
	body := sha256.Sum256(e.Body)
	w.Raw(body[:])
	e.Version, e.Erased = entryVersion, false
	e.hash = hashOf(entryDomain, w.B)
	e.head = len(w.B)
	w.Raw(e.Body)
	e.raw = w.B
	return &e
}

// Erase returns the entry without its body. Its hash stays the same, and so does the
// signature of its run. The body of an entry of version 1 cannot be erased.
func (e *Entry) Erase() *Entry {
	if len(e.raw) == e.head {
		return e
	}
	erased := *e
	erased.raw = bytes.Clone(e.Head()) // so that the memory of the body is freed
	erased.Body, erased.Erased = nil, true
	return &erased
}

// DecodeEntry decodes an entry, which aliases b. It checks only the format and limits.
func DecodeEntry(b []byte) (*Entry, error) {
	r := Decoder{B: b}
	e := Entry{Version: r.U8(), raw: b}
	if r.Err == nil && (e.Version == 0 || e.Version > entryVersion) {
		return nil, fmt.Errorf("%w: entry version %d", ErrUnknown, e.Version)
	}
	e.Room = RoomID(r.Hash())
	e.Gen = r.U64()
	e.Origin = r.Origin()
	e.Seq = r.U64()
	e.Prev = r.Hash()
	if n := r.Count(0, MaxDeps); n > 0 {
		e.Deps = make([]Ref, n)
	}
	for i := range e.Deps {
		d := &e.Deps[i]
		d.Origin = r.Origin()
		d.Seq = r.U64()
		d.Hash = r.Hash()
		ascending := i == 0 || e.Deps[i-1].Origin.Compare(d.Origin) < 0
		r.Check(d.Seq > 0 && d.Origin != e.Origin && ascending)
	}
	e.TS = r.U64()
	e.WallMS = int64(r.U64())
	e.Kind = Kind(r.U8())
	if r.Flag() {
		c := new(Stamp)
		copy(c.Key[:], r.Raw(len(c.Key)))
		c.ID = r.Str(MaxClientID)
		c.Hash = r.Hash()
		copy(c.Sig[:], r.Raw(len(c.Sig)))
		r.Check(c.ID != "")
		e.Client = c
	}
	r.Check(e.Seq > 0 && e.TS > 0)
	e.readBody(&r)
	if err := r.End(); err != nil {
		return nil, err
	}
	return &e, nil
}

// readBody reads the rest of an entry and sets its hash.
func (e *Entry) readBody(r *Decoder) {
	if e.Version == 1 {
		e.Body = r.Bytes(MaxBody)
		e.head, e.hash = len(e.raw), hashOf(entryDomainV1, e.raw)
		return
	}
	want := r.Hash()
	e.head = len(e.raw) - len(r.B)
	e.hash = hashOf(entryDomain, e.raw[:e.head])
	if len(r.B) > MaxBody {
		r.Fail(ErrOversize)
	}
	e.Body = r.Raw(len(r.B))
	if sha256.Sum256(e.Body) != want {
		e.Body, e.Erased = nil, len(e.Body) == 0 || len(e.Body) == len(Release{})
		r.Check(len(e.raw) == e.head || e.HasRelease())
	}
}

// SignClient returns a client's stamp for a payload that it submits to the given node.
func SignClient(key ed25519.PrivateKey, room RoomID, gen uint64, node DeviceKey, id string, plaintext []byte) *Stamp {
	s := &Stamp{ID: id, Hash: sha256.Sum256(plaintext)}
	copy(s.Key[:], key.Public().(ed25519.PublicKey))
	copy(s.Sig[:], ed25519.Sign(key, clientMessage(room, gen, node, s)))
	return s
}

// Verify reports whether the client signed the stamp for this node and room. The signature covers the node,
// so that another member cannot copy the stamp to its own entry and make the real message look like a
// duplicate.
func (s *Stamp) Verify(verify VerifyFunc, room RoomID, gen uint64, node DeviceKey) bool {
	return verify(s.Key[:], clientMessage(room, gen, node, s), s.Sig[:])
}

func clientMessage(room RoomID, gen uint64, node DeviceKey, s *Stamp) []byte {
	e := Encoder{B: append(make([]byte, 0, headHint/2), clientDomain...)}
	e.Raw(room[:])
	e.U64(gen)
	e.Raw(node[:])
	e.Str(s.ID)
	e.Raw(s.Hash[:])
	return e.B
}

func hashOf(domain string, b []byte) (h Hash) {
	w := sha256.New()
	w.Write([]byte(domain))
	w.Write(b)
	w.Sum(h[:0])
	return h
}

// Bare returns a copy of e without its encoding, and without its body unless ordering needs it. This saves
// memory for queued entries.
func (e *Entry) Bare() *Entry {
	bare := *e
	bare.raw, bare.head = nil, 0
	decides := e.Kind == LineSwitch || e.Kind == LineDecision && len(e.Body) <= maxDecision
	if e.Kind.IsLine() && !decides || e.Kind == KindKey {
		bare.Body = nil
	}
	return &bare
}
