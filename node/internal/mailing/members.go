package mailing

import (
	"context"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/mailbox"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
	"tertulia/ordering"
)

// introductionWait is how long a member waits for a mailbox to send the decision that added it to the room.
const introductionWait = 15 * time.Second

// AllKnowSettling returns an error that lists the members and request recipients whose software is known not
// to support designated voters (M3).
func (c *Client) AllKnowSettling(r *replica.Room) error {
	v := r.View()
	var names []string
	for d := range v.Member {
		if c.host.Net.LacksMailboxes(d) {
			names = append(names, v.TitleOf(d))
		}
	}
	if v.Room.Waiting.Reason == chat.WaitConsent {
		for d, name := range c.rooms.DevicesOf(v.Pair.Other) {
			if !v.Member[d] && c.host.Net.LacksMailboxes(d) {
				names = append(names, name)
			}
		}
	}
	if len(names) == 0 {
		return nil
	}
	slices.Sort(names)
	outdated := strings.Join(slices.Compact(names), ", ")
	return chat.Errorf(chat.CodeConflict, "These members have to update Tertulia first: %s.", outdated).
		WithHint(
			"Until they update, their messages may not become final on their computers. " +
				"To continue anyway, add --force.")
}

// Use adds a mailbox to a room and, if settle is set, makes it a designated voter. For a member without that
// right, Use only connects to a mailbox that the room already has. That is enough to find a mailbox that has
// moved: it signs its addresses, and the network passes them on to the other members.
func (c *Client) Use(ctx context.Context, r *replica.Room, l invite.Mailbox, settle, force bool) error {
	d := l.Node.Device
	if refusal := mayDecide(r); refusal != nil {
		known, err := c.meet(ctx, r, l)
		if err != nil {
			return err
		}
		needsDecision := !known || (settle && !slices.Contains(r.View().Settlers, d))
		if needsDecision {
			return refusal
		}
		return nil
	}
	if settle {
		if err := c.MaySettle(r, d, force); err != nil {
			return err
		}
	}
	if err := c.Add(ctx, r, l); err != nil || !settle {
		return err
	}
	return c.Settle(ctx, r, d, true)
}

// MaySettle returns an error unless d is a designated voter of the room or can be made one. force skips the
// check of the members' versions.
func (c *Client) MaySettle(r *replica.Room, d ordering.DeviceKey, force bool) error {
	v := r.View()
	switch err := mayChooseSettlers(r); {
	case err != nil || slices.Contains(v.Settlers, d):
		return err
	case len(v.Settlers) >= chat.MaxSettlers:
		return chat.Errorf(chat.CodeInvalid,
			"The message order of %s is already settled by %d computers, which "+
				"is the limit.", v.Meta.Name, chat.MaxSettlers)
	case force:
		return nil
	}
	return c.AllKnowSettling(r)
}

// meet connects to a mailbox and reports whether it belongs to the room, which this node may first learn from
// the mailbox itself. It returns an error if the room has the mailbox but it is unreachable through the link.
func (c *Client) meet(ctx context.Context, r *replica.Room, l invite.Mailbox) (bool, error) {
	at := l.Node
	c.host.Net.Remember(at.Device, host.FullAddrs(at))
	var keeps bool
	err := retryOnce(func() (err error) {
		keeps, err = mailbox.Keeps.Ask(ctx, c.host.Net, at.Device, r.ID, struct{}{})
		return err
	})
	switch known := r.View().IsMailbox(at.Device); {
	case known && err != nil:
		return true, explain(err, l.Username)
	case known || !keeps:
		return known, nil
	}
	ctx, cancel := context.WithTimeout(ctx, introductionWait)
	defer cancel()
	changes := c.host.Changes(ctx)
	c.host.Net.Meet(host.FullAddrs(at))
	for open := true; open && !r.View().IsMailbox(at.Device); {
		_, open = <-changes
	}
	return r.View().IsMailbox(at.Device), nil
}
