package node

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// Invite returns an invite link for a room.
func (n *Node) Invite(ctx context.Context, o chat.InviteOptions) (string, error) {
	r, err := n.rooms.FindOpen(ctx, o.Room)
	if err != nil {
		return "", err
	}
	v := r.View()
	if v.Meta.State != string(chat.Joined) || !v.Self {
		return "", r.WhyClosed(ctx)
	}
	if o.Uses < 0 || o.Uses > 1<<31-1 {
		return "", chat.Errorf(chat.CodeInvalid,
			"The number of uses of an invite must be between 1 and 2,147,483,647.").
			WithHint("Omit the number to allow unlimited uses.")
	}
	if o.Expires == 0 {
		o.Expires = chat.InviteLife
	}
	n.host.Net.AwaitPorts(ctx)
	return invites.Of(r).Invite(ctx, o)
}

// Invites returns a room's valid invites, oldest first.
func (n *Node) Invites(ctx context.Context, ref string) ([]chat.Invite, error) {
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return nil, err
	}
	standing, secrets, err := invites.Of(r).Invites(ctx)
	if err != nil {
		return nil, err
	}
	v := r.View()
	n.host.Net.AwaitPorts(ctx)
	list := make([]chat.Invite, len(standing))
	for at, i := range standing {
		c := chat.Invite{
			ID:        invites.ID(i.Key),
			By:        v.Titles[i.By],
			Uses:      int(i.Uses),
			Used:      int(i.Used),
			Revocable: v.Self && v.MayRevoke(i),
		}
		if i.ExpiresMS > 0 {
			c.Expires = time.UnixMilli(i.ExpiresMS)
		}
		if secret, own := secrets[i.Key]; own {
			c.Link = invites.Of(r).Link(i.Invite, secret).String()
		}
		list[at] = c
	}
	return list, nil
}

// RevokeInvite revokes an invite. It returns once the revocation is persisted locally. Other members still
// accept the invite until they receive the revocation.
func (n *Node) RevokeInvite(ctx context.Context, ref, id string) error {
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	standing, _, err := invites.Of(r).Invites(ctx)
	if err != nil {
		return err
	}
	if link, err := invite.Parse(id, time.Time{}); err == nil { // after a leak, the link is what the user has
		if link.Room != r.ID {
			return chat.Errorf(chat.CodeNotFound, "This link is an invite to %q, not to %s.", link.Name, r.View().Meta.Name).
				WithHint("The invite was not revoked. Revoke it where it was created.")
		}
		id = invites.ID(link.PublicKey())
	}
	v := r.View()
	at := slices.IndexFunc(standing, func(i dag.Invite) bool { return invites.ID(i.Key) == id })
	switch {
	case at < 0:
		return chat.Errorf(chat.CodeNotFound, "%s has no invite %q.", v.Meta.Name, id).
			WithHint("`tertulia invite list ROOM` lists the active invites.")
	case !v.MayRevoke(standing[at]):
		return chat.Errorf(chat.CodeForbidden,
			"Only the member who created this invite, or an administrator of %s, can revoke it.", v.Meta.Name).
			WithHint("The invite was created by %s.", v.Titles[standing[at].By])
	}
	key := standing[at].Key
	s := replica.PlainEntry(ordering.KindRevoke, ordering.Revoke{Key: key}.Encode(), nil)
	if standing[at].By != n.host.Device {
		s, err = r.AdminEntry(ctx, ordering.Decision{Deed: ordering.EndInvite, Invite: key}, s.Kind, s.Body)
		if err != nil {
			return err
		}
	}
	if err := r.WriteAndWait(ctx, s); err != nil {
		return err
	}
	return n.host.Store.Put(ctx, invites.Of(r).SecretAt(key), nil)
}
