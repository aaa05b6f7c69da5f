package roomview

import (
	"fmt"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/chat/lookalike"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/ordering"
	"tertulia/storage"
)

// Who writes at which device. People are shown by the name they chose, wherever a
// device is meant; its node id is for machines, and for devices where nobody wrote.

// maxAuthorsDevice is how many persons of one device are known. What others write there is shown under their
// own names all the same.
const maxAuthorsDevice = 16

// Authors are the persons of each device, those first who wrote there first. The
// room's goroutine owns it.
type Authors map[ordering.DeviceKey][]storage.Author

// NameOwners are those who have their names without an addition, by the outlines of these.
type NameOwners map[string]ordering.PersonKey

// Find returns the place of a person among those of a device, -1 for one that is not known there.
func (as Authors) Find(d ordering.DeviceKey, p ordering.PersonKey) int {
	return slices.IndexFunc(as[d], func(a storage.Author) bool { return a.Person == p })
}

// IsProgramOf reports whether a person writes at a device as a program alone.
func (as Authors) IsProgramOf(d ordering.DeviceKey, p ordering.PersonKey) bool {
	i := as.Find(d, p)
	return i >= 0 && as[d][i].Marks&(storage.AuthorProgram|storage.AuthorHuman) == storage.AuthorProgram
}

// NameOf returns the name under which a person writes, at a device or else at any other. It reports
// whether the person has written at all.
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

// FormerName returns the name that somebody had, who says that it was claimed. If that is the name of
// another person, it is the one known here.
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

// News returns what was not known of the authors of lines, without those that have no place.
// judge says whose name somebody has taken.
func (as Authors) News(said []storage.Author, judge func(storage.Author) storage.Namesake) (news []storage.Author) {
	next := Authors{} // those of the devices in news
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
			places *= 2 // else others could take the places first, and hide him
		}
		if i < 0 && len(next[a.Device]) >= places {
			continue
		}
		next.Take([]storage.Author{a})
		news = append(news, a)
	}
	return news
}

// Take notes what is on disk.
func (as Authors) Take(said []storage.Author) {
	for _, a := range said {
		known := slices.Clone(as[a.Device]) // views may hold what was
		if i := as.Find(a.Device, a.Person); i >= 0 {
			a.Marks |= known[i].Marks
			known[i] = a
		} else {
			known = append(known, a)
		}
		as[a.Device] = known
	}
}

// Owner returns who gives a device its title: the first of those whose device it is. One who has
// left the room counts only if all of them have.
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

// TagOf returns what tells a person from the one that has the name without an addition, "" if that is
// the same person.
func (ks NameOwners) TagOf(p ordering.PersonKey, name string) string {
	if keeper, known := ks[naming.Outline(name)]; !known || keeper == p || p == (ordering.PersonKey{}) {
		return ""
	}
	return DigitsOf(p)
}

// DigitsOf returns the first digits of a person's id, as a chat.Message.Tag has them.
func DigitsOf(p ordering.PersonKey) string { return fmt.Sprintf("%x %x", p[:2], p[2:4]) }

// PersonOf is as the function of that name, with the tag that the person has in the room.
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

// TitleOf returns what people call a member, or a device that was one.
func (v *View) TitleOf(d ordering.DeviceKey) string {
	if v != nil && v.Titles[d] != "" {
		return v.Titles[d]
	}
	return v.NameOf(ordering.Origin{Device: d})
}

// TitlesOf returns what people call the devices of origins, by name.
func (v *View) TitlesOf(origins []ordering.Origin) []string {
	return sorted(origins, func(o ordering.Origin) string { return v.TitleOf(o.Device) })
}

// titlesBut returns what people call the members apart from one, by name.
func (v *View) titlesBut(one ordering.DeviceKey) (titles []string) {
	for d := range v.Member {
		if v.FirstOf(d) == d && d != v.FirstOf(one) {
			titles = append(titles, v.Titles[d])
		}
	}
	slices.Sort(titles)
	return titles
}

// PersonCalled finds somebody who writes at a member of the room: by id or its first digits, by what people
// call the person, by name, or by what the list of members shows.
func (v *View) PersonCalled(ref string) (key ordering.PersonKey, name string, err error) {
	var called map[ordering.PersonKey]string
	for _, match := range []func(ordering.DeviceKey, storage.Author) bool{ // nobody can take the id of another as a name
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
	} {
		if called = v.Writers(match); len(called) > 0 {
			break
		}
	}
	if len(called) == 0 && v.HasSilentMember(ref) {
		return key, "", chat.Errorf(chat.CodeNotFound, "%s is a member of %s, but nobody has opened the room on that computer yet.", ref, v.Meta.Name).
			WithHint("Only then is the person known here. Ask them to open it, or to write a message there.")
	}
	if len(called) == 0 {
		return key, "", chat.Errorf(chat.CodeNotFound, "Nobody called %q writes in %s.", ref, v.Meta.Name).
			WithHint("`tertulia members` lists the members, and with --json all who write.")
	}
	var ids []string
	for key, name = range called {
		ids = append(ids, people.PersonOf(key, name).ID)
	}
	if len(called) > 1 {
		slices.Sort(ids)
		return key, "", chat.Errorf(chat.CodeAmbiguous, "%d people are called %q: %s.", len(called), ref, strings.Join(ids, ", ")).
			WithHint("Name one by the node id, or by the sender_id in `tertulia members --json`.")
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

// Writers returns those who write at members, as far as match takes them, with their names.
func (v *View) Writers(match func(ordering.DeviceKey, storage.Author) bool) map[ordering.PersonKey]string {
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
