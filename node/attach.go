package node

import (
	"context"
	"net"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/p2p/wire"
)

// Grant gives one person remote access to this node. secret is the credential: an attach link or a hook
// token.
func (n *Node) Grant(ctx context.Context, o chat.GrantOptions) (granted chat.Grant, secret string, err error) {
	o.Username, err = n.people.Author(ctx, o.Username)
	if err != nil {
		return granted, "", err
	}
	switch o.Kind { //nolint:exhaustive // phones come by OpenPhones
	case chat.GrantClient:
		o.Room = ""
	case chat.GrantHook:
		r, err := n.rooms.Find(ctx, o.Room)
		if err != nil {
			return granted, "", err
		}
		if v := r.View(); v.Private() {
			return granted, "", roomview.OnlyInGroups(v, "let a program post there")
		}
		o.Room = r.ID.String()
		o.Owner = false
	default:
		return granted, "", chat.Errorf(chat.CodeInvalid, "%q is not a valid kind of link or token.", o.Kind).
			WithHint("The kind must be \"client\" (an attach link) or \"hook\" (a webhook).")
	}
	granted, secret, err = n.grants.AddGrant(ctx, o)
	if err != nil || o.Kind == chat.GrantHook {
		return granted, secret, err
	}
	n.host.Net.AwaitPorts(ctx)
	link := invite.Attach{
		Node:     invite.Peer{Device: n.host.Device, Addrs: host.InviteAddrs(n.host.Net.Addrs())},
		Secret:   secret,
		Username: granted.Username,
		Expires:  granted.Expires,
	}
	return granted, link.String(), nil
}

// Guests returns the listener for connections from remote clients. A connection's RemoteAddr has a Guest
// method that identifies the client. All calls on its behalf must use chat.WithGuest.
func (n *Node) Guests() net.Listener { return n.guests }

// AdmitClient authenticates a remote client. On success, it returns a function that serves the connection.
func (n handler) AdmitClient(
	ctx context.Context,
	req wire.AttachRequest,
) (reply wire.AttachReply, serve func(net.Conn)) {
	granted, ended, err := n.UseGrant(ctx, chat.GrantClient, req.Secret)
	if err != nil {
		reply.Refused = wire.RefusedLink
		return reply, nil
	}
	key, err := n.people.GuestKey(ctx, granted.Username, req.Person)
	if err != nil || !n.guests.HasCapacity(granted.ID) {
		reply.Refused = wire.RefusedBusy
		return reply, nil
	}
	for _, r := range n.rooms.All() {
		if r.Running() {
			r.SyncReadPosition() // this may be the person's first use of this node
		}
	}
	copy(reply.Person[:], key.Seed())
	return reply, func(c net.Conn) { n.guests.Serve(ended, c, &chat.Guest{Grant: granted, Key: key}) }
}
