package replica

import (
	"context"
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
	return ask(ctx, r.calls, func() *roomview.Legacy { return r.views.legacy([]roomview.Offer{*o}) })
}

// legacy returns the room without the changes that any of the offers disowns.
func (vs *views) legacy(offers []roomview.Offer) *roomview.Legacy {
	g := vs.state.core.Graph()
	isLost := func(d ordering.DeviceKey, wallMS int64) bool {
		return slices.ContainsFunc(offers, func(o roomview.Offer) bool { return o.Disowns(d, wallMS) })
	}
	guests := slices.DeleteFunc(g.AdmittedBy(isLost), func(d ordering.DeviceKey) bool {
		return slices.ContainsFunc(offers, func(o roomview.Offer) bool { return o.By == d })
	})
	isDisowned := func(d ordering.DeviceKey, wallMS int64) bool { return isLost(d, wallMS) || slices.Contains(guests, d) }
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
	if vs.lines.phoneDecisions.isShared {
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
	v.Legacy = vs.legacy(followed)
	v.GuestsOfLost = slices.DeleteFunc(slices.Clone(v.Legacy.Guests), func(d ordering.DeviceKey) bool {
		return d == vs.Host.Device || slices.ContainsFunc(followed, func(o roomview.Offer) bool { return slices.Contains(o.Kept, d) })
	})
	v.LeftBehind = make(map[ordering.DeviceKey]bool)
	for i := range followed {
		for _, d := range slices.Concat(followed[i].Without, v.GuestsOfLost) {
			v.LeftBehind[d] = true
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
