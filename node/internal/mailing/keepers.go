package mailing

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p"
	"tertulia/storage"
)

// The keeper of a group offers a mailbox for the direct conversations between its members (M17). This file uses such mailboxes.

// What this device knows about a keeper's mailbox in a direct conversation. The values share host.SettingMailedBy with the
// versions of the user's own mailboxes.
const (
	keeperUsed  = "keeper"
	keeperEnded = "keeper-ended" // this device has removed the mailbox, because it was no longer offered
)

// keeperMailboxes returns the mailboxes that keepers offer in the user's groups, by device. It leaves out those on the user's own
// computers, which have the user's conversations anyway. If partner is not zero, it also leaves out those on that person's computers,
// and the groups without that person.
func (p *Personal) keeperMailboxes(partner ordering.PersonKey) map[ordering.DeviceKey]invite.Mailbox {
	found := make(map[ordering.DeviceKey]invite.Mailbox)
	for _, r := range p.client.rooms.All() {
		v := p.client.rooms.Current(r).View()
		for keeper, link := range v.KeeperMailboxes() {
			partnerDevices := slices.DeleteFunc(v.MembersOf(partner), v.Bars)
			isForBoth := partner == ordering.PersonKey{} || len(partnerDevices) > 0 && !slices.Contains(partnerDevices, keeper)
			if isForBoth && keeper != v.Origin.Device && !v.HasSameOwner(keeper) {
				link.Username = naming.Shown(link.Username, "?")
				found[link.Node.Device] = link
			}
		}
	}
	return found
}

// IsKeeperMailbox reports whether the keeper of one of the user's groups offers the mailbox d.
func (p *Personal) IsKeeperMailbox(d ordering.DeviceKey) bool {
	_, isOffered := p.keeperMailboxes(ordering.PersonKey{})[d]
	return isOffered
}

// followKeepers adds a keeper's mailbox to a direct conversation that has no mailbox. It removes the mailboxes that their keepers
// no longer offer.
func (o *round) followKeepers(ctx context.Context, r *replica.Room) {
	v := r.View()
	if v.Pair.Kind != chat.Direct || !v.Pair.Agreed || len(v.Mailboxes) == 0 && len(o.keepers) == 0 {
		return
	}
	offered := o.keeperMailboxes(v.Pair.Other)
	for _, b := range v.Mailboxes {
		_, isOffered := offered[b.Device]
		switch {
		case b.Former:
		case isOffered:
			o.once(retryTask{what: "note the keeper " + p2p.PeerIDOf(b.Device), where: r.ID}, func() error {
				return o.noteKeeper(ctx, r, b.Device)
			})
		case o.isDraining(ctx, r, b.Device):
		default:
			o.once(retryTask{what: "end the keeper " + p2p.PeerIDOf(b.Device), where: r.ID}, func() error {
				return o.endKeeper(ctx, r, b.Device)
			})
		}
	}
	for _, d := range slices.SortedFunc(maps.Keys(offered), ordering.DeviceKey.Compare) {
		if len(r.View().Room.Mailboxes) == 0 && len(o.list.used()) == 0 {
			o.once(retryTask{what: "use the keeper", where: r.ID, device: d}, func() error { return o.useKeeper(ctx, r, offered[d]) })
		}
	}
}

// drainingAfterRemoval limits the time for which a mailbox lets a removed person follow the keeper's address.
const drainingAfterRemoval = 7 * host.Day

// isDraining reports whether a keeper's mailbox must stay in a direct conversation for now, although one of the two people is no
// longer in the keeper's group. The mailbox stays until this device has reached it, and the other person has this device's messages.
// After a removal from that group, it stays only in an accepted conversation, and only for drainingAfterRemoval.
func (o *round) isDraining(ctx context.Context, r *replica.Room, mailbox ordering.DeviceKey) bool {
	keeper, isRunning := o.client.rooms.KeeperOf(mailbox)
	_, hasDroppedRoom := o.client.host.Connections.Unaware(r.ID)[mailbox]
	if !isRunning || hasDroppedRoom {
		return false
	}
	v := r.View()
	if !slices.Contains(v.Connected, mailbox) {
		return true
	}
	for _, group := range keeper.Groups {
		removedMS, isRemoved := removalOfEither(group, v)
		isAccepted := v.Authors.Joined(v.Pair.Other) // a request between a member and a removed person is refused
		if isRemoved && (!isAccepted || o.client.host.Since(time.UnixMilli(removedMS)) > drainingAfterRemoval) {
			return false
		}
	}
	newest, _, _, err := o.client.host.Store.Page(ctx, r.ID, storage.Query{Limit: chat.MaxPage})
	delivered := r.DeliveredUpTo()
	return err != nil || slices.ContainsFunc(newest, func(line storage.Row) bool {
		return line.Kind.Said() && line.ID.Origin.Device == v.Origin.Device && line.ID.Seq > delivered[line.ID.Origin]
	})
}

// removalOfEither returns when one of the two people of a direct conversation was removed from a group, in Unix milliseconds.
func removalOfEither(group, direct *roomview.View) (wallMS int64, isRemoved bool) {
	if group.Removed {
		return max(group.RemovedAtMS[group.Origin.Device], group.ShownRemovalMS), true
	}
	for d := range direct.Member {
		if !direct.Ours(d) && group.Expelled(d) {
			return group.RemovedAtMS[d], true
		}
	}
	return 0, false
}

func mailedByKey(r *replica.Room, mailbox ordering.DeviceKey) string {
	return host.SettingMailedBy + r.ID.String() + "/" + p2p.PeerIDOf(mailbox)
}

// forKeeper returns a client that marks its decisions as automatic, so that the room does not attribute them to the user.
func (o *round) forKeeper() *Client {
	by := *o.client
	by.purpose = clientid.MailboxKeeper
	return &by
}

// crossingTime is how long a new connection to a keeper's mailbox must have lasted before a request is sent there. Meanwhile
// the mailbox passes on a request of the other person, which then replaces this one.
const crossingTime = 2 * time.Second

var errMayCross = errors.New("mailing: the mailbox may have a request of the other person")

// useKeeper adds a keeper's mailbox to a room, unless one of the two people has removed it.
func (o *round) useKeeper(ctx context.Context, r *replica.Room, l invite.Mailbox) error {
	state, err := o.client.host.Store.Get(ctx, mailedByKey(r, l.Node.Device))
	if err != nil || hasHad(r.View(), l.Node.Device) && string(state) != keeperEnded {
		return err
	}
	isRequest := r.View().Room.Waiting.Reason == chat.WaitConsent
	if isRequest && o.client.host.Connections.Age(l.Node.Device) < crossingTime {
		return errMayCross
	}
	ask := func(genesis []byte) error { return o.client.askToKeep(ctx, r, l, genesis) }
	if err := o.mail(ctx, o.forKeeper(), r, l, ask); err != nil {
		return err
	}
	return o.noteKeeper(ctx, r, l.Node.Device)
}

func hasHad(v *roomview.View, mailbox ordering.DeviceKey) bool {
	return slices.ContainsFunc(v.Mailboxes, func(b dag.Mailbox) bool { return b.Device == mailbox })
}

func (o *round) noteKeeper(ctx context.Context, r *replica.Room, mailbox ordering.DeviceKey) error {
	return o.client.host.Store.Put(ctx, mailedByKey(r, mailbox), []byte(keeperUsed))
}

// drainingTime is how long a connection to a keeper's mailbox must have lasted before the mailbox is removed. Meanwhile this
// device fetches the messages that wait there.
const drainingTime = 10 * time.Second

var errMayHoldMore = errors.New("mailing: the mailbox may have messages that this device lacks")

// endKeeper removes a mailbox from a room if it was a keeper's.
func (o *round) endKeeper(ctx context.Context, r *replica.Room, mailbox ordering.DeviceKey) error {
	store, key := o.client.host.Store, mailedByKey(r, mailbox)
	state, err := store.Get(ctx, key)
	if err != nil || string(state) != keeperUsed {
		return err
	}
	_, isRunning := o.client.rooms.KeeperOf(mailbox)
	if isRunning && o.client.host.Connections.Age(mailbox) < drainingTime {
		return errMayHoldMore
	}
	if err := o.forKeeper().Remove(ctx, r, mailbox); err != nil {
		return err
	}
	return store.Put(ctx, key, []byte(keeperEnded))
}
