package following

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"math"
	"slices"

	"tertulia/node/devicebook"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/p2p"
)

// updateBars makes a removal from either of the two rooms bar its member from the other, as soon as this device learns of it.
func (f *Follower) updateBars(ctx context.Context, old, successor *replica.Room) (errs error) {
	v := successor.View()
	lacksBar := slices.ContainsFunc(f.rooms.MissedByOffer(v), func(d ordering.DeviceKey) bool { return !v.Bars(d) })
	lacksDeparture := slices.ContainsFunc(f.rooms.LeftEarlier(v), func(d ordering.DeviceKey) bool { return !v.HasDeparted(d) })
	if lacksBar || lacksDeparture {
		errs = successor.Retitle(ctx)
	}
	before := old.View()
	isCurrent := maps.Equal(f.rooms.ExcludedLater(before), before.ExcludedLater) &&
		slices.Equal(f.rooms.JoinedLater(before), before.JoinedLater) &&
		slices.Equal(f.rooms.DemotedLater(before), before.DemotedLater)
	if before.Legacy != nil && !isCurrent {
		errs = errors.Join(errs, old.Retitle(ctx))
	}
	return errs
}

// unlinkLost removes the user's own devices that are left behind, and their guests. They would otherwise learn of the successor, and
// link more devices that join it. A device stays if somebody else has invited it to the successor, and so do the devices that it has
// linked since. A device that was itself left out removes none, because it cannot tell the owner's devices from a finder's.
func (f *Follower) unlinkLost(ctx context.Context, old, successor *replica.Room) (errs error) {
	v := old.View()
	isLeftOut := func(d ordering.DeviceKey) bool { return isNamedAsLost(v, d) || v.IsLeftOutAsGuest(d) }
	if isLeftOut(f.host.Device) {
		return nil
	}
	var lost []devicebook.Device
	returnedMS := int64(math.MaxInt64) // when a lost device first wrote in the successor
	for _, linked := range f.node.Linked() {
		if !isLeftOut(linked.Key) {
			continue
		}
		isInvited, err := f.isInvitedByOthers(ctx, successor, linked.Key)
		if err != nil {
			return err
		}
		if !isInvited {
			lost = append(lost, linked)
			continue
		}
		firstMS, err := successor.FirstWrittenMS(ctx, linked.Key)
		if err != nil {
			return err
		}
		returnedMS = min(returnedMS, cmp.Or(firstMS, returnedMS))
	}
	for _, linked := range lost {
		if isNamedAsLost(v, linked.Key) || linked.Since.UnixMilli() < returnedMS {
			errs = errors.Join(errs, f.node.RemoveDevice(ctx, p2p.PeerIDOf(linked.Key)))
		}
	}
	return errs
}

// isNamedAsLost reports whether an offer that the user has followed names d as a device to leave behind.
func isNamedAsLost(v *roomview.View, d ordering.DeviceKey) bool {
	return slices.ContainsFunc(v.Offers, func(o roomview.Offer) bool {
		return slices.Contains(v.Followed, o.Successor) && slices.Contains(o.Without, d)
	})
}

// isInvitedByOthers reports whether d is a member of r, and none of the user's devices has invited or admitted it.
func (f *Follower) isInvitedByOthers(ctx context.Context, r *replica.Room, d ordering.DeviceKey) (bool, error) {
	isOwn := func(host ordering.DeviceKey) bool { return host == f.host.Device || f.node.IsLinked(host) }
	return replica.Inspect(ctx, r, func(c *core.Core) bool {
		return c.Graph().IsMember(d) && !slices.ContainsFunc(c.Graph().HostsOf(d), isOwn)
	})
}

// repeatRemovals lets an administrator remove from successor the devices that were removed from old without the knowledge of the
// offer's author.
func (f *Follower) repeatRemovals(ctx context.Context, old, successor *replica.Room) (errs error) {
	before, now := old.View(), successor.View()
	offer := before.OfferOf(successor.ID, now.Creator())
	if offer == nil || before.Legacy == nil || !now.Room.Admin {
		return nil
	}
	for _, m := range before.Legacy.Members {
		d := m.Device
		isExempt := d == now.Creator() || d == now.Origin.Device
		attempt := deviceIn{successor.ID, d}
		isMissed := m.Removed && now.Member[d] && slices.Contains(offer.Kept, d)
		if !isMissed || isExempt || f.removed[attempt] {
			continue
		}
		isDue, err := isRemovalDue(ctx, old, successor, offer, m)
		if err == nil && isDue {
			f.removed[attempt] = true
			err = successor.RepeatRemoval(ctx, d, now.ComputerOf(d))
		}
		errs = errors.Join(errs, err)
	}
	return errs
}

// isRemovalDue reports whether the removal of m from old must be repeated in successor.
func isRemovalDue(ctx context.Context, old, successor *replica.Room, offer *roomview.Offer, m dag.Member) (bool, error) {
	removal, err := replica.Inspect(ctx, old, func(c *core.Core) ordering.Ref {
		at, _ := c.Graph().Removal(m.Device)
		return at
	})
	if err != nil || removal == (ordering.Ref{}) {
		return false, err
	}
	isInvitedAgain, err := replica.Inspect(ctx, successor, func(c *core.Core) bool { return c.Graph().EverWent(m.Device) })
	if err != nil || isInvitedAgain {
		return false, err
	}
	if !m.Unlinked {
		return true, nil
	}
	// A device that followed before it was unlinked has admitted its replacement, which removes it. An earlier removal by this
	// device would void that admission. That a device seems not to have followed proves nothing, because its entries may be missing.
	unlinking, _, err := old.Host.Store.Entry(ctx, old.ID, removal.EntryID)
	if err != nil || unlinking.WallMS < offer.WallMS {
		return err == nil, err
	}
	followedMS, err := successor.FirstWrittenMS(ctx, m.Device)
	return followedMS > unlinking.WallMS, err
}
