package node

import (
	"context"
	"crypto/ecdh"
	"net"

	"tertulia/chat"
)

// WebConfig says where the page for phones is served.
type WebConfig struct {
	Listen string // host:port; "" is all interfaces, and no port or 0 is the one that the node keeps
	URL    string // under which phones reach the page, behind a proxy or with a certificate
	TLS    bool   // the scheme is https
}

var _ chat.Phones = (*Node)(nil)

// OpenPhones returns an address once the node listens there.
func (n *Node) OpenPhones(ctx context.Context, o chat.PhoneOptions) (chat.PhoneAddress, error) {
	return n.phones.Open(ctx, o)
}

// PhoneAddresses lists the valid addresses of this node, oldest first.
func (n *Node) PhoneAddresses(ctx context.Context) ([]chat.PhoneAddress, error) {
	return n.phones.Addresses(ctx)
}

// RevokePhones ends an address, and the pages that came by it.
func (n *Node) RevokePhones(ctx context.Context, id string) error { return n.phones.Revoke(ctx, id) }

// OfferInstallers has the page offer the installers in a folder; "" ends that. It returns their names.
func (n *Node) OfferInstallers(ctx context.Context, folder string) ([]string, error) {
	return n.phones.OfferInstallers(ctx, folder)
}

// Installers returns the packages of the program that lie in the offered folder now.
func (n *Node) Installers() []chat.Installer { return n.phones.Installers() }

// PageListener returns the listener on which pages arrive. Its port is bound only while an address is valid. When
// the last one ends, the connections are closed a second later.
func (n *Node) PageListener() net.Listener { return n.phones.Listener }

// PageKey returns the X25519 key by which pages know this node.
func (n *Node) PageKey() *ecdh.PrivateKey { return n.phones.Key }

// Door tells a page what its secret opens. The error is of chat.CodeExpired. local says that the page runs on this computer.
func (n *Node) Door(_ context.Context, secret string, local bool) (chat.Door, error) {
	return n.phones.Door(secret, local)
}

// Visit lets a page in, until ctx ends. While an administrator has to answer, it calls waiting with each new
// state. It returns when the line that the person has joined is durable.
func (n *Node) Visit(ctx context.Context, pass chat.Pass, waiting func(chat.Waiting)) (chat.Visit, error) {
	return n.phones.Visit(ctx, pass, waiting)
}

// PageServers returns the other members that serve a room to phones now. Changes.Node tells when they are others.
func (n *Node) PageServers(ctx context.Context, roomID string) []chat.PageServer {
	return n.phones.Servers(ctx, roomID)
}

// Members lists the devices that may write in a room.
func (n *Node) Members(ctx context.Context, ref string) ([]chat.Member, error) {
	r, err := n.rooms.Find(ctx, ref)
	if err != nil {
		return nil, err
	}
	members, err := n.reporter.Members(ctx, ref)
	n.phones.MarkPresence(r.View(), members)
	return members, err
}
