package status

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
)

// StallAfter is how long a room with a quorum may finalize nothing before it counts as stalled.
const StallAfter = 30 * time.Second

// Causes returns the warnings of [chat.View]. They say why messages do not arrive, do not become final, or reach somebody
// unexpected.
func (rp *Reporter) Causes(ctx context.Context) []chat.Warning {
	return rp.CausesAt(ctx, rp.host.Now())
}

// CausesAt is like Causes, with now as the current time.
func (rp *Reporter) CausesAt(ctx context.Context, now time.Time) (all []chat.Warning) {
	var views []*roomview.View
	for _, r := range rp.rooms.All() {
		if v := r.View(); v.ShownTo(ctx) {
			views = append(views, v)
		} else if v.Kept && host.IsOwner(ctx) {
			all = append(all, restoreWarnings(v, false)...)
		}
	}
	if rp.host.Net.Offline() && !anyMemberAnswers(rp.host.Net.Peers()) { // members on this computer need no network
		all = append(all, chat.Warning{Kind: chat.WarnNoNetwork})
	}
	if rp.host.Net.HasTwin() {
		all = append(all, chat.Warning{Kind: chat.WarnTwin})
	}
	for _, v := range views {
		all = append(all, rp.mailboxWarnings(ctx, v, now)...)
		all = append(all, restoreWarnings(v, rp.Stalls.isUnsettled(v.Room.ID))...)
	}
	all = append(all, obstacleWarnings(rp.host.Net.Obstacles(), views)...)
	all = append(all, rp.reachWarnings(ctx, views, all)...)
	for _, v := range views {
		all = append(all, rp.undeliveredWarnings(ctx, v)...)
		all = append(all, rp.conflictWarnings(ctx, v)...)
	}
	stalls := rp.Stalls.Warnings(views)
	deliveries := rp.cache.Deliveries.Warnings(ctx, views)
	return slices.Concat(all, stalls, deliveries, lapsedApprovals(views))
}

// anyMemberAnswers reports whether a member is connected and not suspected.
func anyMemberAnswers(peers []p2p.Peer) bool {
	return slices.ContainsFunc(peers, func(p p2p.Peer) bool { return p.Member && p.State == p2p.Connected })
}

// lapsedApprovals warns about rooms where join approval was turned off without a history line, as happens
// when the last two administrators leave concurrently.
func lapsedApprovals(views []*roomview.View) (all []chat.Warning) {
	for _, v := range views {
		if v.AskLapsed && v.Inside() {
			all = append(all, chat.Warning{Kind: chat.WarnNoApproval, Room: v.Room.Name, RoomID: v.Room.ID})
		}
	}
	return all
}

// obstacleWarnings lists the members that are unreachable because of a firewall or an incompatible version,
// in one warning per cause. A room being joined gets its own warning without names, because an invite
// contains none.
func obstacleWarnings(obstacles map[ordering.DeviceKey]p2p.Obstacle, views []*roomview.View) (all []chat.Warning) {
	add := func(o p2p.Obstacle, room *chat.Room, names ...string) {
		w := chat.Warning{Kind: obstacleKind(o), Room: room.Name, RoomID: room.ID, Port: o.Port, OwnPort: o.OwnPort}
		i := slices.IndexFunc(all, func(x chat.Warning) bool { return x.Kind == w.Kind && x.RoomID == w.RoomID })
		if i < 0 {
			i = len(all)
			all = append(all, w)
		}
		all[i].Members = append(all[i].Members, names...)
	}
	for _, d := range slices.SortedFunc(maps.Keys(obstacles), ordering.DeviceKey.Compare) {
		if i := slices.IndexFunc(views, func(v *roomview.View) bool { return v.Self && v.Member[d] }); i >= 0 {
			add(obstacles[d], &chat.Room{}, views[i].TitleOf(d))
		}
		for _, v := range views {
			if !v.Room.Waiting.SeeksInviter() {
				continue
			}
			l, _ := invite.Parse(v.Meta.Invite, time.Time{}) // an invalid invite has no peers
			isDevice := func(p invite.Peer) bool { return p.Device == d }
			if errors.Is(obstacles[d].Cause, p2p.ErrBlocked) && slices.ContainsFunc(l.Peers, isDevice) {
				add(obstacles[d], &v.Room)
			}
		}
	}
	return all
}

func obstacleKind(o p2p.Obstacle) chat.WarningKind {
	switch {
	case errors.Is(o.Cause, p2p.ErrOlder):
		return chat.WarnTooOld
	case errors.Is(o.Cause, p2p.ErrNewer):
		return chat.WarnTooNew
	}
	return chat.WarnFirewall
}

// Stalls detects rooms that have tentative entries and a quorum but finalize nothing. The zero value is ready
// to use.
type Stalls struct {
	mu    sync.Mutex
	rooms map[string]stall // rooms that should be making progress, by id
	// unsettled has the ids of the rooms whose designated voter is not leading. They are tracked because
	// nothing else in an idle room would make front ends reload its warnings.
	unsettled []string
}

type stall struct {
	final uint64 // the room's final index
	since time.Time
	lasts time.Duration // time without progress, as of the last check
}

// Check checks the rooms for stalls and reports whether a warning appeared or disappeared. It is called every
// second.
func (s *Stalls) Check(now time.Time, rooms []*replica.Room) (changed bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	old, oldUnsettled := s.rooms, s.unsettled
	s.rooms, s.unsettled = nil, nil
	for _, r := range rooms {
		v := r.View()
		if settlerWaits(v) {
			s.unsettled = append(s.unsettled, v.Room.ID)
		}
		was, waited := old[v.Room.ID]
		next := stall{final: v.Order.FinalIndex, since: now}
		if v.ShouldProgress() {
			if waited && was.final == next.final {
				next.since, next.lasts = was.since, now.Sub(was.since)
			}
			if s.rooms == nil {
				s.rooms = map[string]stall{}
			}
			s.rooms[v.Room.ID] = next
		}
		changed = changed || (was.lasts >= StallAfter) != (next.lasts >= StallAfter)
	}
	return changed || !slices.Equal(oldUnsettled, s.unsettled)
}

// hasRecent reports whether a room has been stalled for less than StallAfter.
func (s *Stalls) hasRecent() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, at := range s.rooms {
		if at.lasts < StallAfter {
			return true
		}
	}
	return false
}

// isUnsettled reports whether the room's designated voter was not leading at the last check.
func (s *Stalls) isUnsettled(room string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Contains(s.unsettled, room)
}

// Reset resets the stall timers. Call it after the machine has slept, since no progress was possible then.
func (s *Stalls) Reset() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.rooms = nil
}

// Warnings returns a warning for each stalled room.
func (s *Stalls) Warnings(views []*roomview.View) (all []chat.Warning) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, v := range views {
		at := s.rooms[v.Room.ID]
		isStalled := at.lasts >= StallAfter && at.final == v.Order.FinalIndex
		if isStalled && len(restoreWarnings(v, false)) == 0 {
			w := chat.Warning{Kind: chat.WarnStalled, Room: v.Room.Name, RoomID: v.Room.ID, Time: at.lasts}
			if leader := v.Order.Leader; leader != (ordering.Origin{}) && leader != v.Origin {
				w.Members = []string{v.TitleOf(leader.Device)}
			}
			all = append(all, w)
		}
	}
	return all
}
