package replica

import (
	"maps"
	"time"

	"tertulia/node/internal/receipts"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// While read receipts are off, a person's read marks are private: they go only to the connected linked devices, which
// neither store nor forward them (docs/protocol/messages.md#read-marks). presence.private holds them.

// receivePrivate records the private marks of the linked device d. It runs on the room's goroutine.
func (p *presence) receivePrivate(now time.Time, d ordering.DeviceKey, marks []ordering.Receipt) {
	counts := p.receiptFilter(p.state.core.Order().FinalIndex)
	for _, x := range marks {
		if x.Device == d && p.People.Linked.Has(d) {
			p.private.Receive(now, d, x, counts)
		}
	}
	p.Schedule(now)
}

// admitEarly records the held-back marks, private or not, that are valid with the given final index.
func (p *presence) admitEarly(now time.Time, final uint64) {
	counts := p.receiptFilter(final)
	p.Admit(now, counts)
	before := p.private.Version
	p.private.Admit(now, counts)
	if p.private.Version != before {
		p.Schedule(now)
	}
}

// sendPrivate sends the connected linked devices the marks that they lack, if read receipts are off.
func (p *presence) sendPrivate(now time.Time) {
	p.private.Unkept = nil // private marks are never stored
	if !p.settings.HideRead || !p.state.isMember() {
		return
	}
	var linked []ordering.DeviceKey
	for d := range p.listeners {
		if p.People.Linked.Has(d) {
			linked = append(linked, d)
		}
	}
	if len(linked) == 0 {
		return
	}
	if err := p.signPrivate(now); err != nil && p.state.ctx.Err() == nil {
		p.Log.Warn("could not read how far was read", "err", err)
	}
	isForeign := func(x *ordering.Receipt) bool { return x.Device != p.Host.Device }
	for _, d := range linked {
		marks, _ := p.private.Unsent(d, nil, p.Host.Device, isForeign) // a device has two marks at most
		for _, m := range ordering.Ephemerals(marks, false) {
			m.Private = true
			p.Host.Net.Send(d, p.ID, m)
		}
	}
}

// signPrivate updates this device's private marks from its stored read state.
func (p *presence) signPrivate(now time.Time) error {
	own, ok := p.People.Profile()
	if !ok {
		return nil
	}
	key := roomview.ReaderKey{Device: p.Host.Device, Person: own.Person}
	upTo, err := p.Host.Store.SeenUpTo(p.state.ctx, p.ID)
	if err != nil {
		return err
	}
	if upTo > p.private.Receipts[key].UpTo {
		mark := ordering.SignReceipt(p.Host.Key, own.Key, p.ID, own.Name, upTo)
		mark.Order = p.orderTag(upTo)
		p.private.Take(now, p.Host.Device, mark)
	}
	key.Entries = true
	old := p.private.Receipts[key]
	seen, err := p.Host.Store.SeenBeyondIndex(p.state.ctx, p.ID)
	if err == nil && !old.Entries.Vector().Covers(seen) {
		version := nextMarkVersion(now, old.Version)
		p.private.Take(now, p.Host.Device, ordering.SignEntryMark(p.Host.Key, own.Key, p.ID, own.Name, version, seen))
	}
	return err
}

// disconnected drops what presence knows about the connection to d.
func (p *presence) disconnected(d ordering.DeviceKey) {
	p.Forget(d)
	p.private.Forget(d)
}

// allMarks yields the recorded marks, private or not.
func (p *presence) allMarks(yield func(ordering.Receipt) bool) {
	for _, book := range []*receipts.Book{&p.Book, &p.private} {
		for r := range maps.Values(book.Receipts) {
			if !yield(r.Receipt) {
				return
			}
		}
	}
}
