package status

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/storage"
)

// adviseAfter is how long a line must wait for a quorum before users are advised to add a mailbox.
const adviseAfter = 24 * time.Hour

// mailboxWarnings returns warnings about a room's mailboxes, or the advice to add one.
func (rp *Reporter) mailboxWarnings(ctx context.Context, v *roomview.View, now time.Time) (all []chat.Warning) {
	if !v.Inside() {
		return nil
	}
	all = rp.fullMailboxes(v)
	admin := v.Private() || v.Room.Admin
	explained := false // whether the only absent voter is a mailbox that has dropped the room
	away, enough := v.VotersAway(v.Online)
	for _, d := range rp.dropped(v) {
		w := chat.Warning{
			Kind:    chat.WarnMailboxDropped,
			Members: []string{v.TitleOf(d)},
			PeerID:  p2p.PeerIDOf(d),
			Admin:   admin,
		}
		if slices.ContainsFunc(away, func(o ordering.Origin) bool { return o.Device == d }) {
			w.Enough = enough
			explained = len(away) == 1
		}
		all = append(all, w)
	}
	switch {
	case len(away) == 0 || v.Order.Tentative == 0 || explained:
	case settlersAre(v, away):
		names := v.TitlesOf(away)
		isNamedFirst := func(o ordering.Origin) bool { return v.TitleOf(o.Device) == names[0] }
		first := away[slices.IndexFunc(away, isNamedFirst)].Device
		all = append(all, chat.Warning{
			Kind:    chat.WarnMailboxAway,
			Members: names,
			PeerID:  p2p.PeerIDOf(first),
			Enough:  enough,
			Admin:   admin,
			Member:  v.Member[first],
			Time:    rp.Outages.length(first, now),
			DNSName: rp.dnsNameOf(first),
		})
	case !v.Private() && len(v.Settlers) == 0:
		if since := rp.waitingSince(ctx, v); !since.IsZero() && now.Sub(since) >= adviseAfter {
			all = append(all, chat.Warning{Kind: chat.WarnNeedsMailbox, Admin: v.Room.Admin})
		}
	}
	for i := range all {
		all[i].Room, all[i].RoomID = v.Room.Name, v.Room.ID
	}
	return all
}

// fullMailboxes returns a warning for each mailbox of a room that lacks space.
func (rp *Reporter) fullMailboxes(v *roomview.View) (all []chat.Warning) {
	stuck, _ := v.VotersAway(slices.DeleteFunc(slices.Clone(v.Online), func(d ordering.DeviceKey) bool {
		return v.Space[d].Full == chat.FullForAll
	}))
	for _, b := range v.Mailboxes {
		if space := v.Space[b.Device]; space.Full != "" && !b.Former {
			w := space.Warning(slices.ContainsFunc(stuck, func(o ordering.Origin) bool { return o.Device == b.Device }))
			w.Members = []string{v.TitleOf(b.Device)}
			if keeper, isKeepers := rp.rooms.KeeperOf(b.Device); isKeepers {
				w.Members, w.Member = []string{keeper.Title}, true
			}
			all = append(all, w)
		}
	}
	return all
}

// dropped returns the mailboxes of a room that are connected, and do not share it with this node. It omits those of keepers, for
// which the user has nothing to repair.
func (rp *Reporter) dropped(v *roomview.View) (list []ordering.DeviceKey) {
	if len(v.Room.Mailboxes) == 0 {
		return nil
	}
	unaware := rp.host.Connections.Unaware(v.Meta.ID)
	for _, b := range v.Mailboxes {
		if _, connected := unaware[b.Device]; !connected || b.Former {
			continue
		}
		if _, isKeepers := rp.rooms.KeeperOf(b.Device); !isKeepers || slices.Contains(v.Settlers, b.Device) {
			list = append(list, b.Device)
		}
	}
	return list
}

// settlersAre reports whether each of voters is a designated voter or a current or former mailbox.
func settlersAre(v *roomview.View, voters []ordering.Origin) bool {
	return !slices.ContainsFunc(voters, func(o ordering.Origin) bool {
		return !slices.Contains(v.Settlers, o.Device) && (v.Member[o.Device] || v.Former(o.Device))
	})
}

// waitingSince returns when the first tentative line arrived at this node, or zero if that is unknown.
func (rp *Reporter) waitingSince(ctx context.Context, v *roomview.View) (arrived time.Time) {
	rows, _, _, err := rp.host.Store.Page(ctx, v.Meta.ID, storage.Query{
		After: storage.FinalPlace(v.Order.FinalIndex),
		Limit: 1,
	})
	if err == nil && len(rows) > 0 {
		_, arrived, _ = rp.host.Store.Entry(ctx, v.Meta.ID, rows[0].ID)
	}
	return arrived
}
