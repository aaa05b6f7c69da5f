package dag

import (
	"cmp"
	"encoding/binary"
	"maps"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// Limits on membership entries, which are checked in the causal past of an entry (H6).
const (
	MaxInvitesOfDevice = 1024
	MaxReturns         = 16 // times that a device may rejoin after leaving
)

// membership tracks who is a member and who is an administrator (H6; see also admins.go). Each membership
// entry and administrator decision is recorded as a fact. An author's rights depend only on the facts in its
// entry's causal past, so all replicas reach the same result.
//
// Most entries share the same set of facts. Sets are therefore interned, which reduces most comparisons and
// unions to a pointer check.
type membership struct {
	mutant  mutant.Mutant
	list    []fact
	about   map[ordering.DeviceKey][]int // indexes into list, by affected device
	sets    map[string]*facts            // interned sets, keyed by their bits
	decided []uint64                     // bitset of the facts that are decisions
	all     *facts                       // all facts of the graph
	creator ordering.Origin
	old     bool // the genesis entry has version 1
	pair    bool // the room is a direct conversation
}

// fact is a decoded membership entry or administrator decision.
type fact struct {
	at          ordering.Key
	hash        ordering.Hash // distinguishes fork branches that have the same key
	wallMS      int64         // the author's clock, which never affects membership
	kind        ordering.Kind
	author      ordering.DeviceKey
	device      ordering.DeviceKey   // the affected device
	invite      ordering.Invite      // for KindAdmit and KindRevoke, only Key is set
	action      ordering.AdminAction // for LineDecision
	rule        ordering.Rule        // for Restrict
	on          bool                 // for Restrict, Mailbox and Settle
	seconds     uint32               // for SetTimer
	addrs       []string             // for Mailbox
	endsInvites bool                 // invalidates earlier invites
	name        string
	past        *facts
	appointment int  // for decisions: index of the fact that made the author an admin
	consented   bool // for Expel: device consented to removal by author
	forbidden   bool // for KindAdmit: forbidden by an earlier decision, so ineffective

	revokesSettler bool // revokes device's role as a designated voter (M5)
}

func (f *fact) ref() ordering.Ref { return ordering.Ref{EntryID: f.at.EntryID, Hash: f.hash} }

// removes reports whether a fact removes its device.
func (f *fact) removes() bool { return f.kind == ordering.KindRemove || f.action == ordering.Expel }

// revokesInvite reports whether a fact revokes the invite that it names.
func (f *fact) revokesInvite() bool {
	return f.kind == ordering.KindRevoke || f.action == ordering.EndInvite
}

// facts is a bitset of indexes into membership.list. It is immutable apart from its caches.
type facts struct {
	bits             []uint64
	member           map[ordering.DeviceKey]bool // caches [membership.isMember]
	inEffect         map[int]bool                // caches [membership.inEffect]
	rules            map[ordering.Rule]bool      // caches [membership.hasRule]
	known            []Member                    // caches [membership.known]
	memberCount      int                         // the number of current members in known
	roles            *deviceRoles                // caches [membership.roles]
	withoutDecisions *facts                      // caches [membership.withoutDecisions]
	old              bool                        // this set is a result of [membership.withoutDecisions]
}

func (f *facts) has(i int) bool {
	return f != nil && i/64 < len(f.bits) && f.bits[i/64]&(1<<(i%64)) != 0
}

func (f *facts) hasAll(list []int) bool {
	return !slices.ContainsFunc(list, func(i int) bool { return !f.has(i) })
}

func newMembership(m mutant.Mutant) membership {
	return membership{mutant: m, about: make(map[ordering.DeviceKey][]int), sets: make(map[string]*facts)}
}

// changesRights reports whether entries of kind k affect members or invites. Decisions are handled
// separately.
func changesRights(k ordering.Kind) bool {
	switch k {
	case ordering.KindGenesis, ordering.KindAdmit, ordering.KindInvite,
		ordering.KindRevoke, ordering.KindLeave, ordering.KindRemove:
		return true
	case ordering.KindKey, ordering.KindNull:
	}
	return false
}

// check returns why e's author may not write e given its causal past seen, or "" if it may.
//
// Older versions ignore administrator decisions and may build on any entry that they accept. An entry is
// therefore valid if it is authorized either with or without the decisions.
func (m *membership) check(seen *facts, e *ordering.Entry) ordering.Reason {
	before := m.withoutDecisions(seen)
	reason := m.checkBy(before, e)
	if reason != "" && before != seen {
		reason = m.checkBy(seen, e)
	}
	return reason
}

func (m *membership) checkBy(seen *facts, e *ordering.Entry) ordering.Reason {
	if e.Kind == ordering.KindGenesis {
		if _, err := ordering.DecodeGenesis(e.Body); err != nil {
			return ordering.Malformed
		}
		return ""
	}
	author := e.Origin.Device
	if !m.isMember(seen, author) {
		return ordering.NotMember
	}
	f, ok := m.read(seen, e)
	if !ok && e.Kind != ordering.LineDecision {
		return ordering.Malformed
	}
	allowed := !e.Kind.OfCreator() || author == m.creator.Device
	switch e.Kind {
	case ordering.KindAdmit:
		// Skip the expiry check: only the admitting member performs it, using its own clock.
		validInvite := m.checkInvite(seen, f.invite.Key, author, f.device, 0) == ""
		predatesGuestLimit := e.Version == 1 && m.old
		allowed = validInvite && (predatesGuestLimit || !m.exceedsGuestLimit(seen, f.invite.Key, author, f.device))
	case ordering.KindRemove:
		allowed = author == m.creator.Device && m.isMember(seen, f.device)
	case ordering.KindRevoke:
		made := m.find(seen, f.invite.Key)
		mayRevoke := made >= 0 && (author == m.creator.Device || author == m.list[made].author)
		allowed = mayRevoke && !m.revoked(seen, f.invite.Key)
	case ordering.KindInvite:
		if m.invites(seen, author) >= MaxInvitesOfDevice {
			return ordering.TooMany
		}
		allowed = m.find(seen, f.invite.Key) < 0
	case ordering.LineRemoved:
		removals, _ := m.removals(seen, f.device)
		allowed = allowed && len(removals) > 0
	case ordering.KindGenesis, ordering.KindLeave, ordering.KindKey, ordering.KindNull:
	}
	if !allowed {
		return ordering.NotAllowed
	}
	return ""
}

// read decodes e into a fact. For every unencrypted kind, it also reports whether the body is well-formed.
func (m *membership) read(seen *facts, e *ordering.Entry) (fact, bool) {
	f := fact{
		at:     e.Key(),
		hash:   e.Hash(),
		wallMS: e.WallMS,
		kind:   e.Kind,
		author: e.Origin.Device,
		device: e.Origin.Device,
		past:   seen,
	}
	var err error
	switch e.Kind {
	case ordering.KindGenesis:
		var g ordering.Genesis
		g, err = ordering.DecodeGenesis(e.Body)
		f.invite.Key = g.Invite
		f.name = g.NodeName
	case ordering.KindAdmit:
		var a ordering.Admit
		a, err = ordering.DecodeAdmit(e.Body)
		f.device = a.Device
		f.invite.Key = a.Invite
		f.name = a.Name
	case ordering.KindInvite:
		f.invite, err = ordering.DecodeInvite(e.Body)
	case ordering.KindRevoke:
		var r ordering.Revoke
		r, err = ordering.DecodeRevoke(e.Body)
		f.invite.Key = r.Key
	case ordering.KindRemove:
		var r ordering.Remove
		r, err = ordering.DecodeRemove(e.Body)
		f.device = r.Device
		f.endsInvites = !r.KeepsInvites
	case ordering.KindKey:
		_, err = ordering.DecodeKeyGrant(e.Body)
	case ordering.KindLeave, ordering.KindNull:
		if len(e.Body) > 0 {
			return f, false
		}
	case ordering.LineSwitch:
		_, err = ordering.DecodeSwitch(e.Body)
	case ordering.LineTitle:
		_, err = ordering.DecodeTitle(e.Body)
	case ordering.LineRemoved:
		var r ordering.Removed
		r, err = ordering.DecodeRemoved(e.Body)
		f.device = r.Device
	case ordering.LineDecision:
		var d ordering.Decision
		d, err = ordering.DecodeDecision(e.Body)
		f.action = d.Deed
		f.device = d.Device
		f.invite.Key = d.Invite
		f.rule = d.Rule
		f.on = d.On
		f.name = d.Name
		f.addrs = d.Addrs
		f.seconds = d.Seconds
		f.consented = e.Consented() || m.mutantAnyConsent() && d.Consent != ordering.Consent{}
		f.endsInvites = d.Deed == ordering.Expel || d.Rule == ordering.Class && d.On
	}
	return f, err == nil
}

// record adds e to the list if it is a fact. It returns seen, the facts in e's causal past, plus the new fact
// if any.
func (m *membership) record(seen *facts, e *ordering.Entry) *facts {
	decides := e.Kind == ordering.LineDecision && !m.mutantIgnoreDecisions()
	if !changesRights(e.Kind) && !decides {
		return seen
	}
	f, ok := m.read(seen, e)
	if decides && !(ok && m.mayDecide(seen, &f)) {
		return seen
	}
	if e.Kind == ordering.KindGenesis {
		g, _ := ordering.DecodeGenesis(e.Body) // already validated by check
		m.creator = e.Origin
		m.old = e.Version == 1
		m.pair = g.Pair != ordering.Pair{}
	}
	if e.Kind == ordering.KindAdmit {
		m.judgeAdmit(seen, &f)
	}
	f.revokesSettler = m.revokesSettler(seen, &f)
	i := len(m.list)
	m.list = append(m.list, f)
	m.about[f.device] = append(m.about[f.device], i)
	one := &facts{bits: make([]uint64, i/64+1)}
	one.bits[i/64] = 1 << (i % 64)
	if decides {
		m.decided = append(m.decided, make([]uint64, i/64+1-len(m.decided))...)
		m.decided[i/64] |= 1 << (i % 64)
	}
	m.all = m.union(m.all, one)
	return m.union(seen, one)
}

// union returns the union of two sets.
func (m *membership) union(a, b *facts) *facts {
	if a == b || b == nil {
		return a
	}
	if a == nil {
		a, b = b, &facts{}
	}
	if len(a.bits) < len(b.bits) {
		a, b = b, a
	}
	bits := slices.Clone(a.bits)
	for i, w := range b.bits {
		bits[i] |= w
	}
	key := make([]byte, 0, 8*len(bits))
	for _, w := range bits {
		key = binary.LittleEndian.AppendUint64(key, w)
	}
	if f, ok := m.sets[string(key)]; ok {
		return f
	}
	f := &facts{bits: bits}
	m.sets[string(key)] = f
	return f
}

// where yields the facts of a set for which match returns true.
func (m *membership) where(set *facts, match func(*fact) bool) func(func(int, *fact) bool) {
	return func(yield func(int, *fact) bool) {
		for i := range m.list {
			if f := &m.list[i]; set.has(i) && match(f) && !yield(i, f) {
				return
			}
		}
	}
}

// of yields the facts of a set about a device.
func (m *membership) of(set *facts, d ordering.DeviceKey) func(func(int, *fact) bool) {
	return func(yield func(int, *fact) bool) {
		for _, i := range m.about[d] {
			if set.has(i) && !yield(i, &m.list[i]) {
				return
			}
		}
	}
}

// isMember reports whether, according to set, d was admitted and has not left or been removed since. A
// removal wins over a concurrent Admit.
func (m *membership) isMember(set *facts, d ordering.DeviceKey) bool {
	if set == nil {
		return false
	}
	is, known := set.member[d]
	if known {
		return is
	}
	admits, known := m.admits(set, d)
	if known { // caching unknown devices would take unbounded memory
		if set.member == nil {
			set.member = make(map[ordering.DeviceKey]bool)
		}
		set.member[d] = len(admits) > 0
	}
	return len(admits) > 0
}

// admits returns the facts that make a device a member, and whether any fact is about it.
func (m *membership) admits(set *facts, d ordering.DeviceKey) (admits []int, known bool) {
	var removals []int
	for i, f := range m.of(set, d) {
		known = true
		switch {
		case !m.inEffect(set, i):
		case f.removes():
			admits, removals = nil, append(removals, i)
		case admitting(f) && f.past.hasAll(removals):
			admits = append(admits, i)
		case f.kind == ordering.KindLeave:
			admits = slices.DeleteFunc(admits, f.past.has)
		}
	}
	return admits, known
}

// admissions returns the chain of Admit entries that leads from the creator to d (see [Graph.Admissions]).
// Each step moves into the causal past, so the loop terminates.
func (m *membership) admissions(set *facts, d ordering.DeviceKey, limit int) (path []ordering.Ref) {
	for len(path) < limit {
		admits, _ := m.admits(set, d)
		if len(admits) == 0 {
			break
		}
		f := &m.list[admits[0]]
		if f.kind != ordering.KindAdmit {
			break
		}
		path = append(path, f.ref())
		set, d = f.past, f.author
	}
	slices.Reverse(path)
	return path
}

// known returns all devices that were ever admitted.
func (m *membership) known() []Member {
	if m.all == nil {
		return nil
	}
	if m.all.known != nil {
		return m.all.known
	}
	byDevice := make(map[ordering.DeviceKey]*fact) // earliest Admit; for a member, the earliest still in effect
	for i, f := range m.where(m.all, admitting) {
		admits, _ := m.admits(m.all, f.device)
		if (len(admits) == 0 || slices.Contains(admits, i)) && earlier(f, byDevice[f.device]) {
			byDevice[f.device] = f
		}
	}
	facts := slices.SortedFunc(maps.Values(byDevice), func(a, b *fact) int { return a.at.Compare(b.at) })
	list := make([]Member, len(facts))
	for i, f := range facts {
		list[i] = Member{
			Device:  f.device,
			Name:    f.name,
			Creator: f.device == m.creator.Device,
			Former:  !m.isMember(m.all, f.device),
		}
		if f.kind == ordering.KindAdmit && m.hasRule(f.past, ordering.Ask) {
			list[i].LetIn = f.author
		}
		if list[i].Former {
			removals, out := m.removals(m.all, f.device)
			list[i].Removed, list[i].Unlinked = out, out && m.list[removals[len(removals)-1]].consented
		}
	}
	for i, d := range m.admins(m.all) {
		list[slices.IndexFunc(list, func(x Member) bool { return x.Device == d })].Admin = i + 1
	}
	m.all.known = list
	m.all.memberCount = 0
	for i := range list {
		if !list[i].Former {
			m.all.memberCount++
		}
	}
	return list
}

// admitting reports whether a fact admits a device.
func admitting(f *fact) bool {
	return f.kind == ordering.KindAdmit || f.kind == ordering.KindGenesis
}

// earlier reports whether a sorts before b, or b is nil.
func earlier(a, b *fact) bool {
	return b == nil || cmp.Or(a.at.Compare(b.at), compareHashes(a.hash, b.hash)) < 0
}

// removals returns the removals of a device, and whether it is still removed.
func (m *membership) removals(set *facts, d ordering.DeviceKey) (list []int, out bool) {
	for i, f := range m.of(set, d) {
		switch {
		case !m.inEffect(set, i):
		case f.removes():
			list, out = append(list, i), true
		case f.kind == ordering.KindAdmit && f.past.hasAll(list):
			out = false
		}
	}
	return list, out
}
