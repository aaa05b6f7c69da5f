package replica

import (
	"context"
	"maps"
	"math"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file separates what a lost computer's owner has done in the room from what its finder may have done
// (docs/protocol/continuing.md#legacy).

// Legacy returns what the successor of an offer takes over from the room.
func (r *Room) Legacy(ctx context.Context, o *roomview.Offer) (*roomview.Legacy, error) {
	followed := &roomview.View{LeftBehind: lostSince([]roomview.Offer{*o})}
	return ask(ctx, r.calls, func() *roomview.Legacy { return r.views.legacy(followed, []roomview.Offer{*o}) })
}

// lostSince returns the earliest time of loss that the offers state for each device that they leave behind.
func lostSince(offers []roomview.Offer) map[ordering.DeviceKey]int64 {
	lost := make(map[ordering.DeviceKey]int64)
	for i := range offers {
		for _, d := range offers[i].Without {
			if earlierMS, isListed := lost[d]; !isListed || offers[i].LostMS < earlierMS {
				lost[d] = offers[i].LostMS
			}
		}
	}
	return lost
}

// legacy returns the room without the changes that v disowns, and without those by the guests of the devices that v has left behind.
// The author of an offer is no guest.
func (vs *views) legacy(v *roomview.View, offers []roomview.Offer) *roomview.Legacy {
	g := vs.state.core.Graph()
	guests := slices.DeleteFunc(g.AdmittedBy(v.IsDisowned), func(d ordering.DeviceKey) bool {
		return slices.ContainsFunc(offers, func(o roomview.Offer) bool { return o.By == d })
	})
	isDisowned := func(d ordering.DeviceKey, wallMS int64) bool {
		return v.IsDecisionDisowned(d, wallMS) || slices.Contains(guests, d)
	}
	ignores := func(row *storage.Row) bool { return isDisowned(row.ID.Origin.Device, row.WallMS) }
	standing := g.StandingWithout(isDisowned)
	name, err := vs.pending.nameWithout(vs.state.ctx, ignores)
	if err != nil {
		vs.lines.Log.Warn("could not read the room's earlier names", "err", err)
		name = vs.state.meta.Name
	}
	l := &roomview.Legacy{
		Members:   standing.Members,
		Guests:    guests,
		Mailboxes: standing.Mailboxes,
		Settlers:  standing.Settlers,
		Name:      name,
		Profile:   vs.lines.profileWithout(ignores),
		Rules:     entrytext.RulesOf(&standing),
		Timer:     time.Duration(standing.TimerSeconds) * time.Second,
	}
	phones, reinstated := vs.lines.phoneDecisions.without(g, isDisowned)
	l.SignOuts, l.ReinstatedPhones = phones.signOuts, reinstated
	if phones.isShared {
		l.Rules = append(l.Rules, chat.RulePhones)
	}
	return l
}

// fillLeftBehind sets the fields of v that follow from the offers that the user has followed.
func (vs *views) fillLeftBehind(v *roomview.View) {
	isOpen := func(o roomview.Offer) bool { return !slices.Contains(v.Followed, o.Successor) }
	followed := slices.DeleteFunc(slices.Clone(v.Offers), isOpen)
	if len(followed) == 0 {
		return
	}
	v.ExcludedLater = vs.Siblings.ExcludedLater(v)
	v.JoinedLater = vs.Siblings.JoinedLater(v)
	v.DemotedLater = vs.Siblings.DemotedLater(v)
	v.LeftBehind = make(map[ordering.DeviceKey]int64)
	maps.Copy(v.LeftBehind, v.ExcludedLater)
	maps.Copy(v.LeftBehind, lostSince(followed))
	v.Legacy = vs.legacy(v, followed)
	for _, d := range v.Legacy.Guests {
		if d != vs.Host.Device && v.IsLeftOutAsGuest(d) && !slices.Contains(v.JoinedLater, d) {
			v.LeftBehind[d] = math.MinInt64
		}
	}
}

// addMissedByOffer adds to v.Missed the members of a successor that had been removed from the room that it continues.
func (vs *views) addMissedByOffer(v *roomview.View) {
	for _, d := range vs.Siblings.MissedByOffer(v) {
		if v.Missed == nil {
			v.Missed = make(map[ordering.DeviceKey]ordering.DeviceKey)
		}
		v.Missed[d] = ordering.DeviceKey{}
	}
}

// addLeftEarlier counts a member of a successor as departing if it has left the earlier room instead of following.
func (vs *views) addLeftEarlier(v *roomview.View) {
	for _, d := range vs.Siblings.LeftEarlier(v) {
		v.Departures[d] = 0
	}
}
