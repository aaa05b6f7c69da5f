package p2p

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"

	"tertulia/ordering"
)

// connect connects with a device, if need be, for streams of a protocol.
func (b *base) connect(ctx context.Context, d ordering.DeviceKey, p protocol.ID) error {
	id := idOf(d)
	if s, ok := b.host.Network().(*swarm.Swarm); ok {
		s.Backoff().Clear(id) // we make our own pauses
	}
	if err := b.host.Connect(network.WithAllowLimitedConn(ctx, string(p)), peer.AddrInfo{ID: id}); err != nil {
		return fmt.Errorf("p2p: connect to %s: %w", id, err)
	}
	return nil
}

// dial connects with a device, if need be, and opens a stream.
func (b *base) dial(ctx context.Context, d ordering.DeviceKey, p protocol.ID) (network.Stream, error) {
	if err := b.connect(ctx, d, p); err != nil {
		return nil, err
	}
	id := idOf(d)
	s, err := b.host.NewStream(network.WithAllowLimitedConn(ctx, string(p)), id, p)
	if err != nil {
		return nil, fmt.Errorf("p2p: open a stream to %s: %w", id, errors.Join(b.otherVersion(id), err))
	}
	return s, nil
}

// Errors of a connection to a program that speaks another version of the protocols.
var (
	ErrOlder = errors.New("its program is older")
	ErrNewer = errors.New("its program is newer")
)

// otherVersion returns ErrOlder or ErrNewer for a connected peer, or nil.
func (b *base) otherVersion(id peer.ID) error {
	protocols, _ := b.host.Peerstore().GetProtocols(id) // nil if nothing is known
	for _, p := range protocols {
		version, _ := strings.CutPrefix(string(p), strings.TrimSuffix(protocolPeer, "2"))
		switch v, err := strconv.Atoi(version); {
		case err != nil || v == protocolVersion:
		case v < protocolVersion:
			return ErrOlder
		default:
			return ErrNewer
		}
	}
	return nil
}
