package ordering

import (
	"crypto/ed25519"
)

// Limits of signals.
const (
	MaxRaft   = 300 << 10       // bytes of a Raft message
	MaxSignal = MaxRaft + 8<<10 // bytes of an encoded signal
	MaxHops   = 4               // hop limit of a Relay
	maxSeat   = 16 << 10        // bytes of ReplicaStatus.Seat
)

// legacyClaimsSize is the size in bytes of an obsolete part of [ReplicaStatus], in which older versions sent unsigned
// claims about the receiver's state. Its last byte counts the 8-byte values that follow.
const legacyClaimsSize = 34

// Signal is a control message of the ordering protocol: a pointer to a [Raft], [Bully], [ReplicaStatus], [Ack],
// [SealAsk], [SealOK], [CutWant], [CutHave], [Votes] or [Attestation]. A lost signal is resent or superseded.
type Signal interface {
	Message
	signal() signalKind
}

type signalKind uint8

const (
	signalRaft    signalKind = 1
	signalBully   signalKind = 2
	signalStatus  signalKind = 3
	signalAck     signalKind = 4
	signalSeal    signalKind = 5
	signalSealOK  signalKind = 6
	signalCutWant signalKind = 7
	signalCutHave signalKind = 8
	signalVotes   signalKind = 9

	signalAttestation signalKind = 10
)

// Raft carries a control log message, which is opaque outside package control.
type Raft struct {
	Data   []byte
	Pledge *SignedHardState   // the sender's signed hard state; nil if there is no new one
	Votes  []*SignedHardState // the votes that elected the sender; sent once to each peer
}

// BullyKind is the kind of a Bully message.
type BullyKind uint8

// The kinds.
const (
	Election    BullyKind = 1 // sent to higher-ranking voters to start an election (B4)
	OK          BullyKind = 2 // reply from an eligible higher-ranking voter (B5)
	Alive       BullyKind = 3 // reply: the sender can reach Leader, which leads in Term (B5)
	Coordinator BullyKind = 4 // the sender is the leader of Term (B7)
	Probe       BullyKind = 5 // sent to lower-ranking voters instead of Election (B4)
)

// Bully is a message of an election. Term, LastTerm and LastIndex are those of the
// sender's control log.
type Bully struct {
	Kind      BullyKind
	Term      uint64
	LastTerm  uint64
	LastIndex uint64
	Leader    Origin // set for Alive and Coordinator
}

// ReplicaStatus reports a replica's state and progress. It is sent when two replicas connect, when it changes, and
// in reply to a Probe.
type ReplicaStatus struct {
	Origin   Origin // the sender
	Priority int32  // the sender's election priority
	Leader   Origin // the sender's current leader, or zero

	Term      uint64 // the sender's Raft term
	Commit    uint64
	LastTerm  uint64
	LastIndex uint64
	Applied   uint64 // index of the last record applied to the final list

	Epoch      uint64
	FinalIndex uint64
	OrderHash  Hash   // hash of the final order up to FinalIndex
	CheckIndex uint64 // the highest multiple of 256 up to FinalIndex; or else the receiver's final index if the orders differ there
	CheckHash  Hash   // hash of the final order up to CheckIndex
	Clock      uint64 // highest Lamport timestamp on the sender's disk
	Diverged   bool   // the sender froze its final list because it differs from its peers'
	Ask        bool   // requests the receiver's status in reply
	Seat       string // the sender's voter certificates, encoded by package control (P9)

	// Seen is the sender's record of the receiver's progress. The receiver uses it to detect a disk rollback
	// (docs/protocol/entries.md#set-back).
	Seen   Seen
	Pledge *SignedHardState // the sender's signed hard state

	Bundles bool // the sender reads Ack.Others, and fills it in when it leads a large room (L12)

	// Carries is set if the sender takes attestations from members (P15). Attested is then the highest final index that
	// it can prove to others.
	Carries  bool
	Attested uint64
	// Former is set if the sender knows that it has left or was removed (B13). It is sent only together with Carries.
	Former bool
}

// Seen is a replica's last known progress, as persisted by one of its peers.
type Seen struct {
	Origin Origin
	Seq    uint64           // last known seq of Origin's chain
	Hash   Hash             // hash of the entry at Seq
	Pledge *SignedHardState // newest signed hard state received from Origin, or nil
}

// Tip is the end of a chain: a seq and the first bytes of the entry's hash. An empty
// chain has seq 0.
type Tip struct {
	Seq  uint64
	Hash [8]byte
}

// TipOf returns the tip for an entry.
func TipOf(seq uint64, h Hash) Tip {
	t := Tip{Seq: seq}
	copy(t.Hash[:], h[:])
	return t
}

// Ack acknowledges entries in a Lamport epoch. It guarantees that the sender has persisted everything up to
// Have, and that its future entries will have timestamps above Clock (L3, L4).
type Ack struct {
	Instance Instance // the sender's instance
	Epoch    uint64
	Clock    uint64
	Have     []Tip  // tip of each view member's chain, in view order
	Sealed   bool   // the sender has frozen its Acks for this epoch (L9)
	Ask      bool   // requests the receiver's Ack in reply
	Late     uint16 // bitmask of the view members that block finality at the sender (L10)
	Pledge   *SignedHardState
	Others   []ForwardedAck // the Acks of the other view members, which the leader of a large room passes on (L12)
}

// ForwardedAck is what another member of the view has acknowledged in the epoch of the enclosing [Ack].
type ForwardedAck struct {
	From  Origin
	Clock uint64
	Have  []Tip
}

// SealAsk asks a replica to seal an epoch, that is, to acknowledge no further entries in it (L9, step 1).
type SealAsk struct {
	Epoch, Term uint64
}

// SealOK answers a SealAsk with the chain tips at which the sender froze its Acks.
type SealOK struct {
	Instance    Instance // the sender's instance
	Epoch, Term uint64
	Have        []Tip
	Pledge      *SignedHardState
}

// CutWant asks whether a voter has persisted all entries up to Cut, the tips at which the epoch will end (L9,
// step 3).
type CutWant struct {
	Epoch, Term uint64
	Cut         []Tip
}

// CutHave answers a CutWant with the ends of the view's chains on the sender's disk.
type CutHave struct {
	Instance    Instance // the sender's instance
	Epoch, Term uint64
	Have        []Tip
	Pledge      *SignedHardState
}

// Votes proves that a replica voted twice. It holds two of the replica's signed hard states with different
// votes in the same term.
type Votes struct {
	Pledges []*SignedHardState
}

const maxVotes = 16 // signed hard states per message

// Relay wraps a signed signal so that other members can forward it to a peer that is not directly reachable
// (B12).
type Relay struct {
	Room     RoomID
	From, To DeviceKey
	Nonce    uint64 // unique among the sender's Relays
	Hops     uint8  // remaining hops; not signed
	Data     []byte // an encoded Signal
	Sig      [ed25519.SignatureSize]byte
}

func (*Raft) message()          {}
func (*Bully) message()         {}
func (*ReplicaStatus) message() {}
func (*Relay) message()         {}
func (*Ack) message()           {}
func (*SealAsk) message()       {}
func (*SealOK) message()        {}
func (*CutWant) message()       {}
func (*CutHave) message()       {}
func (*Votes) message()         {}

func (*Raft) signal() signalKind          { return signalRaft }
func (*Bully) signal() signalKind         { return signalBully }
func (*ReplicaStatus) signal() signalKind { return signalStatus }
func (*Ack) signal() signalKind           { return signalAck }
func (*SealAsk) signal() signalKind       { return signalSeal }
func (*SealOK) signal() signalKind        { return signalSealOK }
func (*CutWant) signal() signalKind       { return signalCutWant }
func (*CutHave) signal() signalKind       { return signalCutHave }
func (*Votes) signal() signalKind         { return signalVotes }

// EncodeSignal returns the encoding of a signal.
func EncodeSignal(s Signal) []byte {
	var e Encoder
	e.U8(uint8(s.signal()))
	switch s := s.(type) {
	case *Raft:
		e.Bytes(s.Data)
		e.signedHardState(s.Pledge)
		e.votes(s.Votes)
	case *Bully:
		e.U8(uint8(s.Kind))
		e.U64(s.Term)
		e.U64(s.LastTerm)
		e.U64(s.LastIndex)
		e.Origin(s.Leader)
	case *ReplicaStatus:
		e.Origin(s.Origin)
		e.U32(uint32(s.Priority))
		e.Origin(s.Leader)
		for _, n := range []uint64{s.Term, s.Commit, s.LastTerm, s.LastIndex, s.Applied, s.Epoch, s.FinalIndex} {
			e.U64(n)
		}
		e.Raw(s.OrderHash[:])
		e.U64(s.CheckIndex)
		e.Raw(s.CheckHash[:])
		e.U64(s.Clock)
		e.Flag(s.Diverged)
		e.Flag(s.Ask)
		e.Origin(s.Seen.Origin)
		e.U64(s.Seen.Seq)
		e.Raw(s.Seen.Hash[:])
		e.Raw(make([]byte, legacyClaimsSize))
		e.Str(s.Seat)
		e.signedHardState(s.Seen.Pledge)
		e.signedHardState(s.Pledge)
		e.Flag(s.Bundles)
		if s.Carries {
			e.U64(s.Attested)
		}
		if s.Carries && s.Former {
			e.Flag(true)
		}
	case *Ack:
		e.Raw(s.Instance[:])
		e.U64(s.Epoch)
		e.U64(s.Clock)
		e.tips(s.Have)
		e.Flag(s.Sealed)
		e.Flag(s.Ask)
		e.U16(s.Late)
		e.signedHardState(s.Pledge)
		e.forwardedAcks(s.Others)
	case *SealAsk:
		e.U64(s.Epoch)
		e.U64(s.Term)
	case *SealOK:
		e.Raw(s.Instance[:])
		e.U64(s.Epoch)
		e.U64(s.Term)
		e.tips(s.Have)
		e.signedHardState(s.Pledge)
	case *CutWant:
		e.U64(s.Epoch)
		e.U64(s.Term)
		e.tips(s.Cut)
	case *CutHave:
		e.Raw(s.Instance[:])
		e.U64(s.Epoch)
		e.U64(s.Term)
		e.tips(s.Have)
		e.signedHardState(s.Pledge)
	case *Votes:
		e.votes(s.Pledges)
	case *Attestation:
		e.attestation(s)
		e.Raw(s.Sig[:])
	}
	return e.B
}

func (e *Encoder) votes(list []*SignedHardState) {
	e.U8(uint8(len(list)))
	for _, p := range list {
		e.signedHardState(p)
	}
}

// votes decodes an optional list of signed votes, which older versions do not send.
func (d *Decoder) votes() (list []*SignedHardState) {
	if len(d.B) == 0 {
		return nil
	}
	n := int(d.U8())
	for d.Check(n <= maxVotes); d.Err == nil && len(list) < n; {
		p := d.signedHardState()
		d.Check(p != nil)
		list = append(list, p)
	}
	return list
}

func (e *Encoder) forwardedAcks(list []ForwardedAck) {
	e.U8(uint8(len(list)))
	for _, a := range list {
		e.Origin(a.From)
		e.U64(a.Clock)
		e.tips(a.Have)
	}
}

// forwardedAcks decodes an optional list of Acks, which older versions do not send.
func (d *Decoder) forwardedAcks() (list []ForwardedAck) {
	if len(d.B) == 0 {
		return nil
	}
	n := int(d.U8())
	d.Check(n < MaxView)
	for d.Err == nil && len(list) < n {
		list = append(list, ForwardedAck{From: d.Origin(), Clock: d.U64(), Have: d.tips()})
	}
	return list
}

func (e *Encoder) tips(tips []Tip) {
	e.U8(uint8(len(tips)))
	for _, t := range tips {
		e.U64(t.Seq)
		e.Raw(t.Hash[:])
	}
}

func (d *Decoder) tips() []Tip {
	n := int(d.U8())
	d.Check(n > 0 && n <= MaxView)
	if d.Err != nil {
		return nil
	}
	tips := make([]Tip, n)
	for i := range tips {
		tips[i].Seq = d.U64()
		copy(tips[i].Hash[:], d.Raw(len(tips[i].Hash)))
	}
	return tips
}

// DecodeSignal reads what EncodeSignal returns. It does not check the data of a Raft.
// It ignores bytes after the known fields, so that later versions can add fields.
func DecodeSignal(b []byte) (Signal, error) {
	if len(b) > MaxSignal {
		return nil, ErrOversize
	}
	d := Decoder{B: b}
	var s Signal
	switch signalKind(d.U8()) {
	case signalRaft:
		s = &Raft{Data: d.Bytes(MaxRaft), Pledge: d.signedHardState(), Votes: d.votes()}
	case signalBully:
		m := &Bully{Kind: BullyKind(d.U8()), Term: d.U64(), LastTerm: d.U64(), LastIndex: d.U64(), Leader: d.Origin()}
		d.Check(m.Kind >= Election && m.Kind <= Probe)
		s = m
	case signalStatus:
		s = d.replicaStatus()
	case signalAck:
		s = &Ack{
			Instance: d.Instance(),
			Epoch:    d.U64(),
			Clock:    d.U64(),
			Have:     d.tips(),
			Sealed:   d.Flag(),
			Ask:      d.Flag(),
			Late:     d.U16(),
			Pledge:   d.signedHardState(),
			Others:   d.forwardedAcks(),
		}
	case signalSeal:
		s = &SealAsk{Epoch: d.U64(), Term: d.U64()}
	case signalSealOK:
		s = &SealOK{Instance: d.Instance(), Epoch: d.U64(), Term: d.U64(), Have: d.tips(), Pledge: d.signedHardState()}
	case signalCutWant:
		s = &CutWant{Epoch: d.U64(), Term: d.U64(), Cut: d.tips()}
	case signalCutHave:
		s = &CutHave{Instance: d.Instance(), Epoch: d.U64(), Term: d.U64(), Have: d.tips(), Pledge: d.signedHardState()}
	case signalVotes:
		d.Check(len(d.B) > 0)
		s = &Votes{Pledges: d.votes()}
	case signalAttestation:
		s = d.attestation()
	default:
		d.Fail(ErrUnknown)
	}
	if d.Err != nil {
		return nil, d.Err
	}
	return s, nil
}

// replicaStatus decodes the fields of a status signal.
func (d *Decoder) replicaStatus() *ReplicaStatus {
	m := &ReplicaStatus{Origin: d.Origin(), Priority: int32(d.U32()), Leader: d.Origin()}
	m.Term = d.U64()
	m.Commit = d.U64()
	m.LastTerm = d.U64()
	m.LastIndex = d.U64()
	m.Applied = d.U64()
	m.Epoch = d.U64()
	m.FinalIndex = d.U64()
	m.OrderHash = d.Hash()
	m.CheckIndex = d.U64()
	m.CheckHash = d.Hash()
	m.Clock = d.U64()
	m.Diverged = d.Flag()
	m.Ask = d.Flag()
	m.Seen = Seen{Origin: d.Origin(), Seq: d.U64(), Hash: d.Hash()}
	// Skip the claims of older versions: a fixed part, and a counted list of 8-byte numbers.
	d.Raw(legacyClaimsSize - 1)
	d.Raw(8 * int(d.U8()))
	m.Seat = d.Str(maxSeat)
	m.Seen.Pledge = d.signedHardState()
	m.Pledge = d.signedHardState()
	m.Bundles = len(d.B) > 0 && d.Flag()
	m.Carries = len(d.B) >= 8
	if m.Carries {
		m.Attested = d.U64()
		m.Former = len(d.B) > 0 && d.Flag()
	}
	return m
}

const relayDomain = "tertulia relay v1\x00"

// SignRelay returns a signed Relay with a signal.
func SignRelay(key ed25519.PrivateKey, room RoomID, to DeviceKey, nonce uint64, s Signal) *Relay {
	r := &Relay{Room: room, To: to, Nonce: nonce, Hops: MaxHops, Data: EncodeSignal(s)}
	copy(r.From[:], key.Public().(ed25519.PublicKey))
	copy(r.Sig[:], ed25519.Sign(key, relayMessage(r)))
	return r
}

// Verify reports whether the signature of From is valid.
func (r *Relay) Verify() bool { return ed25519.Verify(r.From[:], relayMessage(r), r.Sig[:]) }

func relayMessage(r *Relay) []byte {
	e := Encoder{B: []byte(relayDomain)}
	e.Raw(r.Room[:])
	e.Raw(r.From[:])
	e.Raw(r.To[:])
	e.U64(r.Nonce)
	e.Bytes(r.Data)
	return e.B
}
