package dag

import "tertulia/ordering"

// HasRule reports whether r is currently in force. No rule applies in a room without administrators.
func (g *Graph) HasRule(r ordering.Rule) bool { return g.members.hasRule(g.members.all, r) }

// RuleLapsed reports whether the room would have a rule if it still had an administrator.
func (g *Graph) RuleLapsed(r ordering.Rule) bool {
	m := &g.members
	return m.all != nil && m.turnedOn(m.all, r) && len(m.admins(m.all)) == 0
}

// turnedOn reports whether the latest effective decision about r enables it.
func (m *membership) turnedOn(set *facts, r ordering.Rule) bool {
	var newest *fact
	for i, f := range m.where(set, func(f *fact) bool { return f.action == ordering.Restrict && f.rule == r }) {
		if m.inEffect(set, i) && (newest == nil || earlier(newest, f)) {
			newest = f
		}
	}
	return newest != nil && newest.on
}

// hasRule is HasRule for a set of facts.
func (m *membership) hasRule(set *facts, r ordering.Rule) bool {
	if set == nil {
		return false
	}
	has, known := set.rules[r]
	if known {
		return has
	}
	has = m.turnedOn(set, r) && len(m.admins(set)) > 0
	if set.rules == nil {
		set.rules = make(map[ordering.Rule]bool)
	}
	set.rules[r] = has
	return has
}

// adminsAdmit reports whether the rules of the room let only administrators admit newcomers.
func (m *membership) adminsAdmit(set *facts) bool {
	return m.hasRule(set, ordering.Ask) || m.hasRule(set, ordering.Class)
}

// reverses reports whether one of two facts turns something on and the other turns it off.
func (f *fact) reverses(g *fact) bool {
	if f.action != ordering.Restrict && !f.changesRoles() {
		return false
	}
	sameSetting := f.action == g.action && f.rule == g.rule && f.device == g.device
	return sameSetting && f.on != g.on
}
