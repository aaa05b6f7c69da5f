package control

import (
	"cmp"
	"crypto/ed25519"
	"slices"

	"tertulia/ordering"
)

// VoterCertificate is a certificate, signed by the leader By, stating that it added the origin Seat to the Raft
// configuration (P9).
type VoterCertificate struct {
	Seat, By ordering.Origin
	Index    uint64 // index of the record that added Seat
	Sig      [ed25519.SignatureSize]byte
}

// Limits on voter certificates.
const (
	maxCertificates = 256 // certificates in a Conf; the newest are kept
	maxProof        = 64  // length of a certificate chain back to the creator
)

const certificateDomain = "tertulia seat warrant v1\x00"

func (w *VoterCertificate) message(room ordering.RoomID) []byte {
	e := ordering.Encoder{B: []byte(certificateDomain)}
	e.Raw(room[:])
	e.Origin(w.Seat)
	e.U64(w.Index)
	return e.B
}

func (w *VoterCertificate) valid(room ordering.RoomID) bool {
	return ed25519.Verify(w.By.Device[:], w.message(room), w.Sig[:])
}

// sign adds a certificate for each new learner in c, which must be the next record proposed.
func (l *Log) sign(c *Change) {
	if l.cfg.Key == nil {
		return
	}
	for _, o := range c.Learn {
		c.Warrants = append(c.Warrants, l.issueCertificate(o, l.store.last()+l.proposed+1))
	}
}

// issueCertificate returns a signed certificate stating that the record at index gives o a seat.
func (l *Log) issueCertificate(o ordering.Origin, index uint64) VoterCertificate {
	w := VoterCertificate{Seat: o, By: l.cfg.Self, Index: index}
	copy(w.Sig[:], ed25519.Sign(l.cfg.Key, w.message(l.cfg.Room)))
	return w
}

// selfSigned reports whether the certificate is self-signed, which marks a recovery (P11).
func (w *VoterCertificate) selfSigned() bool { return w.Seat == w.By }

// chain returns the certificate chain for o's seat: o's certificate, then its signer's, and so on. The
// indexes strictly decrease, so the loop terminates.
func chain(all []VoterCertificate, o ordering.Origin) (links []VoterCertificate) {
	for before := uint64(maxIndex); ; {
		newest := VoterCertificate{}
		for _, w := range all {
			if w.Seat == o && w.Index < before && w.Index > newest.Index {
				newest = w
			}
		}
		if newest.Index == 0 {
			return links
		}
		links = append(links, newest)
		if newest.selfSigned() {
			return links
		}
		o, before = newest.By, newest.Index
	}
}

// withCertificates returns c with the given certificates added, and with those that no seat's chain needs
// removed.
func (c Conf) withCertificates(added []VoterCertificate) Conf {
	all := slices.Concat(c.Warrants, added)
	c.Warrants = slices.DeleteFunc(slices.Clone(all), func(w VoterCertificate) bool { return !w.selfSigned() }) // always keep recoveries; see [Log.latestRecovery]
	for _, o := range slices.Concat(c.Voters, c.Outgoing, c.Learners) {
		for _, w := range chain(all, o) {
			if !slices.Contains(c.Warrants, w) {
				c.Warrants = append(c.Warrants, w)
			}
		}
	}
	slices.SortFunc(c.Warrants, func(a, b VoterCertificate) int {
		return cmp.Or(cmp.Compare(b.Index, a.Index), a.Seat.Compare(b.Seat))
	})
	c.Warrants = c.Warrants[:min(len(c.Warrants), maxCertificates)]
	return c
}

func encodeCertificates(e *ordering.Encoder, list []VoterCertificate) {
	e.U16(uint16(len(list)))
	for _, w := range list {
		e.Origin(w.Seat)
		e.Origin(w.By)
		e.U64(w.Index)
		e.Raw(w.Sig[:])
	}
}

func decodeCertificates(d *ordering.Decoder, most int) (list []VoterCertificate) {
	for range d.Count(0, most) {
		w := VoterCertificate{Seat: d.Origin(), By: d.Origin(), Index: d.U64()}
		d.Fill(w.Sig[:])
		list = append(list, w)
	}
	return list
}

// Proof returns the encoded certificate chain that proves this replica's seat to peers, or "" if there is
// none.
func (l *Log) Proof() string { return l.proof }

// rebuildProof rebuilds l.proof after a configuration change.
func (l *Log) rebuildProof() {
	links := chain(l.conf.Warrants, l.cfg.Self)
	l.proof = ""
	if l.conf.Seats(l.cfg.Self) && len(links) > 0 && len(links) <= maxProof {
		var e ordering.Encoder
		encodeCertificates(&e, links)
		l.proof = string(e.B)
	}
}

// Learn verifies and records o's certificate chain, as returned by Proof. The chain is trusted only until the
// local log reaches the record that granted the seat.
func (l *Log) Learn(o ordering.Origin, proof string) {
	if proof == "" || l.provenSeats[o.Device].proof == proof || len(l.provenSeats) >= ordering.MaxMembers {
		return
	}
	d := ordering.Decoder{B: []byte(proof)}
	links := decodeCertificates(&d, maxProof)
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
	root := links[len(links)-1]
	signerIsKnown := seat == l.cfg.Creator || l.conf.Seats(seat)
	rootIsTrusted := signerIsKnown || root.selfSigned() && l.mayRecover(seat.Device)
	if !rootIsTrusted {
		return
	}
	for _, w := range slices.Backward(links) { // start at the root, so a forged chain costs one signature check
		if !w.valid(l.cfg.Room) {
			return
		}
	}
	l.provenSeats[o.Device] = provenSeat{links[0].Index, proof, root}
}

// provenSeat is a seat that a peer has proved by certificate but that is not yet in the local log.
type provenSeat struct {
	index uint64
	proof string
	root  VoterCertificate // oldest certificate in the chain
}

// MayHaveSeat reports whether a device is a voter or learner, according to the local log or to a certificate
// that is newer than the log.
func (l *Log) MayHaveSeat(d ordering.DeviceKey) bool {
	for _, o := range l.seats.seated {
		if o.Device == d {
			return true
		}
	}
	s := l.provenSeats[d]
	return s.index > l.applied && !l.superseded(s.root)
}
