package p2p

import (
	"slices"
	"strings"
	"time"

	"github.com/libp2p/go-libp2p/core/network"

	"tertulia/p2p/internal/netaddr"
)

// unusedAfter is the minimum age at which an unused connection is closed. libp2p would keep it open and send
// keep-alive packets.
const unusedAfter = 20 * time.Second

// closeUnused closes the unused connections with members until Run ends.
func (k *connManager) closeUnused() {
	for {
		select {
		case <-k.ctx.Done():
			return
		case now := <-time.After(k.UntilBeat(unusedAfter)):
			k.closeUnusedAt(now)
		}
	}
}

func (k *connManager) closeUnusedAt(now time.Time) {
	for _, c := range k.host.Network().Conns() {
		if now.Sub(c.Stat().Opened) < unusedAfter || !k.isSpare(c) || slices.ContainsFunc(c.GetStreams(), isWork) {
			continue
		}
		_ = c.Close() // it may be closed already
		if !k.cfg.NoDHT && !k.isDirect(c.RemotePeer()) {
			k.dht.RoutingTable().RemovePeer(c.RemotePeer()) // otherwise the DHT redials it
		}
	}
}

// isSpare reports whether c is a redundant connection to a member: either the member need not stay connected,
// or its session uses another direct connection. Simultaneous dials can create several.
func (k *connManager) isSpare(c network.Conn) bool {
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

// isWork reports whether a stream should keep its connection open. Gossip and DHT streams do not count,
// because they stay open indefinitely and are reopened on demand.
func isWork(s network.Stream) bool {
	return !slices.Contains(gossipProtocols, s.Protocol()) && !strings.Contains(string(s.Protocol()), "/kad/")
}
