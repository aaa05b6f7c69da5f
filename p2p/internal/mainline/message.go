package mainline

import (
	"crypto/ed25519"
	"encoding/binary"
	"errors"
	"fmt"
	"net/netip"
	"time"

	"tertulia/internal/bencode"
)

// MaxValue is the maximum size of a stored value, in bytes. BEP 44 allows 1,000, but a reply with the value and a
// list of nodes must fit into one unfragmented packet.
const MaxValue = 900

const (
	maxPacket   = 1500 // bytes
	maxToken    = 64   // bytes of a write token
	maxContacts = 16   // nodes taken from one reply
	addrSize    = 6    // bytes of an IPv4 address with its port
	contactSize = idSize + addrSize
)

var errMalformed = errors.New("mainline: malformed reply")

// Item is one version of a mutable item. The zero value stands for no item.
type Item struct {
	Seq   int64 // higher in a later version
	Value []byte
}

// signedBytes returns the bytes that the item's signature covers (BEP 44).
func (i Item) signedBytes() []byte {
	return fmt.Appendf(nil, "3:seqi%de1:v%d:%s", i.Seq, len(i.Value), i.Value)
}

// reply is a node's answer to a query.
type reply struct {
	transaction string
	refused     bool // the node answered with an error; the fields below are unset

	id        nodeID
	observed  netip.AddrPort // the source address of the query (BEP 42), if the node reports it
	contacts  []contact      // nodes that are close to the target
	token     string         // authorizes a put
	item      Item           // not verified; see verifiedItem
	signature string
	rtt       time.Duration // set by Client.exchange
}

// parseReply decodes a response or an error message. The result shares no memory with the packet.
func parseReply(packet []byte) (reply, error) {
	if len(packet) > maxPacket {
		return reply{}, errMalformed
	}
	message, err := bencode.Decode(packet)
	if err != nil {
		return reply{}, err
	}
	if message.Text("y") == "e" {
		return reply{transaction: message.Text("t"), refused: true}, nil
	}
	body, _ := message["r"].(bencode.Dict)
	if message.Text("y") != "r" || len(body.Text("id")) != idSize {
		return reply{}, errMalformed
	}
	if len(body.Text("token")) > maxToken || len(body.Text("v")) > MaxValue {
		return reply{}, errMalformed
	}
	seq, _ := body["seq"].(int64)
	return reply{
		transaction: message.Text("t"),
		id:          nodeID([]byte(body.Text("id"))),
		observed:    parseAddr([]byte(message.Text("ip"))),
		contacts:    parseContacts([]byte(body.Text("nodes"))),
		token:       body.Text("token"),
		item:        Item{Seq: seq, Value: []byte(body.Text("v"))},
		signature:   body.Text("sig"),
	}, nil
}

// verifiedItem returns the reply's item if key has signed it, and otherwise the zero value.
func (r reply) verifiedItem(key ed25519.PublicKey) Item {
	if r.item.Seq <= 0 || !ed25519.Verify(key, r.item.signedBytes(), []byte(r.signature)) {
		return Item{}
	}
	return r.item
}

// parseAddr decodes an IPv4 address and a port. It returns the zero value if b has another length.
func parseAddr(b []byte) netip.AddrPort {
	if len(b) != addrSize {
		return netip.AddrPort{}
	}
	return netip.AddrPortFrom(netip.AddrFrom4([4]byte(b)), binary.BigEndian.Uint16(b[4:]))
}

func parseContacts(b []byte) (contacts []contact) {
	for len(b) >= contactSize && len(contacts) < maxContacts {
		contacts = append(contacts, contact{id: nodeID(b), addr: parseAddr(b[idSize:contactSize])})
		b = b[contactSize:]
	}
	return contacts
}
