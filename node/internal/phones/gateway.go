package phones

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/json"
	"net"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// admitted is a member's tunnel at a mailbox.
type admitted struct {
	link string // the mailbox link whose limits apply
	stop context.CancelFunc
}

// Forwards reports whether this node is a mailbox with a web address, which forwards pages to members.
func (s *Service) Forwards() bool {
	return s.host.Mailbox && s.endpoint.fixed && s.endpoint.named() != ""
}

// AdmitTunnel answers a member that asks this mailbox for a tunnel. Unless the reply is a refusal, the caller passes
// the connection to serve.
func (s *Service) AdmitTunnel(d ordering.DeviceKey, req wire.MailRequest) (reply wire.MailReply, serve func(net.Conn)) {
	switch {
	case !s.Forwards() || req.Call != tunnelCall:
		return wire.MailReply{Refused: refusedNoPage}, nil
	case !s.keepsFor(d, req.Room):
		return wire.MailReply{Refused: refusedRoom}, nil
	}
	key, proven := s.checkProof(d, req.Data)
	if !proven {
		offer, _ := json.Marshal(tunnelOffer{Origin: s.endpoint.named(), Key: s.Key.PublicKey().Bytes()}) // strings and bytes always encode
		return wire.MailReply{Refused: refusedProof, Data: offer}, nil
	}
	return wire.MailReply{}, func(conn net.Conn) {
		ctx, stop := context.WithCancel(context.Background())
		from, link := route{d, req.Room}, s.LinkOf(req.Room)
		s.mu.Lock()
		if old, found := s.admitted[from]; found { // a member has one tunnel for each room
			old.stop()
		}
		s.admitted[from] = admitted{link, stop}
		s.mu.Unlock()
		s.host.Go(func(running context.Context) {
			defer context.AfterFunc(running, stop)()
			s.lend(ctx, chat.PageTunnel{Conn: conn, Key: key, Room: req.Room.String(), Link: link})
		})
	}
}

// checkProof returns the fingerprint of the page key that a member has proven to hold.
func (s *Service) checkProof(member ordering.DeviceKey, data []byte) (key string, proven bool) {
	var proof tunnelProof
	if json.Unmarshal(data, &proof) != nil {
		return "", false
	}
	want, err := proofMAC(s.Key, proof.Key, member)
	sum := sha256.Sum256(proof.Key)
	return encodeKeyName([10]byte(sum[:])), err == nil && hmac.Equal(proof.MAC, want)
}

// keepsFor reports whether this node is a mailbox of a room, and d is a member of that room.
func (s *Service) keepsFor(d ordering.DeviceKey, room ordering.RoomID) bool {
	r := s.rooms.Room(room)
	return r != nil && r.View().IsMailbox(s.host.Device) && r.View().Member[d]
}

// closeUnauthorized closes the tunnels whose member or mailbox has left the room. It also closes those of a trial
// room that has got a link, so that the members open them again under that link's limits. The caller must hold s.mu.
func (s *Service) closeUnauthorized() {
	for from, t := range s.admitted {
		if !s.keepsFor(from.peer, from.room) || t.link != s.LinkOf(from.room) {
			t.stop()
			delete(s.admitted, from)
		}
	}
}
