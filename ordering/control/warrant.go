package control

import (
	"cmp"
	"crypto/ed25519"
	"slices"

	"tertulia/ordering"
)

// Warrant says that a leader gave an origin a seat (P9). The leader's device has signed it.
type Warrant struct {
	Seat, By ordering.Origin
	Index    uint64 // of the record that gave the seat
	Sig      [ed25519.SignatureSize]byte
}

// Limits of warrants.
const (
	maxWarrants = 256 // that a Conf keeps, the newest ones
	maxProof    = 64  // from the seat of one origin back to the creator
)

const warrantDomain = "tertulia seat warrant v1\x00"

func (w *Warrant) message(room ordering.RoomID) []byte {
	e := ordering.Encoder{B: []byte(warrantDomain)}
	e.Raw(room[:])
	e.Origin(w.Seat)
	e.U64(w.Index)
	return e.B
}

func (w *Warrant) valid(room ordering.RoomID) bool {
	return ed25519.Verify(w.By.Device[:], w.message(room), w.Sig[:])
}

// sign adds a warrant for each new learner to a change that is the next record.
func (l *Log) sign(c *Change) {
	if l.cfg.Key == nil {
		return
	}
	for _, o := range c.Learn {
		c.Warrants = append(c.Warrants, l.warrant(o, l.store.last()+l.proposed+1))
	}
}

// warrant signs that this replica gives an origin a seat with the record at index.
func (l *Log) warrant(o ordering.Origin, index uint64) Warrant {
	w := Warrant{Seat: o, By: l.cfg.Self, Index: index}
	copy(w.Sig[:], ed25519.Sign(l.cfg.Key, w.message(l.cfg.Room)))
	return w
}

// selfGiven reports whether an origin gave itself the seat (P11).
func (w *Warrant) selfGiven() bool { return w.Seat == w.By }

// chain returns the warrants that show the seat of an origin: its own, that of the leader that
// signed it, and so on. Each is older than the one before it, so the chain ends.
func chain(all []Warrant, o ordering.Origin) (links []Warrant) {
	for before := uint64(maxIndex); ; {
		newest := Warrant{}
		for _, w := range all {
			if w.Seat == o && w.Index < before && w.Index > newest.Index {
				newest = w
			}
		}
		if newest.Index == 0 {
			return links
		}
		links = append(links, newest)
		if newest.selfGiven() {
			return links
		}
		o, before = newest.By, newest.Index
	}
}

// withWarrants returns the Conf with the warrants of a change, without those that no seat needs.
func (c Conf) withWarrants(added []Warrant) Conf {
	all := slices.Concat(c.Warrants, added)
	c.Warrants = slices.DeleteFunc(slices.Clone(all), func(w Warrant) bool { return !w.selfGiven() }) // see beganAnew
	for _, o := range slices.Concat(c.Voters, c.Outgoing, c.Learners) {
		for _, w := range chain(all, o) {
			if !slices.Contains(c.Warrants, w) {
				c.Warrants = append(c.Warrants, w)
			}
		}
	}
	slices.SortFunc(c.Warrants, func(a, b Warrant) int { return cmp.Or(cmp.Compare(b.Index, a.Index), a.Seat.Compare(b.Seat)) })
	c.Warrants = c.Warrants[:min(len(c.Warrants), maxWarrants)]
	return c
}

func encodeWarrants(e *ordering.Encoder, list []Warrant) {
	e.U16(uint16(len(list)))
	for _, w := range list {
		e.Origin(w.Seat)
		e.Origin(w.By)
		e.U64(w.Index)
		e.Raw(w.Sig[:])
	}
}

func decodeWarrants(d *ordering.Decoder, most int) (list []Warrant) {
	for range d.Count(0, most) {
		w := Warrant{Seat: d.Origin(), By: d.Origin(), Index: d.U64()}
		d.Fill(w.Sig[:])
		list = append(list, w)
	}
	return list
}

// Proof returns what shows other replicas the seat of this one; "" if nothing does.
func (l *Log) Proof() string { return l.proof }

// prove makes the proof anew after a change of seats.
func (l *Log) prove() {
	links := chain(l.conf.Warrants, l.cfg.Self)
	if l.proof = ""; l.conf.Seats(l.cfg.Self) && len(links) > 0 && len(links) <= maxProof {
		var e ordering.Encoder
		encodeWarrants(&e, links)
		l.proof = string(e.B)
	}
}

// Learn takes the proof of an origin. It counts until this log itself has the record that gave the
// seat.
func (l *Log) Learn(o ordering.Origin, proof string) {
	if proof == "" || l.shown[o.Device].proof == proof || len(l.shown) >= ordering.MaxMembers {
		return
	}
	d := ordering.Decoder{B: []byte(proof)}
	links := decodeWarrants(&d, maxProof)
	if d.End() != nil || len(links) == 0 {
		return
	}
	l.learnRecovery(links)
	if l.conf.Seats(o) || links[0].Index <= l.applied {
		return
	}
	seat, before := o, uint64(maxIndex)
	for _, w := range links {
		if w.Seat != seat || w.Index >= before {
			return
		}
		seat, before = w.By, w.Index
	}
	if root := links[len(links)-1]; seat != l.cfg.Creator && !l.conf.Seats(seat) && !(root.selfGiven() && l.mayRecover(seat.Device)) {
		return
	}
	for _, w := range slices.Backward(links) { // from the root, so that a forged proof costs one check
		if !w.valid(l.cfg.Room) {
			return
		}
	}
	l.shown[o.Device] = shown{links[0].Index, proof, links[len(links)-1]}
}

// shown is a seat that this log does not have yet.
type shown struct {
	index uint64
	proof string
	root  Warrant // the oldest of the proof
}

// MayHaveSeat reports whether a device has a seat: by this log or, if that is behind, by a proof.
func (l *Log) MayHaveSeat(d ordering.DeviceKey) bool {
	for _, o := range l.seats.seated {
		if o.Device == d {
			return true
		}
	}
	s := l.shown[d]
	return s.index > l.applied && !l.beaten(s.root)
}
