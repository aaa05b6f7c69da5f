package receipts

import (
	"cmp"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// Phone users have separate quotas and protocol messages, so that they never displace or delay members. Older
// versions ignore these messages.

// Limits on phone users' receipts and typing indicators.
const (
	maxPhoneReaders = roomview.MaxPhones // accepted receipts per room; also limits held-back ones
	maxPhoneTypists = 16                 // per device
	phoneBatches    = 5                  // receipt messages per round and peer in a small room
)

func (p *Book) isPhone(key roomview.ReaderKey) bool { return p.IsPhone != nil && p.IsPhone(key) }

// Messages returns the next receipt messages for the peer d: the result of [Book.Unsent], followed by phone
// users' receipts. peers is the number of connected peers. more reports that receipts remain unsent.
func (p *Book) Messages(
	d ordering.DeviceKey,
	hears []ordering.DeviceKey,
	self ordering.DeviceKey,
	peers int,
	hidden func(*ordering.Receipt) bool,
) (all []*ordering.Ephemeral, more bool) {
	list, more := p.Unsent(d, hears, self, hidden)
	all = ordering.Ephemerals(list, false)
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
		p.toldPhones[d] = r.version
		if r.isNewsTo(d, hears, self) {
			list = append(list, r.Receipt)
		}
	}
	return append(all, ordering.Ephemerals(list, true)...), more
}

// Select returns the recorded receipts that keep accepts, as messages. Those of phone users come last.
func (p *Book) Select(keep func(*ordering.Receipt) bool) []*ordering.Ephemeral {
	byPhone := make(map[bool][]ordering.Receipt)
	for _, r := range p.Receipts {
		if keep(&r.Receipt) {
			byPhone[r.phone] = append(byPhone[r.phone], r.Receipt)
		}
	}
	return append(ordering.Ephemerals(byPhone[false], false), ordering.Ephemerals(byPhone[true], true)...)
}

// phonesAfter returns the phone users' receipts recorded after version, oldest first.
func (p *Book) phonesAfter(version uint64) []receipt {
	phones := p.recorded[quota{phone: true}] + p.recorded[quota{phone: true, entries: true}]
	if p.byVersion == nil && phones > 0 {
		for _, r := range p.Receipts {
			if r.phone {
				p.byVersion = append(p.byVersion, r)
			}
		}
		slices.SortFunc(p.byVersion, func(a, b receipt) int { return cmp.Compare(a.version, b.version) })
	}
	i, _ := slices.BinarySearchFunc(p.byVersion, version+1, func(r receipt, v uint64) int {
		return cmp.Compare(r.version, v)
	})
	return p.byVersion[i:]
}

// ReceivePhoneTyping records a phone user's typing indicator from the member d, if d serves that user.
func (p *Book) ReceivePhoneTyping(now time.Time, d ordering.DeviceKey, who *roomview.Phone) {
	if who == nil {
		return
	}
	servesUser := who.At(d) || !who.Removed() && p.Owner[who.Person] == d
	if servesUser {
		p.setPhoneTyping(now, d, ordering.Typing{Person: who.Person, Name: who.Name})
	}
}

// setPhoneTyping records that a phone user is typing. It returns false if d has reached maxPhoneTypists.
func (p *Book) setPhoneTyping(now time.Time, d ordering.DeviceKey, t ordering.Typing) bool {
	key, others := roomview.ReaderKey{Device: d, Person: t.Person}, 0
	for k, x := range p.Typing {
		if x.phone && k.Device == d && k != key {
			others++
		}
	}
	if others < maxPhoneTypists {
		p.Typing[key] = typist{t, now.Add(typingTTL), true}
	}
	return others < maxPhoneTypists
}

// LocalTyping records that a local user is typing and returns the message to send to members, or nil if rate
// limited. seen means that the room has phone users, who must see the indicator too.
func (p *Book) LocalTyping(now time.Time, self ordering.DeviceKey, t ordering.Typing, seen bool) *ordering.Ephemeral {
	if key := (roomview.ReaderKey{Device: self, Person: t.Person}); p.isPhone(key) {
		if p.Typing[key].until.Sub(now) > typingTTL-TypingEvery || !p.setPhoneTyping(now, self, t) {
			return nil
		}
		return &ordering.Ephemeral{Typing: &t, Phones: true}
	}
	if seen {
		p.Typing[roomview.ReaderKey{Device: self}] = typist{Typing: t, until: now.Add(typingTTL)}
	}
	if now.Sub(p.Typed) < TypingEvery {
		return nil
	}
	p.Typed = now
	return &ordering.Ephemeral{Typing: &t}
}

// shown is the cache key for the last view's reader lists: all their inputs except names.
type shown struct {
	first  *roomview.Reader
	own    ordering.PersonKey
	hidden bool
}

// Show fills in v's readers and typists, both for the node's own person and for phone users. sameNames means
// that no name has changed since the previous view, old.
func (p *Book) Show(
	v, old *roomview.View,
	sameNames bool,
	own ordering.PersonKey,
	blocked func(ordering.PersonKey) bool,
) {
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
		v.PhoneTyping = p.Typists(v.PersonOf)
	}
}

func (p *Book) writing(
	show func(ordering.PersonKey, string) chat.Person,
	match func(ordering.DeviceKey, typist) bool,
) []chat.Person {
	var list []chat.Person
	for key, t := range p.Typing {
		if match(key.Device, t) {
			list = append(list, show(t.Person, t.Name))
		}
	}
	slices.SortFunc(list, func(a, b chat.Person) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return slices.Compact(list) // a person who switched members may be listed twice
}
