// Package receipts tracks a room's read receipts and typing indicators. It does no I/O, and callers pass in
// the time.
package receipts

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// Receipts and typing indicators are sent best effort, outside the log. A receipt is signed by the person and
// the device, so members can relay it. Typing indicators are never relayed.

// Limits and intervals for receipts and typing indicators. Index marks and entry marks are counted separately.
const (
	maxReaders       = 1024            // receipts per room
	maxReadersDevice = 16              // receipts per device
	maxEarly         = 256             // held-back receipts; at most maxReadersDevice per device
	ReceiptsEvery    = time.Second     // minimum interval between a room's rounds of receipts
	TypingEvery      = 3 * time.Second // minimum interval between typing indicators
	typingTTL        = 6 * time.Second // lifetime of a typing indicator
)

// receipt is a recorded receipt with the data needed to relay it.
type receipt struct {
	ordering.Receipt
	version uint64             // Book.Version when the receipt was recorded
	from    ordering.DeviceKey // the peer that delivered it
	phone   bool
}

// quota identifies the receipts that share a limit.
type quota struct{ phone, entries bool }

func (r *receipt) quota() quota { return quota{r.phone, r.IsEntryMark()} }

// Book holds one room's receipts and typing indicators. Only the room's goroutine may use it.
type Book struct {
	Receipts map[roomview.ReaderKey]receipt
	Owner    map[ordering.PersonKey]ordering.DeviceKey
	Early    map[roomview.ReaderKey]receipt // receipts held back until the local state can validate them
	Version  uint64
	Unkept   []ordering.Receipt            // not on disk yet
	Told     map[ordering.DeviceKey]uint64 // highest version sent to each peer
	Due      time.Time                     // when to send next; zero if nothing is pending
	Last     time.Time                     // when receipts were last sent

	Typing map[roomview.ReaderKey]typist // one per device, keyed by the zero person, plus one per phone user
	Typed  time.Time                     // when a local typing indicator was last sent

	IsPhone    func(roomview.ReaderKey) bool // identifies phone users; nil means there are none
	recorded   map[quota]int                 // number of receipts in Receipts
	held       map[quota]int                 // number of receipts in Early
	byVersion  []receipt                     // sorted cache of phone receipts; nil if stale
	toldPhones map[ordering.DeviceKey]uint64 // like Told, for phone receipts
	shown      shown
}

// typist is a typing indicator with its expiry time.
type typist struct {
	ordering.Typing
	until time.Time
	phone bool
}

// NewBook returns an empty book.
func NewBook() Book {
	return Book{
		Receipts:   make(map[roomview.ReaderKey]receipt),
		Early:      make(map[roomview.ReaderKey]receipt),
		Owner:      make(map[ordering.PersonKey]ordering.DeviceKey),
		Told:       make(map[ordering.DeviceKey]uint64),
		Typing:     make(map[roomview.ReaderKey]typist),
		recorded:   make(map[quota]int),
		held:       make(map[quota]int),
		toldPhones: make(map[ordering.DeviceKey]uint64),
	}
}

// Take records a verified receipt if it advances the read position and is within the quotas.
func (p *Book) Take(now time.Time, from ordering.DeviceKey, r ordering.Receipt) {
	key := roomview.KeyOfReceipt(&r)
	old, known := p.Receipts[key]
	phone := old.phone || !known && p.isPhone(key)
	if r.Progress() <= old.Progress() || !known && !p.hasPlace(key, phone) {
		return
	}
	if !known {
		p.recorded[quota{phone, key.Entries}]++
	}
	if phone {
		p.byVersion = nil
	}
	p.Version++
	p.Receipts[key] = receipt{r, p.Version, from, phone}
	p.Owner[r.Person] = r.Device
	p.Unkept = append(p.Unkept, r)
	p.Schedule(now)
}

// Receive records a verified receipt if counts accepts it, and otherwise holds it back.
func (p *Book) Receive(now time.Time, from ordering.DeviceKey, r ordering.Receipt, counts func(ordering.Receipt) bool) {
	if counts(r) {
		p.Take(now, from, r)
	} else {
		p.hold(from, r)
	}
}

// hold keeps a receipt that is not valid yet, because the sender will not repeat it.
func (p *Book) hold(from ordering.DeviceKey, r ordering.Receipt) {
	key := roomview.KeyOfReceipt(&r)
	old, known := p.Early[key]
	phone := old.phone || !known && p.isPhone(key)
	if r.Progress() <= old.Progress() || !known && !p.hasEarlyPlace(key, phone) {
		return
	}
	if !known {
		p.held[quota{phone, key.Entries}]++
	}
	p.Early[key] = receipt{Receipt: r, from: from, phone: phone}
}

// Admit records the held-back receipts that counts now accepts.
func (p *Book) Admit(now time.Time, counts func(ordering.Receipt) bool) {
	for key, r := range p.Early {
		if counts(r.Receipt) {
			delete(p.Early, key)
			p.held[r.quota()]--
			p.Take(now, r.from, r.Receipt)
		}
	}
}

// HoldBackTagged holds back the recorded receipts that name a final order or entries, so that Admit checks them again.
// Call it when the local order may have been replaced.
func (p *Book) HoldBackTagged() {
	for key, r := range p.Receipts {
		if r.Order != 0 || r.IsEntryMark() {
			p.Discard(key)
			p.hold(r.from, r.Receipt)
		}
	}
}

// Discard removes a recorded receipt.
func (p *Book) Discard(key roomview.ReaderKey) {
	r, known := p.Receipts[key]
	if !known {
		return
	}
	delete(p.Receipts, key)
	p.recorded[r.quota()]--
	if r.phone {
		p.byVersion = nil
	}
	p.Version++
}

// hasPlace reports whether the quotas allow one more recorded receipt.
func (p *Book) hasPlace(key roomview.ReaderKey, phone bool) bool {
	n := p.recorded[quota{phone, key.Entries}]
	if phone {
		return n < maxPhoneReaders
	}
	return n < maxReaders && countOf(p.Receipts, key) < maxReadersDevice
}

// hasEarlyPlace reports whether the quotas allow one more held-back receipt.
func (p *Book) hasEarlyPlace(key roomview.ReaderKey, phone bool) bool {
	n := p.held[quota{phone, key.Entries}]
	if phone {
		return n < maxPhoneReaders
	}
	return n < maxEarly && countOf(p.Early, key) < maxReadersDevice
}

// countOf returns the number of receipts that have the device and the kind of key, excluding those of phone users.
func countOf(receipts map[roomview.ReaderKey]receipt, key roomview.ReaderKey) (n int) {
	for k, r := range receipts {
		if k.Device == key.Device && k.Entries == key.Entries && !r.phone {
			n++
		}
	}
	return n
}

// Schedule schedules the next round of sending, at least ReceiptsEvery after the last.
func (p *Book) Schedule(now time.Time) {
	if p.Due.IsZero() {
		p.Due = now
		if next := p.Last.Add(ReceiptsEvery); next.After(now) {
			p.Due = next
		}
	}
}

// ResendAll schedules resending the receipts to all peers, because some may no longer be hidden.
func (p *Book) ResendAll(now time.Time) {
	clear(p.Told)
	p.Schedule(now)
}

// Forget drops a disconnected peer's typing indicators and send state, so that it gets all receipts when it
// reconnects.
func (p *Book) Forget(d ordering.DeviceKey) {
	delete(p.Told, d)
	delete(p.toldPhones, d)
	maps.DeleteFunc(p.Typing, func(k roomview.ReaderKey, _ typist) bool { return k.Device == d })
}

// SetTyping records that a person on the device d is typing.
func (p *Book) SetTyping(now time.Time, d ordering.DeviceKey, t ordering.Typing) {
	if owner, known := p.Owner[t.Person]; known && owner != d {
		return // the person belongs to another device
	}
	p.Typing[roomview.ReaderKey{Device: d}] = typist{Typing: t, until: now.Add(typingTTL)}
}

// ClearTyping clears a person's typing indicator when their message arrives.
func (p *Book) ClearTyping(d ordering.DeviceKey, key ordering.PersonKey) {
	if own := (roomview.ReaderKey{Device: d}); p.Typing[own].Person == key {
		delete(p.Typing, own)
	}
	delete(p.Typing, roomview.ReaderKey{Device: d, Person: key})
}

// Expire drops expired typing indicators.
func (p *Book) Expire(now time.Time) {
	maps.DeleteFunc(p.Typing, func(_ roomview.ReaderKey, t typist) bool { return !now.Before(t.until) })
}

// Deadline returns when receipts are next due or a typing indicator expires, or zero for never.
func (p *Book) Deadline() time.Time {
	next := p.Due
	for _, t := range p.Typing {
		if next.IsZero() || t.until.Before(next) {
			next = t.until
		}
	}
	return next
}

// Unsent returns up to ordering.MaxReceipts unsent receipts for the peer d, and whether more remain. It omits
// receipts that came from d, that d gets directly from the devices in hears, that belong to phone users, or
// that hidden selects.
func (p *Book) Unsent(
	d ordering.DeviceKey,
	hears []ordering.DeviceKey,
	self ordering.DeviceKey,
	hidden func(*ordering.Receipt) bool,
) (list []ordering.Receipt, more bool) {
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
	if r.from == d || r.Device == d {
		return false
	}
	return r.Device == self || !slices.Contains(hears, r.Device)
}

// Readers returns each person's read position, sorted by name. A person's name comes from authors if
// it is known there, and otherwise from the receipt. admittedAt returns the Lamport time of a device's admission.
func (p *Book) Readers(authors roomview.Authors, admittedAt func(ordering.DeviceKey) uint64) []roomview.Reader {
	var list []roomview.Reader
	joined := make(map[ordering.PersonKey]uint64)             // by the person's earliest device
	sets := map[ordering.PackedVector]chat.MessageSet{"": ""} // most readers have read the same messages
	for k, r := range p.Receipts {
		if _, known := sets[r.Entries]; !known {
			sets[r.Entries] = MessageSetOf(r.Entries.Vector())
		}
		name := r.Name
		if !r.phone { // the view supplies phone users' names
			if written, known := authors.NameOf(k.Device, k.Person); known {
				name = written
			}
			at := admittedAt(k.Device)
			if earlier, met := joined[k.Person]; !met || at < earlier {
				joined[k.Person] = at
			}
		}
		list = append(list, roomview.Reader{
			Key:    k.Person,
			Reader: chat.Reader{Person: people.PersonOf(k.Person, name), UpTo: r.UpTo, Beyond: sets[r.Entries]},
		})
	}
	for i := range list {
		list[i].Joined = joined[list[i].Key]
	}
	return roomview.OnePerPerson(list)
}

// MessageSetOf returns the messages that the vector of an entry mark covers.
func MessageSetOf(v ordering.Vector) chat.MessageSet {
	ids := make([]string, 0, len(v))
	for origin, seq := range v {
		ids = append(ids, ordering.EntryID{Origin: origin, Seq: seq}.String())
	}
	return chat.MessageSetOf(ids...)
}

// Typists returns the people who are typing, converted by show and sorted by name.
func (p *Book) Typists(show func(ordering.PersonKey, string) chat.Person) []chat.Person {
	return p.writing(show, func(ordering.DeviceKey, typist) bool { return true })
}
