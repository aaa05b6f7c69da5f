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
	callAfter     = time.Second           // of dialling a neighbour, it is asked to dial this node
	staleHandicap = 20 * time.Millisecond // for addresses that no neighbour has announced
)

// errInterrupted ends a dial that is better made anew.
var errInterrupted = errors.New("p2p: the dial was overtaken")

// noCall marks the context of a greeting. Two strangers that cannot reach each other would call without an end.
type noCall struct{}

// connect connects with a device, if need be, for streams of a protocol. A neighbour that is not reached
// is asked to dial this node.
func (b *base) connect(ctx context.Context, d ordering.DeviceKey, p protocol.ID) error {
	id := idOf(d)
	call := func() {
		if ctx.Value(noCall{}) == nil {
			b.mdns.Call(id)
		}
	}
	defer time.AfterFunc(callAfter, call).Stop()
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
			b.tellCauses()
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
		s.Backoff().Clear(id) // we make our own pauses
	}
	err := b.host.Connect(ctx, peer.AddrInfo{ID: id})
	if cause := context.Cause(ctx); err != nil && errors.Is(cause, errInterrupted) {
		return cause
	}
	return err
}

// watchConnections ends the dials to a peer that has connected by itself: libp2p would wait for them.
func (b *base) watchConnections() {
	b.host.Network().Notify(&network.NotifyBundle{ConnectedF: func(_ network.Network, c network.Conn) {
		if d, err := deviceOf(c.RemotePeer()); err == nil && b.obstacles.reached(d, false) {
			b.tellCauses()
		}
		if c.Stat().Direction == network.DirInbound {
			b.dialling.interrupt(c.RemotePeer())
			b.news.tell()
		}
	}})
}

// dialling has the dials that are under way. The zero value is ready.
type dialling struct {
	dials sync.Map // peer.ID by *context.CancelCauseFunc
}

func (d *dialling) begin(ctx context.Context, id peer.ID) (_ context.Context, done func()) {
	ctx, cancel := context.WithCancelCause(ctx)
	d.dials.Store(&cancel, id)
	return ctx, func() {
		d.dials.Delete(&cancel)
		cancel(nil)
	}
}

// interrupt has the dials to a peer made anew, with the addresses and routes that there are now. "" stands for all peers.
func (d *dialling) interrupt(id peer.ID) {
	for cancel, to := range d.dials.Range {
		if id == "" || to == id {
			(*cancel.(*context.CancelCauseFunc))(errInterrupted)
		}
	}
}

// rank is RankDials with the addresses first that neighbours announce. libp2p dials eight addresses of a peer
// at a time, and those of its earlier networks hang.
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
			b.tellCauses()
		}
		return s, nil
	}
	version := b.otherVersion(id)
	if version != nil && b.obstacles.mismatched(time.Now(), d, version) {
		b.tellCauses()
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
