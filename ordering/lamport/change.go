package lamport

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// Timeouts of a view change (L9, steps 1 and 2).
const (
	sealRepeat = 100 * time.Millisecond // retry interval for unanswered requests
	lateAnswer = 200 * time.Millisecond // grace period for more replies once there is a quorum
	silentWait = time.Second            // silence after which a replica's seal may be discarded

	repeatsPerLag = 10 // limits the retries that are in flight on a slow link
)

// Change is the leader's state for a view change in progress (L9). It is valid only until the term or the
// open epoch ends.
type Change struct {
	Epoch uint64 // the epoch being closed
	Term  uint64
	View  []ordering.Origin // view of the epoch being closed
	Mode  ordering.Mode     // mode of the next epoch
	Next  []ordering.Origin // view of the next epoch

	ReplyLag time.Duration // how much longer than on a local network a reply may take (B14)

	Begun    bool // the leader has sealed the epoch locally
	Proposed bool

	mutant   mutant.Mutant
	self     ordering.Origin
	voters   []ordering.Origin
	sealed   map[ordering.Origin][]ordering.Tip // the chain tips at which each voter sealed
	have     map[ordering.Origin][]ordering.Tip // what each replica has on disk, as far as known
	heardAt  map[ordering.Origin]time.Time      // time of each replica's last reply
	forked   bool                               // see Forget
	gone     []ordering.Origin                  // see SetGone
	quorumAt time.Time
	askAt    time.Time
}

// NewChange begins a view change.
func NewChange(c Change, self ordering.Origin, voters []ordering.Origin, m mutant.Mutant) *Change {
	c.self = self
	c.voters = voters
	c.mutant = m
	c.heardAt = make(map[ordering.Origin]time.Time)
	c.sealed = make(map[ordering.Origin][]ordering.Tip)
	c.have = make(map[ordering.Origin][]ordering.Tip)
	return &c
}

// Asked returns the replicas that are asked to seal the epoch, namely the voters. Other view members are not
// trusted, because they could claim entries that do not exist.
func (c *Change) Asked() []ordering.Origin { return slices.Clone(c.voters) }

// SealedBy records that o sealed the epoch at the given tips. The leader's own seal must be persisted first.
func (c *Change) SealedBy(o ordering.Origin, have []ordering.Tip, now time.Time) {
	if len(have) != len(c.View) || !slices.Contains(c.voters, o) {
		return
	}
	c.sealed[o], c.heardAt[o] = have, now
	if !c.forked {
		c.have[o] = have
	}
	if c.quorumAt.IsZero() && c.hasQuorum() {
		c.quorumAt, c.askAt = now, time.Time{} // send the next request, about the cut, without delay
	}
}

// hasQuorum reports whether a majority of the voters, including a view member, have sealed the epoch.
func (c *Change) hasQuorum() bool {
	members := 0
	for o := range c.sealed {
		if slices.Contains(c.View, o) {
			members++
		}
	}
	hasMajority := 2*len(c.sealed) > len(c.voters) || c.mutantNoQuorum() && len(c.sealed) > 0
	return hasMajority && (members > 0 || c.mutantNoViewMember())
}

// LeaveOut discards the seal of an unreachable replica, if it has been silent for silentWait and the
// remaining seals are a quorum (L9, step 2). Otherwise the cut could include entries that cannot be fetched.
func (c *Change) LeaveOut(o ordering.Origin, now time.Time) {
	have, ok := c.sealed[o]
	if !ok || o == c.self || c.quorumAt.IsZero() {
		return
	}
	silentAt := c.heardAt[o].Add(silentWait + c.ReplyLag)
	if now.Before(silentAt) {
		return
	}
	delete(c.sealed, o)
	if !c.hasQuorum() {
		c.sealed[o] = have
	}
}

// Holds records the chain tips that o has persisted, taken from a CutHave or from the leader's own disk.
func (c *Change) Holds(o ordering.Origin, have []ordering.Tip, now time.Time) {
	if len(have) == len(c.View) {
		c.have[o], c.heardAt[o] = have, now
	}
}

// SealedTips returns the tip of the view's i-th chain as reported by each view member that has sealed.
func (c *Change) SealedTips(i int) []ordering.Tip {
	var tips []ordering.Tip
	for _, o := range c.View {
		if have := c.sealed[o]; have != nil {
			tips = append(tips, have[i])
		}
	}
	return tips
}

// Forget discards the recorded disk state of all replicas. Call it when a view member's chain has forked,
// because earlier replies do not identify the branch. Only the first call has an effect.
func (c *Change) Forget() {
	if !c.forked {
		c.forked, c.askAt = true, time.Time{}
		clear(c.have)
	}
}

// SetGone records the voters whose connection has ended. Once there is a quorum, Union does not wait for their seals.
func (c *Change) SetGone(voters []ordering.Origin) { c.gone = voters }

// expectsSeals reports whether a voter that is not gone has yet to seal the epoch.
func (c *Change) expectsSeals() bool {
	return slices.ContainsFunc(c.voters, func(o ordering.Origin) bool {
		return c.sealed[o] == nil && !slices.Contains(c.gone, o)
	})
}

// Union returns the cut at which the epoch ends: the highest sealed tip of each view member's chain (L9, step
// 3). It returns false while more seals are needed or expected.
func (c *Change) Union(now time.Time) ([]ordering.Tip, bool) {
	if c.quorumAt.IsZero() || c.expectsSeals() && now.Before(c.quorumAt.Add(lateAnswer)) {
		return nil, false
	}
	cut := make([]ordering.Tip, len(c.View))
	for _, o := range c.Asked() {
		if c.mutantLonelyCut() && o != c.self {
			continue
		}
		for i, t := range c.sealed[o] {
			if t.Seq > cut[i].Seq {
				cut[i] = t
			}
		}
	}
	return cut, true
}

// Copied reports whether a majority of the voters has the cut on disk.
func (c *Change) Copied(cut []ordering.Tip) bool {
	voters := 0
	for _, o := range c.voters {
		if c.HeldBy(o, cut) {
			voters++
		}
	}
	return 2*voters > len(c.voters)
}

func covers(have, cut []ordering.Tip) bool {
	if len(have) != len(cut) {
		return false
	}
	for i, t := range cut {
		if have[i].Seq < t.Seq || have[i].Seq == t.Seq && have[i] != t {
			return false
		}
	}
	return true
}

// HeldBy reports whether a replica has the cut on disk.
func (c *Change) HeldBy(o ordering.Origin, cut []ordering.Tip) bool { return covers(c.have[o], cut) }

// Ask reports whether unanswered requests should be resent now, and if so schedules the next retry.
func (c *Change) Ask(now time.Time) bool {
	if now.Before(c.askAt) {
		return false
	}
	c.askAt = now.Add(sealRepeat + c.ReplyLag/repeatsPerLag)
	return true
}

// AskAt returns when Ask next returns true.
func (c *Change) AskAt() time.Time { return c.askAt }

// Due returns when Union stops waiting for more seals, or zero if there is no quorum yet.
func (c *Change) Due() time.Time {
	if c.quorumAt.IsZero() {
		return time.Time{}
	}
	return c.quorumAt.Add(lateAnswer)
}

// Unsealed returns the replicas that have not answered with a seal.
func (c *Change) Unsealed() []ordering.Origin {
	return slices.DeleteFunc(c.Asked(), func(o ordering.Origin) bool { return o == c.self || c.sealed[o] != nil })
}

// Lacking returns the voters that do not have the cut on disk, as far as known.
func (c *Change) Lacking(cut []ordering.Tip) []ordering.Origin {
	return slices.DeleteFunc(slices.Clone(c.voters), func(o ordering.Origin) bool {
		return o == c.self || c.HeldBy(o, cut)
	})
}
