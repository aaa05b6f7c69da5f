package roomview

import (
	"bytes"
	"cmp"
	"slices"

	"tertulia/chat"
	"tertulia/ordering"
)

// OnePerPerson combines the receipts of each person, and sorts the people by name. A person has receipts from each device
// that they have used, and these may have different names. It modifies list.
func OnePerPerson(list []Reader) []Reader {
	slices.SortFunc(list, func(a, b Reader) int {
		return cmp.Or(bytes.Compare(a.Key[:], b.Key[:]), cmp.Compare(b.UpTo, a.UpTo), cmp.Compare(a.Name, b.Name))
	})
	for i := len(list) - 1; i > 0; i-- { // only the first receipt of a person remains
		if list[i-1].Key == list[i].Key {
			list[i-1].Merge(&list[i].Reader)
		}
	}
	list = slices.CompactFunc(list, func(a, b Reader) bool { return a.Key == b.Key })
	slices.SortFunc(list, func(a, b Reader) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), bytes.Compare(a.Key[:], b.Key[:]))
	})
	return list
}

// ReadersBut returns the readers except the given person.
func (v *View) ReadersBut(one ordering.PersonKey) []chat.Reader {
	var list []chat.Reader
	for _, x := range v.Readers {
		if x.Key != one && v.name(&x) {
			list = append(list, x.Reader)
		}
	}
	return list
}

// ReadersOf lists who has read a message, its sender excepted.
func ReadersOf(v *View, m chat.Message) []chat.Person {
	var list []chat.Person
	for _, x := range v.Readers {
		if v.name(&x) && m.WasReadBy(&x.Reader) {
			list = append(list, x.Person)
		}
	}
	return list
}

// MembersWhoRead returns how many of the room's people have read a message, its sender excepted. Phone users and former
// members do not count.
func (v *View) MembersWhoRead(m *chat.Message) (count int) {
	readers := make(map[ordering.PersonKey]bool)
	for i := range v.Readers {
		if x := &v.Readers[i]; m.WasReadBy(&x.Reader) {
			readers[x.Key] = true
		}
	}
	if len(readers) == 0 {
		return 0
	}
	for d := range v.Member {
		if owner, known := v.Authors.Owner(d); known && readers[owner.Person] && !v.HasDeparted(d) {
			delete(readers, owner.Person) // the person may have several devices
			count++
		}
	}
	return count
}

// name updates x with the person's current name and tag. It returns false for a removed phone user.
func (v *View) name(x *Reader) bool {
	if p := v.Phones.Find(x.Key); p != nil {
		x.Person = v.PersonOf(x.Key, p.Name)
		return !p.Removed()
	}
	x.Person = v.PersonOf(x.Key, x.Name)
	return true
}

// SameForPhones reports whether phone users see the same read receipts and typing indicators in v and o.
func (v *View) SameForPhones(o *View) bool {
	a, b := v.PhoneReaders, o.PhoneReaders
	if !slices.Equal(v.PhoneTyping, o.PhoneTyping) || len(a) != len(b) {
		return false
	}
	sameArray := len(a) > 0 && &a[0] == &b[0] // a shared list needs no comparison
	return sameArray || slices.Equal(a, b)
}

// Holdings has, for each chain of the local person, the highest seq that each device is known to store.
type Holdings map[ordering.Origin]map[ordering.DeviceKey]uint64

// IsOnlyWithLeavers reports whether an entry of the local person has reached somebody, and all who are known to have it have left
// the group since. The remaining members can then get the entry only from this person.
func (v *View) IsOnlyWithLeavers(entry ordering.EntryID) (isWithLeaver bool) {
	if v.Private() || !v.Inside() || !v.HasAudience() {
		return false
	}
	for d, seq := range v.HeldBy[entry.Origin] {
		isOwn := v.FirstOf(d) == v.FirstOf(v.Origin.Device) || v.HasSameOwner(d)
		switch {
		case seq < entry.Seq || isOwn:
		case v.HasLeft(d) || v.HasDeparted(d):
			isWithLeaver = true
		default:
			return false
		}
	}
	return isWithLeaver
}

// PeopleWithout returns the sorted ids of the members of whom no device is known to have an entry. It returns nil for
// an entry of a chain that is not tracked.
func (v *View) PeopleWithout(entry ordering.EntryID) (ids []string) {
	seqs, isTracked := v.HeldBy[entry.Origin]
	if !isTracked {
		return nil
	}
	byPerson := make(map[string]bool)
	for d := range v.Member {
		if owner, known := v.Authors.Owner(d); known {
			id := v.PersonOf(owner.Person, owner.Name).ID
			byPerson[id] = byPerson[id] || seqs[d] >= entry.Seq
		}
	}
	for id, has := range byPerson {
		if !has {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids
}
