package roomview

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/chat/lookalike"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file tracks which people write from which device. Users see a device under its owner's name. The node
// id is used by programs, and for devices without an author.

// maxAuthorsDevice limits the people tracked per device. Messages from further people are still shown under
// their own names.
const maxAuthorsDevice = 16

// Authors lists the people who write from each device, in order of first appearance. Only the room's
// goroutine may modify it.
type Authors map[ordering.DeviceKey][]storage.Author

// NameOwners maps a name's naming.Outline to the person who is shown under that name without a tag.
type NameOwners map[string]ordering.PersonKey

// Find returns the index of p among the authors of d, or -1.
func (as Authors) Find(d ordering.DeviceKey, p ordering.PersonKey) int {
	return slices.IndexFunc(as[d], func(a storage.Author) bool { return a.Person == p })
}

// IsProgramOf reports whether p has written from d only as a bot.
func (as Authors) IsProgramOf(d ordering.DeviceKey, p ordering.PersonKey) bool {
	i := as.Find(d, p)
	return i >= 0 && as[d][i].Marks&(storage.AuthorProgram|storage.AuthorHuman) == storage.AuthorProgram
}

// NameOf returns p's name on the device d, or else on any other device. It reports whether p is an author at
// all.
func (as Authors) NameOf(d ordering.DeviceKey, p ordering.PersonKey) (name string, known bool) {
	if i := as.Find(d, p); i >= 0 {
		return as[d][i].Name, true
	}
	for other := range as {
		if i := as.Find(other, p); i >= 0 {
			name, known = max(name, as[other][i].Name), true
		}
	}
	return name, known
}

// FormerName returns the old name to show in p's "renamed" line. That is claimed, unless it resembles another
// person's name; then it is p's recorded name or the device's tag.
func (as Authors) FormerName(d ordering.DeviceKey, p ordering.PersonKey, claimed string) string {
	for _, known := range as {
		if !slices.ContainsFunc(known, func(a storage.Author) bool {
			return a.Person != p && lookalike.Outline(a.Name) == lookalike.Outline(claimed)
		}) {
			continue
		}
		if i := as.Find(d, p); i >= 0 {
			return as[d][i].Name
		}
		return ordering.Origin{Device: d}.Tag()
	}
	return claimed
}

// Changed returns the authors in said that are new or changed, within the per-device limit. judge determines
// whose name an author may be imitating.
func (as Authors) Changed(said []storage.Author, judge func(storage.Author) storage.Namesake) (news []storage.Author) {
	next := Authors{} // updated authors of the devices in said
	for _, a := range said {
		if _, ok := next[a.Device]; !ok {
			next[a.Device] = as[a.Device]
		}
		i := next.Find(a.Device, a.Person)
		var known storage.Author
		if i >= 0 {
			known = next[a.Device][i]
		}
		if known.Name == a.Name && known.Marks|a.Marks == known.Marks {
			continue
		}
		if known.Name == a.Name {
			a.Namesake = known.Namesake
		} else {
			a.Namesake = known.Namesake.Then(judge(a))
		}
		places := maxAuthorsDevice
		if a.Namesake.Of != (ordering.PersonKey{}) {
			places *= 2 // so that filling the quota cannot hide an impersonator
		}
		if i < 0 && len(next[a.Device]) >= places {
			continue
		}
		next.Update([]storage.Author{a})
		news = append(news, a)
	}
	return news
}

// Update adds or updates authors that have been persisted.
func (as Authors) Update(said []storage.Author) {
	for _, a := range said {
		known := slices.Clone(as[a.Device]) // published views may share the old slice
		if i := as.Find(a.Device, a.Person); i >= 0 {
			a.Marks |= known[i].Marks
			known[i] = a
		} else {
			known = append(known, a)
		}
		as[a.Device] = known
	}
}

// Owner returns the device's first owner, whose name becomes its display name. An owner who has left the room
// is chosen only if all have left.
func (as Authors) Owner(d ordering.DeviceKey) (owner storage.Author, known bool) {
	i := slices.IndexFunc(as[d], func(a storage.Author) bool { return a.IsOwner() && a.Marks&storage.AuthorLeft == 0 })
	if i < 0 {
		i = slices.IndexFunc(as[d], storage.Author.IsOwner)
	}
	if i < 0 {
		return owner, false
	}
	return as[d][i], true
}

// TagOf returns the digits that distinguish p from the owner of name, or "" if nobody else owns the name.
func (ks NameOwners) TagOf(p ordering.PersonKey, name string) string {
	if keeper, known := ks[naming.Outline(name)]; !known || keeper == p || p == (ordering.PersonKey{}) {
		return ""
	}
	return DigitsOf(p)
}

// DigitsOf returns the first digits of a person's id, formatted for chat.Message.Tag.
func DigitsOf(p ordering.PersonKey) string { return fmt.Sprintf("%x %x", p[:2], p[2:4]) }

// PersonOf is like people.PersonOf, but adds a tag if somebody else owns the name in this room.
func (v *View) PersonOf(p ordering.PersonKey, name string) chat.Person {
	if phone := v.Phones.Find(p); phone != nil && phone.Name == name {
		shown := phone.shown
		if keeper, known := v.NameOwners[phone.outline]; known && keeper != p {
			shown.Tag = DigitsOf(p)
		}
		return shown
	}
	shown := people.PersonOf(p, name)
	shown.Tag = v.NameOwners.TagOf(p, shown.Name)
	return shown
}

// TitleOf returns the display name of a current or former member.
func (v *View) TitleOf(d ordering.DeviceKey) string {
	if v != nil && v.Titles[d] != "" {
		return v.Titles[d]
	}
	if v != nil && d == v.Remover && v.RemoverName != "" {
		return v.RemoverName
	}
	return v.NameOf(ordering.Origin{Device: d})
}

// TitlesOf returns the sorted display names of the origins' devices.
func (v *View) TitlesOf(origins []ordering.Origin) []string {
	return sorted(origins, func(o ordering.Origin) string { return v.TitleOf(o.Device) })
}

// titlesBut returns the members' sorted display names, one per person, excluding the owner of the given
// device.
func (v *View) titlesBut(one ordering.DeviceKey) (titles []string) {
	for d := range v.Member {
		if v.FirstOf(d) == d && d != v.FirstOf(one) && !v.HasDeparted(d) {
			titles = append(titles, v.Titles[d])
		}
	}
	slices.Sort(titles)
	return titles
}

// PersonCalled finds an author on a current member. It matches ref against, in this order: the id, its first
// digits, the tagged name, the plain name, and the device's node id or display name.
func (v *View) PersonCalled(ref string) (key ordering.PersonKey, name string, err error) {
	var called map[ordering.PersonKey]string
	// Ids come first, so that a name cannot shadow an id.
	matchers := []func(ordering.DeviceKey, storage.Author) bool{
		func(_ ordering.DeviceKey, a storage.Author) bool { return ref == people.PersonOf(a.Person, a.Name).ID },
		func(_ ordering.DeviceKey, a storage.Author) bool {
			p := people.PersonOf(a.Person, a.Name)
			return p.HasKey(ref)
		},
		func(_ ordering.DeviceKey, a storage.Author) bool {
			p := v.PersonOf(a.Person, a.Name)
			return ref == p.Called()
		},
		func(_ ordering.DeviceKey, a storage.Author) bool { return ref == a.Name },
		func(d ordering.DeviceKey, a storage.Author) bool {
			return a.Marks&storage.AuthorPhone == 0 && (ref == v.Names[d] || ref == v.Titles[d])
		},
	}
	for _, match := range matchers {
		called = v.listedPeople(match)
		if len(called) > 0 {
			break
		}
	}
	if len(called) == 0 && v.HasSilentMember(ref) {
		return key, "", chat.Errorf(chat.CodeNotFound, "%s is a member of %s, but nobody has opened the room on that computer yet.", ref, v.Meta.Name).
			WithHint(
				"Ask them to open the conversation or to send a message in it, so that this computer can " +
					"identify them.")
	}
	if len(called) == 0 {
		return key, "", chat.Errorf(chat.CodeNotFound, "Nobody called %q was found in %s.", ref, v.Meta.Name).
			WithHint("`tertulia members ROOM` lists the members; add --json to list everybody who writes in the room.")
	}
	var ids []string
	for key, name = range called {
		ids = append(ids, people.PersonOf(key, name).ID)
	}
	if len(called) > 1 {
		slices.Sort(ids)
		list := strings.Join(ids, ", ")
		return key, "", chat.Errorf(chat.CodeAmbiguous, "%d people are called %q: %s.", len(called), ref, list).
			WithHint("Specify the person by node id, or by the sender_id in `tertulia members ROOM --json`.")
	}
	return key, name, nil
}

// HasSilentMember reports whether ref is the node id or the title of a member at which no person is known.
func (v *View) HasSilentMember(ref string) bool {
	for d := range v.Member {
		if len(v.Authors[d]) == 0 && (ref == v.Names[d] || ref == v.Titles[d]) {
			return true
		}
	}
	return false
}

// Writers returns the names of the current members' authors and phone users that satisfy match. It leaves out a person who
// has left on another device.
func (v *View) Writers(match func(ordering.DeviceKey, storage.Author) bool) map[ordering.PersonKey]string {
	return v.listedPeople(func(d ordering.DeviceKey, a storage.Author) bool {
		isPhoneUser := a.Marks&storage.AuthorPhone != 0
		return (isPhoneUser || !v.HasDeparted(d)) && match(d, a)
	})
}

// listedPeople is like Writers, for all people in the list of members.
func (v *View) listedPeople(match func(ordering.DeviceKey, storage.Author) bool) map[ordering.PersonKey]string {
	found := make(map[ordering.PersonKey]string)
	for d := range v.Member {
		for _, a := range v.Authors[d] {
			if match(d, a) {
				found[a.Person] = a.Name
			}
		}
	}
	for _, p := range v.Phones.List {
		if v.HasPhone(p) && match(p.Device, p.Author) {
			found[p.Person] = p.Name
		}
	}
	return found
}

// LatestNameOf returns the name of a present or former member with a device of their own, and when that member last wrote
// an entry. Both are zero for anybody else.
func (v *View) LatestNameOf(p ordering.PersonKey) (name string, wrote time.Time) {
	for d := range v.Authors {
		if v.Authors.IsOwnDevice(d, p) && !v.Wrote[d].Before(wrote) {
			name, _ = v.Authors.NameOf(d, p)
			wrote = v.Wrote[d]
		}
	}
	return name, wrote
}
