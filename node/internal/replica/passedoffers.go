package replica

import (
	"cmp"
	"context"
	"encoding/hex"
	"maps"
	"slices"

	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// A device that was left behind gets no entries from the followers, and neither does one that a stolen computer has removed.
// The followers therefore pass the offer on outside the room's history (docs/protocol/continuing.md#following).

// OfferCall is the name of the request by which a follower passes an offer on.
const OfferCall = "offer"

// OfferRequest returns the OfferCall for an offer to continue a room.
func OfferRequest(room ordering.RoomID, o *roomview.Offer) wire.MailRequest {
	return wire.MailRequest{Call: OfferCall, Room: room, Data: slices.Concat(o.By[:], []byte(o.Text))}
}

// parsePassedOffer reads a value of host.SettingPassedOffer: the key of the follower, and the data of its OfferCall.
func parsePassedOffer(stored []byte, room ordering.RoomID) (roomview.Offer, bool) {
	in := ordering.Decoder{B: stored}
	follower := in.Device()
	author := in.Device()
	if in.Err != nil {
		return roomview.Offer{}, false
	}
	o, ok := roomview.ParseOffer(string(in.B), author, room)
	o.Via = follower
	return o, ok
}

func (ls *lines) passedOffersPrefix() string { return host.SettingPassedOffer + ls.ID.String() + "/" }

// passedOffers returns the offers that followers have passed on, one for each follower, oldest first.
func (ls *lines) passedOffers(ctx context.Context) (offers []roomview.Offer, err error) {
	stored, err := ls.Host.Store.Settings(ctx, ls.passedOffersPrefix())
	for _, key := range slices.Sorted(maps.Keys(stored)) {
		if o, ok := parsePassedOffer(stored[key], ls.ID); ok {
			offers = append(offers, o)
		}
	}
	slices.SortStableFunc(offers, func(a, b roomview.Offer) int { return cmp.Compare(a.WallMS, b.WallMS) })
	return offers, err
}

// TakePassedOffer stores the offer in the data of an OfferCall by follower, unless the room has that offer or a later one by
// its author.
func (r *Room) TakePassedOffer(ctx context.Context, follower ordering.DeviceKey, data []byte) error {
	stored := slices.Concat(follower[:], data)
	o, ok := parsePassedOffer(stored, r.ID)
	isKnown := func(other roomview.Offer) bool { return other.By == o.By && other.WallMS >= o.WallMS }
	if !ok || slices.ContainsFunc(r.View().Offers, isKnown) {
		return nil
	}
	return r.calls.do(ctx, func() error {
		if !r.mayPassOn(&o) {
			return nil
		}
		if err := r.Host.Store.Put(ctx, r.lines.passedOffersPrefix()+hex.EncodeToString(follower[:]), stored); err != nil {
			return err
		}
		if err := r.lines.loadOffers(ctx); err != nil {
			return err
		}
		return r.views.ShowTitles()
	})
}

// mayPassOn reports whether the follower that has sent o is a member, or was removed by a device that o leaves behind.
func (r *Room) mayPassOn(o *roomview.Offer) bool {
	g := r.core.Graph()
	if r.View().HasLeftBehind(o.Via) {
		return false
	}
	removal, isRemoved := g.Removal(o.Via)
	_, isUnlinked := g.UnlinkedAtMS(o.Via)
	isRemovedByFinder := isRemoved && !isUnlinked && slices.Contains(o.Without, removal.Origin.Device)
	return g.IsMember(o.Via) || isRemovedByFinder
}
