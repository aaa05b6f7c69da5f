package roomview

import (
	"context"
	"maps"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/ordering"
	"tertulia/storage"
)

// People on phones have places of their own, so that they crowd out nobody else. There may be thousands, so what
// is costly to know of one is computed once.

// Limits of the people on phones that a room knows, also those who were removed.
const (
	MaxPhones       = 8192
	MaxPhonesDevice = 4096 // who write through one member
)

// ErrDismissed is the error of a person on a phone who was removed.
var ErrDismissed = chat.Errorf(chat.CodeForbidden, "You were removed from this room.")

// Phone is a person on a phone. It does not change.
type Phone struct {
	storage.Author                      // as at the device where the person was seen last, with the marks of all
	Devices        []ordering.DeviceKey // through which the person has written

	shown           chat.Person // without a tag
	outline, tagged string      // of the name, and of the name with the person's digits
}

// Removed reports whether the person was removed from the room.
func (p *Phone) Removed() bool { return p.Marks&storage.AuthorRemoved != 0 }

// At reports whether the person is in the room, and writes through a device.
func (p *Phone) At(d ordering.DeviceKey) bool { return !p.Removed() && slices.Contains(p.Devices, d) }

// Phones are the people on phones of a room. A value does not change; the zero value has nobody.
type Phones struct {
	List    []*Phone // in the order in which they came
	Removed int      // of these

	index map[ordering.PersonKey]int
	at    map[ordering.DeviceKey]int // how many write through a device
}

// Find returns a person, or nil.
func (ps *Phones) Find(p ordering.PersonKey) *Phone {
	if i, known := ps.index[p]; known {
		return ps.List[i]
	}
	return nil
}

// HasPlace reports whether one more person can come through a device.
func (ps *Phones) HasPlace(d ordering.DeviceKey) bool {
	return len(ps.List) < MaxPhones && ps.at[d] < MaxPhonesDevice
}

// With returns what is known after some lines, the news among that for the disk, and the authors that are on
// no phone. others are those that were known as such. judge says whose name somebody has taken; without it, said
// is from the disk.
func (ps Phones) With(said []storage.Author, others Authors, judge func(storage.Author) storage.Namesake) (next Phones, news, rest []storage.Author) {
	for _, a := range said {
		known := ps.Find(a.Person)
		if a.Marks&storage.AuthorPhone == 0 && (known == nil || a.Marks&storage.AuthorAtHome != 0 || others.Find(a.Device, a.Person) >= 0) {
			rest = append(rest, a)
			continue
		}
		p := ps.next(known, a, judge)
		if p == known {
			continue
		}
		if news == nil { // views may hold what was
			ps = Phones{slices.Clone(ps.List), ps.Removed, cloned(ps.index), cloned(ps.at)}
		}
		ps.put(known, p)
		for _, d := range p.Devices {
			row := p.Author
			row.Device = d
			news = append(news, row)
		}
	}
	return ps, news, rest
}

func cloned[K comparable](m map[K]int) map[K]int {
	if m == nil {
		return make(map[K]int)
	}
	return maps.Clone(m)
}

// next returns a person after a line: known itself, which may be nil, if that brings no news or has no place.
func (ps *Phones) next(known *Phone, a storage.Author, judge func(storage.Author) storage.Namesake) *Phone {
	var p Phone
	switch {
	case known != nil:
		p = *known
	case !ps.HasPlace(a.Device):
		return nil
	}
	marks := p.Marks | a.Marks&storage.AuthorRemoved | storage.AuthorPhone | storage.AuthorHuman
	moved := !slices.Contains(p.Devices, a.Device) && ps.at[a.Device] < MaxPhonesDevice
	if p.Name == a.Name && p.Marks == marks && !moved {
		return known
	}
	if moved {
		p.Devices = append(slices.Clip(p.Devices), a.Device)
	}
	if a.Marks = marks; p.Name == a.Name {
		a.Namesake = p.Namesake
	} else {
		if judge != nil {
			a.Namesake = p.Namesake.Then(judge(a))
		}
		p.shown = people.PersonOf(a.Person, a.Name)
		p.shown.Phone = true
		p.outline, p.tagged = naming.Outline(a.Name), naming.Outline(chat.Called(a.Name, DigitsOf(a.Person)))
	}
	p.Author = a
	return &p
}

// put has p take the place of known, which may be nil.
func (ps *Phones) put(known, p *Phone) {
	if known == nil {
		known = &Phone{}
		ps.index[p.Person], ps.List = len(ps.List), append(ps.List, nil)
	}
	ps.List[ps.index[p.Person]] = p
	if len(p.Devices) > len(known.Devices) {
		ps.at[p.Device]++
	}
	if p.Removed() && !known.Removed() {
		ps.Removed++
	}
}

// CountPhones returns how many people on phones are in the room, through any member.
func (v *View) CountPhones() (count int) {
	for _, p := range v.Phones.List {
		if v.HasPhone(p) {
			count++
		}
	}
	return count
}

// HasPhone reports whether a person on a phone is in the room, through any member.
func (v *View) HasPhone(p *Phone) bool {
	return !p.Removed() && slices.ContainsFunc(p.Devices, func(d ordering.DeviceKey) bool { return v.Member[d] })
}

// AuthorAt returns what is known of a person who writes at a device, or on a phone.
func (v *View) AuthorAt(d ordering.DeviceKey, person ordering.PersonKey) (a storage.Author, known bool) {
	if i := v.Authors.Find(d, person); i >= 0 {
		return v.Authors[d][i], true
	}
	if p := v.Phones.Find(person); p != nil {
		return p.Author, true
	}
	return a, false
}

// WarningOf is that of people. A phone is not the node's person, and is told nothing of other rooms.
func (v *View) WarningOf(ctx context.Context, ps *people.People, a storage.Author) chat.Namesake {
	if host.PhoneOf(ctx) == nil {
		return ps.WarningOf(ctx, a)
	}
	if _, here := v.Authors.NameOf(a.Device, a.Namesake.Of); here || v.Phones.Find(a.Namesake.Of) != nil {
		return chat.NamesakeKnown
	}
	return ""
}

// Dismissed returns the person of a dismissal as removed, if the device that wrote it has the right: as an
// administrator, or because the person writes through it. others are the authors that are on no phone.
func (ps *Phones) Dismissed(d ordering.Dismissal, by ordering.DeviceKey, admin bool, others Authors) (a storage.Author, may bool) {
	if p := ps.Find(d.Person); p != nil {
		a, may = p.Author, admin || slices.Contains(p.Devices, by)
	} else { // the line by which the person joined may not be readable yet
		_, other := others.NameOf(by, d.Person)
		a, may = storage.Author{Device: by, Person: d.Person, Name: people.PersonOf(d.Person, d.Name).Name}, admin && !other
	}
	a.Marks |= storage.AuthorPhone | storage.AuthorRemoved
	return a, may
}

// FormerName is that of others, the authors that are on no phone, for all who write in a room.
func (ps *Phones) FormerName(others Authors, d ordering.DeviceKey, person ordering.PersonKey, claimed string) string {
	name, known := others.FormerName(d, person, claimed), ps.Find(person)
	outline := naming.Outline(claimed)
	if name == claimed && !slices.ContainsFunc(ps.List, func(p *Phone) bool { return p != known && p.outline == outline }) {
		return name
	}
	if i := others.Find(d, person); i >= 0 {
		return others[d][i].Name
	}
	if known != nil {
		return known.Name
	}
	return ordering.Origin{Device: d}.Tag()
}
