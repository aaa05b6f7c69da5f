// Package wire encodes and decodes the frames that nodes exchange. A frame returned by Read or Decode is
// well-formed and within all limits. The runs and signals in it are decoded but not verified.
//
// On a stream, each frame has a 4-byte length prefix, one byte for its kind, and then its fields in the
// encoding of package ordering. A list starts with a 4-byte item count. Trailing bytes and frames of unknown
// kinds are ignored, so that later versions can add fields and frames.
//
// Frames use that encoding instead of protobuf because they mostly carry entries. Its fields are positional, so new
// ones can only be appended.
package wire

import (
	"reflect"
	"slices"

	"tertulia/ordering"
)

// Limits of frames.
const (
	// MaxFrame is the maximum size of a frame in bytes. The largest frames are PeerRecords (512 KiB),
	// JoinReply (480 KiB) and FinalsPage (437 KiB).
	MaxFrame       = 768 << 10
	MaxVersion     = 64   // bytes of a program version
	MaxRooms       = 4096 // rooms in a Rooms
	MaxHears       = ordering.MaxMembers
	MaxPeerRecords = 64           // envelopes in a PeerRecords
	MaxPeerRecord  = 8 << 10      // bytes of one envelope
	MaxRoomKeys    = 1024         // keys in a KeysReply or JoinReply, ids in a KeysRequest
	MaxRefused     = 64           // bytes of a Refused
	MaxAdmins      = 8            // names in a JoinReply
	MaxTitle       = 1 << 10      // bytes of each name in a JoinReply
	MaxSecret      = 64           // bytes of an AttachRequest's Secret
	MaxNewest      = 4096         // entries a FetchRequest may ask for from the end
	MaxBranches    = 64           // Wants of a FetchRequest that have a Tip
	MaxFinals      = 4096         // entries in a FinalsPage
	MaxPiece       = 256<<10 + 16 // bytes of a FilePiece
	MaxPieces      = 4096         // pieces per file
	MaxOffers      = 16           // rooms in a NearbyReply
	MaxOfferInvite = 8 << 10      // bytes of an invite link
	minHeartbeat   = 64           // bytes; below 43 a restarted QUIC peer sends no stateless reset
)

// Frame is implemented by the frame types of this package. Hello, Heartbeat, Leaving, Rooms, Room and
// PeerRecords are sent on the long-lived stream between two peers. The others use one stream per request.
type Frame interface {
	fields(c *coder)
}

// Hello is the first frame of each side of a long-lived stream.
type Hello struct {
	BootID   uint64 // random, drawn at every start of the process
	Instance ordering.Instance
	Name     string // node ID; non-members get a part of the device key instead
	Version  string // program version; empty for non-members
}

func (f *Hello) fields(c *coder) {
	c.u64(&f.BootID)
	c.fixed(f.Instance[:])
	c.name(&f.Name)
	c.text(&f.Version, MaxVersion)
}

// Heartbeat is the periodic liveness frame of the failure detector (B1).
type Heartbeat struct {
	Counter uint64
	SentNS  uint64 // the sender's monotonic clock
	EchoNS  uint64 // SentNS of the last heartbeat the sender had from the receiver; 0: none
	HeldNS  uint64 // time between receiving that heartbeat and sending this one
	// HearsChanged is set if Hears, the members that the sender can reach, replaces the previous list.
	HearsChanged bool
	Hears        []ordering.DeviceKey
	DiskOK       bool
	Draining     bool
	Clock        int64 // the sender's Unix time in milliseconds; 0 if absent
	Twin         bool  // another program runs with the receiver's identity
	Calm         bool  // the sender accepts infrequent heartbeats
	Ask          bool  // requests an immediate heartbeat in reply
	Idle         bool  // no recent traffic; the sender accepts one heartbeat a second
	OnDemand     bool  // the sender detects failures on demand, so an unused link may rest
}

func (f *Heartbeat) fields(c *coder) {
	c.u64(&f.Counter)
	c.u64(&f.SentNS)
	c.u64(&f.EchoNS)
	c.u64(&f.HeldNS)
	c.flag(&f.DiskOK)
	c.flag(&f.Draining)
	c.flag(&f.HearsChanged)
	if f.HearsChanged {
		list(c, &f.Hears, MaxHears, ordering.DeviceSize, func(d *ordering.DeviceKey) { c.fixed(d[:]) })
	}
	if c.out != nil || len(c.in.B) >= 8 { // older versions omit this field or send zero padding
		c.time(&f.Clock)
	}
	if c.out != nil || len(c.in.B) > 0 {
		c.flag(&f.Twin)
	}
	if c.out != nil || len(c.in.B) >= 3 {
		c.flag(new(bool)) // obsolete Calm flag of older versions, with other timeouts
		c.flag(&f.Calm)
		c.flag(&f.Ask)
	}
	if c.out != nil || len(c.in.B) > 0 {
		c.flag(&f.Idle)
	}
	if c.out != nil || len(c.in.B) > 0 {
		c.flag(&f.OnDemand)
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
	Name    string // as in Hello; may be empty
	Version string
}

func (f *Rooms) fields(c *coder) {
	list(c, &f.IDs, MaxRooms, ordering.HashSize, func(r *ordering.RoomID) { c.fixed(r[:]) })
	if c.out != nil || len(c.in.B) > 0 { // older versions omit these fields
		c.text(&f.Name, ordering.MaxName)
		c.text(&f.Version, MaxVersion)
	}
}

// Room carries a message between two replicas of a room. The room ID of a Relay is not encoded separately. A
// decoded Relay has distinct From and To, at most ordering.MaxHops left, and data that decodes as a signal.
// The receiver must verify that From signed it.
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
	Proof  [64]byte        // Ed25519 signature by the invite key, bound to the member asked
	Person string          // the joining person's name; may be empty
	// Declined is set by an administrator to inform the others that it refused the joiner.
	Declined bool
	// Look is set by a previously refused joiner that only checks whether it has been admitted since.
	Look bool
	// Waits says that the joiner keeps asking after its invite has expired, once a reply has had the flag Kept.
	Waits bool
	// Withdrawn is set together with Look by a joiner whose user has cancelled the request.
	Withdrawn bool
	// Ended is the hash of the entry that last admitted the joiner before it left and deleted the room, or zero.
	Ended ordering.Hash
	// Copy says that the joiner's data directory is a copy or a restored backup, so another computer may have its keys.
	Copy bool
}

func (f *JoinRequest) fields(c *coder) {
	c.fixed(f.Room[:])
	c.fixed(f.Invite[:])
	c.origin(&f.Origin)
	c.name(&f.Name)
	c.time(&f.TimeMS)
	c.fixed(f.Proof[:])
	if c.out != nil || len(c.in.B) > 0 { // older versions omit this field
		c.text(&f.Person, ordering.MaxName)
	}
	if c.out != nil || len(c.in.B) > 0 { // likewise
		c.flag(&f.Declined)
	}
	if c.out != nil || len(c.in.B) > 0 { // likewise
		c.flag(&f.Look)
	}
	if c.out != nil || len(c.in.B) > 0 { // likewise
		c.flag(&f.Waits)
		c.flag(&f.Withdrawn)
	}
	if c.out != nil || len(c.in.B) > 0 { // likewise
		c.fixed(f.Ended[:])
	}
	if c.out != nil || len(c.in.B) > 0 { // likewise
		c.flag(&f.Copy)
	}
}

// Why a JoinRequest is refused.
const (
	RefusedExpired       = "expired"
	RefusedRevoked       = "revoked"
	RefusedUsedUp        = "used-up"
	RefusedUnknownInvite = "unknown-invite"
	RefusedRemoved       = "removed"       // the joiner was removed and needs a newer invite from the creator
	RefusedNeedsCreator  = "needs-creator" // an administrator must admit the joiner
	RefusedDeclined      = "declined"      // an administrator refused the joiner
	RefusedGuestLimit    = "guest-limit"   // the member who is responsible for the joiner has too many guests
	RefusedUnlinked      = "unlinked"      // the joiner's owner has removed it, and is a member on another device
	RefusedFull          = "full"
	RefusedNotMember     = "not-member" // the node that was asked is not a member
	RefusedMerged        = "merged"     // a linked device has moved this private room's messages to another room
)

// JoinReply answers a JoinRequest. If Refused is set, only Admins, Away and Kept are sent with it.
type JoinReply struct {
	Refused string   // one of the Refused constants, or "": admitted
	Admins  []string // with RefusedNeedsCreator: the administrators' display names
	Away    bool     // the replying member cannot reach any administrator
	Kept    bool     // the request is stored: with RefusedNotMember by a mailbox, with RefusedNeedsCreator by a member
	Genesis ordering.Run
	Heads   ordering.Vector
	Keys    []ordering.RoomKey
	// Answered is the number of members that refused, if several were asked. It is not encoded.
	Answered int
}

func (f *JoinReply) fields(c *coder) {
	c.text(&f.Refused, MaxRefused)
	if f.Refused != "" {
		if c.out != nil || len(c.in.B) > 0 { // older versions omit these fields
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
type DirectRequest struct {
	Genesis     ordering.Run
	Established bool // a device of each person has the conversation already
	Accepted    bool // the person who was asked has accepted the request on some device

	Acceptance ordering.Run // has that person's "joined" line, or no entries
	// Backing has the requester's "joined" line from a device that did not create the room, or no entries. A mailbox sends it,
	// because the creating device may have been unlinked since.
	Backing ordering.Run
}

func (f *DirectRequest) fields(c *coder) {
	c.run(&f.Genesis)
	if c.out != nil || len(c.in.B) > 0 { // older versions omit this field
		c.flag(&f.Established)
	}
	if c.out != nil || len(c.in.B) > 0 {
		c.flag(&f.Accepted)
	}
	c.optionalRun(&f.Acceptance)
	c.optionalRun(&f.Backing)
}

// optionalRun codes a flag, and then the run if it has entries. Older versions omit both.
func (c *coder) optionalRun(run *ordering.Run) {
	isPresent := len(run.Entries) > 0
	if c.out != nil || len(c.in.B) > 0 {
		c.flag(&isPresent)
	}
	if isPresent {
		c.run(run)
	}
}

// DirectReply reports whether the device has stored the request. A refusal of a new request gives no reason.
type DirectReply struct {
	Taken bool
	Left  bool // the device's person has left the conversation, or has refused this very request
}

func (f *DirectReply) fields(c *coder) {
	c.flag(&f.Taken)
	if c.out != nil || len(c.in.B) > 0 { // older versions omit this field
		c.flag(&f.Left)
	}
}

// FetchRequest asks for a room's runs after each position in Wants, limited to the Newest entries unless that
// is 0. The reply is a sequence of FetchRun frames and a FetchEnd.
type FetchRequest struct {
	Room   ordering.RoomID
	Wants  []ordering.Want
	Newest int

	OtherChains bool // also asks for all of each chain that Wants does not name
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
	if c.out != nil || len(c.in.B) > 0 { // older versions omit this field
		c.flag(&f.OtherChains)
	}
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

// FileRequest asks a member for pieces of a file, or for their hashes if Count is 0. The reply is a
// FileHashes or the available FilePiece frames, followed by a FetchEnd.
type FileRequest struct {
	Room         ordering.RoomID
	File         ordering.Hash
	First, Count int
}

// IfWhole is a value of FileRequest.First. With Count 0, it requests the hashes only if
// the member has the complete file. A member that only carries the file sends its id instead (F1).
const IfWhole = 1

// NowWhole is a value of FileRequest.First. With Count 0, it announces that the sender now has the complete file (F2),
// or has evicted it (F4).
const NowWhole = 2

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

// FinalsRequest asks for a room's final order after an index. The reply is a sequence of FinalsPage frames,
// the last with More unset.
type FinalsRequest struct {
	Room  ordering.RoomID
	After uint64
}

func (f *FinalsRequest) fields(c *coder) {
	c.fixed(f.Room[:])
	c.u64(&f.After)
	c.in.Check(f.After+1 > 0)
}

// FinalsPage is a part of the final order. Only the last page may have an empty List.
type FinalsPage struct {
	First uint64            // index of List[0]; at least 1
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
	overflows := f.First+uint64(len(f.List)) < f.First
	makesProgress := len(f.List) > 0 || !f.More
	c.in.Check(f.First > 0 && !overflows && makesProgress)
	for left := f.List; len(left) > 0; { // the sources are run-length encoded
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
		c.in.Check(n > 0)
		if c.in.Err != nil {
			return
		}
		for i := 0; c.out == nil && i < n; i++ {
			left[i].Source = source
		}
		left = left[n:]
	}
}

// alike returns how many leading entries have the same source, and that source.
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

// NearbyReply lists the rooms that a node offers, at most MaxOffers.
type NearbyReply struct {
	By     string // name of the offering person; may be empty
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
	Secret string   // secret of an attach link
	Person [32]byte // seed of the user's signing key; zero if the client has none yet
}

func (f *AttachRequest) fields(c *coder) {
	c.text(&f.Secret, MaxSecret)
	c.fixed(f.Person[:])
}

// Why an AttachRequest is refused.
const (
	RefusedLink = "link" // the secret is unknown or no longer valid
	RefusedBusy = "busy" // a retry may succeed
)

// AttachReply answers an AttachRequest. If Refused is "", the API follows on the stream.
type AttachReply struct {
	Refused string
	Person  [32]byte // the request's seed or, if that was zero, the node's seed for the user
}

func (f *AttachReply) fields(c *coder) {
	c.text(&f.Refused, MaxRefused)
	c.fixed(f.Person[:])
}

// frames holds a constructor for each frame kind. The kind is a frame's first byte, and numbers are never
// reused. Kinds below 32 belong to the long-lived stream.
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

// kinds maps the result of typeOf to a frame kind.
var kinds = func() map[reflect.Type]uint8 {
	m := map[reflect.Type]uint8{}
	for kind, empty := range frames {
		if empty != nil {
			m[typeOf(empty())] = uint8(kind)
		}
	}
	return m
}()

// typeOf returns the type that determines a frame's kind. For a Room it is the message's type, with all
// signals counting as one.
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
