package replica

import (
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

func parsePassedOffer(data []byte, room ordering.RoomID) (roomview.Offer, bool) {
	in := ordering.Decoder{B: data}
	author := in.Device()
	if in.Err != nil {
		return roomview.Offer{}, false
	}
	return roomview.ParseOffer(string(in.B), author, room)
}

func (ls *lines) passedOffersPrefix() string { return host.SettingPassedOffer + ls.ID.String() + "/" }

// passedOffers returns the offers that followers have passed on, one for each author.
func (ls *lines) passedOffers(ctx context.Context) (offers []roomview.Offer, err error) {
	stored, err := ls.Host.Store.Settings(ctx, ls.passedOffersPrefix())
	for _, key := range slices.Sorted(maps.Keys(stored)) {
		if o, ok := parsePassedOffer(stored[key], ls.ID); ok {
			offers = append(offers, o)
		}
	}
	return offers, err
}

// TakePassedOffer stores the offer in the data of an OfferCall, unless the room has that offer or a later one by its author.
func (r *Room) TakePassedOffer(ctx context.Context, data []byte) error {
	o, ok := parsePassedOffer(data, r.ID)
	v := r.View()
	isByMember := v.Member[o.By] || v.Former(o.By)
	isKnown := func(other roomview.Offer) bool { return other.By == o.By && other.WallMS >= o.WallMS }
	if !ok || !isByMember || slices.ContainsFunc(v.Offers, isKnown) {
		return nil
	}
	return r.calls.do(ctx, func() error {
		if err := r.Host.Store.Put(ctx, r.lines.passedOffersPrefix()+hex.EncodeToString(o.By[:]), data); err != nil {
			return err
		}
		if err := r.lines.loadOffers(ctx); err != nil {
			return err
		}
		return r.views.ShowTitles()
	})
}
