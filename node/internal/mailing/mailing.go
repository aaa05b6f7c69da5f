// Package mailing is the client side of mailboxes. [Client] adds and removes a room's mailboxes, and chooses
// which devices settle its order, that is, act as its only voters. [Personal] manages the user's own
// mailboxes, and [Uploader] sends file offers and deletions.
//
// Entries are replicated to a mailbox just as to a member, without this package.
package mailing

import (
	"context"
	"errors"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/node/internal/mailbox"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p"
)

// Client manages the mailboxes of a node's rooms.
type Client struct {
	host   *host.Host
	people *people.People
	rooms  *registry.Registry

	purpose clientid.Purpose // of the decisions it writes
}

// New returns the client of a node.
func New(h *host.Host, p *people.People, rooms *registry.Registry) *Client {
	return &Client{host: h, people: p, rooms: rooms}
}

// mayDecide returns an error unless this device may decide about the mailboxes of a room (M1).
func mayDecide(r *replica.Room) error { return requireAdminInGroup(r, "change its mailboxes") }

// mayChooseSettlers returns an error unless this device may decide about the designated voters of a room (M3).
func mayChooseSettlers(r *replica.Room) error {
	return requireAdminInGroup(r, "choose who settles its message order")
}

func requireAdminInGroup(r *replica.Room, act string) error {
	if r.View().Private() {
		return nil
	}
	return r.View().RequireAdmin(act)
}

// Add asks a mailbox to store a room, and writes the decision that adds the mailbox.
func (c *Client) Add(ctx context.Context, r *replica.Room, l invite.Mailbox) error {
	return c.add(ctx, r, l, func(genesis []byte) error { return c.askToKeep(ctx, r, l, genesis) })
}

func (c *Client) askToKeep(ctx context.Context, r *replica.Room, l invite.Mailbox, genesis []byte) error {
	again := slices.ContainsFunc(r.View().Mailboxes, func(b dag.Mailbox) bool {
		return b.Device == l.Node.Device && b.Former
	})
	_, err := mailbox.KeepRoom.Ask(ctx, c.host.Net, l.Node.Device, r.ID, mailbox.RoomToKeep{
		Secret:  l.Secret,
		Genesis: genesis,
		Again:   again,
	})
	return err
}

// add is like Add, but calls ask to send the request to the mailbox.
func (c *Client) add(ctx context.Context, r *replica.Room, l invite.Mailbox, ask func(genesis []byte) error) error {
	if err := mayDecide(r); err != nil {
		return err
	}
	v := r.View()
	d := l.Node.Device
	if !v.IsMailbox(d) && len(v.Room.Mailboxes) >= chat.MaxMailboxes {
		return chat.Errorf(chat.CodeInvalid,
			"%s has reached the limit of %d mailboxes.", v.Meta.Name, chat.MaxMailboxes).
			WithHint("Remove one first.")
	}
	genesis, err := r.GenesisRun(ctx)
	if err != nil {
		return err
	}
	c.host.Net.Remember(d, host.FullAddrs(l.Node))
	if err := retryOnce(func() error { return ask(genesis.Bytes()) }); err != nil {
		return explain(err, l.Username)
	}
	if err := r.Reintroduce(ctx, d); err != nil {
		return err
	}
	addrs := slices.DeleteFunc(slices.Clone(l.Node.Addrs), func(a string) bool {
		return len(a) > ordering.MaxMailboxAddr
	})
	addrs = addrs[:min(len(addrs), ordering.MaxMailboxAddrs)]
	for _, b := range r.View().Mailboxes {
		isNew := func(a string) bool { return !slices.Contains(b.Addrs, a) }
		// A subset is no change, because a linked device has only some of the addresses.
		if b.Device == d && !b.Former && !slices.ContainsFunc(addrs, isNew) {
			return nil
		}
	}
	return c.decide(ctx, r, ordering.Decision{
		Deed:   ordering.Mailbox,
		Device: d,
		Name:   l.Username,
		Addrs:  addrs,
		On:     true,
	})
}

// redialPause lets a failed dial end. A new call would otherwise share its result.
const redialPause = 250 * time.Millisecond

// retryOnce makes a call for which a user waits, and repeats the call if it has failed without an answer. The first call may
// have used a connection from before the mailbox's restart. It may also have joined an older dial, in which libp2p does not try
// an address a second time.
func retryOnce(call func() error) error {
	err := call()
	_, isAnswer := errors.AsType[mailbox.Refusal](err)
	if err == nil || isAnswer {
		return err
	}
	time.Sleep(redialPause)
	return call()
}

// explain converts the error of a mailbox call to a user-facing error.
func explain(err error, name string) error {
	switch refusal, answered := errors.AsType[mailbox.Refusal](err); {
	case !answered:
		return chat.Errorf(chat.CodeBusy, "The mailbox %s cannot be reached.", name).WithCause(err).
			WithHint(
				"Check that the mailbox is running and that its port is open. " +
					"If it has moved, ask its owner for the new link.")
	case refusal == mailbox.NoPlace:
		return chat.Errorf(chat.CodeBusy, "The mailbox %s is low on disk space, or has reached one of its limits.", name).
			WithHint("Contact the mailbox's owner.")
	case refusal == mailbox.UnknownLink:
		return chat.Errorf(chat.CodeForbidden, "The mailbox %s no longer accepts this link.", name).
			WithHint("Ask the mailbox's owner for a new link.")
	}
	return chat.Errorf(chat.CodeBusy,
		"The mailbox %s refused the request.", name).WithCause(err).WithHint("Contact the mailbox's owner.")
}

// Find returns the room's mailbox with the given name or peer ID.
func Find(r *replica.Room, name string) (ordering.DeviceKey, bool) {
	v := r.View()
	for _, b := range v.Mailboxes {
		if !b.Former && (name == v.TitleOf(b.Device) || name == p2p.PeerIDOf(b.Device)) {
			return b.Device, true
		}
	}
	return ordering.DeviceKey{}, false
}

// Remove writes the decision that removes a mailbox from a room.
func (c *Client) Remove(ctx context.Context, r *replica.Room, d ordering.DeviceKey) error {
	if err := mayDecide(r); err != nil {
		return err
	}
	return c.decide(ctx, r, ordering.Decision{Deed: ordering.Mailbox, Device: d, Name: r.View().TitleOf(d)})
}

// Settle writes a decision that adds a mailbox or member to the room's designated voters, or removes it (M3).
func (c *Client) Settle(ctx context.Context, r *replica.Room, d ordering.DeviceKey, on bool) error {
	v, err := r.View(), mayChooseSettlers(r)
	if on {
		err = c.MaySettle(r, d, true)
	}
	if err != nil || slices.Contains(v.Settlers, d) == on {
		return err
	}
	return c.decide(ctx, r, ordering.Decision{Deed: ordering.Settle, Device: d, Name: v.TitleOf(d), On: on})
}

// decide writes a decision and waits until it is durable and visible in the room's view.
func (c *Client) decide(ctx context.Context, r *replica.Room, d ordering.Decision) error {
	purpose := c.purpose
	addsMailbox := d.Deed == ordering.Mailbox && d.On
	if purpose == clientid.None && addsMailbox && r.View().IsMailbox(d.Device) {
		purpose = clientid.MailboxMoved
	}
	s, err := r.AdminEntryFor(ctx, purpose, d)
	if err == nil {
		err = r.WriteAndWait(ctx, s)
	}
	if err != nil {
		return err
	}
	return r.Refresh(ctx)
}
