// Package seats plans the Raft configuration of a room's control log (docs/protocol/control-log.md#seats). A seat is a
// position as voter or learner. A room starts with the creator as its only voter, and grows to 3 and then 5
// voters.
//
// The planner is stateless: [Next] derives a single step from the current state.
package seats

import (
	"slices"
	"time"

	"tertulia/election"
	"tertulia/ordering"
)

const maxVoters = 5

// Candidate is the leader's information about one instance of a device, which need not be a voter.
type Candidate struct {
	Origin             ordering.Origin
	Rank               election.Rank
	Up                 bool          // connected, not suspected, and with a writable disk
	StableFor, DownFor time.Duration // how long it has been up, or down
	CaughtUp           bool          // for voters and learners: has the whole log and graph (P8)
	Draining           bool          // shutting down
	Barred             bool          // may not have a seat: removed, or a non-administrator in a class
}

// Change is one change of seats. It promotes learners, and removes voters and
// learners. Each list is sorted.
type Change struct{ Learn, Promote, Remove []ordering.Origin }

// Plan is the next step: either a Change or a Transfer of the leadership.
type Plan struct {
	Change   Change
	Transfer ordering.Origin
}

// Waits holds the delays before seats change.
type Waits struct {
	Stable  time.Duration // uptime before a member becomes a learner: 10 s
	Replace time.Duration // downtime before a voter is replaced: 10 min
	Drop    time.Duration // downtime before a learner is removed: 10 s
}

// Next returns the next step for the leader self, or false if there is nothing to do. Call it only while no
// seat change is pending and the configuration is not joint. A voter missing from candidates is treated as
// having just gone down.
//
// These rules apply in addition to the protocol document:
//
//   - A device has at most one seat, held by its newest running instance.
//   - The highest-ranking members become learners first. Once all required learners are caught up, a single
//     change promotes them and removes the voters that they replace.
//   - If a voter must be removed and has no replacement, a second voter is removed too, leaving 3 or 1. A
//     room with 3 members never drops below 3 voters.
//   - A leader that is shutting down or losing its seat transfers leadership first. If no voter can take
//     over, another member is promoted for that purpose, and the new leader removes the others.
//   - Having two healthy voters is transitional: the set grows to 3 or shrinks to the leader.
func Next(voters, learners []ordering.Origin, self ordering.Origin, candidates []Candidate, w Waits) (Plan, bool) {
	t := &planner{self: self, candidates: seatable(candidates, voters, learners), waits: w}
	for _, o := range voters {
		t.voters = append(t.voters, t.find(o))
	}
	for _, o := range learners {
		t.learners = append(t.learners, t.find(o))
	}
	return t.next()
}

type planner struct {
	self             ordering.Origin
	voters, learners []Candidate
	candidates       []Candidate // each device's newest instance, plus instances with a seat
	waits            Waits
}

// seatable leaves out superseded instances without a seat, and sorts by rank, highest
// first.
func seatable(candidates []Candidate, voters, learners []ordering.Origin) []Candidate {
	var kept []Candidate
	for _, c := range candidates {
		superseded := slices.ContainsFunc(candidates, func(d Candidate) bool { return supersedes(d, c) })
		if !superseded || slices.Contains(voters, c.Origin) || slices.Contains(learners, c.Origin) {
			kept = append(kept, c)
		}
	}
	slices.SortFunc(kept, func(a, b Candidate) int {
		if c := b.Rank.Compare(a.Rank); c != 0 {
			return c
		}
		return a.Origin.Compare(b.Origin)
	})
	return kept
}

// supersedes reports whether d is a newer instance of c's device. A device runs one instance at a time, so if
// both appear to be up, the one that started later is newer.
func supersedes(d, c Candidate) bool {
	if d.Origin.Device != c.Origin.Device || d.Origin == c.Origin || !d.Up {
		return false
	}
	if !c.Up {
		return true
	}
	return d.StableFor < c.StableFor || d.StableFor == c.StableFor && d.Origin.Compare(c.Origin) > 0
}

func (t *planner) find(o ordering.Origin) Candidate {
	i := slices.IndexFunc(t.candidates, func(c Candidate) bool { return c.Origin == o })
	if i < 0 {
		return Candidate{Origin: o}
	}
	return t.candidates[i]
}

func (t *planner) superseded(c Candidate) bool {
	return slices.ContainsFunc(t.candidates, func(d Candidate) bool { return supersedes(d, c) })
}

// mustGo reports whether c must lose its seat regardless of its health.
func (t *planner) mustGo(c Candidate) bool { return c.Barred || t.superseded(c) }

// replaceable reports whether a voter has been down for so long that any spare replaces
// it.
func (t *planner) replaceable(c Candidate) bool { return !c.Up && c.DownFor >= t.waits.Replace }

// spares returns the candidates for promotion to voter, best first: learners, which already have the log,
// then members that have been up for at least stable.
func (t *planner) spares(stable time.Duration) []Candidate {
	var learning, others []Candidate
	for _, c := range t.candidates {
		switch {
		case !t.canServe(c) || has(t.voters, c.Origin):
		case has(t.learners, c.Origin):
			learning = append(learning, c)
		case c.StableFor >= stable:
			others = append(others, c)
		}
	}
	return append(learning, others...)
}

// canServe reports whether c is up, is not draining and may hold a seat.
func (t *planner) canServe(c Candidate) bool {
	return c.Up && !c.Draining && !t.mustGo(c)
}

// isLeaving reports whether c must lose its seat, is draining, or has been down for long enough to be dropped.
func (t *planner) isLeaving(c Candidate) bool {
	downTooLong := !c.Up && c.DownFor >= t.waits.Drop
	return t.mustGo(c) || c.Draining || downTooLong
}

func (t *planner) next() (Plan, bool) {
	if self := t.find(t.self); self.Draining || t.mustGo(self) {
		if heir, ok := t.successor(); ok {
			return Plan{Transfer: heir}, true
		}
		if len(t.voters) == 1 || !slices.ContainsFunc(t.voters, func(v Candidate) bool { return !t.mustGo(v) }) {
			return t.promoteSuccessor()
		}
	}

	// Classify the voters other than the leader, which always keeps its seat.
	var stay, down []Candidate
	for _, v := range t.voters {
		switch {
		case v.Origin == t.self:
		case len(t.voters) == 2 && t.isLeaving(v):
			return t.change(Change{Remove: []ordering.Origin{v.Origin}})
		case t.mustGo(v):
		case t.replaceable(v):
			down = append(down, v)
		default:
			stay = append(stay, v)
		}
	}
	spares := t.spares(t.waits.Stable)

	// A voter that is down may keep its seat, but only members that are up count towards growing the voter
	// set.
	grown := odd(1 + len(stay) + len(spares))
	kept := odd(min(1+len(stay)+len(down)+len(spares), len(t.voters)|1))
	size := max(grown, kept)
	if size == 1 && t.mustGo(t.find(t.self)) { // the only remaining voter would be one that must be removed
		return t.promoteSuccessor()
	}
	if size < 3 && len(t.voters) >= 3 && t.members() >= 3 {
		return Plan{}, false
	}

	slices.SortStableFunc(stay, func(a, b Candidate) int { // voters to remove first sort last
		if a.Up != b.Up {
			if a.Up {
				return -1
			}
			return 1
		}
		return b.Rank.Compare(a.Rank)
	})
	stay = stay[:min(len(stay), size-1)]
	spares = spares[:min(len(spares), size-1-len(stay))]
	down = down[:min(len(down), size-1-len(stay)-len(spares))]
	var remove []ordering.Origin
	for _, v := range t.voters {
		if v.Origin != t.self && !has(stay, v.Origin) && !has(down, v.Origin) {
			remove = append(remove, v.Origin)
		}
	}
	return t.seat(spares, remove)
}

// successor returns the highest-ranking voter that can take over the leadership and keeps its
// seat.
func (t *planner) successor() (ordering.Origin, bool) {
	for _, c := range t.candidates {
		isOtherVoter := c.Origin != t.self && has(t.voters, c.Origin)
		if isOtherVoter && c.CaughtUp && t.canServe(c) {
			return c.Origin, true
		}
	}
	return ordering.Origin{}, false
}

// promoteSuccessor returns the next step towards promoting a member that can take over leadership. If there are
// voters besides the leader, it replaces one of them.
func (t *planner) promoteSuccessor() (Plan, bool) {
	spares := t.spares(0) // no time to wait for a member to prove stable
	if len(spares) == 0 {
		return t.seat(nil, nil)
	}
	var remove []ordering.Origin
	for _, v := range t.voters {
		if v.Origin != t.self && len(remove) == 0 {
			remove = append(remove, v.Origin)
		}
	}
	return t.seat(spares[:1], remove)
}

// seat returns the next step towards promoting the candidates in add and removing the voters in remove.
func (t *planner) seat(add []Candidate, remove []ordering.Origin) (Plan, bool) {
	var learn, drop, promote []ordering.Origin
	ready := true
	for _, c := range add {
		ready = ready && c.CaughtUp
		promote = append(promote, c.Origin)
		if !has(t.learners, c.Origin) {
			learn = append(learn, c.Origin)
		}
	}
	for _, l := range t.learners {
		if !has(add, l.Origin) && (l.Up || t.isLeaving(l)) {
			drop = append(drop, l.Origin)
		}
	}
	switch {
	case len(learn) > 0 || len(drop) > 0:
		return t.change(Change{Learn: learn, Remove: drop})
	case ready && (len(promote) > 0 || len(remove) > 0):
		return t.change(Change{Promote: promote, Remove: remove})
	}
	return Plan{}, false
}

// change plans a change, if a majority of the voters is up before and after it.
func (t *planner) change(c Change) (Plan, bool) {
	var up, upAfter int     // voters that are up, before and after the change
	after := len(c.Promote) // all voters after the change
	for _, v := range t.voters {
		alive := v.Up || v.Origin == t.self
		up += count(alive)
		if !slices.Contains(c.Remove, v.Origin) {
			after++
			upAfter += count(alive)
		}
	}
	for _, o := range c.Promote {
		upAfter += count(t.find(o).Up)
	}
	if up <= len(t.voters)/2 || upAfter <= after/2 {
		return Plan{}, false
	}
	for _, list := range [][]ordering.Origin{c.Learn, c.Promote, c.Remove} {
		slices.SortFunc(list, ordering.Origin.Compare)
	}
	return Plan{Change: c}, true
}

// members returns how many devices are members of the room.
func (t *planner) members() int {
	devices := make(map[ordering.DeviceKey]bool)
	for _, c := range slices.Concat(t.candidates, t.voters) {
		if !c.Barred {
			devices[c.Origin.Device] = true
		}
	}
	return len(devices)
}

// odd returns how many of n members vote: 1, 3 or 5.
func odd(n int) int {
	n = min(n, maxVoters)
	return n - 1 + n%2
}

func count(b bool) int {
	if b {
		return 1
	}
	return 0
}

func has(list []Candidate, o ordering.Origin) bool {
	return slices.ContainsFunc(list, func(c Candidate) bool { return c.Origin == o })
}
