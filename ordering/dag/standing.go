package dag

import (
	"slices"

	"tertulia/ordering"
)

// Standing is who takes part in a room, and under which rules. The caller must not modify its lists.
type Standing struct {
	Members      []Member // as in [Graph.Known]
	Mailboxes    []Mailbox
	Settlers     []ordering.DeviceKey
	TimerSeconds uint32

	members *membership
}

// HasRule reports whether a rule is on.
func (s *Standing) HasRule(r ordering.Rule) bool { return s.members.hasRule(s.members.all, r) }

// StandingWithout returns what the room would be like without the decisions and removals whose author and wall clock match. It
// does not change the graph, and the result is valid only until the graph changes.
func (g *Graph) StandingWithout(matches func(author ordering.DeviceKey, wallMS int64) bool) Standing {
	m := g.members
	m.all = &facts{}
	if all := g.members.all; all != nil {
		m.all.bits = slices.Clone(all.bits)
	}
	for i := range m.list {
		f := &m.list[i]
		if (f.kind == ordering.LineDecision || f.removes()) && matches(f.author, f.wallMS) {
			m.all.bits[i/64] &^= 1 << (i % 64)
		}
	}
	roles := m.roles(m.all)
	_, seconds := m.newestTimers(m.all)
	return Standing{Members: m.known(), Mailboxes: roles.mailboxes, Settlers: roles.settlers, TimerSeconds: seconds, members: &m}
}

// CreatorActedUnseen returns the earliest and the latest wall clock of the creator's decisions and admissions that its removal by a linked
// device did not know. Unlike those of other administrators, they stay in effect (H6). ok is false if there are none.
func (g *Graph) CreatorActedUnseen() (firstMS, lastMS int64, ok bool) {
	m := &g.members
	removals, isOut := m.removals(m.all, m.creator.Device)
	if !isOut {
		return 0, 0, false
	}
	isAct := func(f *fact) bool {
		return f.author == m.creator.Device && (f.kind == ordering.LineDecision || f.kind == ordering.KindAdmit)
	}
	var dates []int64
	for i, f := range m.where(m.all, isAct) {
		if !m.list[removals[0]].past.has(i) {
			dates = append(dates, f.wallMS)
		}
	}
	if len(dates) == 0 {
		return 0, 0, false
	}
	return slices.Min(dates), slices.Max(dates), true
}
