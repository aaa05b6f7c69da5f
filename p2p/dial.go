package p2p

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	ma "github.com/multiformats/go-multiaddr"

	"tertulia/ordering"
	"tertulia/p2p/internal/transports"
)

const (
	dialBackDelay = time.Second           // after dialling a LAN peer this long, ask it to dial back
	staleHandicap = 20 * time.Millisecond // dial delay for addresses not announced over mDNS
)

// errInterrupted cancels a dial so that it is restarted.
var errInterrupted = errors.New("p2p: the dial was overtaken")

// noDialBack is a context key that suppresses the mDNS dial-back request when greeting a discovered node.
// Otherwise two nodes that cannot reach each other would exchange such requests forever. The redial right after a
// broken stream suppresses it too, because the peer redials by itself then.
type noDialBack struct{}

// connect ensures a connection to a device for streams of protocol p. An unreachable LAN peer is asked over
// mDNS to dial back.
func (b *base) connect(ctx context.Context, d ordering.DeviceKey, p protocol.ID) error {
	id := idOf(d)
	call := func() {
		if ctx.Value(noDialBack{}) == nil {
			b.mdns.Call(id)
		}
	}
	defer time.AfterFunc(dialBackDelay, call).Stop()
	err := errInterrupted
	for errors.Is(err, errInterrupted) {
		err = b.connectOnce(network.WithAllowLimitedConn(ctx, string(p)), id)
	}
	if err == nil {
		return nil
	}
	if !errors.Is(ctx.Err(), context.Canceled) && !hasConn(b.host, id) {
		heard, port := b.mdns.Heard(id)
		if b.obstacles.unreached(time.Now(), d, heard, port) {
			b.notifyCausesChanged()
		}
		call()
	}
	return fmt.Errorf("p2p: connect to %s: %w", id, err)
}

func hasConn(h host.Host, id peer.ID) bool { return len(h.Network().ConnsToPeer(id)) > 0 }

func (b *base) connectOnce(ctx context.Context, id peer.ID) error {
	ctx, done := b.dialling.begin(ctx, id)
	defer done()
	if s, ok := b.host.Network().(*swarm.Swarm); ok {
		s.Backoff().Clear(id) // we implement our own backoff
	}
	err := b.host.Connect(ctx, peer.AddrInfo{ID: id})
	if cause := context.Cause(ctx); err != nil && errors.Is(cause, errInterrupted) {
		return cause
	}
	return err
}

// watchConnections interrupts pending dials to a peer when that peer connects to us. Otherwise libp2p would
// wait for them to finish.
func (b *base) watchConnections() {
	b.host.Network().Notify(&network.NotifyBundle{ConnectedF: func(_ network.Network, c network.Conn) {
		if d, err := deviceOf(c.RemotePeer()); err == nil && b.obstacles.reached(d, false) {
			b.notifyCausesChanged()
		}
		if c.Stat().Direction == network.DirInbound {
			b.dialling.interrupt(c.RemotePeer())
			b.news.broadcast()
		}
	}})
}

// dialling tracks the dials in progress. The zero value is ready to use.
type dialling struct {
	dials sync.Map // maps *context.CancelCauseFunc to peer.ID
}

func (d *dialling) begin(ctx context.Context, id peer.ID) (_ context.Context, done func()) {
	ctx, cancel := context.WithCancelCause(ctx)
	d.dials.Store(&cancel, id)
	return ctx, func() {
		d.dials.Delete(&cancel)
		cancel(nil)
	}
}

// interrupt restarts the dials to a peer with the current addresses and routes. An empty id matches all
// peers.
func (d *dialling) interrupt(id peer.ID) {
	for cancel, to := range d.dials.Range {
		if id == "" || to == id {
			(*cancel.(*context.CancelCauseFunc))(errInterrupted)
		}
	}
}

// rank is like transports.RankDials, but prefers addresses announced over mDNS. libp2p dials only eight
// addresses of a peer at a time, and dials to stale addresses hang.
func (b *base) rank(addrs []ma.Multiaddr) []network.AddrDelay {
	ranked := transports.RankDials(addrs)
	for i, r := range ranked {
		if !b.mdns.Announced(r.Addr) {
			ranked[i].Delay += staleHandicap
		}
	}
	return ranked
}

// dial connects with a device, if need be, and opens a stream.
func (b *base) dial(ctx context.Context, d ordering.DeviceKey, p protocol.ID) (network.Stream, error) {
	if err := b.connect(ctx, d, p); err != nil {
		return nil, err
	}
	id := idOf(d)
	s, err := b.host.NewStream(network.WithAllowLimitedConn(ctx, string(p)), id, p)
	if err == nil {
		if b.obstacles.reached(d, true) {
			b.notifyCausesChanged()
		}
		return s, nil
	}
	version := b.otherVersion(id)
	if version != nil && b.obstacles.mismatched(time.Now(), d, version) {
		b.notifyCausesChanged()
	}
	return nil, fmt.Errorf("p2p: open a stream to %s: %w", id, errors.Join(version, err))
}

// Errors of a connection to a program that speaks another version of the protocols.
var (
	ErrOlder = errors.New("its program is older")
	ErrNewer = errors.New("its program is newer")
)

// otherVersion returns ErrOlder or ErrNewer for a connected peer, or nil.
func (b *base) otherVersion(id peer.ID) error {
	protocols, _ := b.host.Peerstore().GetProtocols(id) // nil if nothing is known
	if slices.Contains(protocols, protocolPeer) {
		return nil
	}
	for _, p := range protocols {
		version, _ := strings.CutPrefix(string(p), strings.TrimSuffix(protocolPeer, "2"))
		switch v, err := strconv.Atoi(version); {
		case err != nil:
		case v < protocolVersion:
			return ErrOlder
		default:
			return ErrNewer
		}
	}
	return nil
}
