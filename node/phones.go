package node

import (
	"context"
	"crypto/ecdh"
	"fmt"
	"net"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/ordering/dag"
)

// WebConfig says where the page for phones is served.
type WebConfig struct {
	Listen string // host:port; an empty host is all interfaces, port 0 or none is the saved port
	URL    string // public URL of the page, for use with a proxy or certificate
	TLS    bool   // the scheme is https
}

var _ chat.Phones = (*Node)(nil)

// OpenPhones creates or reuses a web address for phones, and returns it once the node is listening.
func (n *Node) OpenPhones(ctx context.Context, o chat.PhoneOptions) (chat.PhoneAddress, error) {
	return n.phones.Open(ctx, o)
}

// KeepPhones implements chat.LastingPhones.
func (n *Node) KeepPhones(ctx context.Context, room string) (chat.PhoneAddress, error) {
	return n.phones.Keep(ctx, room)
}

// PhoneAddresses lists the valid addresses of this node, oldest first.
func (n *Node) PhoneAddresses(ctx context.Context) ([]chat.PhoneAddress, error) {
	return n.phones.Addresses(ctx)
}

// RevokePhones revokes a web address and ends the sessions that use it.
func (n *Node) RevokePhones(ctx context.Context, id string) error { return n.phones.Revoke(ctx, id) }

// OfferInstallers offers the installers in folder for download on the web page, and returns their names.
// Passing "" ends the offer.
func (n *Node) OfferInstallers(ctx context.Context, folder string) ([]string, error) {
	return n.phones.OfferInstallers(ctx, folder)
}

// Installers returns the Tertulia installers currently in the offered folder.
func (n *Node) Installers() []chat.Installer { return n.phones.Installers() }

// PageListener returns the listener for the web page. Its port is bound only while a link for phones is valid.
// Connections are closed one second after the last address ends. KeepPageOpen turns both rules off.
func (n *Node) PageListener() net.Listener { return n.phones.Listener }

// KeepPageOpen binds the page's port until the node stops, so that a certificate authority can connect at any
// time. WebConfig.Listen must name a port. If binding fails, the node logs the error and retries.
func (n *Node) KeepPageOpen(ctx context.Context) { n.phones.KeepOpen(ctx) }

// PageKey returns the X25519 key that authenticates this node to web pages.
func (n *Node) PageKey() *ecdh.PrivateKey { return n.phones.Key }

// Door describes what a web address's secret gives access to. An invalid secret yields chat.CodeExpired.
// local must be true if the browser runs on this computer.
func (n *Node) Door(_ context.Context, secret string, local bool) (chat.Door, error) {
	return n.phones.Door(secret, local)
}

// Visit starts a web page's session, which lasts until ctx is done. While an administrator's approval is
// pending, it calls waiting with each new status. It returns once the person's "joined" line is durable.
func (n *Node) Visit(ctx context.Context, pass chat.Pass, waiting func(chat.Waiting)) (chat.Visit, error) {
	visit, err := n.phones.Visit(ctx, pass, waiting)
	if err != nil || visit.Guest == nil || visit.Projector {
		return visit, err
	}
	visit.Guest.LastMissed, err = n.history.LastMissed(ctx, visit.Guest)
	return visit, err
}

// PageServers returns the other members that currently serve a room to phones. Changes.Node signals when the
// list changes.
func (n *Node) PageServers(ctx context.Context, roomID string) []chat.PageServer {
	return n.phones.Servers(ctx, roomID)
}

// OfflinePageServers is like PageServers, for the members that are offline. It has their last known addresses.
func (n *Node) OfflinePageServers(ctx context.Context, roomID string) []chat.PageServer {
	return n.phones.OfflineServers(ctx, roomID)
}

// Removals returns a short id for each removal of a member that this node knows in a room. The list is never nil. By
// comparing two nodes' lists, a page notices that one of them would pass messages on to a removed member.
//
// next is the id that a removal of this device would have. A page that finds it in another node's list sends the
// messages again that only this device had.
func (n *Node) Removals(ctx context.Context, roomID string) (ids []string, next string) {
	ids = []string{}
	r, err := n.rooms.Find(ctx, roomID)
	if err != nil {
		return ids, ""
	}
	own := dag.RemovalID{Device: n.host.Device}
	for _, id := range r.View().RemovalIDs {
		ids = append(ids, shortRemovalID(id))
		if id.Device == own.Device {
			own.Earlier++
		}
	}
	return ids, shortRemovalID(own)
}

func shortRemovalID(id dag.RemovalID) string {
	const keyBytes = 4
	return fmt.Sprintf("%x/%d", id.Device[:keyBytes], id.Earlier)
}

// PhoneMessage returns the ID of the message that the calling phone user has sent under a client ID, through any member. It
// returns "" if this node has none.
func (n *Node) PhoneMessage(ctx context.Context, roomID, clientID string) (id string) {
	phone := host.PhoneOf(ctx)
	r, err := n.rooms.Find(ctx, roomID)
	if err != nil || phone == nil || phone.Key == nil {
		return ""
	}
	row, found, _ := n.host.Store.Client(ctx, r.ID, people.PersonKey(phone.Key), clientID) // the caller's next read fails too
	if !found {
		return ""
	}
	return row.ID.String()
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
