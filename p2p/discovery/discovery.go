// Package discovery finds the addresses of peers: in invites, in the records of an
// earlier run, in signed records that members pass on, on the local network (mDNS), and in
// a DHT of our own.
//
// It fills the host's address book and dials nobody.
package discovery

import (
	"errors"
	"fmt"
	"slices"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/peerstore"
	"github.com/libp2p/go-libp2p/core/record"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/wire"
)

// Limits on addresses.
const (
	MaxAddrs     = 256              // full addresses in one list
	maxPeerAddrs = netaddr.MaxAddrs // addresses per peer
)

// Infos parses full multiaddrs, which end with /p2p/ and a peer ID, and groups them by peer in order. It
// skips invalid addresses and those beyond MaxAddrs. left is the number skipped, and why is the first error.
func Infos(addrs []string) (infos []peer.AddrInfo, left int, why error) {
	for i, a := range addrs {
		info, err := peer.AddrInfoFromString(a)
		if err == nil && i-left == MaxAddrs {
			err = fmt.Errorf("more than %d addresses", MaxAddrs)
		}
		if err != nil {
			left++
			if why == nil {
				why = fmt.Errorf("discovery: address %q: %w", a, err)
			}
			continue
		}
		same := slices.IndexFunc(infos, func(x peer.AddrInfo) bool { return x.ID == info.ID })
		if same < 0 {
			infos = append(infos, *info)
		} else if len(infos[same].Addrs) < maxPeerAddrs {
			infos[same].Addrs = append(infos[same].Addrs, info.Addrs...)
		}
	}
	return infos, left, why
}

// Relays returns the relays named in the peers' circuit addresses.
func Relays(infos []peer.AddrInfo) (relays []peer.AddrInfo) {
	for _, i := range infos {
		for _, a := range i.Addrs {
			way, rest := ma.SplitFunc(a, func(c ma.Component) bool { return c.Protocol().Code == ma.P_CIRCUIT })
			if relay, err := peer.AddrInfoFromP2pAddr(way); err == nil && len(rest) > 0 {
				relays = append(relays, *relay)
			}
		}
	}
	return relays
}

// Full returns a peer's addresses with /p2p/ and its id, those of the loopback interface
// last.
func Full(info peer.AddrInfo) []string {
	var full, loopback []string
	for _, a := range info.Addrs {
		s := a.String() + "/p2p/" + info.ID.String()
		if manet.IsIPLoopback(a) {
			loopback = append(loopback, s)
		} else {
			full = append(full, s)
		}
	}
	return append(full, loopback...)
}

// Remember puts addresses into the host's address book for as long as the host runs.
func Remember(h host.Host, infos ...peer.AddrInfo) {
	for _, i := range infos {
		if i.ID != h.ID() {
			h.Peerstore().AddAddrs(i.ID, i.Addrs[:min(len(i.Addrs), maxPeerAddrs)], peerstore.PermanentAddrTTL)
		}
	}
}

// Latest returns a peer's latest signed addresses or, if there are none, all its known addresses.
func Latest(h host.Host, id peer.ID) peer.AddrInfo {
	if e := signedBook(h).GetPeerRecord(id); e != nil {
		if r, ok := peerRecord(e); ok {
			return peer.AddrInfo{ID: id, Addrs: r.Addrs}
		}
	}
	return h.Peerstore().PeerInfo(id)
}

// Signed is a record of a peer's addresses, signed by that peer.
type Signed struct {
	Seq      uint64 // higher in a later record
	Bytes    []byte // wire encoding, at most wire.MaxPeerRecord bytes
	envelope *record.Envelope
}

var errMalformed = errors.New("discovery: malformed record of signed addresses")

// Pack makes a Signed of an envelope whose signature was checked.
func Pack(e *record.Envelope) (Signed, error) {
	r, ok := peerRecord(e)
	b, err := e.Marshal()
	if !ok || err != nil || len(b) > wire.MaxPeerRecord {
		return Signed{}, errMalformed
	}
	return Signed{r.Seq, b, e}, nil
}

// Unpack reads Signed.Bytes and checks the signature. It returns the peer that the
// addresses belong to.
func Unpack(b []byte) (Signed, peer.ID, error) {
	e, _, err := record.ConsumeEnvelope(b, peer.PeerRecordEnvelopeDomain)
	if err != nil {
		return Signed{}, "", fmt.Errorf("discovery: read signed addresses: %w", err)
	}
	r, ok := peerRecord(e)
	if !ok || !r.PeerID.MatchesPublicKey(e.PublicKey) || len(r.Addrs) > maxPeerAddrs {
		return Signed{}, "", errMalformed
	}
	return Signed{r.Seq, b, e}, r.PeerID, nil
}

// Own returns the host's own signed addresses. At first there may be none.
func Own(h host.Host) (s Signed, ok bool) {
	e := signedBook(h).GetPeerRecord(h.ID())
	if e == nil {
		return s, false
	}
	s, err := Pack(e)
	return s, err == nil
}

// Consume puts signed addresses into the host's address book for as long as the host runs,
// and reports whether they were newer than those in it.
func Consume(h host.Host, s Signed) bool {
	accepted, err := signedBook(h).ConsumePeerRecord(s.envelope, peerstore.PermanentAddrTTL)
	return accepted && err == nil
}

func signedBook(h host.Host) peerstore.CertifiedAddrBook {
	return h.Peerstore().(peerstore.CertifiedAddrBook) // true for libp2p's default peerstore, and for that of package p2p
}

// peerRecord returns the address record in an envelope. ok is false if the envelope holds anything else.
func peerRecord(e *record.Envelope) (r *peer.PeerRecord, ok bool) {
	rec, err := e.Record()
	if err != nil {
		return nil, false
	}
	r, ok = rec.(*peer.PeerRecord)
	return r, ok
}
