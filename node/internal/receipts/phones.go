package receipts

import (
	"cmp"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// People on phones have places and messages of their own, so that they never crowd out or delay the others. Earlier
// versions skip these messages.

// Limits of what is told of people on phones.
const (
	maxPhoneReaders = roomview.MaxPhones // receipts that a room keeps; and as many that do not count yet
	maxPhoneTypists = 16                 // of one device
	phoneBatches    = 5                  // messages with receipts in one telling, to one member of a small room
)

func (p *Book) isPhone(key roomview.ReaderKey) bool { return p.IsPhone != nil && p.IsPhone(key) }

// Messages returns what a peer is to be told next, as News does, with the receipts of phones after the others.
// peers is how many are told.
func (p *Book) Messages(d ordering.DeviceKey, hears []ordering.DeviceKey, self ordering.DeviceKey, peers int, hidden func(*ordering.Receipt) bool) (all []*ordering.Ephemeral, more bool) {
	list, more := p.News(d, hears, self, hidden)
	if len(list) > 0 {
		all = append(all, &ordering.Ephemeral{Receipts: list})
	}
	most := ordering.MaxReceipts
	if peers <= roomview.SmallRoom {
		most *= phoneBatches
	}
	list = nil
	for _, r := range p.phonesAfter(p.toldPhones[d]) {
		if len(list) == most {
			more = true
			break
		}
		if p.toldPhones[d] = r.version; r.isNewsTo(d, hears, self) {
			list = append(list, r.Receipt)
		}
	}
	for batch := range slices.Chunk(list, ordering.MaxReceipts) {
		all = append(all, &ordering.Ephemeral{Receipts: batch, Phones: true})
	}
	return all, more
}

// phonesAfter returns the receipts of phones that were taken after a version, in that order.
func (p *Book) phonesAfter(version uint64) []receipt {
	if p.byVersion == nil && p.phones > 0 {
		for _, r := range p.Receipts {
			if r.phone {
				p.byVersion = append(p.byVersion, r)
			}
		}
		slices.SortFunc(p.byVersion, func(a, b receipt) int { return cmp.Compare(a.version, b.version) })
	}
	i, _ := slices.BinarySearchFunc(p.byVersion, version+1, func(r receipt, v uint64) int { return cmp.Compare(r.version, v) })
	return p.byVersion[i:]
}

// HearPhone notes that a member says of a person on a phone that they are writing.
func (p *Book) HearPhone(now time.Time, d ordering.DeviceKey, who *roomview.Phone) {
	if who != nil && (who.At(d) || !who.Removed() && p.Owner[who.Person] == d) {
		p.phoneWrites(now, d, ordering.Typing{Person: who.Person, Name: who.Name})
	}
}

// phoneWrites notes that a person on a phone is writing, and reports whether there was a place.
func (p *Book) phoneWrites(now time.Time, d ordering.DeviceKey, t ordering.Typing) bool {
	key, others := roomview.ReaderKey{Device: d, Person: t.Person}, 0
	for k, x := range p.Typing {
		if x.phone && k.Device == d && k != key {
			others++
		}
	}
	if others < maxPhoneTypists {
		p.Typing[key] = typist{t, now.Add(typingLasts), true}
	}
	return others < maxPhoneTypists
}

// WritesHere notes that somebody is writing at this device, and returns what to tell the members; nil if
// they were told a moment ago. seen says that phones may look.
func (p *Book) WritesHere(now time.Time, self ordering.DeviceKey, t ordering.Typing, seen bool) *ordering.Ephemeral {
	if key := (roomview.ReaderKey{Device: self, Person: t.Person}); p.isPhone(key) {
		if p.Typing[key].until.Sub(now) > typingLasts-TypingEvery || !p.phoneWrites(now, self, t) {
			return nil
		}
		return &ordering.Ephemeral{Typing: &t, Phones: true}
	}
	if seen {
		p.Typing[roomview.ReaderKey{Device: self}] = typist{Typing: t, until: now.Add(typingLasts)}
	}
	if now.Sub(p.Typed) < TypingEvery {
		return nil
	}
	p.Typed = now
	return &ordering.Ephemeral{Typing: &t}
}

// shown is what the readers of the last view were made from, beside the names.
type shown struct {
	first  *roomview.Reader
	own    ordering.PersonKey
	hidden bool
}

// Show fills in who has read and who is writing: for the node's own person, and for phones. sameNames says that
// people are called as in old, the view before.
func (p *Book) Show(v, old *roomview.View, sameNames bool, own ordering.PersonKey, blocked func(ordering.PersonKey) bool) {
	phones := len(v.Phones.List) > 0
	from := shown{own: own, hidden: v.Room.Settings.HideRead}
	if len(v.Readers) > 0 {
		from.first = &v.Readers[0]
	}
	switch {
	case sameNames && from == p.shown:
		v.Room.Readers, v.PhoneReaders = old.Room.Readers, old.PhoneReaders
	case !phones:
		v.Room.Readers = v.ReadersBut(own)
	case from.hidden:
		v.Room.Readers = v.ReadersBut(own)
		v.PhoneReaders = v.Room.Readers
	default:
		v.Room.Readers, v.PhoneReaders = v.ReadersBut(own), v.ReadersBut(ordering.PersonKey{})
	}
	p.shown = from
	v.Room.Typing = p.writing(v.PersonOf, func(d ordering.DeviceKey, t typist) bool {
		return d != v.Origin.Device || t.phone && !blocked(t.Person)
	})
	if phones {
		v.PhoneTyping = p.Writing(v.PersonOf)
	}
}

func (p *Book) writing(show func(ordering.PersonKey, string) chat.Person, match func(ordering.DeviceKey, typist) bool) []chat.Person {
	var list []chat.Person
	for key, t := range p.Typing {
		if match(key.Device, t) {
			list = append(list, show(t.Person, t.Name))
		}
	}
	slices.SortFunc(list, func(a, b chat.Person) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) })
	return slices.Compact(list) // somebody may have gone on at another member
}
