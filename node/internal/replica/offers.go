package replica

import (
	"context"
	"crypto/rand"
	"slices"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file tracks the offers to continue the room in a successor, and which of them the user has followed
// (docs/protocol/continuing.md).

// changesOffers reports whether w may add or withdraw an offer.
func changesOffers(w *storage.Write) bool {
	isOffer := func(x storage.Entry) bool {
		return x.Entry.Client != nil && clientid.Offer.Marks(x.Entry.Kind, x.Entry.Client.ID)
	}
	return len(w.Opened) > 0 || w.Install != nil || slices.ContainsFunc(w.Entries, isOffer)
}

// loadOffers reads each device's newest offer, and those that the user has followed. It reads the stored lines, so that it
// also finds those that an earlier version has received.
func (ls *lines) loadOffers(ctx context.Context) error {
	rows, err := ls.Host.Store.LastQuietLines(ctx, ls.ID, clientid.Offer.ID(""))
	if err != nil {
		return err
	}
	var offers []roomview.Offer
	ls.offerAwaitsKey = false
	newestMS := make(map[ordering.DeviceKey]int64)
	for i := range rows {
		row := &rows[i]
		author := row.ID.Origin.Device
		if _, hasNewer := newestMS[author]; hasNewer || ls.state.pair != (ordering.Pair{}) {
			continue
		}
		newestMS[author] = row.WallMS
		e, _, err := ls.Host.Store.Entry(ctx, ls.ID, row.ID)
		if err != nil {
			ls.offerAwaitsKey = true
			return err
		}
		p, err := ls.keys.Ring.Read(e)
		if err != nil { // the line has lost its body, or its key has come in the same commit
			ls.offerAwaitsKey = true
			newestMS[author] = 0
			continue
		}
		if o, ok := roomview.ParseOffer(p.Text, author, ls.ID); ok {
			o.Arrival = row.Arrival
			offers = append(offers, o)
		}
	}
	slices.Reverse(offers)
	passedOn, err := ls.passedOffers(ctx)
	for _, o := range passedOn {
		isFollowed := func(o *roomview.Offer) bool { return slices.Contains(ls.followed, o.Successor) }
		isOlder := func(other roomview.Offer) bool { return other.By == o.By && !isFollowed(&other) }
		switch {
		case slices.ContainsFunc(offers, func(other roomview.Offer) bool { return other.Text == o.Text }):
		case o.WallMS > newestMS[o.By]:
			offers = append(slices.DeleteFunc(offers, isOlder), o)
		case isFollowed(&o):
			o.IsWithdrawn = true
			offers = append(offers, o)
		}
	}
	if len(offers)+len(ls.offers) > 0 {
		ls.shownMembersVersion = -1
	}
	ls.offers = offers
	return err
}

// reloadOffers is like loadOffers, and logs an error.
func (ls *lines) reloadOffers(ctx context.Context) {
	if err := ls.loadOffers(ctx); err != nil {
		ls.Log.Warn("could not read the offers to continue the room", "err", err)
	}
}

func (ls *lines) followedKey() string { return host.SettingFollowed + ls.ID.String() }

// loadFollowed reads which offers the user has followed.
func (ls *lines) loadFollowed(ctx context.Context) error {
	stored, err := ls.Host.Store.Get(ctx, ls.followedKey())
	var followed []ordering.RoomID
	for id := range slices.Chunk(stored, len(ordering.RoomID{})) {
		if len(id) == len(ordering.RoomID{}) {
			followed = append(followed, ordering.RoomID(id))
		}
	}
	ls.setFollowed(followed)
	return err
}

func (ls *lines) setFollowed(followed []ordering.RoomID) {
	ls.followed = followed
	ls.Host.SetSuccessors(ls.ID, followed)
}

// SetFollowed records whether the user follows the room to a successor.
func (r *Room) SetFollowed(ctx context.Context, successor ordering.RoomID, follows bool) error {
	return r.setFollowed(ctx, successor, follows, r.View().OfferOf(successor, ordering.DeviceKey{}))
}

// Follow is like SetFollowed for an offer, which the room need not have.
func (r *Room) Follow(ctx context.Context, o *roomview.Offer) error {
	return r.setFollowed(ctx, o.Successor, true, o)
}

func (r *Room) setFollowed(ctx context.Context, successor ordering.RoomID, follows bool, o *roomview.Offer) error {
	return r.calls.do(ctx, func() error {
		isSuccessor := func(id ordering.RoomID) bool { return id == successor }
		followed := slices.DeleteFunc(slices.Clone(r.lines.followed), isSuccessor)
		if follows {
			followed = append(followed, successor)
		}
		var stored []byte
		for _, id := range followed {
			stored = append(stored, id[:]...)
		}
		// The copy keeps the lost devices barred if the author withdraws or replaces the offer.
		var copied []byte
		if follows && o != nil {
			copied = slices.Concat(o.Via[:], o.By[:], []byte(o.Text))
		}
		put := map[string][]byte{r.lines.followedKey(): stored, r.lines.passedOffersPrefix() + "to/" + successor.String(): copied}
		if err := r.Host.Store.Commit(ctx, &storage.Write{Put: put}); err != nil {
			return err
		}
		r.lines.setFollowed(followed)
		r.lines.reloadOffers(ctx)
		r.lines.shownMembersVersion = -1
		defer r.Host.Notify(chat.Changes{All: true})
		defer r.Siblings.MembersChanged()
		return r.views.ShowTitles()
	})
}

// Retitle publishes the view again, with what other rooms now know about the members.
func (r *Room) Retitle(ctx context.Context) error { return r.calls.do(ctx, r.views.ShowTitles) }

// OfferEntry returns the line that makes an offer, or that withdraws this device's offer if o is nil.
func (r *Room) OfferEntry(o *roomview.Offer) *PendingEntry {
	p := ordering.Payload{Name: r.Host.NodeID}
	if o != nil {
		p.Text = o.Sign(r.Host.Key, r.ID)
	}
	return r.StampedEntry(r.Host.Key, ordering.LinePortrait, clientid.Offer.ID(rand.Text()), p)
}

// expectedOwners returns the value of [roomview.View.Expected].
func (vs *views) expectedOwners(v *roomview.View) (owners map[ordering.DeviceKey]storage.Author) {
	if !vs.Siblings.IsOffered(vs.ID) {
		return nil
	}
	owners = make(map[ordering.DeviceKey]storage.Author)
	for d := range v.Member {
		if _, hasNamedOwner := v.Authors.Owner(d); hasNamedOwner || d == vs.Host.Device {
			continue
		}
		if owner, isKnown := vs.Siblings.OwnerOf(d, vs.lines.joiners.of(vs.state.core.Graph(), d)); isKnown {
			owners[d] = owner
		}
	}
	return owners
}
