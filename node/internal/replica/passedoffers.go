package replica

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"maps"
	"slices"

	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// A device that was left behind gets no entries from the followers, and neither does one that a stolen computer has removed.
// The followers therefore pass the offer on outside the room's history (docs/protocol/continuing.md#following).

// OfferCall is the name of the request by which a follower passes an offer on.
const OfferCall = "offer"

// OfferRequest returns the OfferCall for an offer to continue a room. A follower adds its introduction for a device that
// may not know it, and with which it does not share the room. It adds a run that the device has written in the successor, if there is one.
func OfferRequest(room ordering.RoomID, o *roomview.Offer, runs ...ordering.Run) wire.MailRequest {
	var out ordering.Encoder
	out.U16(uint16(len(runs)))
	for _, run := range runs {
		out.Run(run)
	}
	out.Raw(o.By[:])
	out.Raw([]byte(o.Text))
	return wire.MailRequest{Call: OfferCall, Room: room, Data: out.B}
}

// splitOfferCall returns the two parts of the data of an OfferCall. Both are empty if the data is malformed.
func splitOfferCall(data []byte) (runs []ordering.Run, offer []byte) {
	in := ordering.Decoder{B: data}
	for range in.Count(0, MaxShown+1) {
		runs = append(runs, in.Run())
	}
	if in.Err != nil {
		return nil, nil
	}
	return runs, in.B
}

// parsePassedOffer reads a value of host.SettingPassedOffer: the key of the follower, the key of the author, and the text.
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

// passedOffers returns the offers that followers have passed on, one for each follower, and the copies of the followed
// offers, oldest first.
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
// its author. If only its introduction shows that the follower is a member, the room first fetches its entries in the background.
//
// If the call proves that this device has written in the successor, onFollowedBefore is called with the offer afterwards, even
// if that is not stored.
func (r *Room) TakePassedOffer(ctx context.Context, follower ordering.DeviceKey, data []byte, onFollowedBefore func(*roomview.Offer)) error {
	runs, offer := splitOfferCall(data)
	stored := slices.Concat(follower[:], offer)
	o, ok := parsePassedOffer(stored, r.ID)
	if !ok {
		return nil
	}
	introduction, hasFollowed := r.withoutOwnRunIn(o.Successor, runs)
	isIntroduced, err := ask(ctx, r.calls, func() bool { return r.isIntroduced(&o, introduction) })
	if err != nil {
		return err
	}
	store := func(ctx context.Context) error {
		isFromFollower, err := ask(ctx, r.calls, func() bool { return r.mayPassOn(&o, o.Via) || r.isIntroduced(&o, introduction) })
		if !isFromFollower {
			return err
		}
		err = r.storePassedOffer(ctx, &o, stored)
		if err == nil && hasFollowed {
			onFollowedBefore(&o)
		}
		return err
	}
	if !isIntroduced {
		return store(ctx)
	}
	r.Host.Go(func(ctx context.Context) {
		if err := errors.Join(r.FetchFromFollower(ctx, follower), store(ctx)); err != nil {
			r.Log.Debug("could not take the offer of a follower", "peer", r.Siblings.NameOf(follower), "err", err)
		}
	})
	return nil
}

// withoutOwnRunIn separates the runs of an OfferCall. If the last one is a valid run that this device wrote in successor, the
// result omits that run, and isFound is true. The other runs are the follower's introduction, and are not verified yet.
func (r *Room) withoutOwnRunIn(successor ordering.RoomID, runs []ordering.Run) (_ []ordering.Run, isFound bool) {
	if len(runs) == 0 {
		return nil, false
	}
	last := runs[len(runs)-1]
	_, err := ordering.VerifyRun(last)
	if err != nil || last.Origin().Device != r.Host.Device || entrytext.RoomOf(last.First()) != successor {
		return runs, false
	}
	return runs[:len(runs)-1], true
}

func (r *Room) storePassedOffer(ctx context.Context, o *roomview.Offer, stored []byte) error {
	return r.calls.do(ctx, func() error {
		isKnown := func(other roomview.Offer) bool { return other.By == o.By && other.WallMS >= o.WallMS }
		if slices.ContainsFunc(r.View().Offers, isKnown) {
			return nil
		}
		if err := r.Host.Store.Put(ctx, r.lines.passedOffersPrefix()+hex.EncodeToString(o.Via[:]), stored); err != nil {
			return err
		}
		if err := r.lines.loadOffers(ctx); err != nil {
			return err
		}
		return r.views.ShowTitles()
	})
}

// isIntroduced reports whether the follower that has sent o is unknown, and unverified Admit entries lead to it from a device
// that may pass o on. They are entries of the successor if the follower was linked too late to become a member of this room.
func (r *Room) isIntroduced(o *roomview.Offer, introduction []ordering.Run) bool {
	g := r.core.Graph()
	isUnknown := func(d ordering.DeviceKey) bool { return !g.IsMember(d) && !g.EverWent(d) }
	if !isUnknown(o.Via) {
		return false
	}
	var admitted []ordering.DeviceKey
	for _, run := range introduction {
		if _, err := ordering.VerifyRun(run); err != nil || !isIntroductionIn(r.ID, run) && !isIntroductionIn(o.Successor, run) {
			return false
		}
		d, admits := run.First().Includes()
		by := run.Origin().Device
		isByTrustedDevice := r.mayPassOn(o, by) || slices.Contains(admitted, by)
		if admits && isUnknown(d) && isByTrustedDevice {
			admitted = append(admitted, d)
		}
	}
	return slices.Contains(admitted, o.Via)
}

// mayPassOn reports whether d is a member, or was removed by a device that o leaves behind.
func (r *Room) mayPassOn(o *roomview.Offer, d ordering.DeviceKey) bool {
	g := r.core.Graph()
	if r.View().HasLeftBehind(d) {
		return false
	}
	removal, isRemoved := g.Removal(d)
	_, isUnlinked := g.UnlinkedAtMS(d)
	isRemovedByFinder := isRemoved && !isUnlinked && slices.Contains(o.Without, removal.Origin.Device)
	return g.IsMember(d) || isRemovedByFinder
}
