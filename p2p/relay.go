package p2p

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/peerstore"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/pb"
	relayv2 "github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/relay"
	ma "github.com/multiformats/go-multiaddr"

	"tertulia/internal/async/backoff"
	"tertulia/ordering"
	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/transports"
)

// When NATs separate two members that can both reach a third, the third relays their encrypted traffic until
// they connect directly. A node is reachable through a relay only while it holds a reservation there.

// Limits of a relay. Ordinary nodes relay for members, bootstrap nodes for everybody.
const (
	maxReservations        = 128                // maximum reservations
	maxMailboxReservations = 1024               // maximum reservations at a mailbox
	relayCircuits          = maxHeld            // relayed connections per node
	relayCircuitBytes      = 256 << 20          // per direction; the peers must then reconnect
	relayCircuitLength     = 7 * 24 * time.Hour // maximum lifetime of a relayed connection
	relayBuffer            = 16 << 10           // buffer bytes per connection and direction
	reservationTTL         = time.Hour          // lifetime of a reservation
	reservationRenewAfter  = reservationTTL / 2 // age at which a reservation is renewed
	reservationRetry       = 5 * time.Second    // initial delay after a failed request; doubles
	maxBetween             = 3                  // members asked to relay to one peer
)

// relayLoad is what the host's resource manager has to allow, so that the limits above are the ones that apply.
var relayLoad = transports.Relay{
	Circuits:        maxReservations * relayCircuits,
	CircuitsPerPeer: relayCircuits,
	BufferBytes:     relayBuffer,
}

// relayTag protects connections to relays from libp2p's connection trimming.
const relayTag = "relay"

// relay is the circuit relay service that this node offers to others.
type relay struct {
	service             *relayv2.Relay
	kept, open, carried atomic.Int64 // reservations, open connections, bytes relayed
}

// Relaying holds the statistics of a node's relay service.
type Relaying struct {
	Places      int    // current reservations
	Connections int    // open relayed connections
	Bytes       uint64 // bytes relayed since startup
}

// Relaying returns the statistics of this node's relay service.
func (r *relay) Relaying() Relaying {
	return Relaying{int(r.kept.Load()), int(r.open.Load()), uint64(r.carried.Load())}
}

// newRelay starts the relay service.
func newRelay(b *base, p *peers) (r *relay, err error) {
	r = &relay{}
	places := maxReservations
	if b.cfg.Mailbox {
		places = maxMailboxReservations
	}
	resources := relayv2.Resources{
		Limit:                 &relayv2.RelayLimit{Duration: relayCircuitLength, Data: relayCircuitBytes},
		ReservationTTL:        reservationTTL,
		MaxReservations:       places,
		MaxCircuits:           relayCircuits,
		BufferSize:            relayBuffer,
		MaxReservationsPerIP:  maxReservations,
		MaxReservationsPerASN: maxReservations,
	}
	r.service, err = relayv2.New(b.host,
		relayv2.WithACL(relayACL{p}),
		relayv2.WithMetricsTracer(tally{r}),
		relayv2.WithResources(resources),
	)
	if err != nil {
		return nil, fmt.Errorf("p2p: start the relay: %w", err)
	}
	return r, nil
}

// tally counts what a relay does. It implements relayv2.MetricsTracer.
type tally struct{ *relay }

func (tally) RelayStatus(bool) {}

func (t tally) ConnectionOpened() { t.open.Add(1) }

func (t tally) ConnectionClosed(time.Duration) { t.open.Add(-1) }

func (tally) ConnectionRequestHandled(pb.Status) {}

func (t tally) ReservationClosed(count int) { t.kept.Add(-int64(count)) }

func (tally) ReservationRequestHandled(pb.Status) {}

func (t tally) BytesTransferred(count int) { t.carried.Add(int64(count)) }

func (t tally) ReservationAllowed(renewed bool) {
	if !renewed {
		t.kept.Add(1)
	}
}

// relayACL decides which peers may use this node as a relay.
type relayACL struct{ *peers }

// AllowReserve implements relayv2.ACLFilter.
func (r relayACL) AllowReserve(p peer.ID, _ ma.Multiaddr) bool {
	d, err := deviceOf(p)
	_, member := r.access(d)
	return err == nil && (member || r.cfg.Bootstrap)
}

// AllowConnect implements relayv2.ACLFilter.
func (r relayACL) AllowConnect(from peer.ID, addr ma.Multiaddr, _ peer.ID) bool {
	return r.AllowReserve(from, addr)
}

// prepareRelays prepares to reach a peer through members that are connected to both sides, and reports whether
// there are any. Both sides make reservations at those members, and the side with the smaller key dials.
func (k *connManager) prepareRelays(ctx context.Context, l *link) bool {
	between := k.peers.relayCandidates(l.device)
	for _, id := range between {
		if err := k.reservations.reserve(ctx, id); err != nil {
			k.log.Debug("a member does not relay", "peer", id, "err", err)
		} else if k.self.Compare(l.device) < 0 {
			circuit := ma.StringCast("/p2p/" + id.String()).Encapsulate(viaRelay)
			k.host.Peerstore().AddAddr(l.id, circuit, peerstore.TempAddrTTL)
		}
	}
	return len(between) > 0
}

// relayCandidates returns possible relays to d: directly connected members that report d as reachable.
func (p *peers) relayCandidates(d ordering.DeviceKey) (ids []peer.ID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, l := range p.links {
		s := l.session()
		if s == nil || !l.member || len(ids) >= maxBetween {
			continue
		}
		direct := !netaddr.IsRelayed(s.Conn().RemoteMultiaddr())
		if direct && slices.Contains(s.status().hears, d) {
			ids = append(ids, l.id)
		}
	}
	return ids
}

// maintainSession maintains a session until it ends. At a bootstrap node it renews a relay reservation, so that others
// can reach this node there. For a relayed peer it keeps trying to connect directly.
func (k *connManager) maintainSession(l *link, s *session) {
	directBackoff := directFirst
	reserveBackoff := reservationRetry
	for {
		k.peers.mu.Lock()
		addr := s.Conn().RemoteMultiaddr()
		atBootstrap := l.bootstrap && l.session() == s
		serves := atBootstrap && !netaddr.IsNear(addr) && !netaddr.IsRelayed(addr)
		k.peers.mu.Unlock()
		var renew, direct <-chan time.Time
		if serves {
			if err := k.reservations.reserve(k.ctx, l.id); err != nil {
				k.log.Debug("a bootstrap node does not relay", "peer", l.id, "err", err)
				renew = time.After(reserveBackoff)
				reserveBackoff = backoff.Double(reserveBackoff, reservationRenewAfter)
			} else {
				renew = time.After(reservationRenewAfter / 2)
			}
		}
		// libp2p accepts hole punching only from the side that was dialled.
		if netaddr.IsRelayed(addr) && s.Conn().Stat().Direction == network.DirInbound {
			direct = time.After(directBackoff)
		}
		select {
		case <-s.ended:
			return
		case <-k.ctx.Done():
			return
		case <-l.retry: // the handshake finished, or the peer became a bootstrap node
		case <-renew:
		case <-direct:
			directBackoff = backoff.Double(directBackoff, directMost)
			k.dialDirect(l.id)
		}
	}
}
