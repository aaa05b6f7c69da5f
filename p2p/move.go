package p2p

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"

	"tertulia/ordering"
	"tertulia/p2p/internal/nat"
	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/transports"
	"tertulia/p2p/wire"
)

// Two peers that meet through a relay usually get a direct connection soon afterwards, and their session
// migrates to it transparently. The peer with the smaller key opens the new stream. Each side finishes
// writing to the old stream before it writes to the new one, and reads the old one to its end, so no bytes
// are lost or reordered.

const (
	directFirst = 2 * time.Second  // initial delay before a relayed session retries a direct dial
	directMost  = 10 * time.Minute // maximum of that delay, which doubles
	directWait  = time.Minute      // timeout of one attempt
	relayLeft   = time.Minute      // delay before the relayed connection is closed after migration

	moveWait = 4 * transports.MaxRoundTrip // timeout for opening the new stream, and for its hello
)

// migrateToDirect migrates a relayed session to a direct connection, if there is one.
func (k *connManager) migrateToDirect(s *session) {
	if s == nil || k.self.Compare(s.device) > 0 { // the side with the smaller key starts the migration
		return
	}
	relayed := netaddr.IsRelayed(s.Conn().RemoteMultiaddr())
	if !relayed || !k.isDirect(idOf(s.device)) {
		return
	}
	k.spawn(func() {
		if err := k.move(s); err != nil {
			k.log.Debug("session stays at the relay", "peer", PeerIDOf(s.device), "err", err)
		}
	})
}

func (k *connManager) move(s *session) error {
	ctx, cancel := context.WithTimeout(network.WithNoDial(s.ctx, "move"), moveWait)
	defer cancel()
	next, err := k.host.NewStream(ctx, idOf(s.device), protocolMove)
	if err != nil {
		return fmt.Errorf("p2p: open a direct stream: %w", err)
	}
	if err = s.Offer(next); err == nil {
		deadlineErr := next.SetWriteDeadline(time.Now().Add(writeWait))
		sendErr := wire.NewWriter(next).Send(k.helloTo(s.device))
		err = errors.Join(deadlineErr, sendErr)
	}
	if err != nil {
		return errors.Join(err, next.Reset())
	}
	k.leaveRelay(s)
	return nil
}

// takeOver moves a session to a stream that the peer opened for it.
func (k *connManager) takeOver(next network.Stream, d ordering.DeviceKey, wait time.Duration, release func()) {
	defer release()
	c := newConn(k.ctx, next, wait)
	hello, err := expect[*wire.Hello](c, min(wait, moveWait))
	c.stop()
	s := k.peers.session(d)
	sameProcess := err == nil && s != nil && s.status().hello.BootID == hello.BootID
	if !sameProcess || next.SetReadDeadline(time.Time{}) != nil || s.Accept(next) != nil {
		_ = next.Reset()
		return
	}
	s.out.Ready.Wake()
	k.leaveRelay(s)
}

// leaveRelay closes a peer's relayed connections after a migration. It waits for [relayLeft], so that other
// streams can finish.
func (k *connManager) leaveRelay(s *session) {
	k.spawn(func() {
		select {
		case <-time.After(relayLeft):
		case <-s.ended:
		case <-k.ctx.Done():
			return
		}
		for _, c := range k.host.Network().ConnsToPeer(idOf(s.device)) {
			if netaddr.IsRelayed(c.RemoteMultiaddr()) && k.isDirect(idOf(s.device)) {
				_ = c.Close() // it may be closed already
			}
		}
	})
}

func (b *base) isDirect(id peer.ID) bool {
	for _, c := range b.host.Network().ConnsToPeer(id) {
		if !netaddr.IsRelayed(c.RemoteMultiaddr()) {
			return true
		}
	}
	return false
}

// dialDirect tries to connect directly to a relayed peer, first by dialling and then by hole punching.
func (k *connManager) dialDirect(id peer.ID) {
	ctx, cancel := context.WithTimeout(k.ctx, directWait)
	defer cancel()
	dial, stop := context.WithTimeout(network.WithForceDirectDial(ctx, "direct"), nat.PunchWait)
	defer stop()
	err := k.host.Connect(dial, peer.AddrInfo{ID: id})
	if err != nil {
		err = k.punch.Connect(ctx, id)
	}
	if err != nil {
		k.log.Debug("no direct way yet", "peer", id, "err", err)
	}
}

// observeAtRelay asks the relay of a connection for this node's public QUIC address.
func (k *connManager) observeAtRelay(c network.Conn) {
	relay := idOf(relayOf(c.RemoteMultiaddr()))
	if err := k.punch.ObserveAt(k.ctx, relay); err != nil {
		k.log.Debug("a relay is not reached by quic", "peer", relay, "err", err)
	}
}

// watchDirect migrates a session as soon as a direct connection appears. Any new connection also triggers a
// check of whether the peer has abandoned the old one; see [migrationDetector]. A relayed connection prepares a punch.
func (k *connManager) watchDirect() {
	k.host.Network().Notify(&network.NotifyBundle{ConnectedF: func(_ network.Network, c network.Conn) {
		d, err := deviceOf(c.RemotePeer())
		if err != nil {
			return
		}
		if netaddr.IsRelayed(c.RemoteMultiaddr()) {
			k.spawn(func() { k.observeAtRelay(c) })
		}
		if s := k.peers.session(d); s != nil {
			s.checkNow.Wake()
			if !netaddr.IsRelayed(c.RemoteMultiaddr()) {
				k.migrateToDirect(s)
			}
		}
	}})
}
