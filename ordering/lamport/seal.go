package lamport

import (
	"errors"
	"slices"

	"tertulia/ordering"
)

// Seal records what a replica had on disk when it froze an epoch for a view change (L9). The replica must
// acknowledge nothing further in that epoch, so a Seal is persisted before it is sent.
type Seal struct {
	Epoch uint64
	Have  []ordering.Tip // tip of each view member's chain
	Clock uint64
}

// SealNow seals the open epoch, if it is not sealed yet, and returns the seal. It also works on a replica
// outside the view.
func (q *Queue) SealNow() *Seal {
	if q.seal == nil {
		q.seal = &Seal{Epoch: q.epoch, Have: q.Tips(q.have), Clock: q.clock}
	}
	return q.seal
}

// SealedHere reports whether this replica has sealed the open epoch.
func (q *Queue) SealedHere() bool { return q.seal != nil }

// Sealed reports whether this replica or a voter in the view is known to be sealed (L9).
func (q *Queue) Sealed(voters []ordering.Origin) bool {
	if q.seal != nil {
		return true
	}
	for _, o := range q.view {
		a, ok := q.acks[o]
		sealed := ok && a.Epoch == q.epoch && a.Sealed
		if sealed && (slices.Contains(voters, o) || q.cfg.mutantBelieveSeal()) {
			return true
		}
	}
	return false
}

// Encode returns the seal as it is stored.
func (s *Seal) Encode() []byte {
	var e ordering.Encoder
	e.U64(s.Epoch)
	e.U64(s.Clock)
	for _, t := range s.Have {
		e.U64(t.Seq)
		e.Raw(t.Hash[:])
	}
	return e.B
}

var errSeal = errors.New("lamport: the seal on disk is damaged")

// DecodeSeal decodes the output of Encode. It returns nil for empty input.
func DecodeSeal(b []byte) (*Seal, error) {
	if len(b) == 0 {
		return nil, nil
	}
	if len(b) < 16 || len(b)%16 != 0 || len(b) > 16*(1+ordering.MaxView) {
		return nil, errSeal
	}
	d := ordering.Decoder{B: b}
	s := &Seal{Epoch: d.U64(), Clock: d.U64()}
	for len(d.B) > 0 {
		t := ordering.Tip{Seq: d.U64()}
		copy(t.Hash[:], d.Raw(len(t.Hash)))
		s.Have = append(s.Have, t)
	}
	return s, nil
}
