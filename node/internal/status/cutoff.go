package status

import (
	"context"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
)

// How long a room must be cut off before the node reports it. Connecting normally takes less.
const (
	joinCutOffAfter = 6 * time.Second // by then, a firewall on the local network has been recognized
	cutOffAfter     = 30 * time.Second
)

// lostContactAfter is how long a joined room must be without any other member before the search is suggested, unless members
// are known to be in other networks. A shorter absence is normal, and no reason for a question.
const lostContactAfter = 24 * time.Hour

// cutOffs tracks the rooms that are [chat.Room.CutOff]. The zero value is ready to use.
type cutOffs struct {
	mu      sync.Mutex
	since   map[string]time.Time // by room id
	lasting []string             // the ids of the rooms that are reported, sorted
	overdue []string             // the subset of lasting that has been cut off for cutOffAfter
}

// update records the rooms that are cut off now, and reports whether the lasting ones have changed.
func (c *cutOffs) update(now time.Time, rooms []*chat.Room) (changed bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	oldSince, oldLasting := c.since, c.lasting
	oldOverdue := len(c.overdue)
	c.since = nil
	c.lasting = nil
	c.overdue = nil
	if len(rooms) > 0 {
		c.since = make(map[string]time.Time, len(rooms))
	}
	for _, r := range rooms {
		since, known := oldSince[r.ID]
		if !known {
			since = now
		}
		c.since[r.ID] = since
		if now.Sub(since) >= cutOffAfter {
			c.overdue = append(c.overdue, r.ID)
		}
		patience := cutOffAfter
		if r.Waiting.SeeksInviter() {
			patience = joinCutOffAfter
		}
		if now.Sub(since) >= patience {
			c.lasting = append(c.lasting, r.ID)
		}
	}
	slices.Sort(c.lasting)
	return !slices.Equal(oldLasting, c.lasting) || oldOverdue != len(c.overdue)
}

func (c *cutOffs) isOverdue(room string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Contains(c.overdue, room)
}

func (c *cutOffs) has(room string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Contains(c.lasting, room)
}

// hasRecent reports whether a room is cut off, but not overdue yet.
func (c *cutOffs) hasRecent() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.since) > len(c.overdue)
}

// CheckCutOffs looks for rooms whose members do not connect, and reports whether front ends must reload the node's
// view. It is called periodically. Apart from joins, a room matters only if the search may help it.
func (rp *Reporter) CheckCutOffs(now time.Time) (changed bool) {
	var rooms []*chat.Room
	for _, r := range rp.rooms.All() {
		v := r.View()
		if v.Room.Waiting.SeeksInviter() || rp.mayNeedSearch(v) {
			rooms = append(rooms, &v.Room)
		}
	}
	return rp.cutOffs.update(now, rooms)
}

// mayNeedSearch reports whether a joined room is cut off, and the owner should be asked to turn the search on. An owner who has
// chosen against the search is asked again only for a group with members in other networks.
func (rp *Reporter) mayNeedSearch(v *roomview.View) bool {
	isOn, hasAnswered := rp.host.InternetChoice()
	if isOn || rp.HasDeclinedSearch.Load() || !v.Inside() || !v.Room.CutOff() || len(v.Online) > 0 {
		return false
	}
	spansNetworks := !v.Private() && rp.Elsewhere.hasMemberOf(rp.host.Ctx, v)
	return spansNetworks || !hasAnswered && hasLostContact(v, rp.host.Now())
}

// hasLostContact reports whether a room has had other members online, but none of them for lostContactAfter.
func hasLostContact(v *roomview.View, now time.Time) bool {
	var last time.Time
	for d := range v.Member {
		if seen := v.LastSeen(d); d != v.Origin.Device && seen.After(last) {
			last = seen
		}
	}
	return !last.IsZero() && now.Sub(last) >= lostContactAfter
}

// AwaitsTimeout reports whether a room is stalled or cut off, but not for long enough to be reported.
func (rp *Reporter) AwaitsTimeout() bool { return rp.Stalls.hasRecent() || rp.cutOffs.hasRecent() }

// SuggestsInternet returns the value of [chat.View.SuggestInternet].
func (rp *Reporter) SuggestsInternet(ctx context.Context) bool {
	state := rp.Internet(ctx)
	needsSearch := func(r *replica.Room) bool {
		v := r.View()
		return rp.cutOffs.has(v.Room.ID) && (state == chat.InternetUnasked || rp.mayNeedSearch(v))
	}
	return state.IsOff() && slices.ContainsFunc(rp.rooms.All(), needsSearch) && rp.hasNetwork()
}
