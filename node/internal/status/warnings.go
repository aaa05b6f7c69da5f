package status

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/semver"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/storage"
)

// Thresholds for warnings.
const (
	maxClockSkew   = 10 * time.Second   // clock skew between this node and a member
	longLag        = 5 * time.Minute    // time for which a connected member lacks a final message
	relayPatience  = 15 * time.Second   // uptime after which a relay should have answered
	maxLagged      = 16                 // lagging members examined per room
	nameWarningTTL = 7 * 24 * time.Hour // how long a warning about a copied name is shown
	copyWarningTTL = 24 * time.Hour     // how long a warning about a copied data directory is shown
)

// warnings returns the warnings about the node itself.
func (rp *Reporter) warnings(s *chat.Status) (all []chat.Warning) {
	if !rp.host.DiskOK() {
		all = append(all, chat.Warning{Kind: chat.WarnDisk})
	}
	if s.Free < storage.LowSpace {
		all = append(all, chat.Warning{Kind: chat.WarnDiskLow, Bytes: s.Free})
	}
	if rp.bootstrap && s.Outside == chat.OutsideNo {
		all = append(all, chat.Warning{Kind: chat.WarnUnreachable})
	}
	if rp.lacksRelay() {
		all = append(all, chat.Warning{Kind: chat.WarnRelayAway})
	}
	if rp.host.Since(rp.host.CopiedAt()) < copyWarningTTL {
		all = append(all, chat.Warning{Kind: chat.WarnCopied})
	}
	return append(all, rp.peerWarnings()...)
}

// lacksRelay reports whether the node needs a configured relay, and has had the time to reach one in vain.
func (rp *Reporter) lacksRelay() bool {
	if len(rp.host.Relays) == 0 {
		return false
	}
	hasTried := rp.host.Since(rp.Started) >= relayPatience && !rp.host.Net.Offline()
	return hasTried && !rp.host.Net.OpenToInternet() && !rp.hasRelayedAddr()
}

func (rp *Reporter) hasRelayedAddr() bool {
	return slices.ContainsFunc(rp.host.Net.Addrs(), func(addr string) bool { return strings.Contains(addr, "/p2p-circuit") })
}

// roomWarnings returns the warnings about one room.
func (rp *Reporter) roomWarnings(ctx context.Context, r *replica.Room) (all []chat.Warning, _ error) {
	v := r.View()
	if at := cmp.Or(v.Order.Diverged, v.Order.Differs); at > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnOrder, Index: at})
	}
	if w := v.Room.Waiting; w.Reason == chat.WaitSplit {
		all = append(all, chat.Warning{Kind: chat.WarnSplit, Members: w.Members, Creator: v.RequireCreator("") == nil})
	}
	if names := rp.RecentlyForked(ctx, v); len(names) > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnFork, Members: names})
	}
	names, ours := rp.takenNames(ctx, v)
	if len(names) > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnName, Members: names})
	}
	if len(ours) > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnOwnName, Members: ours})
	}
	if senders := rp.cache.WrongPieces.Senders(v); len(senders) > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnWrongPiece, Members: senders})
	}
	if names := rp.rooms.Outsiders(v); len(names) > 0 {
		all = append(all, chat.Warning{Kind: chat.WarnOutsider, Members: names})
	}
	if v.Room.LoneAdmin {
		all = append(all, chat.Warning{Kind: chat.WarnLoneAdmin})
	}
	if len(v.Room.Newcomers) > 0 {
		w := chat.Warning{Kind: chat.WarnNewcomer}
		for _, q := range v.Room.Newcomers {
			w.Members = append(w.Members, q.Name)
		}
		all = append(all, w)
	}
	if v.Self && v.Order.Diverged == 0 {
		all = append(all, rp.majorityWarnings(ctx, v)...)
		behind, lag, err := rp.behind(ctx, r.ID, v)
		if err != nil {
			return nil, err
		}
		if len(behind) > 0 {
			all = append(all, chat.Warning{Kind: chat.WarnBehind, Members: behind, Time: lag})
		}
	}
	for i := range all {
		all[i].Room, all[i].RoomID = v.Meta.Name, r.ID.String()
	}
	return all, nil
}

// majorityWarnings returns one warning if a room lacks a quorum because members are offline, and otherwise none.
func (rp *Reporter) majorityWarnings(ctx context.Context, v *roomview.View) []chat.Warning {
	away := slices.DeleteFunc(slices.Clone(v.Order.WaitingFor), func(o ordering.Origin) bool {
		return o.Device == v.Origin.Device || slices.Contains(v.Online, o.Device)
	})
	if len(away) == 0 && v.NeedsFormerVoters() {
		away = v.Order.Lost
	}
	possibleVoters := v.PossibleVoters()
	if len(possibleVoters) > 0 {
		away = possibleVoters
	}
	switch {
	case len(away) == 0:
		return nil
	case v.Room.Waiting.Restored, v.SettlesAfterRestore(), settlersAre(v, away): // these causes have warnings of their own
		return nil
	case v.Unaccepted(): // the voters' return would not help
		return nil
	case v.Private() && !v.Stranded():
		return nil
	case rp.host.Net.HasTwin(): // the absent members may be connected to a running copy of this node instead
		return nil
	}
	enough := 0
	if voters, needed := v.VotersAway(v.Online); needed > 0 && len(possibleVoters) == 0 {
		away = voters
		enough = needed
	}
	w := v.WaitingForVoters(away, enough)
	return []chat.Warning{{
		Kind:    chat.WarnMajority,
		Members: w.Members,
		Enough:  w.Enough,
		Removed: w.Removed,
		Former:  w.Former,
		Creator: v.RequireCreator("") == nil,
		Barrier: rp.voterBarrier(ctx, away),
	}}
}

// takenNames lists the people who recently copied the name of a known person (names) or of a local person
// (ours).
func (rp *Reporter) takenNames(ctx context.Context, v *roomview.View) (names, ours []string) {
	look := func(a storage.Author) {
		if rp.host.Since(time.UnixMilli(a.Namesake.SeenMS)) >= nameWarningTTL {
			return
		}
		who := v.PersonOf(a.Person, a.Name)
		switch rp.people.WarningOf(ctx, a) {
		case chat.NamesakeOwn:
			ours = append(ours, who.Called())
		case chat.NamesakeKnown, chat.NamesakeVerified:
			names = append(names, who.Called())
		}
	}
	for d := range v.Member {
		for _, a := range v.Authors[d] {
			look(a)
		}
	}
	for _, p := range v.Phones.List {
		if v.HasPhone(p) {
			look(p.Author)
		}
	}
	slices.Sort(names)
	slices.Sort(ours)
	return slices.Compact(names), slices.Compact(ours)
}

// peerWarnings warns about connected members with a skewed clock or a different version.
func (rp *Reporter) peerWarnings() (all []chat.Warning) {
	clock := chat.Warning{Kind: chat.WarnClock}
	older, newer := chat.Warning{Kind: chat.WarnOlder}, chat.Warning{Kind: chat.WarnNewer}
	for _, p := range rp.host.Net.Peers() {
		if !p.Member || p.State != p2p.Connected {
			continue
		}
		name := rp.rooms.TitleOf(p.Device)
		if p.Ahead.Abs() > maxClockSkew {
			clock.Members = append(clock.Members, name)
			clock.Time = -p.Ahead
		}
		switch compareVersions(p.Version, rp.version) {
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

// compareVersions compares versions such as 1.2.3 or v1.2.3. A development build such as v1.2.3-4-gabcdef
// counts as v1.2.3. It returns 0 if either version is invalid.
func compareVersions(a, b string) int {
	a, b = "v"+strings.TrimPrefix(a, "v"), "v"+strings.TrimPrefix(b, "v")
	if !semver.IsValid(a) || !semver.IsValid(b) {
		return 0
	}
	release := func(v string) string { return strings.TrimSuffix(v, semver.Prerelease(v)+semver.Build(v)) }
	return semver.Compare(release(a), release(b))
}

// behind returns the connected members that have lacked a locally final message for more than longLag, and
// the longest lag.
func (rp *Reporter) behind(
	ctx context.Context,
	room ordering.RoomID,
	v *roomview.View,
) (names []string, longest time.Duration, err error) {
	seated := func(o ordering.Origin) bool { return o.Device == v.Origin.Device || v.IsOnline(o.Device) }
	if len(v.Order.Voters) > 0 && !slices.ContainsFunc(v.Order.Voters, seated) {
		return nil, 0, nil // with no voter online, members cannot learn what is final
	}
	if v.Order.Split || v.Room.Waiting.Restored {
		return nil, 0, nil // these causes have warnings of their own
	}
	looked := 0
	for _, p := range v.Order.Replicas {
		if p.FinalIndex >= v.Order.FinalIndex || !slices.Contains(v.Connected, p.Origin.Device) || looked == maxLagged {
			continue
		}
		looked++
		next, err := rp.host.Store.Finals(ctx, room, p.FinalIndex, 1)
		if err != nil || len(next) == 0 {
			return names, longest, err
		}
		_, arrived, err := rp.host.Store.Entry(ctx, room, next[0].ID)
		if err != nil {
			return names, longest, err
		}
		if lag := rp.host.Since(arrived); lag > longLag && !arrived.IsZero() {
			names = append(names, v.TitleOf(p.Origin.Device))
			longest = max(longest, lag)
		}
	}
	return names, longest, nil
}
