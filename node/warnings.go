package node

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/semver"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/storage"
)

// From when on an administrator is warned.
const (
	lowDisk   = 512 << 20          // bytes free
	clockOff  = 10 * time.Second   // between the clocks of two members
	longLag   = 5 * time.Minute    // that a connected member lacks a final message
	maxLagged = 16                 // members of a room that are looked at
	nameFor   = 7 * 24 * time.Hour // after somebody took the name of another
)

// warnings lists what an administrator should know of the node itself.
func (n *Node) warnings(s *chat.Status) (all []chat.Warning) {
	if !n.diskOK() {
		all = append(all, chat.Warning{Kind: chat.WarnDisk})
	}
	if s.Free < lowDisk {
		all = append(all, chat.Warning{Kind: chat.WarnDiskLow, Bytes: s.Free})
	}
	if n.cfg.Bootstrap && s.Outside == chat.OutsideNo {
		all = append(all, chat.Warning{Kind: chat.WarnUnreachable})
	}
	if n.net.HasTwin() {
		all = append(all, chat.Warning{Kind: chat.WarnTwin})
	}
	return append(all, n.peerWarnings()...)
}

// roomWarnings lists what an administrator should know of a room.
func (n *Node) roomWarnings(ctx context.Context, r *room) (all []chat.Warning, _ error) {
	v := r.view.Load()
	if at := cmp.Or(v.order.Diverged, v.order.Differs); at > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnOrder, Index: at})
	}
	if len(v.order.Forks) > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnFork, Members: v.titlesOf(v.order.Forks)})
	}
	names, ours := n.takenNames(ctx, v)
	if len(names) > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnName, Members: names})
	}
	if len(ours) > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnOwnName, Members: ours})
	}
	var strays []ordering.Origin
	for _, d := range v.strays {
		if !slices.ContainsFunc(v.authors[d], func(a storage.Author) bool { return n.isVerified(ctx, a.Person) }) {
			strays = append(strays, ordering.Origin{Device: d})
		}
	}
	if len(strays) > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnStray, Members: v.titlesOf(strays)})
	}
	if senders := r.wrongPieces.senders(v); len(senders) > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnWrongPiece, Members: senders})
	}
	if names := n.outsiders(v); len(names) > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnOutsider, Members: names})
	}
	if v.room.LoneAdmin {
		all = append(all, chat.Warning{Kind: chat.WarnLoneAdmin})
	}
	if len(v.room.Newcomers) > 0 {
		w := chat.Warning{Kind: chat.WarnNewcomer}
		for _, q := range v.room.Newcomers {
			w.Members = append(w.Members, q.Name)
		}
		all = append(all, w)
	}
	if v.self && v.order.Diverged == 0 {
		away := slices.DeleteFunc(slices.Clone(v.order.WaitingFor), func(o ordering.Origin) bool { return slices.Contains(v.online, o.Device) })
		if len(away) > 0 && (!v.private() || v.stranded()) && !n.net.HasTwin() { // they may talk with the twin
			enough := 0
			if voters, some := v.votersAway(v.online); some > 0 {
				away, enough = voters, some
			}
			all = append(all, chat.Warning{Kind: chat.WarnMajority, Members: v.titlesOf(away), Enough: enough, Creator: n.creatorAlone(v, "") == nil})
		}
		behind, lag, err := n.behind(ctx, r.id, v)
		if err != nil {
			return nil, err
		}
		if len(behind) > 0 {
			all = append(all, chat.Warning{Kind: chat.WarnBehind, Members: behind, Time: lag})
		}
	}
	for i := range all {
		all[i].Room, all[i].RoomID = v.meta.Name, r.id.String()
	}
	return all, nil
}

// takenNames lists who has of late taken the name of somebody known here, and who that of a person of this node.
func (n *Node) takenNames(ctx context.Context, v *roomView) (names, ours []string) {
	for d := range v.member {
		for _, a := range v.authors[d] {
			if time.Since(time.UnixMilli(a.Namesake.SeenMS)) >= nameFor {
				continue
			}
			who := v.personOf(a.Person, a.Name)
			switch n.warningOf(ctx, a) {
			case chat.NamesakeOwn:
				ours = append(ours, who.Called())
			case chat.NamesakeKnown, chat.NamesakeVerified:
				names = append(names, who.Called())
			}
		}
	}
	slices.Sort(names)
	slices.Sort(ours)
	return slices.Compact(names), slices.Compact(ours)
}

// peerWarnings compares clocks and programs with those of the connected members.
func (n *Node) peerWarnings() (all []chat.Warning) {
	clock := chat.Warning{Kind: chat.WarnClock}
	older, newer := chat.Warning{Kind: chat.WarnOlder}, chat.Warning{Kind: chat.WarnNewer}
	for _, p := range n.net.Peers() {
		if !p.Member || p.State != p2p.Connected {
			continue
		}
		name := n.titleOf(p.Device)
		if p.Ahead.Abs() > clockOff {
			clock.Members = append(clock.Members, name)
			clock.Time = -p.Ahead
		}
		switch compareVersions(p.Version, n.cfg.Version) {
		case -1:
			older.Members = append(older.Members, name)
		case 1:
			newer.Members = append(newer.Members, name)
		}
	}
	for _, w := range []chat.Warning{clock, older, newer} {
		if len(w.Members) > 0 {
			all = append(all, w)
		}
	}
	return all
}

// compareVersions compares releases, as 1.2.3 or v1.2.3. A build of a later commit, as
// v1.2.3-4-gabcdef, counts as the release before it. Other versions are equal to all.
func compareVersions(a, b string) int {
	a, b = "v"+strings.TrimPrefix(a, "v"), "v"+strings.TrimPrefix(b, "v")
	if !semver.IsValid(a) || !semver.IsValid(b) {
		return 0
	}
	release := func(v string) string { return strings.TrimSuffix(v, semver.Prerelease(v)+semver.Build(v)) }
	return semver.Compare(release(a), release(b))
}

// behind names the members that are connected and have long lacked a message that is final
// here, and says for how long.
func (n *Node) behind(ctx context.Context, room ordering.RoomID, v *roomView) (names []string, longest time.Duration, err error) {
	looked := 0
	for _, p := range v.order.Replicas {
		if p.FinalIndex >= v.order.FinalIndex || !slices.Contains(v.connected, p.Origin.Device) || looked == maxLagged {
			continue
		}
		looked++
		next, err := n.store.Finals(ctx, room, p.FinalIndex, 1)
		if err != nil || len(next) == 0 {
			return names, longest, err
		}
		_, arrived, err := n.store.Entry(ctx, room, next[0].ID)
		if err != nil {
			return names, longest, err
		}
		if lag := time.Since(arrived); lag > longLag && !arrived.IsZero() {
			names, longest = append(names, v.titleOf(p.Origin.Device)), max(longest, lag)
		}
	}
	return names, longest, nil
}
