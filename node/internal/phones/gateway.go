package phones

import (
	"context"
	"crypto/ecdh"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/json"
	"net"
	"sync"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// admitted is a member's tunnel at a mailbox.
type admitted struct {
	link string // the mailbox link whose limits apply
	stop context.CancelFunc
}

// tunnelGate accepts the tunnels of members at a mailbox.
type tunnelGate struct {
	// LinkOf returns the id of the mailbox link that added a room to this mailbox. Set it before Run.
	LinkOf func(ordering.RoomID) string

	host     *host.Host
	rooms    *registry.Registry
	key      *ecdh.PrivateKey // the page key
	endpoint *endpoint
	toServer chan<- chat.PageTunnel

	mu       sync.Mutex // guards admitted; lock it after roomTable.mu
	admitted map[route]admitted
}

// Forwards reports whether this node is a mailbox with a web address, which forwards pages to members.
func (g *tunnelGate) Forwards() bool {
	return g.host.Mailbox && g.endpoint.fixed && g.endpoint.named() != ""
}

// GatewayURL returns the web address of a mailbox for which Forwards is true.
func (g *tunnelGate) GatewayURL() string { return g.endpoint.named() }

// AdmitTunnel answers a member that asks this mailbox for a tunnel. Unless the reply is a refusal, the caller passes
// the connection to serve.
func (g *tunnelGate) AdmitTunnel(
	d ordering.DeviceKey,
	req wire.MailRequest,
) (reply wire.MailReply, serve func(net.Conn)) {
	switch {
	case !g.Forwards() || req.Call != tunnelCall:
		return wire.MailReply{Refused: refusedNoPage}, nil
	case !g.keepsFor(d, req.Room):
		return wire.MailReply{Refused: refusedRoom}, nil
	}
	key, proven := g.checkProof(d, req.Data)
	if !proven {
		offer := tunnelOffer{Origin: g.endpoint.named(), Key: g.key.PublicKey().Bytes()}
		data, _ := json.Marshal(offer) // strings and bytes always encode
		return wire.MailReply{Refused: refusedProof, Data: data}, nil
	}
	return wire.MailReply{}, func(conn net.Conn) {
		ctx, stop := context.WithCancel(context.Background())
		from := route{d, req.Room}
		link := g.LinkOf(req.Room)
		g.mu.Lock()
		if old, found := g.admitted[from]; found { // a member has one tunnel for each room
			old.stop()
		}
		g.admitted[from] = admitted{link, stop}
		g.mu.Unlock()
		g.host.Go(func(running context.Context) {
			defer context.AfterFunc(running, stop)()
			lend(ctx, g.toServer, chat.PageTunnel{Conn: conn, Key: key, Room: req.Room.String(), Link: link})
		})
	}
}

// checkProof returns the fingerprint of the page key that a member has proven to hold.
func (g *tunnelGate) checkProof(member ordering.DeviceKey, data []byte) (key string, proven bool) {
	var proof tunnelProof
	if json.Unmarshal(data, &proof) != nil {
		return "", false
	}
	want, err := proofMAC(g.key, proof.Key, member)
	sum := sha256.Sum256(proof.Key)
	return encodeKeyName([10]byte(sum[:])), err == nil && hmac.Equal(proof.MAC, want)
}

// keepsFor reports whether this node is a mailbox of a room, and d is a member of that room.
func (g *tunnelGate) keepsFor(d ordering.DeviceKey, room ordering.RoomID) bool {
	r := g.rooms.Room(room)
	return r != nil && r.View().IsMailbox(g.host.Device) && r.View().Member[d]
}

// closeUnauthorized closes the tunnels whose member or mailbox has left the room. It also closes those of a trial
// room that has got a link, so that the members open them again under that link's limits.
func (g *tunnelGate) closeUnauthorized() {
	g.mu.Lock()
	defer g.mu.Unlock()
	for from, t := range g.admitted {
		if !g.keepsFor(from.peer, from.room) || t.link != g.LinkOf(from.room) {
			t.stop()
			delete(g.admitted, from)
		}
	}
}
