package dag

import (
	"cmp"
	"maps"
	"slices"

	"tertulia/ordering"
)

// Strays returns the members whose admission raced with a change that would have prevented it: a removal or a
// revocation that invalidated the invite, a rule that restricts admission to administrators, or the invite's last use. Such a member
// could be a removed person using a new device, or a stranger to whom the invite was passed on.
func (g *Graph) Strays() (list []ordering.DeviceKey) {
	return g.members.strays(func(_, _ *fact) bool { return true })
}

// LateStrays is like Strays, but leaves out a member that was admitted before the change by the wall clocks, and so had
// a valid invite. The clock of a removed member is not believed.
func (g *Graph) LateStrays() []ordering.DeviceKey {
	m := &g.members
	return m.strays(func(admit, change *fact) bool {
		_, isByRemoved := m.removals(m.all, admit.author)
		return admit.wallMS >= change.wallMS || isByRemoved
	})
}

// raceFilter reports whether the race of an Admit with a concurrent change counts.
type raceFilter func(admit, change *fact) bool

func (m *membership) strays(counts raceFilter) (list []ordering.DeviceKey) {
	limitsAdmission := func(f fact) bool { return f.endsInvites || f.revokesInvite() || f.action == ordering.Restrict }
	isLimited := slices.ContainsFunc(m.list, limitsAdmission)
	surplus := m.surplusAdmits()
	if !isLimited && len(surplus) == 0 {
		return nil
	}
	uncontested := func(admit int) bool {
		lostInvite := m.racedWithRemoval(admit, counts) || m.racedWithRevocation(admit, counts)
		return !surplus[admit] && !lostInvite && !m.racedWithRule(admit, counts)
	}
	for _, d := range m.known() {
		admits, _ := m.admits(m.all, d.Device)
		if len(admits) > 0 && !slices.ContainsFunc(admits, uncontested) {
			list = append(list, d.Device)
		}
	}
	return list
}

// AdmittedAfter reports whether an Admit entry that makes d a member has the given removal in its causal past.
func (g *Graph) AdmittedAfter(d ordering.DeviceKey, removal ordering.Ref) bool {
	m := &g.members
	at := slices.IndexFunc(m.list, func(f fact) bool { return f.hash == removal.Hash })
	admits, _ := m.admits(m.all, d)
	return at >= 0 && slices.ContainsFunc(admits, func(i int) bool { return m.list[i].past.has(at) })
}

// GuestsOfRemoved returns the members that came in only through a removed device, after its removal by the wall clocks, and
// the members that came in only through those. The value is the removed device. A member that knew of the removal would
// have refused them, so the return of the removed device does not let them in.
func (g *Graph) GuestsOfRemoved() map[ordering.DeviceKey]ordering.DeviceKey {
	m := &g.members
	if !slices.ContainsFunc(m.list, func(f fact) bool { return f.removes() }) {
		return nil
	}
	guests := make(map[ordering.DeviceKey]ordering.DeviceKey)
	for before := -1; before != len(guests); {
		before = len(guests)
		for _, member := range m.known() {
			admits := m.decisiveAdmits(member)
			isValid := func(admit int) bool { return m.removedHost(admit, guests) == ordering.DeviceKey{} }
			if len(admits) > 0 && !slices.ContainsFunc(admits, isValid) {
				guests[member.Device] = m.removedHost(admits[0], guests)
			}
		}
	}
	maps.DeleteFunc(guests, func(guest, _ ordering.DeviceKey) bool { return !g.IsMember(guest) })
	return guests
}

// decisiveAdmits returns the Admits that make a device a member. For a former member it returns all its Admits, because
// its guests do not become valid when it goes.
func (m *membership) decisiveAdmits(member Member) (admits []int) {
	if !member.Former {
		admits, _ = m.admits(m.all, member.Device)
		return admits
	}
	for i, f := range m.of(m.all, member.Device) {
		if admitting(f) {
			admits = append(admits, i)
		}
	}
	return admits
}

// removedHost returns a host of an Admit that an administrator had removed before, or else the value of a host in guests. It
// returns the zero key for any other Admit.
func (m *membership) removedHost(admit int, guests map[ordering.DeviceKey]ordering.DeviceKey) (removed ordering.DeviceKey) {
	f := &m.list[admit]
	precedes := func(i int) bool {
		removal := &m.list[i]
		isConcurrent := !removal.past.has(admit) && !f.past.has(i)
		return isConcurrent && !removal.consented && removal.wallMS <= f.wallMS
	}
	for _, host := range m.hostsOf(f) {
		if removals, _ := m.removals(m.all, host); slices.ContainsFunc(removals, precedes) {
			return host
		}
		removed = cmp.Or(removed, guests[host])
	}
	return removed
}

// hostsOf returns the author of an Admit, and the device that made its invite.
func (m *membership) hostsOf(admit *fact) []ordering.DeviceKey {
	hosts := []ordering.DeviceKey{admit.author}
	if admit.kind != ordering.KindAdmit {
		return hosts
	}
	if made := m.find(admit.past, admit.invite.Key); made >= 0 {
		hosts = append(hosts, m.list[made].author)
	}
	return hosts
}

// HostsOf returns the devices that have written an Admit entry for d, or made its invite.
func (g *Graph) HostsOf(d ordering.DeviceKey) (hosts []ordering.DeviceKey) {
	m := &g.members
	for _, f := range m.of(m.all, d) {
		if admitting(f) {
			hosts = append(hosts, m.hostsOf(f)...)
		}
	}
	return hosts
}

// CameThrough reports whether host wrote one of the given Admit entries, or made its invite.
func (g *Graph) CameThrough(host ordering.DeviceKey, admits []ordering.Ref) bool {
	m := &g.members
	for _, f := range m.where(m.all, admitting) {
		if slices.Contains(admits, f.ref()) && slices.Contains(m.hostsOf(f), host) {
			return true
		}
	}
	return false
}

// surplusAdmits returns the Admits of the devices that came after their invite was used up, according to the clocks of the
// admitting members.
func (m *membership) surplusAdmits() map[int]bool {
	uses := make(map[ordering.InviteKey]uint32)
	admits := make(map[ordering.InviteKey][]int)
	for i := range m.list {
		f := &m.list[i]
		if f.kind == ordering.KindInvite && f.invite.Uses > 0 {
			uses[f.invite.Key] = f.invite.Uses
		}
		if f.kind == ordering.KindAdmit && uses[f.invite.Key] > 0 { // an invite is listed before its Admits
			admits[f.invite.Key] = append(admits[f.invite.Key], i)
		}
	}
	surplus := make(map[int]bool)
	for key, list := range admits {
		slices.SortFunc(list, func(a, b int) int {
			return cmp.Or(cmp.Compare(m.list[a].wallMS, m.list[b].wallMS), m.list[a].at.Compare(m.list[b].at))
		})
		admitted := make(map[ordering.DeviceKey]bool) // two members may have admitted the same device
		for _, i := range list {
			switch device := m.list[i].device; {
			case admitted[device]:
			case len(admitted) < int(uses[key]):
				admitted[device] = true
			default:
				surplus[i] = true
			}
		}
	}
	return surplus
}

// racedWithRule reports whether a non-administrator wrote the Admit concurrently with a decision that restricts
// admission to administrators.
func (m *membership) racedWithRule(admit int, counts raceFilter) bool {
	f := &m.list[admit]
	for i, r := range m.where(m.all, func(f *fact) bool { return f.action == ordering.Restrict && f.on }) {
		races := !f.past.has(i) && !r.past.has(admit) && counts(f, r)
		if races && m.inEffect(m.all, i) && !m.isAdmin(f.past, f.author) {
			return true
		}
	}
	return false
}

// racedWithRevocation reports whether the Admit was written concurrently with a revocation of its invite.
func (m *membership) racedWithRevocation(admit int, counts raceFilter) bool {
	f := &m.list[admit]
	revokesIt := func(r *fact) bool { return r.revokesInvite() && r.invite.Key == f.invite.Key }
	for i, revocation := range m.where(m.all, revokesIt) {
		races := !f.past.has(i) && !revocation.past.has(admit) && counts(f, revocation)
		if races && m.inEffect(m.all, i) {
			return true
		}
	}
	return false
}

// racedWithRemoval reports whether the Admit was written concurrently with a removal that invalidated its invite.
func (m *membership) racedWithRemoval(admit int, counts raceFilter) bool {
	f := &m.list[admit]
	made := m.find(f.past, f.invite.Key)
	if made < 0 {
		return false
	}
	for i, removal := range m.where(m.all, func(f *fact) bool { return f.endsInvites }) {
		known := &facts{bits: make([]uint64, i/64+1)}
		known.bits[i/64] = 1 << (i % 64)
		races := !f.past.has(i) && !removal.past.has(admit) && counts(f, removal)
		if races && m.ended(m.union(removal.past, known), made) {
			return true
		}
	}
	return false
}

// HasUnlinkedAdmit reports whether a removed device wrote an Admit entry that is neither in the causal past of its removal,
// nor in that of the last entry of the chain own.
func (g *Graph) HasUnlinkedAdmit(own ordering.Origin) bool {
	m := &g.members
	var linked *facts
	if chain := g.chains[own]; len(chain) > 0 {
		linked = chain[len(chain)-1].past
	}
	for i, admit := range m.where(m.all, func(f *fact) bool { return f.kind == ordering.KindAdmit }) {
		if linked != nil && linked.has(i) {
			continue
		}
		removals, isRemoved := m.removals(m.all, admit.author)
		if isRemoved && !m.list[removals[len(removals)-1]].past.has(i) {
			return true
		}
	}
	return false
}

// AdmittedBy returns the members and former members that came in only through matching hosts, or only through such members.
// The function matches is given a host, as in [Graph.HostsOf], and the wall clock of the Admit entry.
func (g *Graph) AdmittedBy(matches func(host ordering.DeviceKey, wallMS int64) bool) (guests []ordering.DeviceKey) {
	m := &g.members
	isIndependent := func(admit int) bool {
		f := &m.list[admit]
		return !slices.ContainsFunc(m.hostsOf(f), func(host ordering.DeviceKey) bool {
			return matches(host, f.wallMS) || slices.Contains(guests, host)
		})
	}
	for before := -1; before != len(guests); {
		before = len(guests)
		for _, member := range m.known() {
			admits := m.decisiveAdmits(member)
			isGuest := !member.Creator && len(admits) > 0 && !slices.ContainsFunc(admits, isIndependent)
			if isGuest && !slices.Contains(guests, member.Device) {
				guests = append(guests, member.Device)
			}
		}
	}
	return guests
}
