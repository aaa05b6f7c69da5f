package node

import (
	"context"

	"tertulia/chat"
	"tertulia/node/invite"
)

// Grant lets one person use this node from outside. secret is what that person needs: an
// attach link, or the token of a hook.
func (n *Node) Grant(ctx context.Context, o chat.GrantOptions) (granted chat.Grant, secret string, err error) {
	if o.Username, err = n.author(ctx, o.Username); err != nil {
		return granted, "", err
	}
	switch o.Kind {
	case chat.GrantClient:
		o.Room = ""
	case chat.GrantHook:
		r, err := n.find(ctx, o.Room)
		if err != nil {
			return granted, "", err
		}
		if v := r.view.Load(); v.private() {
			return granted, "", onlyInGroups(v, "let a program post there")
		}
		o.Room, o.Owner = r.id.String(), false
	default:
		return granted, "", chat.Errorf(chat.CodeInvalid, "There is no kind of link or token %q.", o.Kind).WithHint("It is client or hook.")
	}
	granted, secret, err = n.addGrant(ctx, o)
	if err != nil || o.Kind == chat.GrantHook {
		return granted, secret, err
	}
	link := invite.Attach{
		Node:   invite.Peer{Device: n.id.origin.Device, Addrs: worthTelling(n.net.Addrs())},
		Secret: secret, Username: granted.Username, Expires: granted.Expires,
	}
	return granted, link.String(), nil
}
