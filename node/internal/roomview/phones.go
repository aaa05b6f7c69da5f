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

// Phone users are tracked separately from other authors, so that they cannot use up those authors' quota.
// There may be thousands, so expensive derived values are cached.

// Limits on a room's phone users, including removed ones.
const (
	MaxPhones       = 8192
	MaxPhonesDevice = 4096 // per serving member
)

// ErrDismissed is returned to a phone user who was removed from the room.
var ErrDismissed = chat.Errorf(chat.CodeForbidden, "You were removed from this room.")

// Phone is a person who takes part through a member's web page. It is immutable.
type Phone struct {
	storage.Author                      // the latest record, with the marks from all devices
	Devices        []ordering.DeviceKey // members through which the person has written

	shown           chat.Person // cached display form, without a tag
	outline, tagged string      // naming.Outline of the plain and of the tagged name
}

// Removed reports whether the person was removed from the room.
func (p *Phone) Removed() bool { return p.Marks&storage.AuthorRemoved != 0 }

// At reports whether the person has written through d and has not been removed.
func (p *Phone) At(d ordering.DeviceKey) bool { return !p.Removed() && slices.Contains(p.Devices, d) }

// Phones is an immutable set of a room's phone users. The zero value is empty.
type Phones struct {
	List    []*Phone // in order of arrival
	Removed int      // number of removed users in List

	index map[ordering.PersonKey]int
	at    map[ordering.DeviceKey]int // number of users per serving device
}

// Find returns a person, or nil.
func (ps *Phones) Find(p ordering.PersonKey) *Phone {
	if i, known := ps.index[p]; known {
		return ps.List[i]
	}
	return nil
}

// HasCapacity reports whether the limits allow another phone user to join through d.
func (ps *Phones) HasCapacity(d ordering.DeviceKey) bool {
	return len(ps.List) < MaxPhones && ps.at[d] < MaxPhonesDevice
}

// With applies the author records in said. It returns the updated set, the changed records to persist, and
// the records that are not of phone users. others has the known non-phone authors. judge detects copied
// names; it is nil when loading from disk.
func (ps Phones) With(
	said []storage.Author,
	others Authors,
	judge func(storage.Author) storage.Namesake,
) (next Phones, news, rest []storage.Author) {
	for _, a := range said {
		known := ps.Find(a.Person)
		if !isPhoneRecord(a, known, others) {
			rest = append(rest, a)
			continue
		}
		p := ps.next(known, a, judge)
		if p == known {
			continue
		}
		if news == nil { // copy on first write, as published views share ps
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

// isPhoneRecord reports whether a is the record of a phone user. known is the phone user with the same key, or nil.
// others has the non-phone authors.
func isPhoneRecord(a storage.Author, known *Phone, others Authors) bool {
	if a.Marks&storage.AuthorPhone != 0 {
		return true
	}
	onOwnDevice := a.Marks&storage.AuthorAtHome != 0
	return known != nil && !onOwnDevice && others.Find(a.Device, a.Person) < 0
}

func cloned[K comparable](m map[K]int) map[K]int {
	if m == nil {
		return make(map[K]int)
	}
	return maps.Clone(m)
}

// next returns known updated with a. It returns known itself, which may be nil, if nothing changed or a limit
// is reached.
func (ps *Phones) next(known *Phone, a storage.Author, judge func(storage.Author) storage.Namesake) *Phone {
	var p Phone
	switch {
	case known != nil:
		p = *known
	case !ps.HasCapacity(a.Device):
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
	a.Marks = marks
	if p.Name == a.Name {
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

// put replaces known with p, or appends p if known is nil.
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

// WarningOf is like People.WarningOf. If the caller is a phone user, it reveals nothing about other rooms or
// the node's owner.
func (v *View) WarningOf(ctx context.Context, ps *people.People, a storage.Author) chat.Namesake {
	if host.PhoneOf(ctx) == nil {
		return ps.WarningOf(ctx, a)
	}
	if _, here := v.Authors.NameOf(a.Device, a.Namesake.Of); here || v.Phones.Find(a.Namesake.Of) != nil {
		return chat.NamesakeKnown
	}
	return ""
}

// Dismissed returns the target of d marked as removed, and whether the device by may remove that person: it
// must be an administrator or serve the person. others has the non-phone authors.
func (ps *Phones) Dismissed(
	d ordering.Dismissal,
	by ordering.DeviceKey,
	admin bool,
	others Authors,
) (a storage.Author, may bool) {
	if p := ps.Find(d.Person); p != nil {
		a = p.Author
		may = admin || slices.Contains(p.Devices, by)
	} else { // the person's "joined" line may not be decrypted yet
		_, isOtherAuthor := others.NameOf(by, d.Person)
		a = storage.Author{Device: by, Person: d.Person, Name: people.PersonOf(d.Person, d.Name).Name}
		may = admin && !isOtherAuthor
	}
	a.Marks |= storage.AuthorPhone | storage.AuthorRemoved
	return a, may
}

// FormerName is like [Authors.FormerName], but considers phone users as well as others.
func (ps *Phones) FormerName(others Authors, d ordering.DeviceKey, person ordering.PersonKey, claimed string) string {
	name := others.FormerName(d, person, claimed)
	known := ps.Find(person)
	outline := naming.Outline(claimed)
	isNamesake := func(p *Phone) bool { return p != known && p.outline == outline }
	if name == claimed && !slices.ContainsFunc(ps.List, isNamesake) {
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
