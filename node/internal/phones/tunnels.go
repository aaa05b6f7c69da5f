package phones

import (
	"context"
	"crypto/ecdh"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"net"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/backoff"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// While a room is open to phones, a member keeps a tunnel to each of the room's mailboxes that has a web address.
// The mailbox forwards the pages' encrypted channels through it (docs/protocol/phones.md#anywhere). Rooms share no tunnel,
// so each has its own limits and flow control. This file is the member's side, and gateway.go is the mailbox's.

// Timing of tunnels.
const (
	minTunnelRetry = 250 * time.Millisecond // doubles on each failure
	maxTunnelRetry = time.Minute
	tunnelWait     = 3 * time.Second // how long opening an address waits for the mailboxes' web addresses
)

// Reasons why a mailbox refuses a tunnel.
const (
	refusedNoPage = "no-page" // the mailbox has no web address
	refusedRoom   = "room"    // the mailbox does not keep the room, or the caller is not a member
	refusedProof  = "proof"   // the proof is missing or wrong; the reply carries a tunnelOffer
)

// tunnelCall is the name in the request that opens a tunnel.
const tunnelCall = "page"

var errNoPage = errors.New("phones: the mailbox has no web address")

// tunnelOffer is the mailbox's half of the handshake.
type tunnelOffer struct {
	Origin string // the mailbox's web address
	Key    []byte // the mailbox's public X25519 key
}

// tunnelProof shows that a member holds its page key, so that no other member can receive its pages' requests.
type tunnelProof struct {
	Key []byte // the member's public X25519 key
	MAC []byte // see proofMAC
}

// proofMAC authenticates the member's device key with the secret that the two page keys share.
func proofMAC(own *ecdh.PrivateKey, other []byte, member ordering.DeviceKey) ([]byte, error) {
	public, err := ecdh.X25519().NewPublicKey(other)
	if err != nil {
		return nil, err
	}
	shared, err := own.ECDH(public)
	if err != nil {
		return nil, err
	}
	mac := hmac.New(sha256.New, shared)
	mac.Write([]byte("tertulia page tunnel v1\x00"))
	mac.Write(member[:])
	return mac.Sum(nil), nil
}

// route identifies a tunnel by the device at its other end, and its room.
type route struct {
	peer ordering.DeviceKey
	room ordering.RoomID
}

// tunnel is the goroutine that keeps one tunnel open.
type tunnel struct {
	session uint64 // the connection to the mailbox; a new connection needs a new tunnel
	stop    context.CancelFunc
	tried   chan struct{} // closed after the first attempt
	open    bool          // guarded by tunnelKeeper.mu
	// unansweredAt is when the mailbox last failed to answer a probe. It is guarded by tunnelKeeper.mu.
	unansweredAt time.Time
}

// tunnelKeeper keeps a member's tunnels open, and remembers the web addresses of the mailboxes.
type tunnelKeeper struct {
	host     *host.Host
	rooms    *registry.Registry
	key      *ecdh.PrivateKey // the page key
	toServer chan<- chat.PageTunnel
	unsaved  *pendingSettings

	mu      sync.Mutex // guards the fields below; lock it after roomTable.mu
	tunnels map[route]*tunnel
	origins map[ordering.DeviceKey]string // the web address of each mailbox
}

// reconcileTunnels starts and stops tunnels to match the addresses and the connected mailboxes.
func (k *tunnelKeeper) reconcileTunnels(addresses []*address) {
	k.mu.Lock()
	defer k.mu.Unlock()
	wanted := make(map[route]uint64) // the values identify the connections to the mailboxes
	for _, a := range addresses {
		r := k.rooms.Room(a.Room)
		if r == nil || a.Projector || len(r.View().Mailboxes) == 0 {
			continue
		}
		for d, peer := range k.host.Connections.Sharing(a.Room) {
			if r.View().IsMailbox(d) {
				wanted[route{d, a.Room}] = peer.Session
			}
		}
	}
	for to, t := range k.tunnels {
		switch session, needed := wanted[to]; {
		case !needed: // like a port, the tunnel stays open briefly, so that pages learn that their address has ended
			time.AfterFunc(closeGrace, t.stop)
		case session != t.session:
			t.stop()
		default:
			continue
		}
		delete(k.tunnels, to)
		k.host.Notify(chat.Changes{Node: true})
	}
	for to, session := range wanted {
		if k.tunnels[to] != nil {
			continue
		}
		ctx, stop := context.WithCancel(context.Background())
		t := &tunnel{session: session, stop: stop, tried: make(chan struct{})}
		k.tunnels[to] = t
		k.host.Go(func(running context.Context) {
			defer context.AfterFunc(running, stop)()
			k.keepTunnel(ctx, to, t)
		})
	}
}

// keepTunnel opens a tunnel, and opens it again whenever it breaks, until ctx is done.
func (k *tunnelKeeper) keepTunnel(ctx context.Context, to route, t *tunnel) {
	for first, pause := true, minTunnelRetry; ; first, pause = false, backoff.Double(pause, maxTunnelRetry) {
		conn, origin, err := k.openTunnel(ctx, to.peer, to.room)
		k.setOpen(t, err == nil)
		if err == nil || errors.Is(err, errNoPage) {
			k.setOrigin(to.peer, origin)
		}
		if first {
			close(t.tried)
		}
		switch {
		case errors.Is(err, errNoPage): // a mailbox gets a web address only by a restart, which changes the session
			return
		case err != nil:
			k.host.Log.Debug("could not open a tunnel for phones", "err", err)
		default:
			opened := time.Now()
			lend(ctx, k.toServer, chat.PageTunnel{Conn: conn, Origin: origin})
			if time.Since(opened) > pause {
				pause = minTunnelRetry
			}
			k.setOpen(t, false)
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

func (k *tunnelKeeper) setOpen(t *tunnel, open bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if t.open != open {
		t.open = open
		k.host.Notify(chat.Changes{Node: true})
	}
}

// openTunnel asks a mailbox for its offer, and then opens the tunnel with a proof.
func (k *tunnelKeeper) openTunnel(
	ctx context.Context,
	mailbox ordering.DeviceKey,
	room ordering.RoomID,
) (conn net.Conn, origin string, err error) {
	conn, reply, err := k.host.Net.Tunnel(ctx, mailbox, wire.MailRequest{Call: tunnelCall, Room: room})
	if conn != nil { // no mailbox accepts a tunnel without a proof
		conn.Close()
	}
	var offer tunnelOffer
	switch {
	case err != nil:
		return nil, "", err
	case reply.Refused == refusedNoPage:
		return nil, "", errNoPage
	case reply.Refused != refusedProof || json.Unmarshal(reply.Data, &offer) != nil || !isBase(offer.Origin):
		return nil, "", errors.New("phones: the mailbox offers no tunnel: " + reply.Refused)
	}
	mac, err := proofMAC(k.key, offer.Key, k.host.Device)
	if err != nil {
		return nil, "", err
	}
	proof, _ := json.Marshal(tunnelProof{Key: k.key.PublicKey().Bytes(), MAC: mac}) // bytes always encode
	conn, reply, err = k.host.Net.Tunnel(ctx, mailbox, wire.MailRequest{Call: tunnelCall, Room: room, Data: proof})
	if err == nil && conn == nil {
		err = errors.New("phones: the mailbox refused a tunnel: " + reply.Refused)
	}
	return conn, offer.Origin, err
}

// lend passes a tunnel to the web server, and returns when the server has closed it or ctx is done.
func lend(ctx context.Context, toServer chan<- chat.PageTunnel, t chat.PageTunnel) {
	ctx, closed := context.WithCancel(ctx)
	defer closed()
	defer t.Conn.Close()
	lent := t
	lent.Conn = notifyingConn{t.Conn, closed}
	select {
	case toServer <- lent:
		<-ctx.Done()
	case <-ctx.Done():
	}
}

// notifyingConn reports Close to the owner of the connection, which then closes it.
type notifyingConn struct {
	net.Conn
	closed func()
}

// Close implements net.Conn.
func (c notifyingConn) Close() error {
	c.closed()
	return nil
}

// awaitTunnels waits briefly until each tunnel was tried, so that a new address is returned with its Anywhere URL.
func (k *tunnelKeeper) awaitTunnels(ctx context.Context) {
	k.mu.Lock()
	var attempts []chan struct{}
	for _, t := range k.tunnels {
		attempts = append(attempts, t.tried)
	}
	k.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, tunnelWait)
	defer cancel()
	for _, tried := range attempts {
		select {
		case <-tried:
		case <-ctx.Done():
		}
	}
}
