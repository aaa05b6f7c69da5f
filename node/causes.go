package node

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
)

// stallAfter is how long a room may make nothing final while a majority is present.
const stallAfter = 30 * time.Second

// causes returns the warnings that say why messages do not arrive or do not become final.
func (n *Node) causes(ctx context.Context) (all []chat.Warning) {
	var views []*roomView
	for _, r := range n.all() {
		if v := r.view.Load(); v.shownTo(ctx) {
			views = append(views, v)
		}
	}
	if n.net.Offline() && n.online() == 0 { // members on this computer need no network
		all = append(all, chat.Warning{Kind: chat.WarnNoNetwork})
	}
	return slices.Concat(all, obstacleWarnings(n.net.Obstacles(), views), n.stalls.warnings(views), n.cabinet.uploads.warnings(views))
}

// obstacleWarnings names the members that an obstacle keeps away, once for all rooms. A room that is being joined
// has a warning of its own, without names: an invite has none.
func obstacleWarnings(obstacles map[ordering.DeviceKey]p2p.Obstacle, views []*roomView) (all []chat.Warning) {
	add := func(o p2p.Obstacle, room *chat.Room, names ...string) {
		w := chat.Warning{Kind: obstacleKind(o), Room: room.Name, RoomID: room.ID, Port: o.Port, OwnPort: o.OwnPort}
		i := slices.IndexFunc(all, func(x chat.Warning) bool { return x.Kind == w.Kind && x.RoomID == w.RoomID })
		if i < 0 {
			i, all = len(all), append(all, w)
		}
		all[i].Members = append(all[i].Members, names...)
	}
	for _, d := range slices.SortedFunc(maps.Keys(obstacles), ordering.DeviceKey.Compare) {
		if i := slices.IndexFunc(views, func(v *roomView) bool { return v.self && v.member[d] }); i >= 0 {
			add(obstacles[d], &chat.Room{}, views[i].titleOf(d))
		}
		for _, v := range views {
			if v.room.Waiting.Reason != chat.WaitInviters && v.room.Waiting.Reason != chat.WaitAdmission {
				continue
			}
			l, _ := invite.Parse(v.meta.Invite, time.Time{}) // one that cannot be read names nobody
			if errors.Is(obstacles[d].Cause, p2p.ErrBlocked) && slices.ContainsFunc(l.Peers, func(p invite.Peer) bool { return p.Device == d }) {
				add(obstacles[d], &v.room)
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

// stalls finds the rooms in which entries wait for their place, a majority is present, and nothing becomes
// final. The zero value is ready.
type stalls struct {
	mu    sync.Mutex
	rooms map[string]stall // those that wait, by id
}

type stall struct {
	final uint64 // the room's final index
	since time.Time
	lasts time.Duration // at the last look
}

// look is called every second. It reports whether a warning came or went.
func (s *stalls) look(now time.Time, rooms []*room) (changed bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	old := s.rooms
	s.rooms = nil
	for _, r := range rooms {
		v := r.view.Load()
		was, waited := old[v.room.ID]
		next := stall{final: v.order.FinalIndex, since: now}
		if v.shouldProgress() {
			if waited && was.final == next.final {
				next.since, next.lasts = was.since, now.Sub(was.since)
			}
			if s.rooms == nil {
				s.rooms = map[string]stall{}
			}
			s.rooms[v.room.ID] = next
		}
		changed = changed || (was.lasts >= stallAfter) != (next.lasts >= stallAfter)
	}
	return changed
}

// forget is for a node that slept, and so could not see the rooms go on.
func (s *stalls) forget() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.rooms = nil
}

func (s *stalls) warnings(views []*roomView) (all []chat.Warning) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, v := range views {
		if at := s.rooms[v.room.ID]; at.lasts >= stallAfter && at.final == v.order.FinalIndex {
			w := chat.Warning{Kind: chat.WarnStalled, Room: v.room.Name, RoomID: v.room.ID, Time: at.lasts}
			if leader := v.order.Leader; leader != (ordering.Origin{}) && leader != v.origin {
				w.Members = []string{v.titleOf(leader.Device)}
			}
			all = append(all, w)
		}
	}
	return all
}

// shouldProgress reports whether entries wait for their place, and no known reason keeps them from it.
func (v *roomView) shouldProgress() bool {
	if v.order.Tentative == 0 || !v.self || v.room.State != chat.Joined || v.order.Diverged > 0 {
		return false
	}
	away, _ := v.votersAway(v.connected)
	return len(away) == 0
}
