package dag

import (
	"maps"
	"slices"

	"tertulia/ordering"
)

// This file implements the rules for administrators (H6).
//
// An administrator's office is the fact that granted the role: the genesis for the creator, and an Appoint
// decision for everyone else. The earlier the office, the more senior the administrator. Whether a decision
// is authorized depends only on its causal past, so concurrent decisions can conflict. The senior
// administrator's decision then wins, and the other is treated as if it had never been made.

// maxDecisions limits the decisions per device; further ones have no effect.
const maxDecisions = 1024

// genesisFact is the index of the genesis fact, which makes the creator the most senior administrator.
const genesisFact = 0

// revokesRightsOf reports whether f ends d's administrator rights.
func (f *fact) revokesRightsOf(d ordering.DeviceKey) bool {
	return f.device == d && (f.endsMembership() || f.action == ordering.Withdraw)
}

// endsMembership reports whether f is the removal or the leaving of f.device.
func (f *fact) endsMembership() bool {
	return f.removes() || f.kind == ordering.KindLeave
}

// appointmentOf returns the index of the fact that made d an administrator, or false if d is not one.
func (m *membership) appointmentOf(set *facts, d ordering.DeviceKey) (office int, ok bool) {
	if !m.isMember(set, d) {
		return 0, false
	}
	if d == m.creator.Device {
		return genesisFact, true
	}
	var ends, offices []int
	for i, f := range m.of(set, d) {
		switch {
		case !m.inEffect(set, i):
		case f.revokesRightsOf(d):
			ends = append(ends, i)
		case f.action == ordering.Appoint:
			offices = append(offices, i)
		}
	}
	for _, i := range offices {
		if f := &m.list[i]; f.past.hasAll(ends) && (!ok || m.moreSenior(i, office)) {
			office, ok = i, true
		}
	}
	return office, ok
}

func (m *membership) isAdmin(set *facts, d ordering.DeviceKey) bool {
	_, is := m.appointmentOf(set, d)
	return is
}

// admins returns the administrators, most senior first.
func (m *membership) admins(set *facts) (list []ordering.DeviceKey) {
	office := make(map[ordering.DeviceKey]int)
	appoints := func(f *fact) bool { return f.kind == ordering.KindGenesis || f.action == ordering.Appoint }
	for _, f := range m.where(set, appoints) {
		if i, is := m.appointmentOf(set, f.device); is {
			office[f.device] = i
		}
	}
	return slices.SortedFunc(maps.Keys(office), func(a, b ordering.DeviceKey) int {
		if m.moreSenior(office[a], office[b]) {
			return -1
		}
		return 1
	})
}

// moreSenior reports whether the appointment at index a precedes the one at index b.
func (m *membership) moreSenior(a, b int) bool { return a != b && earlier(&m.list[a], &m.list[b]) }

// mayDecide reports whether the author of decision f was authorized to make it, given its causal past seen.
// It also records the author's appointment in f.
func (m *membership) mayDecide(seen *facts, f *fact) (may bool) {
	if f.consented { // removal by consent needs no admin rights, just like leaving
		return f.device != f.author && m.isMember(seen, f.author) && m.isMember(seen, f.device)
	}
	if m.pair && (f.changesRoles() || f.setsTimer()) {
		// In a direct conversation, either person may manage mailboxes and the timer.
		may = m.isMember(seen, f.author)
	} else {
		f.appointment, may = m.appointmentOf(seen, f.author)
	}
	if !may {
		return false
	}
	made := 0
	// Count mailbox and timer decisions separately, because older versions do not count them.
	sharesQuota := func(g *fact) bool {
		decidedByAuthor := g.action != 0 && g.author == f.author
		return decidedByAuthor && g.changesRoles() == f.changesRoles() && g.setsTimer() == f.setsTimer()
	}
	for range m.where(seen, sharesQuota) {
		made++
	}
	if made >= maxDecisions {
		return false
	}
	other, isAdmin := m.appointmentOf(seen, f.device)
	switch f.action {
	case ordering.Appoint:
		return !isAdmin && m.isMember(seen, f.device)
	case ordering.Withdraw: // administrators may also resign
		revocable := isAdmin && other != genesisFact
		return revocable && (f.device == f.author || m.moreSenior(f.appointment, other))
	case ordering.Expel:
		isOtherMember := m.isMember(seen, f.device) && f.device != f.author
		return isOtherMember && (!isAdmin || m.moreSenior(f.appointment, other))
	case ordering.EndInvite:
		invite := m.find(seen, f.invite.Key)
		return invite >= 0 && !m.ended(seen, invite)
	case ordering.Mailbox, ordering.Settle:
		return m.mayChangeRoles(seen, f)
	case ordering.Rename, ordering.Reorder, ordering.Restrict, ordering.Delete, ordering.SetTimer:
	}
	return true
}

// judgeAdmit re-checks an Admit against the decisions in its causal past seen, which an author running an
// older version would have ignored, and marks it ineffective if they forbid it. An Admit that requires
// administrator rights is treated as a decision.
func (m *membership) judgeAdmit(seen *facts, f *fact) {
	if m.withoutDecisions(seen) == seen {
		return
	}
	f.forbidden = m.checkInvite(seen, f.invite.Key, f.author, f.device, 0) != ""
	if _, out := m.removals(seen, f.device); (out || m.adminsAdmit(seen)) && !f.forbidden {
		f.appointment, _ = m.appointmentOf(seen, f.author)
	}
}

// inEffect reports whether fact i is in effect. A decision is not in effect if its author's appointment is not,
// or if a concurrent decision by a more senior administrator:
//
//   - ends the author's rights (as does the author's leaving);
//   - appoints the device whose rights this decision ends; or
//   - sets the same rule, mailbox or designated voter the opposite way.
//
// The recursion terminates because it only visits decisions by more senior administrators.
func (m *membership) inEffect(set *facts, i int) bool {
	f := &m.list[i]
	if f.appointment == genesisFact || set.old {
		return !f.forbidden || set.old
	}
	counts, known := set.inEffect[i]
	if known {
		return counts
	}
	counts = m.inEffect(set, f.appointment)
	conflicts := func(g *fact) bool {
		appointsRevoked := g.action == ordering.Appoint && f.revokesRightsOf(g.device)
		return g.revokesRightsOf(f.author) || appointsRevoked || f.reverses(g)
	}
	for j, g := range m.where(set, conflicts) {
		office := g.appointment
		if g.action == ordering.Appoint {
			office = j
		}
		concurrent := i != j && !f.past.has(j) && !g.past.has(i)
		if concurrent && m.moreSenior(office, f.appointment) && m.inEffect(set, j) {
			counts = counts && m.mutantYoungerDecides()
		}
	}
	if set.inEffect == nil {
		set.inEffect = make(map[int]bool)
	}
	set.inEffect[i] = counts
	return counts
}

// withoutDecisions returns set without administrator decisions, which is how older versions see it.
func (m *membership) withoutDecisions(set *facts) *facts {
	if set == nil || set.old || len(m.decided) == 0 {
		return set
	}
	if set.withoutDecisions != nil {
		return set.withoutDecisions
	}
	bits := slices.Clone(set.bits)
	for i := range min(len(bits), len(m.decided)) {
		bits[i] &^= m.decided[i]
	}
	set.withoutDecisions = set
	if !slices.Equal(bits, set.bits) {
		set.withoutDecisions = &facts{bits: bits, old: true}
	}
	return set.withoutDecisions
}

// Overruled returns the decisions that were authorized but lost to a conflicting decision by a more senior
// administrator.
func (g *Graph) Overruled() (list []ordering.EntryID) {
	for i, f := range g.members.where(g.members.all, func(f *fact) bool { return f.action != 0 }) {
		if !g.members.inEffect(g.members.all, i) {
			list = append(list, f.at.EntryID)
		}
	}
	return list
}

// LostAppointments returns the appointments that have lost to a concurrent withdrawal or removal of the appointee.
func (g *Graph) LostAppointments() (list []ordering.EntryID) {
	m := &g.members
	for i, appointment := range m.where(m.all, func(f *fact) bool { return f.action == ordering.Appoint }) {
		for j, f := range m.of(m.all, appointment.device) {
			isConcurrent := !appointment.past.has(j) && !f.past.has(i)
			if f.revokesRightsOf(appointment.device) && isConcurrent && m.inEffect(m.all, j) {
				list = append(list, appointment.at.EntryID)
				break
			}
		}
	}
	return list
}

// Reinstated returns the members whose removal was overruled, and that were not admitted again since. For each, it has the
// latest wall clock of that removal and of the changes to its author's rights.
func (g *Graph) Reinstated() map[ordering.DeviceKey]int64 {
	m := &g.members
	reinstated := make(map[ordering.DeviceKey]int64)
	for i, removal := range m.where(m.all, (*fact).removes) {
		isLaterAdmission := func(j int) bool { return admitting(&m.list[j]) && m.list[j].past.has(i) }
		wasAdmittedSince := slices.ContainsFunc(m.about[removal.device], isLaterAdmission)
		if m.inEffect(m.all, i) || !m.isMember(m.all, removal.device) || wasAdmittedSince {
			continue
		}
		at := max(reinstated[removal.device], removal.wallMS)
		for _, change := range m.of(m.all, removal.author) {
			at = max(at, change.wallMS)
		}
		reinstated[removal.device] = at
	}
	return reinstated
}

// RemovedAgain returns the devices that had been admitted again, and are out because of an earlier removal that their
// admitter did not know. For each, it has the wall clock of that admission.
func (g *Graph) RemovedAgain() map[ordering.DeviceKey]int64 {
	m := &g.members
	removed := make(map[ordering.DeviceKey]int64)
	for _, member := range m.known() {
		if !member.Removed || member.Unlinked {
			continue
		}
		removals, _ := m.removals(m.all, member.Device)
		for i, admit := range m.of(m.all, member.Device) {
			isLaterChange := func(r int) bool { return m.list[r].past.has(i) || m.list[r].wallMS >= admit.wallMS }
			isReturn := admitting(admit) && m.inEffect(m.all, i) && slices.ContainsFunc(removals, admit.past.has)
			if isReturn && !slices.ContainsFunc(removals, isLaterChange) {
				removed[member.Device] = admit.wallMS
			}
		}
	}
	return removed
}

// AdmittedInVain returns the devices whose admission has no effect, because the admitter lacked the right to it, and that
// nobody else has admitted since. For each, it has the ts of that Admit.
func (g *Graph) AdmittedInVain() map[ordering.DeviceKey]uint64 {
	m := &g.members
	inVain := make(map[ordering.DeviceKey]uint64)
	for i, admit := range m.where(m.all, admitting) {
		_, isListed := inVain[admit.device]
		if isListed || m.inEffect(m.all, i) {
			continue
		}
		replacesIt := func(j int) bool { return admitting(&m.list[j]) && m.inEffect(m.all, j) && !admit.past.has(j) }
		if !slices.ContainsFunc(m.about[admit.device], replacesIt) {
			inVain[admit.device] = admit.at.TS
		}
	}
	return inVain
}

// Revocation returns the entry that ended the rights of an administrator concurrently with its Admit, and so left that Admit
// without effect. It returns false if the Admit is in effect, or is not in the graph.
func (g *Graph) Revocation(admit ordering.Ref) (at ordering.Ref, revoked bool) {
	m := &g.members
	i := slices.IndexFunc(m.list, func(f fact) bool { return f.hash == admit.Hash })
	if i < 0 || m.inEffect(m.all, i) {
		return at, false
	}
	admission := &m.list[i]
	for j, f := range m.of(m.all, admission.author) {
		if f.revokesRightsOf(admission.author) && !admission.past.has(j) && m.inEffect(m.all, j) {
			return f.ref(), true
		}
	}
	return at, false
}

// Decided reports whether an accepted entry is an authorized administrator decision, including an Admit that
// readmits a removed device.
func (g *Graph) Decided(r ordering.Ref) bool {
	return slices.ContainsFunc(g.members.list, func(f fact) bool {
		if f.hash != r.Hash {
			return false
		}
		_, out := g.members.removals(f.past, f.device)
		return f.action != 0 || f.appointment != genesisFact && out
	})
}

// Appointments returns a chain of up to limit entries that proves the right to an accepted decision or Admit entry
// (docs/protocol/members.md#introductions). The last entry appoints the entry's author, the one before appoints that
// entry's author, and so on. The chain is empty if the author had or needed no appointment.
func (g *Graph) Appointments(decision ordering.Ref, limit int) (chain []ordering.Ref) {
	list := g.members.list
	at := slices.IndexFunc(list, func(f fact) bool { return f.hash == decision.Hash })
	if at < 0 {
		return nil
	}
	first := list[at].appointment
	if f := &list[at]; f.kind == ordering.KindAdmit {
		office, isAdmin := g.members.appointmentOf(f.past, f.author)
		if !isAdmin {
			return nil
		}
		first = office
	}
	for i := first; i != genesisFact && len(chain) < limit; i = list[i].appointment {
		chain = append(chain, list[i].ref())
	}
	slices.Reverse(chain)
	return chain
}

// HasRoleByDecision reports whether d is the creator, a decision has ever taken its rights away, or a decision has made it an
// administrator since it last left.
func (g *Graph) HasRoleByDecision(d ordering.DeviceKey) bool {
	m := &g.members
	isAppointed := func(i int) bool { return m.list[i].action == ordering.Appoint }
	isRevoked := func(i int) bool { return m.list[i].action == ordering.Withdraw || m.list[i].removes() }
	isCurrent := func(appointment int) bool {
		endsIt := func(i int) bool { return m.list[i].kind == ordering.KindLeave && !m.list[appointment].past.has(i) }
		return isAppointed(appointment) && !slices.ContainsFunc(m.about[d], endsIt)
	}
	wasRevoked := slices.ContainsFunc(m.about[d], isAppointed) && slices.ContainsFunc(m.about[d], isRevoked)
	return d == m.creator.Device || wasRevoked || slices.ContainsFunc(m.about[d], isCurrent)
}

// HadOffice reports whether the author of an accepted entry was an administrator in its causal past. Nothing that
// comes later changes the answer.
func (g *Graph) HadOffice(r ordering.Ref) bool {
	v, is := g.find(r)
	if is {
		_, is = g.members.appointmentOf(v.past, r.Origin.Device)
	}
	return is
}

// ByAdministrator reports whether the author of an accepted entry was an administrator in the entry's causal
// past. Unlike HadOffice, it returns false if a concurrent entry with no higher timestamp ended those rights,
// because the author may have ignored that entry on purpose.
func (g *Graph) ByAdministrator(r ordering.Ref) bool {
	m, author := &g.members, r.Origin.Device
	v, held := g.find(r)
	if !held {
		return false
	}
	office, is := m.appointmentOf(v.past, author)
	if !is || !m.inEffect(m.all, office) {
		return false
	}
	for i, f := range m.of(m.all, author) {
		maybeIgnored := !v.past.has(i) && f.at.TS <= v.ts
		if f.revokesRightsOf(author) && maybeIgnored && m.inEffect(m.all, i) {
			return false
		}
	}
	return true
}
