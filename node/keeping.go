package node

import (
	"context"
	"errors"
	"maps"
	"os"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/longlock"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
)

// This file makes the node a keeper of groups (docs/protocol/mailboxes.md#m17). The node's announcement in each group is the only
// stored state, so a restored backup goes on keeping.

// keeper is the state of the work that the node does as a keeper.
type keeper struct {
	mu      longlock.Mutex // guards the fields below, and serializes the announcements
	mailbox *keeperMailbox // nil unless it runs
	retryAt time.Time      // after the mailbox has failed to start
	isClean bool           // the mailbox's directory has been deleted in this run
}

// keeperRetry is the least time between two attempts to start the keeper's mailbox.
const keeperRetry = time.Minute

// KeepGoing makes this computer a keeper of a group, or ends that.
func (n *Node) KeepGoing(ctx context.Context, o chat.KeepOptions) (chat.Keeping, error) {
	r, err := n.groupToKeep(ctx, o.Room)
	if err != nil {
		return chat.Keeping{}, err
	}
	if err := n.settleAsKeeper(ctx, r, o); err != nil {
		return chat.Keeping{}, err
	}
	n.keeper.mu.Lock()
	defer n.keeper.mu.Unlock()
	switch v := r.View(); {
	case o.On && !v.IsKeptHere():
		err = r.AnnounceKeeping(ctx, roomview.KeepsWithoutMailbox)
	case !o.On && v.IsKeptHere():
		err = n.endKeeping(ctx, r)
	}
	if err != nil {
		return chat.Keeping{}, err
	}
	n.cache.ScheduleCarrying()
	n.keeper.retryAt = time.Time{}
	if err := n.updateKeeper(n.host.Ctx); err != nil {
		return chat.Keeping{}, chat.Errorf(chat.CodeBusy, "This computer keeps the group going, but cannot hold direct messages yet.").
			WithCause(err).WithHint("It keeps trying. The log has the cause.")
	}
	return n.Keeping(ctx, r.ID.String())
}

// endKeeping withdraws this device's announcement in r. It begins with the rooms that r continues, which would renew it.
func (n *Node) endKeeping(ctx context.Context, r *replica.Room) error {
	for _, kept := range append(n.rooms.Predecessors(r), r) {
		if !kept.View().IsKeptHere() {
			continue
		}
		if err := kept.AnnounceKeeping(ctx, ""); err != nil {
			return err
		}
	}
	return nil
}

// settleAsKeeper gives this device the vote that o asks for, or takes that vote away when the keeping ends.
func (n *Node) settleAsKeeper(ctx context.Context, r *replica.Room, o chat.KeepOptions) error {
	switch v := r.View(); {
	case o.On && o.Settle:
		if err := n.mailing.MaySettle(r, n.host.Device, false); err != nil {
			return err
		}
		return n.mailing.Settle(ctx, r, n.host.Device, true)
	case !o.On && v.IsKeptHere() && v.Room.Admin:
		return n.mailing.Settle(ctx, r, n.host.Device, false)
	}
	return nil
}

// Keeping reports what this computer and others do to keep a group going.
func (n *Node) Keeping(ctx context.Context, ref string) (chat.Keeping, error) {
	r, err := n.groupToKeep(ctx, ref)
	if err != nil {
		return chat.Keeping{}, err
	}
	v, self := r.View(), n.host.Device
	mailbox, holdsDirect := v.KeeperMailboxes()[self]
	k := chat.Keeping{
		On:          v.IsKeptHere(),
		Settles:     slices.Contains(v.Settlers, self),
		HoldsDirect: holdsDirect,
		MailboxPort: listeningPortIn(mailbox.Node.Addrs),
		Reach:       n.reporter.LinkReach(ctx, invite.Peer{Device: self, Addrs: n.host.Net.Addrs()}),
	}
	isUndesignated := func(voter ordering.Origin) bool { return !slices.Contains(v.Settlers, voter.Device) }
	hasSeat := slices.Contains(v.Order.Voters, v.Origin)
	k.SettlesLater = k.Settles && (!hasSeat || slices.ContainsFunc(slices.Concat(v.Order.Voters, v.Order.Outgoing), isUndesignated))
	if v.SettlesAfterRestore() {
		k.Awaited = v.TitlesOf(v.Witnesses())
	}
	for _, d := range slices.SortedFunc(maps.Keys(v.Keepers), ordering.DeviceKey.Compare) {
		if d != self && v.IsKeeper(d) {
			k.Others = append(k.Others, v.ComputerOf(d))
		}
	}
	k.FileBytes, err = n.cache.CarryQuota(ctx)
	return k, err
}

// groupToKeep returns the group ref, if the caller may decide whether this computer keeps it going.
func (n *Node) groupToKeep(ctx context.Context, ref string) (*replica.Room, error) {
	if !host.IsOwner(ctx) {
		return nil, host.ErrPhone
	}
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return nil, err
	}
	switch v := r.View(); {
	case v.Private():
		return nil, roomview.OnlyInGroups(v, "keep it going from this computer")
	case v.IsContinued():
		return nil, v.ErrContinued()
	case !v.Inside():
		return nil, r.WhyClosed(ctx)
	}
	return r, nil
}

// runKeeper keeps the announcements and the keeper's mailbox in step with the rooms, until ctx is done.
func (n *Node) runKeeper(ctx context.Context) {
	if n.host.Mailbox {
		return
	}
	changes := n.host.Changes(ctx)
	for isOpen := true; isOpen; _, isOpen = <-changes {
		n.keeper.mu.Lock()
		if err := n.updateKeeper(ctx); err != nil && ctx.Err() == nil {
			n.host.Log.Warn("could not hold the direct messages of a group that this node keeps going", "err", err)
		}
		n.keeper.mu.Unlock()
	}
	n.keeper.mu.Lock()
	defer n.keeper.mu.Unlock()
	n.keeper.mailbox.stop()
	n.keeper.mailbox = nil
}

// updateKeeper starts, updates or deletes the keeper's mailbox, and announces its links. The caller must hold n.keeper.mu.
func (n *Node) updateKeeper(ctx context.Context) (errs error) {
	if err := ctx.Err(); err != nil { // rooms that are stopping must not look as if they were no longer kept
		return err
	}
	var holding []*replica.Room
	for _, r := range n.rooms.All() {
		errs = errors.Join(errs, n.keepSuccessor(ctx, r))
	}
	for _, r := range n.rooms.All() {
		switch v := r.View(); {
		case !v.IsKeptHere():
		case n.rooms.Current(r).View().MayHoldDirect(n.host.Device) && v.MayHoldDirect(n.host.Device):
			holding = append(holding, r)
		default:
			errs = errors.Join(errs, r.AnnounceKeeping(ctx, roomview.KeepsWithoutMailbox))
		}
	}
	return errors.Join(errs, n.holdDirect(ctx, holding))
}

// keepSuccessor makes this device keep the successor of a kept room too, once it is inside that successor. It goes on keeping the
// earlier room, for the members who have yet to follow.
func (n *Node) keepSuccessor(ctx context.Context, old *replica.Room) error {
	successor := n.rooms.Current(old)
	if !old.View().IsKeptHere() || successor.View().IsKeptHere() {
		return nil
	}
	return successor.AnnounceKeeping(ctx, old.View().Keepers[n.host.Device])
}

// holdDirect offers the keeper's mailbox in the given groups and no others. The caller must hold n.keeper.mu.
func (n *Node) holdDirect(ctx context.Context, groups []*replica.Room) (err error) {
	k := &n.keeper
	if len(groups) == 0 {
		if k.mailbox == nil && k.isClean {
			return nil
		}
		k.mailbox.stop()
		k.mailbox, k.isClean = nil, true
		return os.RemoveAll(n.keeperMailboxDir())
	}
	k.isClean = false
	if k.mailbox == nil {
		if time.Now().Before(k.retryAt) {
			return nil
		}
		k.retryAt = time.Now().Add(keeperRetry)
		if k.mailbox, err = n.startKeeperMailbox(ctx); err != nil {
			return err
		}
		k.retryAt = time.Time{}
	}
	isOn, _ := n.host.InternetChoice()
	return k.mailbox.serve(ctx, groups, isOn)
}

// nameKeepers fills in the keeper of each mailbox in the summary of a direct conversation.
func (n *Node) nameKeepers(id ordering.RoomID, room *chat.Room) {
	r := n.rooms.Room(id)
	if r == nil || room.Kind != chat.Direct {
		return
	}
	room.Mailboxes = slices.Clone(room.Mailboxes)
	for _, b := range r.View().Mailboxes {
		peerID := p2p.PeerIDOf(b.Device)
		if i := slices.IndexFunc(room.Mailboxes, func(shown chat.Mailbox) bool { return shown.PeerID == peerID }); i >= 0 {
			keeper, _ := n.rooms.KeeperOf(b.Device)
			room.Mailboxes[i].Keeper = keeper.Title
		}
	}
}
