package devices

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// Two computers on one network pass the link code between them once the user has compared a number on both screens
// (docs/protocol/members.md#link-nearby). This file has the messages, and the side of the computer that has issued the code.
// nearbyjoin.go has the side of the new one.

// NearbyLinkCall is the name of the requests with which a new computer asks a neighbour for its link code.
const NearbyLinkCall = "link-nearby"

// maxLinkRequests limits the requests for one code. Each gives a stranger one chance in a million to show the right number.
const maxLinkRequests = 16

// nearbyRequest is one step of the exchange. The first has Commitment, and all later ones have Nonce and Name.
type nearbyRequest struct {
	Commitment []byte `json:",omitempty"` // the SHA-256 of Nonce
	Nonce      []byte `json:",omitempty"`
	Name       string `json:",omitempty"` // the new computer's node id
}

type nearbyReply struct {
	Nonce []byte `json:",omitempty"`
	Name  string `json:",omitempty"` // the person's name
	Code  string `json:",omitempty"` // the link code, once the user has confirmed the number
}

// linkRequest is the issuer's record of an exchange.
type linkRequest struct {
	device      ordering.DeviceKey
	commitment  []byte
	nonce       []byte             // the issuer's
	shown       chat.LinkCandidate // zero until the new computer has revealed its nonce
	isConfirmed bool
}

func newNonce() []byte {
	nonce := make([]byte, sha256.Size)
	rand.Read(nonce)
	return nonce
}

func commitmentTo(nonce []byte) []byte {
	sum := sha256.Sum256(nonce)
	return sum[:]
}

// numberOf returns the six digits that both computers show. Neither can choose them, because the new computer commits to its
// nonce before it learns the issuer's.
func numberOf(issuer, joiner ordering.DeviceKey, issuerNonce, joinerNonce []byte) string {
	sum := sha256.Sum256(slices.Concat([]byte("tertulia link 1\x00"), issuer[:], joiner[:], issuerNonce, joinerNonce))
	number := binary.BigEndian.Uint64(sum[:]) % 1_000_000
	return fmt.Sprintf("%03d %03d", number/1000, number%1000)
}

func (c *linkCode) isOpen(now time.Time) bool {
	return c.secret != "" && c.usedBy == ordering.DeviceKey{} && !now.After(c.Expires)
}

// ServeNearbyLink answers a new computer on the local network, while a link code is unused.
func (ds *Devices) ServeNearbyLink(d ordering.DeviceKey, call wire.MailRequest) wire.MailReply {
	var req nearbyRequest
	if !slices.Contains(ds.host.Net.Neighbours(), d) || json.Unmarshal(call.Data, &req) != nil {
		return wire.MailReply{Refused: wire.RefusedLink}
	}
	reply, ok := ds.answerNearby(d, &req)
	data, err := json.Marshal(reply)
	if !ok || err != nil {
		return wire.MailReply{Refused: wire.RefusedLink}
	}
	return wire.MailReply{Data: data}
}

func (ds *Devices) answerNearby(d ordering.DeviceKey, req *nearbyRequest) (reply nearbyReply, ok bool) {
	ds.Mu.Lock()
	defer ds.Mu.Unlock()
	c := &ds.Code
	if !c.isOpen(ds.host.Now()) {
		return reply, false
	}
	if len(req.Commitment) == sha256.Size && c.started < maxLinkRequests {
		c.started++
		c.requests = slices.DeleteFunc(c.requests, func(r linkRequest) bool { return r.device == d })
		reply.Nonce = newNonce()
		c.requests = append(c.requests, linkRequest{device: d, commitment: req.Commitment, nonce: reply.Nonce})
		return reply, true
	}
	at := slices.IndexFunc(c.requests, func(r linkRequest) bool {
		return r.device == d && slices.Equal(r.commitment, commitmentTo(req.Nonce))
	})
	if at < 0 {
		return reply, false
	}
	r := &c.requests[at]
	r.shown = chat.LinkCandidate{
		PeerID: p2p.PeerIDOf(d),
		Name:   naming.Shown(req.Name, "?"),
		Number: numberOf(ds.host.Device, d, r.nonce, req.Nonce),
		IsNew:  true,
	}
	reply.Name = ds.people.Chosen()
	if r.isConfirmed {
		reply.Code = c.text
	}
	return reply, true
}

// LinkRequests lists the new computers that ask for the current link code.
func (ds *Devices) LinkRequests() (list []chat.LinkCandidate) {
	ds.Mu.Lock()
	defer ds.Mu.Unlock()
	for _, r := range ds.Code.requests {
		if r.shown.Number != "" && ds.Code.isOpen(ds.host.Now()) {
			list = append(list, r.shown)
		}
	}
	return list
}

var errCandidateGone = chat.Errorf(chat.CodeExpired, "This number is no longer valid.").
	WithHint("Start again on both computers.")

// ConfirmLinkRequest lets a new computer have the current link code.
func (ds *Devices) ConfirmLinkRequest(candidate chat.LinkCandidate) error {
	ds.Mu.Lock()
	defer ds.Mu.Unlock()
	at := slices.IndexFunc(ds.Code.requests, func(r linkRequest) bool { return isSameCandidate(r.shown, candidate) })
	if at < 0 || !ds.Code.isOpen(ds.host.Now()) {
		return errCandidateGone
	}
	for i := range ds.Code.requests {
		ds.Code.requests[i].isConfirmed = i == at
	}
	return nil
}

func isSameCandidate(a, b chat.LinkCandidate) bool {
	return a.Number != "" && a.PeerID == b.PeerID && a.Number == b.Number
}
