package p2p

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/event"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/host/eventbus"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/pb"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/proto"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/util"
	ma "github.com/multiformats/go-multiaddr"

	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/transports"
)

const (
	maxReservationReply = 4 << 10                     // bytes
	reservationTimeout  = 4 * transports.MaxRoundTrip // covers identify, protocol negotiation and the request
)

// reservations tracks this node's reservations at relays.
type reservations struct {
	*base
	tell event.Emitter // publishes the relay addresses to the host

	mu   sync.Mutex
	kept map[peer.ID]*reservation
}

func newReservations(b *base) (*reservations, error) {
	// This event makes the host advertise the relay addresses, unless it is directly reachable.
	tell, err := b.host.EventBus().Emitter(new(event.EvtAutoRelayAddrsUpdated), eventbus.Stateful)
	if err != nil {
		return nil, fmt.Errorf("p2p: tell of relays: %w", err)
	}
	p := &reservations{base: b, tell: tell, kept: map[peer.ID]*reservation{}}
	b.host.Network().Notify(&network.NotifyBundle{DisconnectedF: func(n network.Network, c network.Conn) {
		if id := c.RemotePeer(); n.Connectedness(id) != network.Connected {
			p.change(id, nil)
		}
	}})
	return p, nil
}

// reservation is a reservation at one relay.
type reservation struct {
	addrs []ma.Multiaddr // the relay's addresses
	taken time.Time
}

// reserve obtains or renews a relay reservation at a connected peer.
func (p *reservations) reserve(ctx context.Context, at peer.ID) error {
	p.mu.Lock()
	kept := p.kept[at]
	p.mu.Unlock()
	if kept != nil && time.Since(kept.taken) < reservationRenewAfter {
		return nil
	}
	addrs, err := p.request(ctx, at)
	if err != nil {
		return fmt.Errorf("p2p: reserve a place at %s: %w", at, err)
	}
	p.change(at, &reservation{addrs, time.Now()})
	return nil
}

// request asks a relay for a reservation and returns the relay's addresses. libp2p's own client is not used,
// because it compares the two clocks and fails if they differ by an hour.
func (p *reservations) request(ctx context.Context, at peer.ID) (addrs []ma.Multiaddr, err error) {
	ctx, cancel := context.WithTimeout(network.WithNoDial(ctx, "relay"), reservationTimeout)
	defer cancel()
	s, err := p.host.NewStream(ctx, at, proto.ProtoIDv2Hop)
	if err != nil {
		return nil, err
	}
	defer s.Close()
	defer context.AfterFunc(ctx, func() { _ = s.Reset() })()
	if err := util.NewDelimitedWriter(s).WriteMsg(&pb.HopMessage{Type: pb.HopMessage_RESERVE.Enum()}); err != nil {
		return nil, err
	}
	var reply pb.HopMessage
	replies := util.NewDelimitedReader(s, maxReservationReply)
	defer replies.Close()
	if err := replies.ReadMsg(&reply); err != nil {
		return nil, err
	}
	if reply.GetStatus() != pb.Status_OK {
		return nil, errors.New(reply.GetStatus().String())
	}
	for _, b := range reply.GetReservation().GetAddrs() {
		if a, err := ma.NewMultiaddrBytes(b); err == nil {
			addrs = append(addrs, a)
		}
	}
	return addrs, nil
}

// AwaitRelay waits until this node has a relay address. It returns false if ctx is done first.
func (p *reservations) AwaitRelay(ctx context.Context) bool {
	changes, err := p.host.EventBus().Subscribe(new(event.EvtLocalAddressesUpdated), eventbus.Name("tertulia"))
	if err != nil {
		return false
	}
	defer changes.Close()
	for !slices.ContainsFunc(p.host.Addrs(), netaddr.IsRelayed) {
		select {
		case <-changes.Out():
		case <-ctx.Done():
			return false
		}
	}
	return true
}

// change records a reservation, or its loss if r is nil.
func (p *reservations) change(at peer.ID, r *reservation) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if old := p.kept[at]; old == nil && r == nil {
		return
	}
	if r == nil {
		delete(p.kept, at)
		p.host.ConnManager().Unprotect(at, relayTag)
	} else {
		p.kept[at] = r
		p.host.ConnManager().Protect(at, relayTag)
	}
	p.emit()
}

// refreshAddrs makes the host recompute its addresses and announce any change to its peers.
func (p *reservations) refreshAddrs() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.emit()
}

// emit publishes the relay addresses to the host. The caller must hold p.mu.
func (p *reservations) emit() {
	var addrs []ma.Multiaddr
	for _, r := range p.kept {
		for _, a := range r.addrs {
			addrs = append(addrs, a.Encapsulate(viaRelay))
		}
	}
	slices.SortFunc(addrs, ma.Multiaddr.Compare)
	if err := p.tell.Emit(event.EvtAutoRelayAddrsUpdated{RelayAddrs: addrs}); err != nil {
		p.log.Warn("the addresses at relays are not told", "err", err)
	}
}

var viaRelay = ma.StringCast("/p2p-circuit")
