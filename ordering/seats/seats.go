// Package seats plans who votes in the control log of a room
// (docs/protocol.md#seats): the creator alone, then 3, then 5 voters.
//
// It plans only the next step, from the present state. So nobody has to remember a
// plan.
package seats

import (
	"slices"
	"time"

	"tertulia/election"
	"tertulia/ordering"
)

const maxVoters = 5

// Candidate is what the leader knows of one instance of a device, voter or not.
type Candidate struct {
	Origin             ordering.Origin
	Rank               election.Rank
	Up                 bool          // connected, not suspected, and its disk takes writes
	StableFor, DownFor time.Duration // how long it has been up, or down
	CaughtUp           bool          // a voter or learner: it has the whole log and graph (P8)
	Draining           bool          // it is about to stop
	Barred             bool          // it may have no seat: its device was removed, or the room is a class
}

// Change is one change of seats. It promotes learners, and removes voters and
// learners. Each list is sorted.
type Change struct{ Learn, Promote, Remove []ordering.Origin }

// Plan is the next step: either a Change or a Transfer of the leadership.
type Plan struct {
	Change   Change
	Transfer ordering.Origin
}

// Waits has the times after which seats change.
type Waits struct {
	Stable  time.Duration // up, before a member becomes a learner: 10 s
	Replace time.Duration // down, before a voter is replaced: 10 min
	Drop    time.Duration // down, before a learner is removed: 10 s
}

// Next returns the next step for the leader self; false if there is nothing to do.
// Call it only while no change of seats is pending and the configuration is not joint.
// A voter without a Candidate counts as down since just now.
//
// Some rules go beyond the protocol document:
//
//   - A device has at most one seat, for its newest instance that is up.
//   - Members of the highest rank learn first. When all learners that are needed are
//     caught up, one change promotes them and removes the voters that they replace.
//   - If a voter has to go and nobody can replace it, another one goes with it, so that
//     3 or 1 remain. But a room with 3 members never gets fewer than 3 voters.
//   - A leader that is about to stop or to lose its seat first transfers the leadership.
//     If no voter can have it, another member gets a seat for that, and the new leader
//     removes the others.
//   - Two healthy voters are a state in between. They become 3, or the leader alone.
func Next(voters, learners []ordering.Origin, self ordering.Origin, candidates []Candidate, w Waits) (Plan, bool) {
	t := &table{self: self, candidates: seatable(candidates, voters, learners), waits: w}
	for _, o := range voters {
		t.voters = append(t.voters, t.find(o))
	}
	for _, o := range learners {
		t.learners = append(t.learners, t.find(o))
	}
	return t.next()
}

type table struct {
	self             ordering.Origin
	voters, learners []Candidate
	candidates       []Candidate // of each device: the newest instance, and those with a seat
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

// supersedes reports whether d is a newer instance of the same device. Of two that
// are up, the newer one came up later: a device runs only one at a time.
func supersedes(d, c Candidate) bool {
	if d.Origin.Device != c.Origin.Device || d.Origin == c.Origin || !d.Up {
		return false
	}
	if !c.Up {
		return true
	}
	return d.StableFor < c.StableFor || d.StableFor == c.StableFor && d.Origin.Compare(c.Origin) > 0
}

func (t *table) find(o ordering.Origin) Candidate {
	i := slices.IndexFunc(t.candidates, func(c Candidate) bool { return c.Origin == o })
	if i < 0 {
		return Candidate{Origin: o}
	}
	return t.candidates[i]
}

func (t *table) superseded(c Candidate) bool {
	return slices.ContainsFunc(t.candidates, func(d Candidate) bool { return supersedes(d, c) })
}

// mustGo reports whether a voter or learner loses its seat in any case.
func (t *table) mustGo(c Candidate) bool { return c.Barred || t.superseded(c) }

// replaceable reports whether a voter has been down for so long that any spare replaces
// it.
func (t *table) replaceable(c Candidate) bool { return !c.Up && c.DownFor >= t.waits.Replace }

// spares returns the candidates that can get a vote, best first: the learners, since they
// have the log, then others that have been up for the given time.
func (t *table) spares(stable time.Duration) []Candidate {
	var learning, others []Candidate
	for _, c := range t.candidates {
		switch {
		case !c.Up || c.Draining || t.mustGo(c) || has(t.voters, c.Origin):
		case has(t.learners, c.Origin):
			learning = append(learning, c)
		case c.StableFor >= stable:
			others = append(others, c)
		}
	}
	return append(learning, others...)
}

func (t *table) next() (Plan, bool) {
	if self := t.find(t.self); self.Draining || t.mustGo(self) {
		if heir, ok := t.heir(); ok {
			return Plan{Transfer: heir}, true
		}
		if len(t.voters) == 1 || !slices.ContainsFunc(t.voters, func(v Candidate) bool { return !t.mustGo(v) }) {
			return t.seatHeir()
		}
	}

	// The leader keeps its seat while it leads. These are the others:
	var stay, down []Candidate
	for _, v := range t.voters {
		switch {
		case v.Origin == t.self:
		case len(t.voters) == 2 && (t.mustGo(v) || v.Draining || !v.Up && v.DownFor >= t.waits.Drop):
			return t.change(Change{Remove: []ordering.Origin{v.Origin}})
		case t.mustGo(v):
		case t.replaceable(v):
			down = append(down, v)
		default:
			stay = append(stay, v)
		}
	}
	spares := t.spares(t.waits.Stable)

	// A voter that is down may keep its seat, but the room gets more seats only for
	// members that are up.
	grown := odd(1 + len(stay) + len(spares))
	kept := odd(min(1+len(stay)+len(down)+len(spares), len(t.voters)|1))
	size := max(grown, kept)
	if size == 1 && t.mustGo(t.find(t.self)) { // all votes would lie with one that may have none
		return t.seatHeir()
	}
	if size < 3 && len(t.voters) >= 3 && t.members() >= 3 {
		return Plan{}, false
	}

	slices.SortStableFunc(stay, func(a, b Candidate) int { // the first to lose a seat comes last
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

// heir returns the highest-ranking voter that can take over the leadership and keeps its
// seat.
func (t *table) heir() (ordering.Origin, bool) {
	for _, c := range t.candidates {
		if c.Origin != t.self && has(t.voters, c.Origin) && c.Up && c.CaughtUp && !c.Draining && !t.mustGo(c) {
			return c.Origin, true
		}
	}
	return ordering.Origin{}, false
}

// seatHeir returns the next step until a member votes that can take over the leadership. If others
// vote, one of them makes room.
func (t *table) seatHeir() (Plan, bool) {
	spares := t.spares(0) // there is no time to wait until one is stable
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

// seat returns the next step until the candidates in add vote and the voters in remove
// do not.
func (t *table) seat(add []Candidate, remove []ordering.Origin) (Plan, bool) {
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
		if !has(add, l.Origin) && (l.Up || l.Draining || t.mustGo(l) || l.DownFor >= t.waits.Drop) {
			drop = append(drop, l.Origin)
		}
	}
	switch {
	case len(learn)+len(drop) > 0:
		return t.change(Change{Learn: learn, Remove: drop})
	case ready && len(promote)+len(remove) > 0:
		return t.change(Change{Promote: promote, Remove: remove})
	}
	return Plan{}, false
}

// change plans a change, if a majority of the voters is up before and after it.
func (t *table) change(c Change) (Plan, bool) {
	up, upAfter, after := 0, 0, len(c.Promote)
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
func (t *table) members() int {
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
