package dag

import (
	"slices"

	"tertulia/ordering"
)

// This file determines which timer of disappearing messages applies to an entry (docs/protocol/entries.md#disappearing).
// It uses only the causal order, and no clock.

// Timer is an authorized decision that sets the timer of disappearing messages.
type Timer struct {
	ID      ordering.EntryID
	Seconds uint32 // 0 turns the timer off
}

func (f *fact) setsTimer() bool { return f.action == ordering.SetTimer }

func (f *fact) timer() Timer { return Timer{f.at.EntryID, f.seconds} }

// newestTimers returns the timer decisions that are in effect in past, and that no other such decision has replaced.
// There are several if they are concurrent, and seconds is then the longest of them.
func (m *membership) newestTimers(past *facts) (newest []Timer, seconds uint32) {
	var found []*fact
	for i := range slices.Backward(m.list) { // a fact is listed after its causal past
		f := &m.list[i]
		if !f.setsTimer() || !past.has(i) || !m.inEffect(past, i) {
			continue
		}
		replaced := slices.ContainsFunc(found, func(g *fact) bool { return g.past.has(i) })
		if replaced {
			continue
		}
		if found == nil {
			seconds = f.seconds
		}
		found = append(found, f)
		newest = append(newest, f.timer())
		seconds = ordering.LongerTimer(seconds, f.seconds)
	}
	return newest, seconds
}

// Timers returns the timer that a message written now would get, or 0, and all authorized timer decisions.
func (g *Graph) Timers() (seconds uint32, all []Timer) {
	m := &g.members
	for _, f := range m.where(m.all, (*fact).setsTimer) {
		all = append(all, f.timer())
	}
	_, seconds = m.newestTimers(m.all)
	return seconds, all
}

// EntryTimer describes the timer under which an entry was written.
type EntryTimer struct {
	Seconds uint32  // 0 if there was none
	SetBy   []Timer // the decisions from which Seconds follows
	Unseen  []Timer // the decisions in effect that are not in the entry's causal past
}

// TimerOf returns the timer that the author of an accepted entry saw: the one in the entry's causal past. No decision
// outside that past changes the result.
func (g *Graph) TimerOf(r ordering.Ref) (t EntryTimer) {
	m := &g.members
	v, held := g.find(r)
	if !held || v.past == nil {
		return t
	}
	t.SetBy, t.Seconds = m.newestTimers(v.past)
	for i, f := range m.where(m.all, (*fact).setsTimer) {
		if !v.past.has(i) && m.inEffect(m.all, i) {
			t.Unseen = append(t.Unseen, f.timer())
		}
	}
	return t
}

// Predates reports whether an accepted entry may be older than the current membership of d. It is false if the entry's
// Lamport timestamp shows that an admission of d does not depend on the entry, or if the author still took a member who
// has returned since for a member. It is true if d is no member.
func (g *Graph) Predates(id ordering.EntryID, d ordering.DeviceKey) bool {
	hash, _ := g.HashOf(id)
	v, _ := g.find(ordering.Ref{EntryID: id, Hash: hash})
	m := &g.members
	admits, _ := m.admits(m.all, d)
	if len(admits) > 0 && v.past != nil && m.isMember(v.past, d) {
		return false
	}
	return !slices.ContainsFunc(admits, func(i int) bool { return m.list[i].at.TS <= v.ts })
}

// SeemsOlder reports whether an accepted entry, written at wallMS, is older than the current membership of d by the
// clocks of their authors. It is false if the entry's author took d for a member.
func (g *Graph) SeemsOlder(id ordering.EntryID, wallMS int64, d ordering.DeviceKey) bool {
	hash, _ := g.HashOf(id)
	v, _ := g.find(ordering.Ref{EntryID: id, Hash: hash})
	m := &g.members
	if v.past == nil || m.isMember(v.past, d) {
		return false
	}
	admits, _ := m.admits(m.all, d)
	return !slices.ContainsFunc(admits, func(i int) bool { return m.list[i].wallMS <= wallMS })
}

// WasMemberAt reports whether d is a member in the causal past of the entry id.
func (g *Graph) WasMemberAt(id ordering.EntryID, d ordering.DeviceKey) bool {
	hash, _ := g.HashOf(id)
	v, _ := g.find(ordering.Ref{EntryID: id, Hash: hash})
	return v.past != nil && g.members.isMember(v.past, d)
}

// AdmittedBefore reports whether d is a member, and was admitted before wallMS by the clocks of the admitting members.
func (g *Graph) AdmittedBefore(d ordering.DeviceKey, wallMS int64) bool {
	sinceMS, isMember := g.MemberSince(d)
	return isMember && sinceMS < wallMS
}

// MemberSince returns when d was admitted, by the clock of the admitting member. Of concurrent admissions, the last counts.
func (g *Graph) MemberSince(d ordering.DeviceKey) (wallMS int64, isMember bool) {
	m := &g.members
	admits, _ := m.admits(m.all, d)
	for _, i := range admits {
		wallMS = max(wallMS, m.list[i].wallMS)
	}
	return wallMS, len(admits) > 0
}

// AdmittedAt returns the Lamport timestamp at which the current membership of d began, or 0 if d is no member.
func (g *Graph) AdmittedAt(d ordering.DeviceKey) (ts uint64) {
	m := &g.members
	admits, _ := m.admits(m.all, d)
	for _, i := range admits {
		if at := m.list[i].at.TS; ts == 0 || at < ts {
			ts = at
		}
	}
	return ts
}
