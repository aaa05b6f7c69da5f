package replica

import (
	"context"
	"crypto/ed25519"
	"errors"
	"log/slog"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/receipts"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// presence exchanges read receipts and typing indicators with the members.
type presence struct {
	ID       ordering.RoomID
	Host     *host.Host
	People   *people.People
	Log      *slog.Logger
	state    *shared
	calls    *callQueue
	peers    peerSessions
	settings *chat.RoomSettings
	View     func() *roomview.View
	lines    *lines
	onMarks  func() // called in each round, once the receipts are on disk

	receipts.Book
	entryMarks
	private   receipts.Book      // the marks that only linked devices exchange (privatemarks.go)
	durable   []roomview.Reader  // read positions as last persisted
	spreader  ordering.DeviceKey // relays receipts in a large room; zero if none
	orderTags map[uint64]uint32  // cache of orderTag, by final index

	earlierReads []roomview.Reader // see earlierreads.go
	elsewhere    chat.Reader       // see [chat.Room.ReadElsewhere]
}

// maxOrderTags is the size at which presence.orderTags is emptied.
const maxOrderTags = 1024

// load reads the receipts on disk.
func (p *presence) load(ctx context.Context) error {
	p.private = receipts.NewBook()
	kept, err := p.Host.Store.Receipts(ctx, p.ID)
	marks, marksErr := p.Host.Store.EntryMarks(ctx, p.ID)
	g := p.state.core.Graph()
	wasMember := func(r ordering.Receipt) bool { return g.IsMember(r.Device) || g.EverWent(r.Device) } // a message stays read
	counts := p.receiptFilterFor(p.state.core.Order().FinalIndex, wasMember)
	p.IsPhone = func(k roomview.ReaderKey) bool {
		return p.lines.Phones.Find(k.Person) != nil && p.lines.Authors.Find(k.Device, k.Person) < 0
	}
	for _, k := range slices.Concat(kept, marks) {
		p.Receive(time.Time{}, p.Host.Device, k, counts)
	}
	p.Unkept = nil
	p.Due = time.Time{}
	earlierErr := p.loadEarlierReads(ctx)
	p.durable = p.readers()
	return errors.Join(err, marksErr, earlierErr)
}

// forgetOrder holds back the receipts until the room, which starts over, has an order to check them against.
func (p *presence) forgetOrder() {
	p.orderTags = nil
	p.elsewhere = chat.Reader{}
	p.entryMarks = entryMarks{}
	p.HoldBackTagged()
	p.private.HoldBackTagged()
	p.durable = p.readers()
}

// admittedAt returns the Lamport time of a device's admission to a group. It returns 0 in a private room, where earlier
// messages are addressed to the device's person too.
func (p *presence) admittedAt(d ordering.DeviceKey) uint64 {
	if p.state.pair != (ordering.Pair{}) {
		return 0
	}
	return p.state.core.Graph().AdmittedAt(d)
}

// receiptFilter returns a filter for valid receipts. A remote receipt must come from a member, name a known
// author, and exceed neither the index final nor the graph. Otherwise a member could claim that messages not yet written
// have been read. A receipt from the other side of a recovery (P11) is not valid, because its index means another message.
func (p *presence) receiptFilter(final uint64) func(ordering.Receipt) bool {
	return p.receiptFilterFor(final, p.isOfMember)
}

// isOfMember reports whether a mark's device is a member, or may have signed the mark before it left or was removed. A later
// mark may be by somebody who has found the device, and would hide unread messages from the owner. An index mark has no date, so
// the date of the last line that it covers is used.
func (p *presence) isOfMember(r ordering.Receipt) bool {
	g := p.state.core.Graph()
	if g.IsMember(r.Device) {
		return true
	}
	wentMS, hasGone := g.WentAtMS(r.Device)
	switch {
	case !hasGone:
		return false
	case r.IsEntryMark():
		return r.Version <= uint64(max(wentMS, 0)) // see nextMarkVersion
	}
	last, isStored := p.finalRow(r.UpTo)
	return isStored && last.WallMS <= wentMS
}

// receiptFilterFor is like receiptFilter, with the given test for membership.
func (p *presence) receiptFilterFor(final uint64, isOfMember func(ordering.Receipt) bool) func(ordering.Receipt) bool {
	return func(r ordering.Receipt) bool {
		if r.Order != 0 && (r.UpTo > final || r.Order != p.orderTag(r.UpTo)) {
			return false
		}
		if r.IsEntryMark() && !p.state.core.Graph().Have().Covers(r.Entries.Vector()) {
			return false
		}
		if r.Device == p.Host.Device {
			return true
		}
		isOwnInRequest := r.Person == p.state.pair.To && p.People.Linked.Has(r.Device) // the person has not joined yet
		known := isOwnInRequest || p.lines.Phones.Find(r.Person) != nil
		if !known {
			_, known = p.lines.Authors.NameOf(r.Device, r.Person)
		}
		return known && r.UpTo <= final && isOfMember(r)
	}
}

// orderTag returns the tag of the local final order up to an index, or 0 if that line is not stored yet.
func (p *presence) orderTag(index uint64) uint32 {
	if tag, ok := p.orderTags[index]; ok {
		return tag
	}
	row, isStored := p.finalRow(index)
	if !isStored {
		return 0
	}
	if p.orderTags == nil || len(p.orderTags) == maxOrderTags {
		p.orderTags = make(map[uint64]uint32)
	}
	p.orderTags[index] = ordering.OrderTag(row.Final.OrderHash)
	return p.orderTags[index]
}

// finalRow returns the line with a final index.
func (p *presence) finalRow(index uint64) (row storage.Row, isStored bool) {
	rows, err := p.Host.Store.Finals(context.WithoutCancel(p.state.ctx), p.ID, index-1, 1)
	if err != nil {
		p.Log.Warn("could not read a final line", "err", err)
	}
	if len(rows) == 0 || rows[0].Final.Index != index {
		return row, false
	}
	return rows[0], true
}

// takeOwn records a receipt that this device has signed.
func (p *presence) takeOwn(now time.Time, r ordering.Receipt) {
	r.Order = p.orderTag(r.UpTo)
	p.Take(now, p.Host.Device, r)
}

// HandleEphemeral handles read receipts and typing indicators from the peer d. It runs on the peer's goroutine, and
// verifies signatures only for receipts that advance a read position.
func (p *presence) HandleEphemeral(d ordering.DeviceKey, m *ordering.Ephemeral) {
	v := p.View()
	if !v.Eligible(d) && !v.HasLeft(d) { // the receipts that a device passes on may arrive just after its Leave
		p.Host.Count(ordering.NotMember)
		return
	}
	typing := p.typingToShow(v, d, m)
	good := p.verifiedNews(v, m.Receipts)
	if len(good) == 0 && typing == nil {
		return
	}
	p.calls.tryPost(func() {
		now := p.Host.Now()
		if m.Private {
			p.receivePrivate(now, d, good)
			return
		}
		p.receive(now, d, good, m.Phones)
		if typing != nil && m.Phones {
			p.ReceivePhoneTyping(now, d, p.lines.Phones.Find(typing.Person))
		} else if typing != nil {
			if p.lines.Authors.Find(d, typing.Person) >= 0 { // the person may have read at another device
				p.Owner[typing.Person] = d
			}
			p.SetTyping(now, d, *typing)
		}
	})
}

// verifiedNews returns the receipts of other devices that advance a read position, and have valid signatures.
func (p *presence) verifiedNews(v *roomview.View, all []ordering.Receipt) (good []ordering.Receipt) {
	for _, x := range all {
		switch {
		case x.Progress() <= v.Read[roomview.KeyOfReceipt(&x)] || x.Device == p.Host.Device:
		case !x.Verify(p.ID):
			p.Host.Count(ordering.BadSignature)
		default:
			good = append(good, x)
		}
	}
	return good
}

// receive records or holds back verified receipts that came from d. ofPhones is [ordering.Ephemeral.Phones].
func (p *presence) receive(now time.Time, d ordering.DeviceKey, verified []ordering.Receipt, ofPhones bool) {
	counts := p.receiptFilter(p.state.core.Order().FinalIndex)
	for _, x := range verified {
		// An unknown phone user's receipt would take up a waiting slot meant for a member's.
		if !ofPhones || p.lines.Phones.Find(x.Person) != nil {
			p.Receive(now, d, x, counts)
		}
	}
}

// isHidden reports whether x is a receipt of the node's own person, who has turned read receipts off.
func (p *presence) isHidden(x *ordering.Receipt) bool {
	if !p.settings.HideRead || x.Device != p.Host.Device {
		return false
	}
	own, ok := p.People.Profile()
	return ok && x.Person == own.Person
}

// typingToShow returns the typing indicator that the peer d sent in m, or nil if there is none to show.
func (p *presence) typingToShow(v *roomview.View, d ordering.DeviceKey, m *ordering.Ephemeral) *ordering.Typing {
	if m.Typing == nil || !v.Member[d] || v.Removed {
		return nil
	}
	isOwnPerson := p.People.Linked.Has(d) && !m.Phones
	if isOwnPerson || p.People.Blocks.Has(m.Typing.Person) {
		return nil
	}
	return m.Typing
}

// SendDue expires typing indicators and, when due, persists new receipts and sends them to the connected
// members.
func (p *presence) SendDue(now time.Time) {
	p.Expire(now)
	if spreader := p.state.core.Spreader(); spreader != p.spreader {
		p.spreader = spreader
		p.Schedule(now) // the previous relay may not have forwarded everything
	}
	if p.Due.IsZero() || now.Before(p.Due) {
		return
	}
	p.Due = time.Time{}
	p.Last = now
	p.finalIndexes = nil
	p.applyRemoteReads()
	p.noteReadElsewhere()
	p.noteOwn(now)
	retryRemote := p.applyRemoteEntries()
	retryOwn := p.noteOwnEntries(now)
	if len(p.Unkept) > 0 {
		if err := p.Host.Store.Commit(context.WithoutCancel(p.state.ctx), p.unkeptWrite()); err != nil {
			p.Log.Warn("could not keep how far was read", "err", err)
			p.Schedule(now)
			return
		}
		p.Unkept = nil
		p.durable = p.readers()
	}
	p.sendPrivate(now)
	p.onMarks()
	sharing := p.Host.Connections.Sharing(p.ID)
	p.Due = time.Time{} // the receipt that noteOwn scheduled is sent below
	if retryRemote || retryOwn {
		p.Schedule(now)
	}
	for d := range p.listeners {
		hears := sharing[d].Vital.Hears
		switch {
		case p.spreader == p.state.self.Device || p.spreader == d:
			hears = nil // a receipt's device may have sent it only to the relay
		case slices.Contains(sharing[p.spreader].Vital.Hears, d):
			continue
		}
		list, more := p.Messages(d, hears, p.Host.Device, len(p.peers), p.isHidden)
		for _, m := range list {
			p.Host.Net.Send(d, p.ID, m)
		}
		if more {
			p.Schedule(now)
		}
	}
}

// remoteReads yields the receipts that a local person has signed on other nodes.
func (p *presence) remoteReads(yield func(ordering.Receipt) bool) {
	reader, isChosen := p.People.Profile()
	for r := range p.allMarks {
		if r.Device == p.Host.Device || isChosen && r.Person != reader.Person {
			continue
		}
		if _, own := p.People.KeyOf(r.Person); own && !yield(r) {
			return
		}
	}
}

// catchUpPeriod is how long after connecting a linked device's marks are taken to be from before the connection.
const catchUpPeriod = 5 * time.Second

// noteReadElsewhere updates p.elsewhere. It ignores a device that has been connected for a while, because that device also
// confirms whatever is read here.
func (p *presence) noteReadElsewhere() {
	for r := range p.remoteReads {
		if _, isConnected := p.peers[r.Device]; !isConnected || p.Host.Connections.Age(r.Device) < catchUpPeriod {
			p.elsewhere.Merge(&chat.Reader{UpTo: r.UpTo, Beyond: receipts.MessageSetOf(r.Entries.Vector())})
		}
	}
}

// wasReadRemotely reports whether a local person's mark from another node covers a line.
func (p *presence) wasReadRemotely(row *storage.Row) bool {
	for r := range p.remoteReads {
		coversIndex := row.Index > 0 && row.Index <= r.UpTo
		if coversIndex || r.Entries.Vector()[row.ID.Origin] >= row.ID.Seq {
			return true
		}
	}
	return false
}

// applyRemoteReads marks the messages as read that a local person's index marks from other nodes cover.
func (p *presence) applyRemoteReads() {
	var upTo uint64
	for r := range p.remoteReads {
		upTo = max(upTo, r.UpTo)
	}
	upTo = min(upTo, p.state.core.Order().FinalIndex)
	if upTo == 0 {
		return
	}
	read, err := p.Host.Store.ReadUpTo(p.state.ctx, p.ID)
	if err == nil && read < upTo {
		err = p.commitRead(p.state.ctx, &storage.Write{Room: p.ID, ReadTo: storage.FinalPlace(upTo)})
	}
	if err != nil && p.state.ctx.Err() == nil {
		p.Log.Warn("could not note what was read at another node", "err", err)
	}
}

// noteOwn updates the index mark of the node's own person. The mark also advances when a message that was
// read while tentative becomes final.
func (p *presence) noteOwn(now time.Time) {
	if own, ok := p.People.Profile(); ok {
		p.noteRead(now, own.Key, own.Name)
	}
}

// sharesReading reports whether this node's read position may be sent to the members.
func (p *presence) sharesReading() bool { return !p.settings.HideRead && p.state.isMember() }

// noteRead creates a person's index mark from this node's stored read position.
func (p *presence) noteRead(now time.Time, key ed25519.PrivateKey, name string) {
	if !p.sharesReading() {
		return
	}
	upTo, err := p.Host.Store.SeenUpTo(context.WithoutCancel(p.state.ctx), p.ID)
	if err != nil {
		p.Log.Warn("could not read how far was read", "err", err)
		return
	}
	p.confirm(now, key, name, upTo)
}

// confirm signs and records a local person's index mark if upTo advances it. Final lines that other members may be
// unable to make final go into the entry mark instead. That includes the lines of an index mark that was signed just before a
// crash, which cost this device the leader's attestation.
func (p *presence) confirm(now time.Time, key ed25519.PrivateKey, name string, upTo uint64) {
	marked := p.Receipts[roomview.ReaderKey{Device: p.Host.Device, Person: people.PersonKey(key)}].UpTo
	index := upTo
	if p.isUnprovable(upTo) {
		index = p.state.core.ProvableIndex()
	}
	if index > marked {
		p.takeOwn(now, ordering.SignReceipt(p.Host.Key, key, p.ID, name, index))
	}
	if index < upTo {
		p.confirmEntries(now, key, name, p.newestChains(upTo))
	}
}

// NoteRead sends the members a local person's receipt for the position that KeepRead stored.
func (r *Room) NoteRead(ctx context.Context, key ed25519.PrivateKey, name string) error {
	err := r.calls.post(ctx, func() {
		p, now := r.presence, r.Host.Now()
		if name != r.People.Chosen() {
			p.noteRead(now, key, name)
			p.noteSeenEntries(now, key, name)
			return
		}
		if p.ownIsCurrent {
			p.ownIsCurrent, p.readAt = false, now
		}
		p.Schedule(now)
	})
	if errors.Is(err, host.ErrStopping) {
		return nil // the read position is already persisted
	}
	return err
}

// KeepRead persists to as this node's read position in the room. See [storage.Write] for knownUnread, which may be nil.
func (r *Room) KeepRead(ctx context.Context, to []byte, knownUnread *string) error {
	return r.presence.commitRead(ctx, &storage.Write{Room: r.ID, ReadTo: to, KnownUnread: knownUnread})
}

// SkipSender takes a person's messages out of the unread count.
func (r *Room) SkipSender(ctx context.Context, sender ordering.PersonKey) error {
	if err := r.Host.Store.SkipSender(ctx, r.ID, sender); err != nil {
		return err
	}
	r.Host.Notify(chat.Changes{Rooms: map[string]string{r.ID.String(): ""}})
	return nil
}

// UnskipSender counts the unseen messages of a person as unread again, except for those from before the local person joined a
// group, and those that were read on another device.
func (r *Room) UnskipSender(ctx context.Context, sender ordering.PersonKey) error {
	return r.unskip(ctx, sender, func(*storage.Row) bool { return true })
}

// UnskipMessage counts one unseen message as unread again, after its deletion has turned out to be void.
// The exceptions of UnskipSender apply.
func (r *Room) UnskipMessage(ctx context.Context, message *storage.Row) error {
	if _, isOwn := r.People.KeyOf(message.ClientKey); isOwn || r.People.Blocks.Has(message.ClientKey) {
		return nil
	}
	return r.unskip(ctx, message.ClientKey, func(row *storage.Row) bool { return row.ID == message.ID })
}

func (r *Room) unskip(ctx context.Context, sender ordering.PersonKey, isMeant func(*storage.Row) bool) error {
	return r.calls.do(ctx, func() error {
		p := r.presence
		isHistory := func(row *storage.Row) bool {
			predatesAdmission := row.TS <= p.admittedAt(r.device) && r.core.Graph().SeemsOlder(row.ID, row.WallMS, r.device)
			return predatesAdmission && !r.People.Linked.WasIn(r.ID, row.WallMS)
		}
		staysRead := func(row *storage.Row) bool { return !isMeant(row) || isHistory(row) }
		if err := r.Host.Store.UnskipSender(ctx, r.ID, sender, staysRead); err != nil {
			return err
		}
		p.applied = nil
		p.Schedule(r.Host.Now()) // applies the marks of the other devices again
		return nil
	})
}

// commitRead stores a new read position, and notifies the front ends. Any goroutine may call it.
func (p *presence) commitRead(ctx context.Context, w *storage.Write) error {
	err := p.Host.Store.Commit(ctx, w)
	if err == nil {
		p.Host.Notify(chat.Changes{Rooms: map[string]string{p.ID.String(): ""}})
	}
	return err
}

// ConfirmRead sends the members a receipt that a person has read up to a final index.
func (r *Room) ConfirmRead(ctx context.Context, key ed25519.PrivateKey, name string, index uint64) error {
	return r.calls.post(ctx, func() { r.presence.confirm(r.Host.Now(), key, name, index) })
}

// TakeReceipt records a receipt that this device has signed and sends it to the members.
func (r *Room) TakeReceipt(ctx context.Context, x ordering.Receipt) error {
	return r.postReceipt(ctx, func(now time.Time) { r.presence.takeOwn(now, x) })
}

// postReceipt runs record on the room's goroutine, without a flush.
func (r *Room) postReceipt(ctx context.Context, record func(now time.Time)) error {
	select {
	case r.ownReceipts <- record:
		return nil
	case <-r.calls.done:
		return host.ErrStopping
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Typing sends a typing indicator to the members. It never blocks.
func (r *Room) Typing(t ordering.Typing) {
	r.calls.tryPost(func() { r.presence.SendTyping(r.Host.Now(), t) })
}

// SyncReadPosition signals the room to apply the read positions that local people reached on other nodes. It never
// blocks.
func (r *Room) SyncReadPosition() { r.calls.tryPost(func() { r.presence.Schedule(r.Host.Now()) }) }

func (p *presence) SendTyping(now time.Time, t ordering.Typing) {
	if m := p.LocalTyping(now, p.Host.Device, t, len(p.lines.Phones.List) > 0); m != nil && p.state.isMember() {
		for d := range p.listeners {
			p.Host.Net.Send(d, p.ID, m)
		}
	}
}

// listeners yields the connected peers that are members. A removed device that still votes is a peer too, but
// must get no receipts or typing indicators. Neither does a person whose request for a conversation is not accepted.
func (p *presence) listeners(yield func(ordering.DeviceKey) bool) {
	v := p.View()
	isUnanswered := v.Private() && !v.Pair.Agreed
	for d := range p.peers {
		listens := p.state.core.Graph().IsMember(d) && (!isUnanswered || p.People.Linked.Has(d))
		if listens && !yield(d) {
			return
		}
	}
}
