package dag

import (
	"slices"

	"tertulia/ordering"
)

// checkInvite returns why the member "by" may not admit device d with the invite key, or "" if it may.
//
// Only an administrator may readmit a removed device, and only with an invite that an administrator created
// after the removal. The Ask and Class rules restrict all admissions to administrators.
func (m *membership) checkInvite(
	set *facts,
	key ordering.InviteKey,
	by, d ordering.DeviceKey,
	nowMS int64,
) InviteProblem {
	at := m.find(set, key)
	if at < 0 {
		return UnknownInvite
	}
	made := &m.list[at]
	removals, out := m.removals(set, d)
	returns := 0
	admitted := make(map[ordering.DeviceKey]bool)
	for _, f := range m.where(set, func(*fact) bool { return true }) {
		if admitting(f) {
			admitted[f.device] = true
		} else if f.kind == ordering.KindLeave && f.device == d {
			returns++
		}
	}
	switch {
	case out && (!m.isAdmin(set, made.author) || !made.past.hasAll(removals)):
		return Removed
	case made.invite.ExpiresMS > 0 && nowMS >= made.invite.ExpiresMS:
		return Expired
	case m.ended(set, at):
		return Revoked
	case out && !m.isAdmin(set, by) && !m.mutantAnyoneReadmits():
		return NeedsCreator
	case made.invite.Uses > 0 && m.used(set, key) >= made.invite.Uses:
		return UsedUp
	case returns > MaxReturns:
		return TooOften
	case !admitted[d] && m.isFull(set, admitted):
		return Full
	case m.adminsAdmit(set) && !m.isAdmin(set, by) && !m.mutantAnyoneAdmits():
		return NeedsCreator
	}
	return ""
}

// isFull reports whether the room has no place for a new device. admitted holds every device that was ever admitted.
func (m *membership) isFull(set *facts, admitted map[ordering.DeviceKey]bool) bool {
	if len(admitted) < ordering.MaxMembers {
		return false
	}
	return m.present(set, admitted) >= ordering.MaxMembers || len(admitted) >= ordering.MaxOrigins
}

// present returns how many of the devices that were ever admitted are members.
func (m *membership) present(set *facts, admitted map[ordering.DeviceKey]bool) (n int) {
	for d := range admitted {
		if admits, _ := m.admits(set, d); len(admits) > 0 { // avoid isMember, which would cache every device in every set
			n++
		}
	}
	return n
}

// maxGuests limits how many current members one device may have brought in, directly or transitively, by
// inviting or admitting them. The creator is exempt.
const maxGuests = 64

// exceedsGuestLimit reports whether admitting d would put a member over maxGuests, the limit that keeps one
// member from filling the room. Devices removed by an administrator's decision still count, to agree with
// older versions, which ignore decisions.
func (m *membership) exceedsGuestLimit(set *facts, key ordering.InviteKey, by, d ordering.DeviceKey) bool {
	set = m.withoutDecisions(set)
	makers, admits := make(map[ordering.InviteKey]*fact), make(map[ordering.DeviceKey]*fact) // the earliest fact wins, as elsewhere
	for _, f := range m.where(set, func(*fact) bool { return true }) {
		if (f.kind == ordering.KindInvite || f.kind == ordering.KindGenesis) && earlier(f, makers[f.invite.Key]) {
			makers[f.invite.Key] = f
		}
		if f.kind == ordering.KindAdmit && earlier(f, admits[f.device]) {
			admits[f.device] = f
		}
	}
	if len(admits) < maxGuests || m.isMember(set, d) {
		return false
	}
	host := func(key ordering.InviteKey, by ordering.DeviceKey) ordering.DeviceKey {
		if maker := makers[key]; maker != nil && maker.author != m.creator.Device {
			return maker.author
		}
		return by
	}
	guests := make(map[ordering.DeviceKey]int)
	for g := range admits {
		if in, _ := m.admits(set, g); len(in) == 0 { // avoid filling isMember's cache
			continue
		}
		for f, steps := admits[g], 0; f != nil && steps < maxGuests; steps++ {
			h := host(f.invite.Key, f.author)
			guests[h]++
			f = admits[h]
		}
	}
	for h, steps := host(key, by), 0; h != m.creator.Device && steps < maxGuests; steps++ {
		if guests[h] >= maxGuests {
			return true
		}
		f := admits[h]
		if f == nil {
			break
		}
		h = host(f.invite.Key, f.author)
	}
	return false
}

// find returns the index of the fact that created an invite, or -1. Of concurrent invites with the same key,
// the one that sorts first wins. The zero key is never valid, because anybody can sign with it.
func (m *membership) find(set *facts, key ordering.InviteKey) int {
	made := -1
	if key == (ordering.InviteKey{}) {
		return made
	}
	for i, f := range m.where(set, func(f *fact) bool {
		return (f.kind == ordering.KindInvite || f.kind == ordering.KindGenesis) && f.invite.Key == key
	}) {
		if made < 0 || earlier(f, &m.list[made]) {
			made = i
		}
	}
	return made
}

// ended reports whether the invite at index made was invalidated: by revocation, by a member's removal (H6)
// or by the Class rule (H5). Under that rule only administrators' invites are valid.
func (m *membership) ended(set *facts, made int) bool {
	invite := &m.list[made]
	if m.hasRule(set, ordering.Class) && !m.isAdmin(set, invite.author) {
		return true
	}
	for i, f := range m.where(set, func(f *fact) bool { return f.endsInvites }) {
		ends := m.endsEarlierInvite(f, made)
		byRemovedDevice := f.device == invite.author && !invite.past.has(i)
		if (ends || byRemovedDevice) && m.inEffect(set, i) && !m.mutantInviteOutlives() {
			return true
		}
	}
	return m.revoked(set, invite.invite.Key)
}

// endsEarlierInvite reports whether f, which ends invites, has the invite at index made in its causal past and applies to it.
func (m *membership) endsEarlierInvite(f *fact, made int) bool {
	invite := &m.list[made]
	ends := f.past.has(made) && !(f.action == ordering.Restrict && m.isAdmin(f.past, invite.author))
	// Limit the effect of unlinking a device, or any member could invalidate all invites.
	if f.consented && !m.isAdmin(f.past, f.author) {
		return ends && (m.admittedWith(f.past, f.device, invite) || m.admittedWith(f.past, f.author, invite))
	}
	return ends
}

// admittedWith reports whether d was admitted with the given invite.
func (m *membership) admittedWith(set *facts, d ordering.DeviceKey, invite *fact) bool {
	for _, f := range m.of(set, d) {
		if f.kind == ordering.KindAdmit && f.invite.Key == invite.invite.Key {
			return true
		}
	}
	return false
}

// revoked reports whether an invite was explicitly revoked.
func (m *membership) revoked(set *facts, key ordering.InviteKey) bool {
	for i := range m.where(set, func(f *fact) bool { return f.revokesInvite() && f.invite.Key == key }) {
		if m.inEffect(set, i) {
			return true
		}
	}
	return false
}

// openInvites returns the invites that were not ended and are not used up.
func (m *membership) openInvites() []Invite {
	return slices.DeleteFunc(m.unrevokedInvites(), Invite.IsUsedUp)
}

// UnrevokedInvites is like [Graph.Invites], but includes the invites that are used up.
func (g *Graph) UnrevokedInvites() []Invite { return g.members.unrevokedInvites() }

// Guest is a member that was admitted, and has not written an entry since.
type Guest struct {
	Device     ordering.DeviceKey
	Invite     ordering.InviteKey
	AdmittedMS int64 // by the clock of the admitting member
}

// SilentGuests returns the members that have not written an entry since their admission, once for each Admit entry in effect.
func (g *Graph) SilentGuests() (guests []Guest) {
	newest := make(map[ordering.DeviceKey]uint64, len(g.chains))
	for origin, chain := range g.chains {
		if len(chain) > 0 {
			newest[origin.Device] = max(newest[origin.Device], chain[len(chain)-1].ts)
		}
	}
	m := &g.members
	for _, member := range g.Members() {
		admits, _ := m.admits(m.all, member.Device)
		for _, i := range admits {
			if f := &m.list[i]; f.kind == ordering.KindAdmit && newest[f.device] <= f.at.TS {
				guests = append(guests, Guest{Device: f.device, Invite: f.invite.Key, AdmittedMS: f.wallMS})
			}
		}
	}
	return guests
}

func (m *membership) unrevokedInvites() (list []Invite) {
	var made []int
	createsInvite := func(f *fact) bool { return f.kind == ordering.KindInvite || f.kind == ordering.KindGenesis }
	for i, f := range m.where(m.all, createsInvite) {
		if m.find(m.all, f.invite.Key) == i && !m.ended(m.all, i) {
			made = append(made, i)
		}
	}
	slices.SortFunc(made, func(a, b int) int { return m.list[a].at.Compare(m.list[b].at) })
	for _, i := range made {
		f := &m.list[i]
		list = append(list, Invite{Invite: f.invite, By: f.author, Used: m.used(m.all, f.invite.Key)})
	}
	return list
}

// InvitedAt returns the Lamport timestamp of the entry that made the invite with the given key, or 0 if there is none.
func (g *Graph) InvitedAt(key ordering.InviteKey) (ts uint64) {
	m := &g.members
	if i := m.find(m.all, key); i >= 0 {
		return m.list[i].at.TS
	}
	return 0
}

// PredatesApproval reports whether the room needs an administrator's approval, and the invite with the given key was made
// without that rule in its causal past. A member that has the invite but not the rule still admits its holders.
func (g *Graph) PredatesApproval(key ordering.InviteKey) bool {
	m := g.members
	at := m.find(m.all, key)
	return at >= 0 && m.adminsAdmit(m.all) && !m.adminsAdmit(m.list[at].past)
}

// PredatesLapse reports whether approval has ended with the room's last administrator, and the invite with the given key was
// made without knowledge of that. Its author expected that somebody would approve its holders.
func (g *Graph) PredatesLapse(key ordering.InviteKey) bool {
	m := &g.members
	at := m.find(m.all, key)
	return at >= 0 && g.RuleLapsed(ordering.Ask) && len(m.admins(m.list[at].past)) > 0
}

// LostInvite is an invite that a removal has ended before it was used up.
type LostInvite struct {
	ordering.Invite

	TS      uint64             // the Lamport timestamp of the invite
	Removed ordering.DeviceKey // the device whose removal ended the invite
	EndedMS int64              // the wall clock of that removal
}

// LostInvite returns the newest invite of author that a removal has ended while it was valid. It returns none if author has
// made another invite since that removal, and that invite is not used up.
func (g *Graph) LostInvite(author ordering.DeviceKey) (lost LostInvite, isLost bool) {
	m := &g.members
	var unused []int
	for i, f := range m.where(m.all, func(f *fact) bool { return f.kind == ordering.KindInvite && f.author == author }) {
		if f.invite.Uses == 0 || m.used(m.all, f.invite.Key) < f.invite.Uses {
			unused = append(unused, i)
		}
	}
	if len(unused) == 0 {
		return lost, false
	}
	newest := unused[len(unused)-1]
	for i, removal := range m.where(m.all, (*fact).removes) {
		if !removal.past.has(newest) || !m.inEffect(m.all, i) {
			continue
		}
		for _, at := range slices.Backward(unused) {
			made := &m.list[at]
			hadExpired := made.invite.ExpiresMS > 0 && made.invite.ExpiresMS <= removal.wallMS
			if hadExpired || !m.endsEarlierInvite(removal, at) {
				continue
			}
			if !m.ended(removal.past, at) && !m.revoked(m.all, made.invite.Key) {
				lost = LostInvite{Invite: made.invite, TS: made.at.TS, Removed: removal.device, EndedMS: removal.wallMS}
				isLost = true
				break
			}
		}
	}
	return lost, isLost
}

// used returns how many devices an invite has admitted.
func (m *membership) used(set *facts, key ordering.InviteKey) (n uint32) {
	for range m.where(set, func(f *fact) bool { return f.kind == ordering.KindAdmit && f.invite.Key == key }) {
		n++
	}
	return n
}

// invites returns how many invites a device has made.
func (m *membership) invites(set *facts, author ordering.DeviceKey) (n int) {
	for range m.where(set, func(f *fact) bool { return f.kind == ordering.KindInvite && f.author == author }) {
		n++
	}
	return n
}
