package following

import (
	"context"
	"slices"

	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// passOfferOn sends the offer of successor to the connected devices that it leaves behind, and to the members that lack
// successor: they have yet to follow, or were restored from an older backup. A member that was removed from successor in the
// meantime gets the offer too, and learns of its removal when it follows.
func (f *Follower) passOfferOn(old, successor *replica.Room) {
	v := successor.View()
	offer := old.View().OfferOf(successor.ID, v.Creator())
	if offer == nil {
		return
	}
	for d, peer := range f.host.Connections.Unaware(successor.ID) {
		_, isExcludedLater := old.View().ExcludedLater[d]
		isRemovedSince := isExcludedLater && !old.View().Legacy.HasRemoved(d)
		mayFollow := v.Member[d] && !v.Bars(d)
		isLeftBehind := slices.Contains(offer.Without, d)
		// A removed follower gets no entries of old, and so does not know the devices that have joined it since.
		mayBeNewer := old.View().Removed && peer.Rooms[old.ID] && !old.View().Member[d] && !old.View().Former(d)
		isConcerned := mayFollow || isRemovedSince || isLeftBehind || mayBeNewer
		at := deviceIn{successor.ID, d}
		if f.informed[at] == peer.Session || !isConcerned {
			continue
		}
		f.informed[at] = peer.Session
		f.host.Go(func(ctx context.Context) {
			runs := f.introductionFor(ctx, old, successor, d)
			if mayFollow {
				runs = append(runs, firstRunOf(ctx, successor, d)...)
			}
			if _, err := f.host.Net.Mail(ctx, d, replica.OfferRequest(old.ID, offer, runs...)); err != nil {
				old.Log.Debug("could not pass the offer on", "peer", f.rooms.NameOf(d), "err", err)
			}
		})
	}
}

// introductionFor returns the entries that show d that this device is a follower, if d cannot learn that from old.
func (f *Follower) introductionFor(ctx context.Context, old, successor *replica.Room, d ordering.DeviceKey) (runs []ordering.Run) {
	switch v := old.View(); {
	case !v.Member[f.host.Device] && !v.Former(f.host.Device): // this device has only copied old
		_, runs = successor.Introduction(ctx)
	case IsCutOff(ctx, f.rooms, old, f.host.Device):
		runs = old.IntroductionUntilRemoval(ctx)
	case IsCutOff(ctx, f.rooms, old, d):
		_, runs = old.Introduction(ctx)
	}
	return runs
}

// firstRunOf returns the first run of one of d's chains in r, as proof that d has followed. The result is empty if d has written nothing.
func firstRunOf(ctx context.Context, r *replica.Room, d ordering.DeviceKey) []ordering.Run {
	origins, _ := r.Origins(ctx) // none while the room is stopping
	for _, origin := range origins {
		if origin.Device != d {
			continue
		}
		for run, err := range r.Host.Store.Runs(ctx, r.ID, []ordering.Want{{Origin: origin}}, 1) {
			if err == nil {
				return []ordering.Run{run}
			}
		}
	}
	return nil
}

// ServeOffer stores the offer that d has sent by a [replica.OfferCall], and fetches the room from d if this device is cut off
// from it. The reply is always empty, so that a stranger cannot tell whether this node has the room. It calls followAgain if this
// device has followed the offer before it was restored from a backup.
func ServeOffer(
	ctx context.Context,
	rooms *registry.Registry,
	d ordering.DeviceKey,
	req wire.MailRequest,
	followAgain func(old *replica.Room, offer *roomview.Offer),
) wire.MailReply {
	r := rooms.Room(req.Room)
	if r == nil || rooms.Host.Mailbox {
		return wire.MailReply{}
	}
	if v := r.View(); v.Private() || v.IsLeft() {
		return wire.MailReply{}
	}
	onFollowedBefore := func(offer *roomview.Offer) { followAgain(r, offer) }
	if err := r.TakePassedOffer(ctx, d, req.Data, onFollowedBefore); err != nil && ctx.Err() == nil {
		r.Log.Warn("could not store an offer to continue the room", "err", err)
	}
	isFollower := func(id ordering.RoomID) bool {
		successor := rooms.Room(id)
		return successor != nil && asksFollower(r.View(), successor.View(), d)
	}
	if slices.ContainsFunc(r.View().Followed, isFollower) {
		if err := r.FetchFromFollower(ctx, d); err != nil {
			r.Log.Debug("the fetch from a follower ended early", "peer", rooms.NameOf(d), "err", err)
		}
	}
	return wire.MailReply{}
}
