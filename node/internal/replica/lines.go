package replica

import (
	"context"
	"encoding/hex"
	"errors"
	"log/slog"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/backoff"
	"tertulia/internal/clientid"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomkey"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// lines turns a room's entries into readable history lines, tracks their authors, and requests the keys of
// entries that cannot be decrypted yet.
type lines struct {
	ID        ordering.RoomID
	Host      *host.Host
	People    *people.People
	Log       *slog.Logger
	Siblings  siblings
	state     *shared
	calls     *callQueue
	peers     peerSessions
	View      func() *roomview.View
	committed func(*storage.Write)    // called after each successful commit
	decrypted func([]*ordering.Entry) // called for stored entries whose key has arrived
	keys      *keys

	Authors              roomview.Authors
	Phones               roomview.Phones
	MergedPeople         roomview.MergedPeople
	phoneDecisions       phoneDecisions
	joiners              joinerNames
	requests             requestBook
	claims               deviceClaims
	letters              letterInbox
	renames              renames
	description, picture profileField
	offers               []roomview.Offer
	offerAwaitsKey       bool
	keepers              keepers
	followed             []ordering.RoomID
	changedFrom          string // earliest position changed since readers were last notified
	Wanted               map[ordering.KeyID]*KeyRetry
	AskAt                time.Time // earliest time for the next key request
	restored             bool      // rejoining after a backup restore, so history may be unread

	voidPortraits []storage.Portrait // chosen on an unlinked device, and not yet replaced

	portraitsDue        bool // the room may lack a local author's profile picture
	shownMembersVersion int  // MembersVersion of the published view; -1 forces a rebuild
	cachedTimer         timerSetting
}

// KeyRetry is the retry schedule for requesting a missing room key.
type KeyRetry struct {
	At    time.Time
	Pause time.Duration
}

// load reads the room's keys and each device's authors from disk.
func (ls *lines) load(ctx context.Context) error {
	held, err := ls.Host.Store.Keys(ctx, ls.ID)
	if err != nil {
		return err
	}
	for _, k := range held {
		ls.keys.Ring.Add(k)
	}
	for _, g := range ls.keys.Grants {
		if _, ok := ls.keys.Ring.Get(g.ID); !ok {
			ls.wantKey(g.ID)
		}
	}
	if ls.state.meta.State == string(chat.Joining) {
		asides, err := ls.Host.Store.Asides(ctx, ls.ID)
		if err != nil {
			return err
		}
		ls.restored = len(asides) > 0
	}
	if err := ls.joiners.load(ctx, ls.Host.Store, ls.ID); err != nil {
		return err
	}
	if err := ls.requests.load(ctx, ls.Host.Store, ls.ID); err != nil {
		return err
	}
	if err := ls.claims.load(ctx, ls.Host.Store, ls.ID); err != nil {
		return err
	}
	if err := ls.loadMerges(ctx); err != nil {
		return err
	}
	ls.loadKeepers(ctx)
	if err := errors.Join(ls.loadProfile(ctx), ls.loadFollowed(ctx), ls.loadOffers(ctx)); err != nil {
		return err
	}
	known, err := ls.Host.Store.Authors(ctx, ls.ID)
	ls.renames = renames{}
	ls.Authors = make(roomview.Authors)
	phones, _, others := roomview.Phones{}.With(known, nil, nil)
	ls.Phones = phones
	ls.Authors.Update(others)
	ls.People.Remember(ls.ID, ls.Host.Device, known)
	ls.shownMembersVersion, ls.portraitsDue = -1, true
	return err
}

// commit persists w, and updates the authors and their names.
func (ls *lines) commit(ctx context.Context, w *storage.Write) error {
	renamed := ls.renamedIn(w)
	if err := ls.store(ctx, w); err != nil {
		return err
	}
	if err := ls.settleNames(ctx, w, renamed); err != nil {
		ls.Log.Warn("could not update a person's name", "err", err)
	}
	return nil
}

// store persists w, updates the authors, and records from which position readers must reload. While the room
// is being joined they must reload everything, because commits remove preview lines.
func (ls *lines) store(ctx context.Context, w *storage.Write) error {
	phones, news, others := ls.Phones.With(w.Authors, ls.Authors, ls.namesake)
	others = ls.Authors.OnAllDevices(ls.Authors.Changed(others, ls.namesake))
	phones, gone, _ := phones.With(ls.dismissed(w, &phones), nil, ls.namesake)
	w.Authors = slices.Concat(others, news, gone)
	merges := ls.merged(w)
	ls.addTimers(w)
	ls.saveAwaited(w)
	ls.requests.save(w)
	ls.letters.save(w)
	hasNewNames, hasNewClaims := ls.joiners.save(w), ls.claims.save(w)
	if hasNewNames || hasNewClaims {
		ls.shownMembersVersion = -1
	}
	if err := ls.Host.Store.Commit(ctx, w); err != nil {
		return err
	}
	ls.committed(w)
	from := hex.EncodeToString(w.From())
	if from != "" && ls.state.meta.State == string(chat.Joining) {
		from = chat.BeforeAll
	}
	ls.changedFrom = chat.FirstOf(ls.changedFrom, chat.FirstOf(from, ls.answeredFrom(ctx, w)))
	if changesProfile(w) {
		if err := ls.loadProfile(ctx); err != nil {
			ls.Log.Warn("could not read the room's profile", "err", err)
		}
	}
	if changesOffers(w) {
		ls.reloadOffers(ctx)
	}
	if changesKeepers(w) {
		ls.loadKeepers(ctx)
	}
	ls.notePortraits(w)
	if err := ls.replaceVoidPortraits(ctx); err != nil { // the next commit tries again
		ls.Log.Warn("could not replace the picture that an unlinked device has chosen", "err", err)
	}
	if len(w.Authors) > 0 || len(merges) > len(ls.MergedPeople) {
		ls.Phones, ls.MergedPeople = phones, merges
		ls.Authors.Update(others)
		ls.People.Remember(ls.ID, ls.Host.Device, w.Authors)
		ls.shownMembersVersion = -1
	}
	return nil
}

// maxAnswered limits how many messages answeredFrom looks up. If a commit has more replies, readers reload the whole room.
const maxAnswered = 8

// answeredFrom returns the position of the first message whose count of replies w changes, or "".
func (ls *lines) answeredFrom(ctx context.Context, w *storage.Write) (from string) {
	replies := 0
	for _, x := range w.Entries {
		if x.Line == nil || x.Line.ReplyTo == nil || x.Line.Changes {
			continue
		}
		replies++
		if replies > maxAnswered {
			return chat.BeforeAll
		}
		target := x.Line.ReplyTo
		if row, err := ls.Host.Store.Find(ctx, ls.ID, ordering.OriginTag(target.Origin), target.Seq); err == nil {
			from = chat.FirstOf(from, hex.EncodeToString(row.Place()))
		}
	}
	return from
}

// dismissed returns the phone users that entries in w remove. It also makes the line of each authorized
// removal readable.
func (ls *lines) dismissed(w *storage.Write, phones *roomview.Phones) (gone []storage.Author) {
	for i, x := range w.Entries {
		dismissal, ok := x.Entry.Dismissal()
		if !ok || ls.state.pair != (ordering.Pair{}) {
			continue
		}
		byAdmin := ls.state.core.Graph().ByAdministrator(x.Entry.Ref())
		if author, allowed := phones.Dismissed(dismissal, x.Entry.Origin.Device, byAdmin, ls.Authors); allowed {
			gone = append(gone, author)
			w.Entries[i].Line = entrytext.PlainLine(x.Entry)
		}
	}
	return gone
}

// namesake returns the other known person who already uses a's name, if any. Local authors are exempt,
// because this node let them in, unless they are phone users.
func (ls *lines) namesake(a storage.Author) storage.Namesake {
	var together ordering.RoomID // a room being joined, whose authors all arrive at once
	if ls.state.meta.State == string(chat.Joining) {
		together = ls.ID
	}
	of := ls.People.NamesakeOf(a.Person, a.Name, together)
	if a.Device == ls.Host.Device && a.Marks&storage.AuthorPhone == 0 || of == (ordering.PersonKey{}) {
		return storage.Namesake{}
	}
	return storage.Namesake{Of: of, Line: a.Namesake.Line, SeenMS: ls.Host.Now().UnixMilli()}
}

// Line returns the history line for e, or nil if its kind has none. p is the decrypted payload, or nil to
// decrypt it here.
func (ls *lines) Line(e *ordering.Entry, p *ordering.Payload) *storage.Line {
	if !e.Kind.IsLine() {
		return nil
	}
	if e.Kind == ordering.LineDecision && !ls.state.core.Graph().Decided(e.Ref()) {
		return ls.undecidedLine(e)
	}
	if p == nil && e.Kind.Encrypted() {
		var err error
		p, err = ls.keys.Ring.Read(e)
		if errors.Is(err, roomkey.ErrNoKey) { // the key may have arrived since e was verified
			l := entrytext.InPair(ls.state.pair, e, entrytext.LineOf(e, nil))
			l.KeyID, _ = roomkey.KeyOf(e)
			l.Changes = l.Changes && !ls.showsProfileChange(e)
			ls.wantKey(l.KeyID)
			return l
		}
	}
	l := entrytext.InPair(ls.state.pair, e, entrytext.LineOf(e, p))
	l.Changes = l.Changes && !ls.showsProfileChange(e)
	if ls.appointsOwnDevice(e) {
		l.Changes = true // hide the line: the linked device announces itself
	}
	if ls.repeatsRemoval(e) {
		l.Changes = true // hide the line: the earlier room shows who made the removal
	}
	if e.Kind == ordering.LinePortrait && l.Readable {
		l.Portrait = ls.portraitIn(e, p)
		l.Report = ls.reportIn(e, p)
		ls.joiners.take(e, p)
		ls.claims.take(e, p, ls.state.self)
		ls.letters.take(e, p, &ls.People.Linked)
		ls.requests.take(e, p, ls.state.core.Graph())
	}
	if e.Kind.Said() && l.Readable {
		l.LinkWords = entrytext.LinkPreviewIn(p).Words()
	}
	if e.Kind == ordering.LineRenamed && l.Readable {
		ls.renames.take(e, l)
		l.Text = ls.Phones.FormerName(ls.Authors, e.Origin.Device, l.SenderKey, naming.Shown(l.Text, e.Origin.Tag()))
	}
	return l
}

// appointsOwnDevice reports whether e claims to appoint another device of its author, and the room does not know
// that device as somebody else's.
func (ls *lines) appointsOwnDevice(e *ordering.Entry) bool {
	d, _ := entrytext.DecisionIn(e)
	if d.Deed != ordering.Appoint || !clientid.OwnDevice.Marks(e.Kind, e.Client.ID) {
		return false
	}
	_, isOthers := ls.Authors.OtherOwner(d.Device, e.Client.Key)
	return !isOthers
}

// repeatsRemoval reports whether e claims to repeat a removal from an earlier room, and its device has never written in this one.
func (ls *lines) repeatsRemoval(e *ordering.Entry) bool {
	if e.Client == nil || !clientid.Repeated.Marks(e.Kind, e.Client.ID) {
		return false
	}
	d, _ := entrytext.DecisionIn(e)
	g := ls.state.core.Graph()
	return d.Deed == ordering.Expel && e.Origin.Device == g.Creator().Device && countChains(g)[d.Device] == 0
}

// quiet reports whether e should not count as unread: it is not a message, predates this node's joining, or
// was written by the node's own person, by a blocked person or on a lost device that was left behind.
func (ls *lines) quiet(e *ordering.Entry) bool {
	if e.Kind.Known() && !e.Kind.Said() || ls.isHistory(e) {
		return true
	}
	if len(ls.followed) > 0 && ls.View() != nil && ls.View().IsDisowned(e.Origin.Device, e.WallMS) {
		return true
	}
	own, _ := ls.ownProfile() // a linked device can write before this one knows that a request is accepted
	return e.Client != nil && (e.Client.Key == own.Person || ls.People.Blocks.Has(e.Client.Key))
}

// writtenHere reports whether l was written on this node by a human whose key the node holds, while the node
// has no person of its own. All such users share one unread count. pending has the authors of earlier lines
// in the same commit, in which the person may have just joined.
func (ls *lines) writtenHere(e *ordering.Entry, l *storage.Line, pending []storage.Author) bool {
	byHuman := l != nil && !l.Bot && e.Client != nil
	if !byHuman || e.Origin.Device != ls.Host.Device || ls.People.Chosen() != "" {
		return false
	}
	if ls.Authors.IsOwnDevice(ls.Host.Device, e.Client.Key) {
		return true
	}
	return slices.ContainsFunc(pending, func(a storage.Author) bool {
		return a.Device == ls.Host.Device && a.Person == e.Client.Key && a.Marks&storage.AuthorAtHome != 0
	})
}

// isHistory reports whether e already existed when this node was admitted to a group. It is false in a direct
// conversation, where earlier messages are addressed to the local person. It is also false if the person was in the
// group when e was written: on a linked device, by an admission that the members did not accept, or in its predecessor.
func (ls *lines) isHistory(e *ordering.Entry) bool {
	isGroup := ls.state.pair == ordering.Pair{}
	predatesAdmission := e.Seq <= ls.state.meta.Target[e.Origin] && !ls.restored
	if !isGroup || !predatesAdmission || ls.followsAdmission(e) {
		return false
	}
	return !ls.People.Linked.WasIn(ls.ID, e.WallMS) && !ls.wasAlreadyIn(e) && !ls.Siblings.IsOffered(ls.ID)
}

// followsAdmission reports whether the author of e knew of the admission by which this device is joining. A device may be
// admitted long before it fetches the room.
func (ls *lines) followsAdmission(e *ordering.Entry) bool {
	g, self := ls.state.core.Graph(), ls.state.self.Device
	isOwn := func(o ordering.Origin) bool { return o.Device == self }
	isInEarlierStay := !g.EverWent(self) && slices.ContainsFunc(ls.state.meta.Target.Origins(), isOwn)
	// Entries are downloaded in batches, so the graph may already have a Leave and a new Admit that came after e.
	followsCurrentAdmission := g.IsMember(self) && e.TS > g.AdmittedAt(self)
	return !isInEarlierStay && followsCurrentAdmission && g.WasMemberAt(e.ID(), self)
}

// wasAlreadyIn reports whether this device has taken part in the room before e was written, and has kept its history.
func (ls *lines) wasAlreadyIn(e *ordering.Entry) bool {
	g, self := ls.state.core.Graph(), ls.state.self
	hasWritten := g.Holds(ordering.EntryID{Origin: self, Seq: 1})
	return hasWritten && (g.EverWent(self.Device) || !g.SeemsOlder(e.ID(), e.WallMS, self.Device))
}

// AddKey adds an already persisted room key to the key ring and decrypts the stored entries that need it.
func (ls *lines) AddKey(k ordering.RoomKey) {
	ls.keys.Ring.Add(k)
	ls.decryptWaiting(k.ID())
	ls.decryptWaiting(k.ID().Short())
	if ls.offerAwaitsKey {
		ls.reloadOffers(ls.state.ctx)
	}
	if ls.keepers.awaitsKey {
		ls.loadKeepers(ls.state.ctx)
	}
}

// decryptWaiting decrypts the stored entries that were waiting for the key id, which is now available.
func (ls *lines) decryptWaiting(id ordering.KeyID) {
	delete(ls.Wanted, id)
	for {
		sealed, err := ls.Host.Store.Unreadable(ls.state.ctx, ls.ID, id, reopenBatch)
		if err != nil || len(sealed) == 0 {
			return
		}
		w := &storage.Write{Room: ls.ID}
		for _, e := range sealed {
			// If decryption fails now it always will, so the line loses its key id and is not retried.
			l := ls.Line(e, nil)
			w.Opened = append(w.Opened, storage.Opened{ID: e.ID(), Line: *l})
			if a, ok := entrytext.AuthorOf(e, l); ok {
				w.Authors = append(w.Authors, a)
			}
		}
		if err := ls.commit(ls.state.ctx, w); err != nil {
			ls.Log.Warn("could not store opened messages", "err", err)
			return
		}
		ls.decrypted(sealed)
	}
}

// retryUnreadable retries the lines that arrived before their key. It decrypts those whose key is stored, which a
// crash can leave behind, and requests the other keys.
func (ls *lines) retryUnreadable() {
	ids, err := ls.Host.Store.Sealed(ls.state.ctx, ls.ID)
	if err != nil {
		ls.Log.Warn("could not look for sealed messages", "err", err)
		return
	}
	for _, id := range ids {
		if k, ok := ls.keys.Ring.Get(id); ok {
			ls.AddKey(k)
		} else if id == storage.ReadAgain {
			ls.decryptWaiting(id)
		} else {
			ls.wantKey(id)
		}
	}
}

// wantKey schedules requests for a missing key. The requests back off, so made-up key ids cause little
// traffic.
func (ls *lines) wantKey(id ordering.KeyID) {
	if _, ok := ls.Wanted[id]; !ok && len(ls.Wanted) < maxWanted {
		ls.Wanted[id] = &KeyRetry{At: ls.Host.Now(), Pause: KeysEvery}
	}
}

// wantCurrent schedules a request for the room's current encryption key if it is missing.
func (ls *lines) wantCurrent() {
	for g := range ls.keys.safe {
		if _, ok := ls.keys.Ring.Get(g.ID); !ok && ls.keys.hasFormerMember() {
			ls.wantKey(g.ID)
		}
		return
	}
}

// keysDue returns when to ask for missing keys, zero while none is missing or no
// member is connected.
func (ls *lines) keysDue() time.Time {
	var due time.Time
	if len(ls.peers) == 0 || ls.Host.Mailbox {
		return due
	}
	for _, w := range ls.Wanted {
		if due.IsZero() || w.At.Before(due) {
			due = w.At
		}
	}
	if !due.IsZero() && due.Before(ls.AskAt) {
		return ls.AskAt
	}
	return due
}

// AskKeys requests the missing room keys that are due from the connected members.
func (ls *lines) AskKeys(now time.Time) {
	ls.AskAt = now.Add(KeysEvery)
	var ids []ordering.KeyID
	for id, w := range ls.Wanted {
		if !now.Before(w.At) && len(ids) < wire.MaxRoomKeys {
			ids = append(ids, id)
			w.At, w.Pause = now.Add(w.Pause), backoff.Double(w.Pause, maxKeyRetryDelay)
		}
	}
	ls.askKeysOf(slices.DeleteFunc(ls.state.core.Connected(), ls.state.core.Graph().IsMailbox), ids)
}

// askKeysOf asks one peer after another for room keys, in the background, until it has them all.
func (ls *lines) askKeysOf(peers []ordering.DeviceKey, ids []ordering.KeyID) {
	ls.Host.Go(func(ctx context.Context) {
		for _, d := range peers {
			if len(ids) == 0 {
				return
			}
			reply, err := ls.Host.Net.Keys(ctx, d, wire.KeysRequest{Room: ls.ID, IDs: ids})
			if err != nil {
				continue
			}
			w := &storage.Write{Room: ls.ID}
			missing := slices.Clone(ids)
			for _, k := range reply.Keys {
				asked := len(missing)
				missing = slices.DeleteFunc(missing, func(id ordering.KeyID) bool {
					return id == k.ID() || id == k.ID().Short()
				})
				if len(missing) < asked {
					w.Keys = append(w.Keys, k)
				}
			}
			if len(w.Keys) == 0 || ls.Host.Store.Commit(ctx, w) != nil {
				continue
			}
			ids = missing
			ls.calls.post(ctx, func() { //nolint:errcheck // stopping
				for _, k := range w.Keys {
					ls.AddKey(k)
				}
			})
		}
	})
}
