// Package invite encodes and parses Tertulia's links: room invites, attach links for remote clients, device
// link codes and mailbox links. Each is one line of text that survives being read aloud, wrapped by a mail
// program or typed in capitals.
//
//	tertulia:<base32 of version, room, secret, expiry, name, addresses, checksum>
//	tertulia-attach:<base32 of version, device, secret, expiry, name, addresses, checksum>
//	tertulia-device:<the same, to link a device (device.go)>
//	tertulia-mailbox:<the same, to use a mailbox (mailbox.go)>
package invite

import (
	"crypto/ed25519"
	"net/netip"
	"time"
	"unicode/utf8"

	"tertulia/chat"
	"tertulia/ordering"
)

// Limits of a link.
const (
	MaxPeers = 4
	MaxAddrs = 8 // per peer
	version  = 1
	scheme   = "tertulia:"
)

// Link is the decoded form of a room invite.
type Link struct {
	Room    ordering.RoomID
	Name    string    // the room's name, for display before joining
	Secret  [32]byte  // seed of the invite's Ed25519 key
	Expires time.Time // zero for never; millisecond precision
	Peers   []Peer    // members that may be reachable, at most MaxPeers

	Internet bool             // the issuer was using the public DHT
	DHTNodes []netip.AddrPort // with Internet, at most MaxDHTNodes nodes through which to enter the DHT
	Ticket   string           // random bytes that locate the other members in the DHT; may be empty
}

// Peer is a member and where it listens.
type Peer struct {
	Device ordering.DeviceKey
	Addrs  []string // multiaddrs without the peer's id, at most MaxAddrs
}

// Key returns the invite's private key. The public key is recorded in the room's history.
func (l Link) Key() ed25519.PrivateKey { return ed25519.NewKeyFromSeed(l.Secret[:]) }

// PublicKey returns the invite's public key, which members use to verify join requests.
func (l Link) PublicKey() (k ordering.InviteKey) {
	copy(k[:], l.Key().Public().(ed25519.PublicKey))
	return k
}

// String returns the link. Peers, addresses and names beyond the limits are left
// out.
func (l Link) String() string {
	e := ordering.Encoder{B: []byte{version}}
	e.Raw(l.Room[:])
	e.Raw(l.Secret[:])
	addTime(&e, l.Expires)
	addText(&e, l.Name)
	peers := l.Peers[:min(len(l.Peers), MaxPeers)]
	e.U8(uint8(len(peers)))
	for _, p := range peers {
		addPeer(&e, p)
	}
	if l.Internet || l.Ticket != "" {
		addInternet(&e, internetSection{nodes: l.DHTNodes, ticket: l.Ticket, isSearchOff: !l.Internet})
	}
	return write(scheme, e)
}

// Parse returns the first invite in s, tolerating wrapping, quoting, escaping and surrounding text. The error
// is a *chat.Error with CodeInvalid for a malformed invite or CodeExpired for an expired one. An expired link
// is returned together with the error.
func Parse(s string, now time.Time) (Link, error) {
	l, err := find(s, form[Link]{
		scheme:  scheme,
		version: version,
		name:    "invite",
		read:    read,
		none:    "An invite begins with %q. Ask a member for an invite.",
	})
	if err != nil && len(after(attachScheme, s)) > 0 {
		return l, chat.Errorf(chat.CodeInvalid, "This is an attach link, not an invite: it lets a client use a node on another computer.").
			WithHint("Use it with: tertulia chat --connect LINK")
	}
	if err != nil && len(after(deviceScheme, s)) > 0 {
		return l, chat.Errorf(chat.CodeInvalid,
			"This is a link code, not an invite: it links a new device to one of your existing devices.").
			WithHint("Use it with: tertulia devices join CODE")
	}
	if err != nil && len(after(mailboxScheme, s)) > 0 {
		return l, chat.Errorf(chat.CodeInvalid, "This is a mailbox link, not an invite.").
			WithHint("Use it with: tertulia mailbox add LINK --room ROOM")
	}
	if err == nil {
		err = expired("invite", l.Expires, now)
	}
	return l, err
}

// read decodes the fields between version and checksum, and returns the remaining bytes.
func read(b []byte) (l Link, rest []byte, ok bool) {
	d := ordering.Decoder{B: b}
	d.Fill(l.Room[:])
	d.Fill(l.Secret[:])
	l.Expires, l.Name = readTime(&d), readText(&d)
	for range readCount(&d, MaxPeers) {
		l.Peers = append(l.Peers, readPeer(&d))
	}
	return l, d.B, d.Err == nil && utf8.ValidString(l.Name) && l.Name != ""
}
