package p2p

import (
	"slices"
	"strings"
	"time"

	"github.com/libp2p/go-libp2p/core/network"

	"tertulia/p2p/internal/netaddr"
)

// unusedAfter is the age from which a connection is closed if it serves nothing. libp2p would keep it, and
// send packets to keep it alive.
const unusedAfter = 20 * time.Second

// closeUnused closes the unused connections with members until Run ends.
func (k *keeper) closeUnused() {
	for {
		select {
		case <-k.ctx.Done():
			return
		case now := <-time.After(k.UntilBeat(unusedAfter)):
			k.closeUnusedAt(now)
		}
	}
}

func (k *keeper) closeUnusedAt(now time.Time) {
	for _, c := range k.host.Network().Conns() {
		if now.Sub(c.Stat().Opened) < unusedAfter || !k.isSpare(c) || slices.ContainsFunc(c.GetStreams(), isWork) {
			continue
		}
		_ = c.Close() // it may be closed already
		if !k.cfg.NoDHT && !k.isDirect(c.RemotePeer()) {
			k.dht.RoutingTable().RemovePeer(c.RemotePeer()) // or the DHT dials it again
		}
	}
}

// isSpare reports whether a connection leads to a member that this node does not want to be connected with,
// or whose session has another direct one: two nodes that dial each other may get several.
func (k *keeper) isSpare(c network.Conn) bool {
	d, err := deviceOf(c.RemotePeer())
	k.peers.mu.Lock()
	defer k.peers.mu.Unlock()
	switch l := k.peers.links[d]; {
	case err != nil || l == nil || !l.member:
		return false
	case l.cur == nil:
		return !l.wanted()
	default:
		return l.cur.Conn() != c && !netaddr.IsRelayed(l.cur.Conn().RemoteMultiaddr())
	}
}

// isWork reports whether somebody waits for a stream. Gossip and the DHT keep theirs open for good, and
// open others when they need them.
func isWork(s network.Stream) bool {
	return !slices.Contains(gossipProtocols, s.Protocol()) && !strings.Contains(string(s.Protocol()), "/kad/")
}
