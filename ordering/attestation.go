package ordering

import (
	"bytes"
	"crypto/ed25519"
)

// MaxAttestedSnapshot is the largest Attestation.Snapshot, in bytes. It leaves room in a signal for the other fields.
const MaxAttestedSnapshot = MaxRaft - maxSeat

// Attestation is a signed statement of what is final at one replica. Members (P15) and mailboxes (M14) store it,
// and forward it to members that cannot reach the replica. The signature lets such a member rely on the contents without
// trusting the sender.
type Attestation struct {
	From       Origin
	FinalIndex uint64 // the length of the signer's final list
	Seat       string // the signer's voter certificates, as in [ReplicaStatus]
	// Snapshot is a control log snapshot, opaque outside package control. It is empty if the signer has no
	// seat.
	Snapshot []byte
	Ack      *Ack // nil unless the signer is in the view of a Lamport epoch
	Sig      [ed25519.SignatureSize]byte
}

func (*Attestation) message()           {}
func (*Attestation) signal() signalKind { return signalAttestation }

const attestationDomain = "tertulia attestation v1\x00"

// Sign sets the signature. The key is that of a.From.Device.
func (a *Attestation) Sign(key ed25519.PrivateKey, room RoomID) {
	copy(a.Sig[:], ed25519.Sign(key, a.signedBytes(room)))
}

// Verify reports whether a.From has signed the attestation for this room.
func (a *Attestation) Verify(room RoomID) bool {
	return ed25519.Verify(a.From.Device[:], a.signedBytes(room), a.Sig[:])
}

func (a *Attestation) signedBytes(room RoomID) []byte {
	e := Encoder{B: []byte(attestationDomain)}
	e.Raw(room[:])
	e.attestation(a)
	return e.B
}

// attestation encodes the signed fields. It includes only those Ack fields that remain true however late they
// are delivered.
func (e *Encoder) attestation(a *Attestation) {
	e.Origin(a.From)
	e.U64(a.FinalIndex)
	e.Str(a.Seat)
	e.Bytes(a.Snapshot)
	e.Flag(a.Ack != nil)
	if a.Ack != nil {
		e.U64(a.Ack.Epoch)
		e.U64(a.Ack.Clock)
		e.tips(a.Ack.Have)
	}
}

// attestation reads the signed fields and the signature.
func (d *Decoder) attestation() *Attestation {
	a := &Attestation{
		From:       d.Origin(),
		FinalIndex: d.U64(),
		Seat:       d.Str(maxSeat),
		Snapshot:   bytes.Clone(d.Bytes(MaxAttestedSnapshot)),
	}
	if d.Flag() {
		a.Ack = &Ack{Instance: a.From.Instance, Epoch: d.U64(), Clock: d.U64(), Have: d.tips()}
	}
	d.Fill(a.Sig[:])
	return a
}
