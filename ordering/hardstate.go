package ordering

import "crypto/ed25519"

// SignedHardState is a signed summary of a replica's durable state: its Raft term, vote and log position, and its
// acknowledgements. Peers store the newest one and send it back on reconnecting. A replica whose disk is
// behind its own signed state has proof that the disk was rolled back (docs/protocol/entries.md#set-back).
type SignedHardState struct {
	Origin Origin
	Term   uint64 // current Raft term
	Vote   uint64 // Raft id voted for in Term, or 0
	Match  uint64 // index of the last log record if it is from Term, else 0
	Epoch  uint64 // the open epoch

	// Sealed, Clock and Have are set only in a Lamport epoch.
	Sealed bool
	Clock  uint64          // highest Lamport timestamp on disk
	Have   [MaxView]uint64 // last stored seq of each view member's chain, in view order

	Sig [ed25519.SignatureSize]byte
}

const hardStateDomain = "tertulia pledge v1\x00"

// Sign signs the pledge with the key of its origin's device.
func (p *SignedHardState) Sign(key ed25519.PrivateKey, room RoomID) {
	copy(p.Sig[:], ed25519.Sign(key, p.message(room)))
}

// Verify reports whether the signature is valid.
func (p *SignedHardState) Verify(room RoomID) bool {
	return ed25519.Verify(p.Origin.Device[:], p.message(room), p.Sig[:])
}

func (p *SignedHardState) message(room RoomID) []byte {
	e := Encoder{B: []byte(hardStateDomain)}
	e.Raw(room[:])
	e.hardStateFields(p)
	return e.B
}

// Covers reports whether the state p includes every commitment in q. The state only advances, so a replica's
// newer state covers its older ones.
func (p *SignedHardState) Covers(q *SignedHardState) bool {
	lacksRecords := q.Match > p.Match
	lacksVote := q.Vote != 0 && q.Vote != p.Vote
	switch {
	case q.Term > p.Term:
		return false
	case q.Term == p.Term && (lacksRecords || lacksVote):
		return false
	case q.Epoch != p.Epoch:
		return q.Epoch < p.Epoch
	}
	for i, seq := range q.Have {
		if seq > p.Have[i] {
			return false
		}
	}
	return q.Clock <= p.Clock && (p.Sealed || !q.Sealed)
}

// EncodePledge returns the encoding of p. A nil p encodes as one byte.
func EncodePledge(p *SignedHardState) []byte {
	var e Encoder
	e.signedHardState(p)
	return e.B
}

// DecodePledge decodes the output of EncodePledge. It returns nil for empty input.
func DecodePledge(b []byte) (*SignedHardState, error) {
	d := Decoder{B: b}
	p := d.signedHardState()
	return p, d.End()
}

func (e *Encoder) signedHardState(p *SignedHardState) {
	e.Flag(p != nil)
	if p != nil {
		e.hardStateFields(p)
		e.Raw(p.Sig[:])
	}
}

func (e *Encoder) hardStateFields(p *SignedHardState) {
	e.Origin(p.Origin)
	for _, v := range []uint64{p.Term, p.Vote, p.Match, p.Epoch, p.Clock} {
		e.U64(v)
	}
	e.Flag(p.Sealed)
	n := MaxView
	for n > 0 && p.Have[n-1] == 0 {
		n--
	}
	e.U8(uint8(n))
	for _, seq := range p.Have[:n] {
		e.U64(seq)
	}
}

// signedHardState decodes an optional [SignedHardState], which older versions do not send.
func (d *Decoder) signedHardState() *SignedHardState {
	if len(d.B) == 0 || !d.Flag() {
		return nil
	}
	p := &SignedHardState{Origin: d.Origin()}
	for _, v := range []*uint64{&p.Term, &p.Vote, &p.Match, &p.Epoch, &p.Clock} {
		*v = d.U64()
	}
	p.Sealed = d.Flag()
	n := int(d.U8())
	d.Check(n <= MaxView)
	if d.Err != nil {
		return nil
	}
	for i := range n {
		p.Have[i] = d.U64()
	}
	d.Check(n == 0 || p.Have[n-1] != 0) // reject trailing zeros to keep the encoding canonical
	d.Fill(p.Sig[:])
	return p
}
