// Package wire turns the bytes on a stream into typed frames, once, and typed
// frames into bytes. A frame that Read or Decode returned is within all limits
// below and of the right shape; runs and signals in it are decoded but not
// verified.
//
// On a stream each frame stands behind its length, 4 bytes. It is a byte for its
// kind and then its fields, in the encoding of package ordering, a list behind the
// number of its items, 4 bytes. Bytes after the known fields are ignored and frames
// of an unknown kind are skipped, so that later versions can add fields and frames.
package wire

import (
	"reflect"
	"slices"

	"tertulia/ordering"
)

// Limits of frames.
const (
	// MaxFrame is the number of bytes of one frame. The largest are PeerRecords (512
	// KiB), a JoinReply (480 KiB) and a FinalsPage (437 KiB).
	MaxFrame       = 768 << 10
	MaxVersion     = 64   // bytes of a program version
	MaxRooms       = 4096 // rooms in a Rooms
	MaxHears       = ordering.MaxMembers
	MaxPeerRecords = 64           // envelopes in a PeerRecords
	MaxPeerRecord  = 8 << 10      // bytes of one envelope
	MaxRoomKeys    = 1024         // keys in a KeysReply or JoinReply, ids in a KeysRequest
	MaxRefused     = 64           // bytes of a Refused
	MaxAdmins      = 8            // names in a JoinReply
	MaxTitle       = 1 << 10      // bytes of each
	MaxSecret      = 64           // bytes of an AttachRequest's Secret
	MaxNewest      = 4096         // entries a FetchRequest may ask for from the end
	MaxBranches    = 64           // Wants of a FetchRequest that have a Tip
	MaxFinals      = 4096         // places in a FinalsPage
	MaxPiece       = 256<<10 + 16 // bytes of a FilePiece
	MaxPieces      = 4096         // of a file
	MaxOffers      = 16           // rooms in a NearbyReply
	MaxOfferInvite = 8 << 10      // bytes of an invite there
	minHeartbeat   = 64           // bytes; below 43 a restarted QUIC peer sends no stateless reset
)

// Frame is one of the types of this package with this method.
// Hello, Heartbeat, Leaving, Rooms, Room and PeerRecords travel on the
// long-lived stream between two peers, the others on streams of their own.
type Frame interface {
	fields(c *coder)
}

// Hello is the first frame of each side of a long-lived stream.
type Hello struct {
	BootID   uint64 // random, drawn at every start of the process
	Instance ordering.Instance
	Name     string // node id; a stranger is told a part of the key instead
	Version  string // of the program; "" to a stranger
}

func (f *Hello) fields(c *coder) {
	c.u64(&f.BootID)
	c.fixed(f.Instance[:])
	c.name(&f.Name)
	c.text(&f.Version, MaxVersion)
}

// Heartbeat says that its sender lives (B1).
type Heartbeat struct {
	Counter uint64
	SentNS  uint64 // the sender's monotonic clock
	EchoNS  uint64 // SentNS of the last heartbeat the sender had from the receiver; 0: none
	HeldNS  uint64 // how long the sender had kept that one
	// HearsChanged says that Hears replaces what the sender told before.
	HearsChanged bool
	Hears        []ordering.DeviceKey
	DiskOK       bool
	Draining     bool
	Clock        int64 // the sender's Unix time in milliseconds; 0: not told
	Twin         bool  // another program runs with the receiver's identity
	Calm         bool  // the sender is content with few heartbeats
	Ask          bool  // the receiver is to answer with a heartbeat at once
	Idle         bool  // the sender has seen no traffic lately, and is content with a heartbeat a second
}

func (f *Heartbeat) fields(c *coder) {
	c.u64(&f.Counter)
	c.u64(&f.SentNS)
	c.u64(&f.EchoNS)
	c.u64(&f.HeldNS)
	c.flag(&f.DiskOK)
	c.flag(&f.Draining)
	if c.flag(&f.HearsChanged); f.HearsChanged {
		list(c, &f.Hears, MaxHears, ordering.DeviceSize, func(d *ordering.DeviceKey) { c.fixed(d[:]) })
	}
	if c.out != nil || len(c.in.B) >= 8 { // older programs end before it, or with zeros
		c.time(&f.Clock)
	}
	if c.out != nil || len(c.in.B) > 0 {
		c.flag(&f.Twin)
	}
	if c.out != nil || len(c.in.B) >= 3 {
		c.flag(new(bool)) // older programs ask here for a calm link with other time-outs
		c.flag(&f.Calm)
		c.flag(&f.Ask)
	}
	if c.out != nil || len(c.in.B) > 0 {
		c.flag(&f.Idle)
	}
	c.pad(minHeartbeat)
}

// Leaving is the last frame of a peer that stops.
type Leaving struct{}

func (*Leaving) fields(*coder) {}

// Rooms lists the rooms that the sender believes to share with the receiver. It
// replaces the list before.
type Rooms struct {
	IDs     []ordering.RoomID
	Name    string // as in a Hello; "" if not told
	Version string
}

func (f *Rooms) fields(c *coder) {
	list(c, &f.IDs, MaxRooms, ordering.HashSize, func(r *ordering.RoomID) { c.fixed(r[:]) })
	if c.out != nil || len(c.in.B) > 0 { // older programs end before it
		c.text(&f.Name, ordering.MaxName)
		c.text(&f.Version, MaxVersion)
	}
}

// Room carries a message between two replicas of a room. The Room of a Relay is
// this one and does not travel twice. A Relay that was read is from one device to
// another, has at most ordering.MaxHops left, and its data decodes as a signal; the
// receiver has to verify that From signed it.
type Room struct {
	Room ordering.RoomID
	Msg  ordering.Message
}

func (f *Room) fields(c *coder) {
	c.fixed(f.Room[:])
	switch m := f.Msg.(type) {
	case *ordering.Push:
		c.run(&m.Run)
	case *ordering.Digest:
		c.fixed(m.Hash[:])
		c.u64(&m.Count)
	case *ordering.Have:
		c.flag(&m.Answer)
		c.vector(&m.Vector)
	case *ordering.Relay:
		c.relay(m, f.Room)
	case *ordering.Ephemeral:
		c.limit(len(m.Receipts), ordering.MaxReceipts)
		if e := rest(c, m, ordering.EncodeEphemeral, ordering.DecodeEphemeral); e != nil {
			f.Msg = e
		}
	case *ordering.Notice:
		c.fixed(m.Device[:])
		c.u64(&m.Version)
		c.fixed(m.Sig[:])
		c.bytes(&m.Data, ordering.MaxNotice)
	case ordering.Signal:
		if r, ok := m.(*ordering.Raft); ok {
			c.limit(len(r.Data), ordering.MaxRaft)
		}
		if s := rest(c, m, ordering.EncodeSignal, ordering.DecodeSignal); s != nil {
			f.Msg = s
		}
	}
}

func (c *coder) relay(m *ordering.Relay, room ordering.RoomID) {
	c.fixed(m.From[:])
	c.fixed(m.To[:])
	c.u64(&m.Nonce)
	c.u8(&m.Hops)
	c.fixed(m.Sig[:])
	c.bytes(&m.Data, ordering.MaxSignal)
	c.in.Check(m.From != m.To && m.Hops <= ordering.MaxHops)
	if c.out == nil {
		m.Room = room
		_, err := ordering.DecodeSignal(m.Data)
		c.in.Fail(err)
	}
}

// PeerRecords are addresses, each signed by the peer they belong to.
type PeerRecords struct{ Envelopes [][]byte }

func (f *PeerRecords) fields(c *coder) {
	list(c, &f.Envelopes, MaxPeerRecords, 4, func(b *[]byte) { c.bytes(b, MaxPeerRecord) })
}

// JoinRequest asks to be admitted to a room.
type JoinRequest struct {
	Room   ordering.RoomID
	Invite ordering.InviteKey
	Origin ordering.Origin // the joiner
	Name   string          // its node id
	TimeMS int64           // Unix time
	Proof  [64]byte        // Ed25519 by the invite's private half, for the member that the joiner asks
	Person string          // the name of the joiner's person; "" if not told
	// Declined says that the sender, an administrator, refused the joiner. It tells the others.
	Declined bool
	// Look says that the joiner was refused, and only wants to know whether it is a member by now.
	Look bool
}

func (f *JoinRequest) fields(c *coder) {
	c.fixed(f.Room[:])
	c.fixed(f.Invite[:])
	c.origin(&f.Origin)
	c.name(&f.Name)
	c.time(&f.TimeMS)
	c.fixed(f.Proof[:])
	if c.out != nil || len(c.in.B) > 0 { // older programs end before it
		c.text(&f.Person, ordering.MaxName)
	}
	if c.out != nil || len(c.in.B) > 0 { // likewise
		c.flag(&f.Declined)
	}
	if c.out != nil || len(c.in.B) > 0 { // likewise
		c.flag(&f.Look)
	}
}

// Why a JoinRequest is refused.
const (
	RefusedExpired       = "expired"
	RefusedRevoked       = "revoked"
	RefusedUsedUp        = "used-up"
	RefusedUnknownInvite = "unknown-invite"
	RefusedRemoved       = "removed"       // the creator of the room did not make the invite since
	RefusedNeedsCreator  = "needs-creator" // an administrator must admit the joiner
	RefusedDeclined      = "declined"      // an administrator does not want to
	RefusedFull          = "full"
	RefusedNotMember     = "not-member" // the one asked is no member
)

// JoinReply answers a JoinRequest. If Refused is set, only Admins and Away travel with it.
type JoinReply struct {
	Refused string   // one of the Refused constants, or "": admitted
	Admins  []string // RefusedNeedsCreator: what people call the administrators
	Away    bool     // the member that answers reaches none of them
	Kept    bool     // RefusedNotMember: a mailbox answers, and keeps the request for a member
	Genesis ordering.Run
	Heads   ordering.Vector
	Keys    []ordering.RoomKey
	// Answered is how many members refused, if several were asked. It does not travel.
	Answered int
}

func (f *JoinReply) fields(c *coder) {
	if c.text(&f.Refused, MaxRefused); f.Refused != "" {
		if c.out != nil || len(c.in.B) > 0 { // older programs end before it
			list(c, &f.Admins, MaxAdmins, 4, func(name *string) { c.text(name, MaxTitle) })
			c.flag(&f.Away)
		}
		if c.out != nil || len(c.in.B) > 0 { // likewise
			c.flag(&f.Kept)
		}
		return
	}
	c.run(&f.Genesis)
	c.vector(&f.Heads)
	c.keys(&f.Keys)
}

// DirectRequest asks a device to join the direct conversation that begins with Genesis.
type DirectRequest struct{ Genesis ordering.Run }

func (f *DirectRequest) fields(c *coder) { c.run(&f.Genesis) }

// DirectReply says whether the device has the request on its disk. It does not say why not.
type DirectReply struct{ Taken bool }

func (f *DirectReply) fields(c *coder) { c.flag(&f.Taken) }

// FetchRequest asks for a room's runs after each of Wants, and for no more than
// the Newest entries; 0 means all. FetchRuns answer it, then one FetchEnd.
type FetchRequest struct {
	Room   ordering.RoomID
	Wants  []ordering.Want
	Newest int
}

func (f *FetchRequest) fields(c *coder) {
	c.fixed(f.Room[:])
	c.count(&f.Newest, MaxNewest)
	branches := 0
	list(c, &f.Wants, ordering.MaxOrigins, ordering.IDSize+16, func(w *ordering.Want) {
		c.origin(&w.Origin)
		c.u64(&w.After)
		c.u64(&w.Tip.Seq)
		c.fixed(w.Tip.Hash[:])
		if w.Tip != (ordering.Tip{}) {
			branches++
			c.in.Check(w.Tip.Seq > 0 && w.Tip.Seq == w.After+1)
		}
	})
	c.limit(branches, MaxBranches)
}

// FetchRun is one run of an answer.
type FetchRun struct{ Run ordering.Run }

func (f *FetchRun) fields(c *coder) { c.run(&f.Run) }

// FetchEnd ends an answer.
type FetchEnd struct{ More bool }

func (f *FetchEnd) fields(c *coder) { c.flag(&f.More) }

// KeysRequest asks a member for room keys.
type KeysRequest struct {
	Room ordering.RoomID
	IDs  []ordering.KeyID
}

func (f *KeysRequest) fields(c *coder) {
	c.fixed(f.Room[:])
	list(c, &f.IDs, MaxRoomKeys, ordering.KeyIDSize, func(k *ordering.KeyID) { c.fixed(k[:]) })
}

// KeysReply has those of the keys that the answering member holds.
type KeysReply struct{ Keys []ordering.RoomKey }

func (f *KeysReply) fields(c *coder) { c.keys(&f.Keys) }

// FileRequest asks a member for some pieces of a file, or for their hashes if Count is 0. A FileHashes or
// FilePieces answer it, those that the member has, then a FetchEnd.
type FileRequest struct {
	Room         ordering.RoomID
	File         ordering.Hash
	First, Count int
}

// IfWhole is the First of a request for hashes that only a member with the whole file answers.
const IfWhole = 1

func (f *FileRequest) fields(c *coder) {
	c.fixed(f.Room[:])
	c.fixed(f.File[:])
	c.count(&f.First, MaxPieces)
	c.count(&f.Count, MaxPieces)
}

// FileHashes has the hashes of all pieces of a file.
type FileHashes struct{ Hashes []byte }

func (f *FileHashes) fields(c *coder) { c.bytes(&f.Hashes, MaxPieces*ordering.HashSize) }

// FilePiece is a piece of a file.
type FilePiece struct {
	Index int
	Data  []byte
}

func (f *FilePiece) fields(c *coder) {
	c.count(&f.Index, MaxPieces)
	c.bytes(&f.Data, MaxPiece)
}

// FinalsRequest asks which entries a room's final order has after an index.
// FinalsPages answer it, the last of which has no More.
type FinalsRequest struct {
	Room  ordering.RoomID
	After uint64
}

func (f *FinalsRequest) fields(c *coder) {
	c.fixed(f.Room[:])
	c.u64(&f.After)
	c.in.Check(f.After+1 > 0)
}

// FinalsPage is a part of the final order. It has a List, unless it is the last.
type FinalsPage struct {
	First uint64            // index of the first of List, at least 1
	List  []ordering.Listed // by index, without a gap
	More  bool              // another page follows
}

func (f *FinalsPage) fields(c *coder) {
	c.u64(&f.First)
	c.flag(&f.More)
	list(c, &f.List, MaxFinals, ordering.IDSize, func(l *ordering.Listed) {
		c.id(&l.EntryID)
		c.in.Check(l.Seq > 0)
	})
	c.in.Check(f.First > 0 && f.First+uint64(len(f.List)) >= f.First && (len(f.List) > 0 || !f.More))
	for left := f.List; len(left) > 0; { // how many places have the same source, and that source
		var n int
		var source ordering.Source
		if c.out != nil {
			n, source = alike(left)
		}
		c.count(&n, len(left))
		c.u64(&source.Epoch)
		c.u64(&source.Term)
		c.origin(&source.Leader)
		c.flag(&source.Late)
		if c.in.Check(n > 0); c.in.Err != nil {
			return
		}
		for i := 0; c.out == nil && i < n; i++ {
			left[i].Source = source
		}
		left = left[n:]
	}
}

// alike returns how many places at the front have the same source, and that source.
func alike(list []ordering.Listed) (int, ordering.Source) {
	source := list[0].Source
	if n := slices.IndexFunc(list, func(l ordering.Listed) bool { return l.Source != source }); n > 0 {
		return n, source
	}
	return len(list), source
}

// NearbyRequest asks which rooms a node offers to whoever is on the same network.
// NearbyReply answers it.
type NearbyRequest struct{}

func (*NearbyRequest) fields(*coder) {}

// NearbyReply has at most MaxOffers.
type NearbyReply struct {
	By     string // the name of the person who offers them, "" = none was chosen
	Offers []Offer
}

func (f *NearbyReply) fields(c *coder) {
	c.text(&f.By, ordering.MaxName)
	list(c, &f.Offers, MaxOffers, ordering.HashSize, func(o *Offer) {
		c.fixed(o.Room[:])
		c.name(&o.Name)
		c.text(&o.Invite, MaxOfferInvite)
		c.in.Check(o.Invite != "")
	})
}

// Offer is a room that is offered nearby.
type Offer struct {
	Room   ordering.RoomID
	Name   string
	Invite string
}

// AttachRequest asks to use a node as a client on another machine.
type AttachRequest struct {
	Secret string   // of an attach link
	Person [32]byte // seed of the key with which the client's person signs; zero: it has none yet
}

func (f *AttachRequest) fields(c *coder) {
	c.text(&f.Secret, MaxSecret)
	c.fixed(f.Person[:])
}

// Why an AttachRequest is refused.
const (
	RefusedLink = "link" // the node does not know the secret, or not any more
	RefusedBusy = "busy" // it may work later
)

// AttachReply answers an AttachRequest. If Refused is "", the API follows on the stream.
type AttachReply struct {
	Refused string
	Person  [32]byte // as in the request; the node's own for the name, if that had none
}

func (f *AttachReply) fields(c *coder) {
	c.text(&f.Refused, MaxRefused)
	c.fixed(f.Person[:])
}

// frames makes an empty frame of each kind. The kind is the first byte of a frame, and
// no number is used twice. Those below 32 are of the long-lived stream.
var frames = [...]func() Frame{
	1:  func() Frame { return &Hello{} },
	2:  func() Frame { return &Heartbeat{} },
	3:  func() Frame { return &Leaving{} },
	4:  func() Frame { return &Rooms{} },
	5:  func() Frame { return &PeerRecords{} },
	6:  func() Frame { return &Room{Msg: &ordering.Push{}} },
	7:  func() Frame { return &Room{Msg: &ordering.Digest{}} },
	8:  func() Frame { return &Room{Msg: &ordering.Have{}} },
	9:  func() Frame { return &Room{Msg: &ordering.Raft{}} }, // or any other signal
	10: func() Frame { return &Room{Msg: &ordering.Relay{}} },
	11: func() Frame { return &Room{Msg: &ordering.Ephemeral{}} },
	12: func() Frame { return &Room{Msg: &ordering.Notice{}} },
	32: func() Frame { return &JoinRequest{} },
	33: func() Frame { return &JoinReply{} },
	34: func() Frame { return &FetchRequest{} },
	35: func() Frame { return &FetchRun{} },
	36: func() Frame { return &FetchEnd{} },
	37: func() Frame { return &KeysRequest{} },
	38: func() Frame { return &KeysReply{} },
	39: func() Frame { return &FinalsRequest{} },
	40: func() Frame { return &FinalsPage{} },
	41: func() Frame { return &NearbyRequest{} },
	42: func() Frame { return &NearbyReply{} },
	43: func() Frame { return &AttachRequest{} },
	44: func() Frame { return &AttachReply{} },
	45: func() Frame { return &FileRequest{} },
	46: func() Frame { return &FileHashes{} },
	47: func() Frame { return &FilePiece{} },
	48: func() Frame { return &DirectRequest{} },
	49: func() Frame { return &DirectReply{} },
	50: func() Frame { return &DevicesRequest{} },
	51: func() Frame { return &DevicesReply{} },
	52: func() Frame { return &MailRequest{} },
	53: func() Frame { return &MailReply{} },
}

// kinds are the kinds of frames by typeOf.
var kinds = func() map[reflect.Type]uint8 {
	m := map[reflect.Type]uint8{}
	for kind, empty := range frames {
		if empty != nil {
			m[typeOf(empty())] = uint8(kind)
		}
	}
	return m
}()

// typeOf returns the type by which frames differ: that of a Room is its message's, and
// all signals count as one.
func typeOf(f Frame) reflect.Type {
	r, ok := f.(*Room)
	if !ok {
		return reflect.TypeOf(f)
	}
	if _, ok := r.Msg.(ordering.Signal); ok {
		return reflect.TypeFor[ordering.Signal]()
	}
	return reflect.TypeOf(r.Msg)
}
