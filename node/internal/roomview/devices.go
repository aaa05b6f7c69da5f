package roomview

import (
	"cmp"
	"slices"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// Inside reports whether this device is a member and has finished joining.
func (v *View) Inside() bool { return v.Self && v.Meta.State == string(chat.Joined) }

// unlinked reports whether this device was removed by its own user, and is no longer one of the user's devices. An
// administrator can also remove a linked device from a single room.
func (v *View) unlinked() bool {
	own, _ := v.Authors.Owner(v.Origin.Device)
	return v.Authors.IsOwnDevice(v.Remover, own.Person) && !v.RemoverIsLinked || v.RemovedByConsent()
}

// IsAfterUnlinking reports whether a line is dated after its author's owner removed the device. That device still has the
// person's key, and a member that does not know of the removal takes its lines.
func (v *View) IsAfterUnlinking(line *storage.Row) bool {
	unlinkedAtMS, isUnlinked := v.UnlinkedAtMS[line.ID.Origin.Device]
	return isUnlinked && line.WallMS > unlinkedAtMS
}

// MayBeByFinder reports whether a line was written after its device was unlinked or lost. Somebody else
// may have that device, so the line may not be by the person whose key has signed it.
func (v *View) MayBeByFinder(line *storage.Row) bool {
	if line.Kind == ordering.LineDecision && v.IsDecisionDisowned(line.ID.Origin.Device, line.WallMS) {
		return true
	}
	return v.IsAfterUnlinking(line) || v.IsDisowned(line.ID.Origin.Device, line.WallMS)
}

// RemovedByConsent reports whether a linked device has unlinked this one. It also covers a device that was
// offline and has the removal only outside its graph, and that may never have written in the room.
func (v *View) RemovedByConsent() bool {
	return v.Removed && (v.Consented || v.wasUnlinked(v.Origin.Device))
}

// Stranded reports whether the room cannot regain a quorum because too many of its offline voters were
// unlinked by their owners.
func (v *View) Stranded() bool {
	away, enough := v.VotersAway(v.Connected)
	return len(slices.DeleteFunc(away, func(o ordering.Origin) bool { return v.wasUnlinked(o.Device) })) < enough
}

func (v *View) wasUnlinked(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(v.Members, func(m dag.Member) bool { return m.Unlinked && m.Device == d })
}

// FirstDevices maps each additional linked device among the members to its owner's first device. isLinked
// identifies the local person's devices that have not named their owner in the room.
func (v *View) FirstDevices(isLinked func(ordering.DeviceKey) bool) map[ordering.DeviceKey]ordering.DeviceKey {
	firsts, byPerson := make(map[ordering.DeviceKey]ordering.DeviceKey), make(map[ordering.PersonKey]storage.Author)
	for _, m := range v.Members {
		owner, known := v.Authors.Owner(m.Device)
		if !known {
			owner, known = v.Expected[m.Device]
		}
		switch first, met := byPerson[owner.Person]; {
		case m.Former || !known:
		case !met:
			byPerson[owner.Person] = owner
		default:
			firsts[m.Device] = first.Device
		}
	}
	for absent := range v.Claimants {
		owner, isAbsent := v.ownerOfAbsent(absent)
		if first, isMember := byPerson[owner.Person]; isAbsent && isMember && v.Member[absent] {
			firsts[absent] = first.Device
		}
	}
	ownFirst := cmp.Or(firsts[v.Origin.Device], v.Origin.Device)
	for _, m := range v.Members {
		_, known := v.Authors.Owner(m.Device)
		isOtherOwnDevice := m.Device != v.Origin.Device && isLinked(m.Device)
		areBothMembers := !m.Former && v.Member[ownFirst]
		if !known && isOtherOwnDevice && areBothMembers {
			firsts[m.Device] = ownFirst
		}
	}
	v.groupPartnerDevices(firsts)
	return v.byEarliest(firsts)
}

// byEarliest returns firsts with each person's earliest member as the first device. A device that has named its owner comes
// after a claimed one if it has left and returned.
func (v *View) byEarliest(firsts map[ordering.DeviceKey]ordering.DeviceKey) map[ordering.DeviceKey]ordering.DeviceKey {
	sorted := make(map[ordering.DeviceKey]ordering.DeviceKey, len(firsts))
	earliest := make(map[ordering.DeviceKey]ordering.DeviceKey)
	for _, m := range v.Members {
		person, isLinked := firsts[m.Device]
		if !isLinked {
			person = m.Device
		}
		if first, met := earliest[person]; met {
			sorted[m.Device] = first
		} else {
			earliest[person] = m.Device
		}
	}
	return sorted
}

// groupPartnerDevices adds to firsts the other person's devices in a direct conversation. A device names its owner only
// once it has joined and knows that the request is accepted, so one that has named nobody counts as that person's too.
func (v *View) groupPartnerDevices(firsts map[ordering.DeviceKey]ordering.DeviceKey) {
	if v.Pair.Kind != chat.Direct {
		return
	}
	var theirs []ordering.DeviceKey
	for _, m := range v.Members {
		owner, hasNamedOwner := v.Authors.Owner(m.Device)
		if !m.Former && !v.Ours(m.Device) && (!hasNamedOwner || owner.Person == v.Pair.Other) {
			theirs = append(theirs, m.Device)
			delete(firsts, m.Device)
		}
	}
	for i := 1; i < len(theirs); i++ {
		firsts[theirs[i]] = theirs[0]
	}
}

// ownerOfAbsent returns the owner of a device that has not named its owner, if a linked device has claimed it.
func (v *View) ownerOfAbsent(d ordering.DeviceKey) (owner storage.Author, known bool) {
	if expected, isExpected := v.Expected[d]; isExpected {
		return expected, true
	}
	claimant, isClaimed := v.Claimants[d]
	if _, hasNamedOwner := v.Authors.Owner(d); hasNamedOwner || !isClaimed {
		return owner, false
	}
	return v.Authors.Owner(claimant)
}

// OwnerOf returns the owner that d has named, or else the owner of the linked device that has claimed d.
func (v *View) OwnerOf(d ordering.DeviceKey) (storage.Author, bool) {
	if owner, known := v.Authors.Owner(d); known {
		return owner, true
	}
	return v.ownerOfAbsent(d)
}

// MembersOf returns the members whose owner is p, including those that have yet to say so.
func (v *View) MembersOf(p ordering.PersonKey) (list []ordering.DeviceKey) {
	for d := range v.Member {
		if owner, known := v.OwnerOf(d); known && owner.Person == p {
			list = append(list, d)
		}
	}
	return list
}

// FirstOf returns the first device of d's owner, which represents all of that person's devices.
func (v *View) FirstOf(d ordering.DeviceKey) ordering.DeviceKey {
	if first, linked := v.Firsts[d]; linked {
		return first
	}
	return d
}

// DevicesWith returns the members that belong to the same person as d, including d. The local device comes
// last, so that an admin action applied in order takes its rights away last.
func (v *View) DevicesWith(d ordering.DeviceKey) (list []ordering.DeviceKey) {
	for _, m := range v.Members {
		if !m.Former && v.FirstOf(m.Device) == v.FirstOf(d) && m.Device != v.Origin.Device {
			list = append(list, m.Device)
		}
	}
	if v.FirstOf(v.Origin.Device) == v.FirstOf(d) {
		list = append(list, v.Origin.Device)
	}
	return list
}

// LinkedDevices returns the members that are other devices of this device's person. isLinked identifies those that
// have not named their owner in the room.
func (v *View) LinkedDevices(isLinked func(ordering.DeviceKey) bool) (list []ordering.DeviceKey) {
	self := v.Origin.Device
	for _, m := range v.Members {
		isOwn := v.FirstOf(m.Device) == v.FirstOf(self) || isLinked(m.Device)
		if isOwn && !m.Former && m.Device != self {
			list = append(list, m.Device)
		}
	}
	return list
}

// PeopleCount returns the value of [chat.Room.Members]. A person who has left does not count, even if one of the person's
// devices has yet to learn of that.
func (v *View) PeopleCount() int {
	count := len(v.Member) - len(v.Firsts)
	for d := range v.Departures {
		if v.Member[d] && v.FirstOf(d) == d {
			count--
		}
	}
	return count
}

// HasDeparted reports whether the member d belongs to a person who has left the room, or was removed from it, on
// another device.
func (v *View) HasDeparted(d ordering.DeviceKey) bool {
	_, hasLeft := v.Departures[d]
	return hasLeft
}

// GivenUpDevicesWith returns the former devices of d's owner that have left or were unlinked.
func (v *View) GivenUpDevicesWith(d ordering.DeviceKey) (devices []ordering.DeviceKey) {
	owner, known := v.Authors.Owner(d)
	for _, m := range v.Members {
		isGivenUp := m.Former && (!m.Removed || m.Unlinked)
		if known && isGivenUp && v.Authors.IsOwnDevice(m.Device, owner.Person) {
			devices = append(devices, m.Device)
		}
	}
	return devices
}

// HasSameOwner reports whether d is another device of this device's person. Either may be a former member.
func (v *View) HasSameOwner(d ordering.DeviceKey) bool {
	own, known := v.Authors.Owner(v.Origin.Device)
	return known && d != v.Origin.Device && v.Authors.IsOwnDevice(d, own.Person)
}

// IsFormerOwnDevice reports whether d is another device of this device's person that is no longer a member.
func (v *View) IsFormerOwnDevice(d ordering.DeviceKey) bool { return !v.Member[d] && v.HasSameOwner(d) }

// FormerOwnDevices returns the devices for which [View.IsFormerOwnDevice] is true.
func (v *View) FormerOwnDevices() (list []ordering.DeviceKey) {
	for _, m := range v.Members {
		if m.Former && v.IsFormerOwnDevice(m.Device) {
			list = append(list, m.Device)
		}
	}
	return list
}

// HasAudience reports whether the room's messages are meant for another person. In a direct conversation
// they are, even before that person has joined.
func (v *View) HasAudience() bool {
	return len(v.Member)-len(v.Firsts) > 1 || v.Pair.Kind == chat.Direct && !v.Over()
}

// EverHadAudience is like HasAudience, but stays true after the other people have gone. Otherwise a message that they never
// got would count as delivered once a linked device has it.
func (v *View) EverHadAudience() bool {
	isOthers := func(m dag.Member) bool {
		isOwn := m.Device == v.Origin.Device || v.IsFormerOwnDevice(m.Device)
		return m.Former && !m.Unlinked && !isOwn
	}
	return v.HasAudience() || v.Pair.Kind == chat.Direct || slices.ContainsFunc(v.Members, isOthers)
}

// OnlineTwice returns the number of online devices in excess of one per person.
func (v *View) OnlineTwice() (count int) {
	online := func(d ordering.DeviceKey) bool {
		return d == v.Origin.Device || v.Heard[d] || slices.Contains(v.Online, d)
	}
	counted := make(map[ordering.DeviceKey]bool)
	for d, first := range v.Firsts {
		if !online(d) {
			continue
		}
		if online(first) || counted[first] {
			count++
		}
		counted[first] = true
	}
	return count
}

// OnAllDevices extends the author updates in news, so that a rename also applies on the person's linked
// devices.
func (as Authors) OnAllDevices(news []storage.Author) []storage.Author {
	for _, a := range news {
		i := as.Find(a.Device, a.Person)
		if i < 0 || as[a.Device][i].Name == a.Name {
			continue
		}
		for d, known := range as {
			j := as.Find(d, a.Person)
			if j < 0 || d == a.Device {
				continue
			}
			marksOfBoth := known[j].Marks | as[a.Device][i].Marks
			if marksOfBoth&storage.AuthorLinked != 0 {
				renamed := a
				renamed.Device = d
				renamed.Marks = known[j].Marks
				news = append(news, renamed)
			}
		}
	}
	return news
}

// OtherOwner returns the owner of d, if d is known to belong to somebody other than p.
func (as Authors) OtherOwner(d ordering.DeviceKey, p ordering.PersonKey) (storage.Author, bool) {
	owner, known := as.Owner(d)
	return owner, known && owner.Person != p && !as.IsOwnDevice(d, p)
}
