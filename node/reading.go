package node

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"errors"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
)

// presence tells the members how far people have read and who is writing.
type presence struct {
	*shared
	people
	lines    *lines
	durable  []reader           // as last made durable
	spreader ordering.DeviceKey // passes receipts on in a large room; zero: nobody does
}

// load reads the receipts on disk.
func (p *presence) load(ctx context.Context) error {
	kept, err := p.n.store.Receipts(ctx, p.id)
	counts := p.counting(p.core.Order().FinalIndex)
	for _, k := range kept {
		p.receive(time.Time{}, p.n.id.origin.Device, k, counts)
	}
	p.unkept, p.due, p.durable = nil, time.Time{}, p.readers(p.lines.authors)
	return err
}

// counting returns which receipts count: those of members, for people who have written in the room, up
// to what is final here. Otherwise a member could say that others have read what nobody has written yet.
func (p *presence) counting(final uint64) func(ordering.Receipt) bool {
	return func(r ordering.Receipt) bool {
		_, known := p.lines.authors.nameOf(r.Device, r.Person)
		return r.Device == p.n.id.origin.Device || known && r.UpTo <= final && p.core.Graph().IsMember(r.Device)
	}
}

// heard takes what a member tells of people. It is called on that peer's
// goroutine: signatures are verified here, of what says more than is known.
func (p *presence) heard(d ordering.DeviceKey, m *ordering.Ephemeral) {
	v := p.view.Load()
	if !v.eligible(d) {
		p.n.count(ordering.NotMember)
		return
	}
	typing := m.Typing
	if !v.member[d] || p.n.devices.has(d) || typing != nil && p.n.blocks.has(typing.Person) {
		typing = nil
	}
	var good []ordering.Receipt
	for _, x := range m.Receipts {
		switch {
		case x.UpTo <= v.read[readerKey{x.Device, x.Person}] || x.Device == p.n.id.origin.Device:
		case v.former(x.Device):
			p.n.count(ordering.NotMember)
		case !x.Verify(p.id):
			p.n.count(ordering.BadSignature)
		default:
			good = append(good, x)
		}
	}
	if len(good) == 0 && typing == nil {
		return
	}
	p.hint(func() {
		now, counts := time.Now(), p.counting(p.core.Order().FinalIndex)
		for _, x := range good {
			p.receive(now, d, x, counts)
		}
		if typing != nil {
			if p.lines.authors.find(d, typing.Person) >= 0 { // the person may have read at another device
				p.owner[typing.Person] = d
			}
			p.writes(now, d, *typing)
		}
	})
}

// tell does what is due for people: it makes new receipts durable, then
// tells them to the members that are connected.
func (p *presence) tell(now time.Time) {
	p.expire(now)
	if spreader := p.core.Spreader(); spreader != p.spreader {
		p.spreader = spreader
		p.plan(now) // the last one may not have told everything
	}
	if p.due.IsZero() || now.Before(p.due) {
		return
	}
	p.due, p.last = time.Time{}, now
	p.noteElsewhere()
	p.noteOwn(now)
	if len(p.unkept) > 0 {
		if err := p.n.store.Commit(context.WithoutCancel(p.ctx), &storage.Write{Room: p.id, Read: p.unkept}); err != nil {
			p.log.Warn("could not keep how far was read", "err", err)
			p.plan(now)
			return
		}
		p.unkept = nil
		p.durable = p.readers(p.lines.authors)
	}
	hidden := func(*ordering.Receipt) bool { return false }
	if own, ok := p.n.profile(); ok && p.settings.HideRead {
		hidden = func(x *ordering.Receipt) bool { return x.Person == own.person && x.Device == p.n.id.origin.Device }
	}
	sharing := p.n.sharing(p.id)
	p.due = time.Time{} // what noteOwnReading found is told now
	for d := range p.listeners {
		hears := sharing[d].vital.Hears
		switch {
		case p.spreader == p.self.Device || p.spreader == d:
			hears = nil // the device of a receipt may have told the spreader alone
		case slices.Contains(sharing[p.spreader].vital.Hears, d):
			continue
		}
		list, more := p.news(d, hears, p.n.id.origin.Device, hidden)
		if len(list) > 0 {
			p.n.net.Send(d, p.id, &ordering.Ephemeral{Receipts: list})
		}
		if more {
			p.plan(now)
		}
	}
}

// noteElsewhere marks as read here the messages that a person of this node has read at another one.
// A message that is not final here yet is marked once it is.
func (p *presence) noteElsewhere() {
	reader, upTo := p.n.chosen(), uint64(0)
	for key, r := range p.receipts {
		if key.device == p.n.id.origin.Device || reader != "" && reader != r.Name {
			continue
		}
		if _, own := p.n.keyOf(key.person); own {
			upTo = max(upTo, r.UpTo)
		}
	}
	upTo = min(upTo, p.core.Order().FinalIndex)
	if upTo == 0 {
		return
	}
	read, err := p.n.store.ReadUpTo(p.ctx, p.id)
	if err == nil && read < upTo {
		err = p.keepRead(p.ctx, storage.FinalPlace(upTo))
	}
	if err != nil {
		p.log.Warn("could not note what was read at another node", "err", err)
	}
}

// noteOwn makes the receipt of the window's person, who also reads on when
// something read in the tail becomes final.
func (p *presence) noteOwn(now time.Time) {
	if own, ok := p.n.profile(); ok {
		p.noteRead(now, own.key, own.name)
	}
}

// noteRead makes the receipt of a person who has read what is read on this node.
func (p *presence) noteRead(now time.Time, key ed25519.PrivateKey, name string) {
	if p.settings.HideRead || !p.isMember() {
		return
	}
	upTo, err := p.n.store.ReadUpTo(p.ctx, p.id)
	if err != nil {
		p.log.Warn("could not read how far was read", "err", err)
		return
	}
	p.confirm(now, key, name, upTo)
}

// confirm takes a person's own receipt.
func (p *presence) confirm(now time.Time, key ed25519.PrivateKey, name string, upTo uint64) {
	if v := p.view.Load(); v.private() && !v.pair.agreed { // a request can be read unnoticed
		return
	}
	device := p.n.id.origin.Device
	if upTo > p.receipts[readerKey{device, personKey(key)}].UpTo {
		p.take(now, device, ordering.SignReceipt(p.n.id.key, key, p.id, name, upTo))
	}
}

// MarkRead notes how far a room was read on this node. It never goes back.
func (n *Node) MarkRead(ctx context.Context, ref, position string) error {
	r, err := n.find(ctx, ref)
	if err != nil {
		return err
	}
	to, err := positionBytes(position)
	if err != nil {
		return err
	}
	if err := r.presence.keepRead(ctx, to); err != nil {
		return err
	}
	name := n.reader(ctx)
	if name == "" {
		return nil
	}
	key, err := n.clientKey(ctx, name)
	if err != nil {
		return err
	}
	err = r.post(ctx, func() {
		if name == n.chosen() {
			r.presence.plan(time.Now())
		} else {
			r.presence.noteRead(time.Now(), key, name)
		}
	})
	if errors.Is(err, errStopping) {
		return nil // it is on disk
	}
	return err
}

// reader returns the name of the person before the window that makes a call: of this node's,
// or of one elsewhere. It is "" while nobody has said who it is.
func (n *Node) reader(ctx context.Context) string {
	if g := chat.GuestOf(ctx); g != nil {
		return g.Username
	}
	return n.chosen()
}

// keepRead keeps on the disk that people here have read up to a place.
func (p *presence) keepRead(ctx context.Context, to []byte) error {
	err := p.n.store.Commit(ctx, &storage.Write{Room: p.id, ReadTo: to})
	if err == nil {
		p.n.notify(chat.Changes{Rooms: map[string]string{p.id.String(): ""}})
	}
	return err
}

// ConfirmRead says that a person has read a room up to a final message. It never
// goes back.
func (n *Node) ConfirmRead(ctx context.Context, ref, username, id string) error {
	r, err := n.findOpen(ctx, ref)
	if err != nil {
		return err
	}
	name, err := n.authorIn(ctx, r, username)
	if err != nil {
		return err
	}
	row, err := n.row(ctx, r, id)
	if err != nil {
		return err
	}
	if row.Final.Index == 0 {
		return chat.Errorf(chat.CodeBusy, "The message is not final yet.").WithHint("Confirm it when it is: until then it may stand elsewhere.")
	}
	key, err := n.clientKey(ctx, name)
	if err != nil {
		return err
	}
	own, ok := n.profile()
	if ok && own.name == name {
		return n.MarkRead(ctx, ref, hex.EncodeToString(row.Place()))
	}
	if !ok { // no window's person keeps count of what is unread: whoever reads does
		if err := r.presence.keepRead(ctx, row.Place()); err != nil {
			return err
		}
	}
	if !r.view.Load().self {
		return r.outbox.whyClosed(ctx)
	}
	return r.post(ctx, func() { r.presence.confirm(time.Now(), key, name, row.Final.Index) })
}

// Typing says that the window's person is writing in a room just now. Members
// that are connected hear of it once in a while.
func (n *Node) Typing(ctx context.Context, ref string) error {
	r, err := n.findOpen(ctx, ref)
	if err != nil {
		return err
	}
	name := n.reader(ctx)
	if name == "" {
		return nil
	}
	key, err := n.clientKey(ctx, name)
	if err != nil {
		return err
	}
	r.hint(func() { r.presence.tellTyping(time.Now(), ordering.Typing{Person: personKey(key), Name: name}) })
	return nil
}

func (p *presence) tellTyping(now time.Time, t ordering.Typing) {
	if now.Sub(p.typed) < typingEvery || !p.isMember() {
		return
	}
	p.typed = now
	for d := range p.listeners {
		p.n.net.Send(d, p.id, &ordering.Ephemeral{Typing: &t})
	}
}

// listeners yields the members that share the room. A removed one that still votes shares it
// too, and is told nothing of people.
func (p *presence) listeners(yield func(ordering.DeviceKey) bool) {
	for d := range p.peers {
		if p.core.Graph().IsMember(d) && !yield(d) {
			return
		}
	}
}

// Readers tells how far persons have read a room, by name.
func (n *Node) Readers(ctx context.Context, ref string) ([]chat.Reader, error) {
	r, err := n.find(ctx, ref)
	if err != nil {
		return nil, err
	}
	return r.view.Load().readersBut(ordering.PersonKey{}), nil
}

// readersBut lists the readers without one.
func (v *roomView) readersBut(one ordering.PersonKey) []chat.Reader {
	var list []chat.Reader
	for _, x := range v.readers {
		if x.person != one {
			x.Person = v.personOf(x.person, x.Name)
			list = append(list, x.Reader)
		}
	}
	return list
}

// confirmations looked through and told of.
const (
	confirmedAmong = 200
	confirmedMost  = 20
)

// Confirmations tells who has read a message or, without an id, each of the newest
// final messages of a person of this node, oldest first.
func (n *Node) Confirmations(ctx context.Context, ref, username, id string) ([]chat.Confirmation, error) {
	r, err := n.find(ctx, ref)
	if err != nil {
		return nil, err
	}
	if id != "" {
		row, err := n.row(ctx, r, id)
		if err != nil {
			return nil, err
		}
		m := n.messageOf(ctx, r, row)
		return []chat.Confirmation{{Message: m, Readers: readersOf(r.view.Load(), m)}}, nil
	}
	name, err := n.authorIn(ctx, r, username)
	if err != nil {
		return nil, err
	}
	rows, err := n.store.Finals(ctx, r.id, r.view.Load().order.FinalIndex-min(r.view.Load().order.FinalIndex, confirmedAmong), confirmedAmong)
	if err != nil {
		return nil, err
	}
	var list []chat.Confirmation
	for _, m := range n.messagesOf(ctx, r, rows) {
		if m.Mine && m.Sender == name && m.Kind.Said() {
			list = append(list, chat.Confirmation{Message: m, Readers: readersOf(r.view.Load(), m)})
		}
	}
	return list[max(0, len(list)-confirmedMost):], nil
}

// readersOf lists who has read a message, its sender excepted.
func readersOf(v *roomView, m chat.Message) []chat.Person {
	var list []chat.Person
	for _, x := range v.readers {
		if m.Index > 0 && x.UpTo >= m.Index && x.ID != m.SenderID {
			list = append(list, v.personOf(x.person, x.Name))
		}
	}
	return list
}
