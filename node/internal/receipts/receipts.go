// Package receipts keeps how far people have read in a room, and who is writing. It is told the time, and knows neither disk nor network.
package receipts

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// How far people have read and who is writing: told beside the log, out of
// courtesy. A receipt is signed by the person and the device, so members pass on
// what others told them; who is writing is told first hand alone.

// Limits of what is told of people.
const (
	maxReaders       = 1024            // persons whose receipts a room keeps
	maxReadersDevice = 16              // of these, of one device
	maxEarly         = 256             // receipts that do not count yet, maxReadersDevice of one device
	ReceiptsEvery    = time.Second     // between two tellings, in a room
	TypingEvery      = 3 * time.Second // between two tellings that somebody writes
	typingLasts      = 6 * time.Second // after the last one
)

// receipt is one that is known, and when that was so.
type receipt struct {
	ordering.Receipt
	version uint64             // rises with every receipt taken
	from    ordering.DeviceKey // who brought it
	phone   bool
}

// Book is what a room knows of people beside the log. The room's goroutine owns
// it; it is told the time.
type Book struct {
	Receipts map[roomview.ReaderKey]receipt
	Owner    map[ordering.PersonKey]ordering.DeviceKey
	Early    map[roomview.ReaderKey]receipt // that do not count yet, by what is known here
	Version  uint64
	Unkept   []ordering.Receipt            // not on disk yet
	Told     map[ordering.DeviceKey]uint64 // version up to which a peer was told
	Due      time.Time                     // of the next telling; zero: nothing to tell
	Last     time.Time                     // of the last one

	Typing map[roomview.ReaderKey]typist // one of each device, under the zero person; and those on its phones
	Typed  time.Time                     // when others were told last that somebody writes here

	IsPhone     func(roomview.ReaderKey) bool // nil: nobody is
	phones      int                           // among Receipts
	earlyPhones int                           // among Early
	byVersion   []receipt                     // those of phones; nil: out of date
	toldPhones  map[ordering.DeviceKey]uint64 // as Told
	shown       shown
}

// typist is who writes at a device.
type typist struct {
	ordering.Typing
	until time.Time
	phone bool
}

// NewBook returns an empty book.
func NewBook() Book {
	return Book{
		Receipts: make(map[roomview.ReaderKey]receipt), Early: make(map[roomview.ReaderKey]receipt), Owner: make(map[ordering.PersonKey]ordering.DeviceKey),
		Told: make(map[ordering.DeviceKey]uint64), Typing: make(map[roomview.ReaderKey]typist), toldPhones: make(map[ordering.DeviceKey]uint64),
	}
}

// Take notes a receipt that was verified, if it says more than was known and its
// device has not too many.
func (p *Book) Take(now time.Time, from ordering.DeviceKey, r ordering.Receipt) {
	key := roomview.ReaderKey{Device: r.Device, Person: r.Person}
	old, known := p.Receipts[key]
	phone := old.phone || !known && p.isPhone(key)
	if r.UpTo <= old.UpTo || !known && !p.hasPlace(r.Device, phone) {
		return
	}
	if phone {
		if p.byVersion = nil; !known {
			p.phones++
		}
	}
	p.Version++
	p.Receipts[key] = receipt{r, p.Version, from, phone}
	p.Owner[r.Person] = r.Device
	p.Unkept = append(p.Unkept, r)
	p.Plan(now)
}

// Receive takes a receipt that was verified, or holds it until it counts.
func (p *Book) Receive(now time.Time, from ordering.DeviceKey, r ordering.Receipt, counts func(ordering.Receipt) bool) {
	if counts(r) {
		p.Take(now, from, r)
	} else {
		p.hold(from, r)
	}
}

// hold keeps a receipt until it counts: the member that brought it does not bring it again.
func (p *Book) hold(from ordering.DeviceKey, r ordering.Receipt) {
	key := roomview.ReaderKey{Device: r.Device, Person: r.Person}
	old, known := p.Early[key]
	phone := old.phone || !known && p.isPhone(key)
	switch {
	case r.UpTo <= old.UpTo:
		return
	case known:
	case phone && p.earlyPhones < maxPhoneReaders:
		p.earlyPhones++
	case phone, len(p.Early)-p.earlyPhones >= maxEarly, countOf(p.Early, r.Device) >= maxReadersDevice:
		return
	}
	p.Early[key] = receipt{Receipt: r, from: from, phone: phone}
}

// Admit takes what was held and counts now.
func (p *Book) Admit(now time.Time, counts func(ordering.Receipt) bool) {
	for key, r := range p.Early {
		if counts(r.Receipt) {
			if delete(p.Early, key); r.phone {
				p.earlyPhones--
			}
			p.Take(now, r.from, r.Receipt)
		}
	}
}

func (p *Book) hasPlace(d ordering.DeviceKey, phone bool) bool {
	if phone {
		return p.phones < maxPhoneReaders
	}
	return countOf(p.Receipts, d) < maxReadersDevice && len(p.Receipts)-p.phones < maxReaders
}

// countOf returns how many receipts are of a device, without its phones.
func countOf(receipts map[roomview.ReaderKey]receipt, d ordering.DeviceKey) (n int) {
	for k, r := range receipts {
		if k.Device == d && !r.phone {
			n++
		}
	}
	return n
}

// Plan has the next telling come in its time.
func (p *Book) Plan(now time.Time) {
	if p.Due.IsZero() {
		p.Due = now
		if next := p.Last.Add(ReceiptsEvery); next.After(now) {
			p.Due = next
		}
	}
}

// Again has everybody told anew of all receipts: what was hidden may be told now.
func (p *Book) Again(now time.Time) {
	clear(p.Told)
	p.Plan(now)
}

// Forget notes that a peer is gone: nobody is writing there, and it is told of all receipts when it is back.
func (p *Book) Forget(d ordering.DeviceKey) {
	delete(p.Told, d)
	delete(p.toldPhones, d)
	maps.DeleteFunc(p.Typing, func(k roomview.ReaderKey, _ typist) bool { return k.Device == d })
}

// Writes notes that a person of a device is writing.
func (p *Book) Writes(now time.Time, d ordering.DeviceKey, t ordering.Typing) {
	if owner, known := p.Owner[t.Person]; known && owner != d {
		return // another device's person
	}
	p.Typing[roomview.ReaderKey{Device: d}] = typist{Typing: t, until: now.Add(typingLasts)}
}

// Wrote notes that a person's words have come.
func (p *Book) Wrote(d ordering.DeviceKey, key ordering.PersonKey) {
	if own := (roomview.ReaderKey{Device: d}); p.Typing[own].Person == key {
		delete(p.Typing, own)
	}
	delete(p.Typing, roomview.ReaderKey{Device: d, Person: key})
}

// Expire forgets who has stopped writing.
func (p *Book) Expire(now time.Time) {
	maps.DeleteFunc(p.Typing, func(_ roomview.ReaderKey, t typist) bool { return !now.Before(t.until) })
}

// Deadline is when people is next of use.
func (p *Book) Deadline() time.Time {
	next := p.Due
	for _, t := range p.Typing {
		if next.IsZero() || t.until.Before(next) {
			next = t.until
		}
	}
	return next
}

// News returns what a peer is to be told next, at most ordering.MaxReceipts, and
// whether there is more. What it brought itself, and what it hears from the device
// it is of, is left out, and so are phones and what hidden says.
func (p *Book) News(d ordering.DeviceKey, hears []ordering.DeviceKey, self ordering.DeviceKey, hidden func(*ordering.Receipt) bool) (list []ordering.Receipt, more bool) {
	if p.Told[d] == p.Version {
		return nil, false
	}
	var fresh []receipt
	for _, r := range p.Receipts {
		if r.version > p.Told[d] && !r.phone {
			fresh = append(fresh, r)
		}
	}
	slices.SortFunc(fresh, func(a, b receipt) int { return cmp.Compare(a.version, b.version) })
	for i := range fresh {
		r := &fresh[i]
		if len(list) == ordering.MaxReceipts {
			return list, true
		}
		p.Told[d] = r.version
		if r.isNewsTo(d, hears, self) && !hidden(&r.Receipt) {
			list = append(list, r.Receipt)
		}
	}
	p.Told[d] = p.Version
	return list, false
}

func (r *receipt) isNewsTo(d ordering.DeviceKey, hears []ordering.DeviceKey, self ordering.DeviceKey) bool {
	return r.from != d && r.Device != d && (r.Device == self || !slices.Contains(hears, r.Device))
}

// Readers lists how far persons have read, by name: the one under which they write, where that is known.
func (p *Book) Readers(as roomview.Authors) []roomview.Reader {
	var list []roomview.Reader
	for k, r := range p.Receipts {
		name := r.Name
		if !r.phone { // the view knows the name of a phone
			if written, known := as.NameOf(k.Device, k.Person); known {
				name = written
			}
		}
		list = append(list, roomview.Reader{Key: k.Person, Reader: chat.Reader{Person: people.PersonOf(k.Person, name), UpTo: r.UpTo}})
	}
	slices.SortFunc(list, func(a, b roomview.Reader) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), bytes.Compare(a.Key[:], b.Key[:]), cmp.Compare(b.UpTo, a.UpTo))
	})
	return slices.CompactFunc(list, func(a, b roomview.Reader) bool { return a.Key == b.Key }) // the furthest stays
}

// Writing lists who writes just now, by name, as show makes persons of them.
func (p *Book) Writing(show func(ordering.PersonKey, string) chat.Person) []chat.Person {
	return p.writing(show, func(ordering.DeviceKey, typist) bool { return true })
}
