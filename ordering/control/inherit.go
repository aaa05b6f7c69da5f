package control

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"tertulia/ordering"
)

const bridgeDomain = "tertulia inheritance bridge v1\x00"

// Inherit makes this replica the only voter in place of predecessor, an earlier instance of the same device that has
// the only vote (P14). It works like [Log.Recover], but any device may call it, and other replicas do not give up their
// logs for it.
func (l *Log) Inherit(predecessor ordering.Origin, heard uint64, next *ordering.Epoch) bool {
	if predecessor.Device != l.cfg.Self.Device || !l.conf.VotesAlone(predecessor) {
		return false
	}
	// Two replicas that were restored from the same backup must not lead the same term.
	offset := uint64(binary.BigEndian.Uint16(l.cfg.Self.Instance[:]))
	certify := func(index uint64) []VoterCertificate { return l.inheritedCertificates(predecessor, index) }
	return l.seize(seizure{heard: heard, offset: offset, certify: certify, next: next})
}

// VotesAlone reports whether o is the only voter, and no change of voters is under way.
func (c Conf) VotesAlone(o ordering.Origin) bool {
	return !c.Joint() && slices.Equal(c.Voters, []ordering.Origin{o})
}

// inheritedCertificates returns a chain from the predecessor's seat to this replica's seat at index.
//
// The chain passes through a bridge key. A certificate's signature does not cover the signer's instance, so anybody
// could turn a certificate between two instances of one device into a self-signed one, which announces a recovery.
func (l *Log) inheritedCertificates(predecessor ordering.Origin, index uint64) []VoterCertificate {
	key, bridge := l.bridge()
	toBridge := l.issueCertificate(bridge, index-1)
	toBridge.By = predecessor
	toSelf := VoterCertificate{Seat: l.cfg.Self, By: bridge, Index: index}
	copy(toSelf.Sig[:], ed25519.Sign(key, toSelf.message(l.cfg.Room)))
	return []VoterCertificate{toBridge, toSelf}
}

// bridge returns this replica's bridge key, and the origin that stands for the key in certificates.
func (l *Log) bridge() (ed25519.PrivateKey, ordering.Origin) {
	seed := sha256.Sum256(slices.Concat([]byte(bridgeDomain), l.cfg.Key.Seed(), l.cfg.Room[:], l.cfg.Self.Instance[:]))
	key := ed25519.NewKeyFromSeed(seed[:])
	var origin ordering.Origin
	copy(origin.Device[:], key[ed25519.SeedSize:])
	return key, origin
}

// Inherited reports whether a current seat derives from a vote that this replica has inherited.
func (l *Log) Inherited() bool {
	_, bridge := l.bridge()
	return slices.ContainsFunc(l.conf.Warrants, func(w VoterCertificate) bool { return w.By == bridge })
}

// FollowsTakeover reports whether term is so far above earlier that an inheritance or a recovery must lie between them.
func FollowsTakeover(earlier, term uint64) bool { return term > earlier+recoverTerms/2 }

// ConflictsWith reports whether a peer must have committed another record than this log, given the peer's commit index
// and the term of its last record.
func (l *Log) ConflictsWith(commit, lastTerm uint64) bool {
	term, ok := l.store.termOf(min(commit, l.commitIndex()))
	return ok && term > lastTerm
}
