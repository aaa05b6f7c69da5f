package node

import (
	"context"
	"encoding/hex"
	"errors"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// lines knows how the entries of a room read, and asks for the keys of those that cannot be
// read yet.
type lines struct {
	*shared
	keys        *keys
	authors     authors
	changedFrom string // the position from which on lines read otherwise than people were told
	wanted      map[ordering.KeyID]*wanted
	askAt       time.Time // the earliest that members are asked for keys again
	restored    bool      // the room is joined again after a backup was restored: its history may be news

	portraitsDue bool // the room may lack a profile picture of somebody who writes here
}

// wanted says when to ask for a room key again.
type wanted struct {
	at    time.Time
	pause time.Duration
}

// load reads the room's keys, and who writes at which device.
func (ls *lines) load(ctx context.Context) error {
	held, err := ls.n.store.Keys(ctx, ls.id)
	if err != nil {
		return err
	}
	for _, k := range held {
		ls.keys.ring.add(k)
	}
	for _, g := range ls.keys.grants {
		if _, ok := ls.keys.ring.get(g.id); !ok {
			ls.wantKey(g.id)
		}
	}
	if ls.meta.State == string(chat.Joining) {
		asides, err := ls.n.store.Asides(ctx, ls.id)
		if err != nil {
			return err
		}
		ls.restored = len(asides) > 0
	}
	known, err := ls.n.store.Authors(ctx, ls.id)
	ls.authors = make(authors)
	ls.authors.take(known)
	ls.n.remember(ls.id, ls.n.id.origin.Device, known)
	ls.census, ls.portraitsDue = -1, true
	return err
}

// commit makes lines durable, notes their authors, and has people told of what changed. While
// the room is being joined that may be anything: previews are removed.
func (ls *lines) commit(ctx context.Context, w *storage.Write) error {
	w.Authors = ls.authors.onAllDevices(ls.authors.news(w.Authors, ls.namesake))
	if err := ls.n.store.Commit(ctx, w); err != nil {
		return err
	}
	ls.n.cabinet.came(ls.shared, w)
	ls.noteDeletions(w)
	from := hex.EncodeToString(w.From())
	if from != "" && ls.meta.State == string(chat.Joining) {
		from = chat.BeforeAll
	}
	ls.changedFrom = chat.FirstOf(ls.changedFrom, from)
	ls.notePortraits(w)
	if len(w.Authors) > 0 {
		ls.authors.take(w.Authors)
		ls.n.remember(ls.id, ls.n.id.origin.Device, w.Authors)
		ls.census = -1
	}
	return nil
}

// namesake says whose name an author has taken. Those who write at this device were let in here.
func (ls *lines) namesake(a storage.Author) storage.Namesake {
	var together ordering.RoomID // whose people all come at once
	if ls.meta.State == string(chat.Joining) {
		together = ls.id
	}
	of := ls.n.namesakeOf(a.Person, a.Name, together)
	if a.Device == ls.n.id.origin.Device || of == (ordering.PersonKey{}) {
		return storage.Namesake{}
	}
	return storage.Namesake{Of: of, Line: a.Namesake.Line, SeenMS: time.Now().UnixMilli()}
}

// line returns how an entry reads, nil for one that takes no line. p is its payload, if
// it was read already.
func (ls *lines) line(e *ordering.Entry, p *ordering.Payload) *storage.Line {
	if !e.Kind.IsLine() {
		return nil
	}
	if e.Kind == ordering.LineDecision && !ls.core.Graph().Decided(e.Ref()) {
		return &storage.Line{} // its author had no right to it
	}
	if p == nil && e.Kind.Encrypted() {
		var err error
		if p, err = ls.keys.ring.read(e); errors.Is(err, errNoKey) { // the key may have come since it was verified
			l := inPair(ls.pair, e, lineOf(e, nil))
			l.KeyID, _ = keyOf(e)
			ls.wantKey(l.KeyID)
			return l
		}
	}
	l := inPair(ls.pair, e, lineOf(e, p))
	if d, _ := decisionIn(e); d.Deed == ordering.Appoint && isAboutOwnDevice(e.Client.ID) {
		l.Changes = true // on no page: the device says that it was linked
	}
	if e.Kind == ordering.LinePortrait && l.Readable {
		l.Portrait = portraitIn(e, p)
	}
	if e.Kind == ordering.LineRenamed && l.Readable {
		l.Text = ls.authors.formerName(e.Origin.Device, l.SenderKey, shownName(l.Text, e.Origin.Tag()))
	}
	return l
}

// lineOf returns how a line of the history reads, with its payload or without.
func lineOf(e *ordering.Entry, p *ordering.Payload) *storage.Line {
	if !e.Kind.Encrypted() {
		return plainLine(e)
	}
	l := &storage.Line{Changes: e.Kind.Changes() || e.Kind == ordering.LinePortrait}
	if e.Client == nil {
		return l // no person signed it
	}
	l.SenderKey, l.Readable = e.Client.Key, e.HasRelease() // then it says nothing, not even a name
	if p != nil {
		l.Sender, l.Text, l.ReplyTo, l.Readable = shownName(p.Name, e.Origin.Tag()), p.Text, p.ReplyTo, true
		l.Bot, l.File = p.Bot, p.File
		if p.From != "" {
			l.Forwarded = shownName(p.From, "?")
		}
	}
	if e.Kind == ordering.LinePortrait { // nothing to search, to fetch or to change
		l.Text, l.File, l.ReplyTo = "", nil, nil
	}
	return l
}

// quiet reports whether nobody here waits to read an entry: it is no message, it is of the history before
// this node joined, or this node's person wrote it, or somebody who is blocked.
func (ls *lines) quiet(e *ordering.Entry) bool {
	if e.Kind.Known() && !e.Kind.Said() || ls.isHistory(e) {
		return true
	}
	own, ok := ls.resident()
	return e.Client != nil && (ok && e.Client.Key == own.person || ls.n.blocks.has(e.Client.Key))
}

// isHistory reports whether an entry was there when this node was let into a group. In a direct conversation,
// it would be meant for the person here.
func (ls *lines) isHistory(e *ordering.Entry) bool {
	return e.Seq <= ls.meta.Target[e.Origin] && !ls.restored && ls.pair == ordering.Pair{}
}

// addKey takes a room key that is on disk and opens what it sealed.
func (ls *lines) addKey(k ordering.RoomKey) {
	ls.keys.ring.add(k)
	ls.openSealed(k.ID())
	ls.openSealed(k.ID().Short())
}

// openSealed opens what was sealed by a key that is here.
func (ls *lines) openSealed(id ordering.KeyID) {
	delete(ls.wanted, id)
	for {
		sealed, err := ls.n.store.Unreadable(ls.ctx, ls.id, id, reopenBatch)
		if err != nil || len(sealed) == 0 {
			return
		}
		w := &storage.Write{Room: ls.id}
		for _, e := range sealed {
			// What cannot be opened now never will: it loses its key id.
			l := ls.line(e, nil)
			w.Opened = append(w.Opened, storage.Opened{ID: e.ID(), Line: *l})
			if a, ok := authorOf(e, l); ok {
				w.Authors = append(w.Authors, a)
			}
		}
		if err := ls.commit(ls.ctx, w); err != nil {
			ls.log.Warn("could not store opened messages", "err", err)
			return
		}
	}
}

// reopen looks again at lines whose key was not here when they came: what a
// crash between a key and its lines left behind is opened, and for the rest the
// key is asked for.
func (ls *lines) reopen() {
	ids, err := ls.n.store.Sealed(ls.ctx, ls.id)
	if err != nil {
		ls.log.Warn("could not look for sealed messages", "err", err)
		return
	}
	for _, id := range ids {
		if k, ok := ls.keys.ring.get(id); ok {
			ls.addKey(k)
		} else {
			ls.wantKey(id)
		}
	}
}

// wantKey notes a key that members may have. Who invents key ids gets them asked
// for ever more rarely.
func (ls *lines) wantKey(id ordering.KeyID) {
	if _, ok := ls.wanted[id]; !ok && len(ls.wanted) < maxWanted {
		ls.wanted[id] = &wanted{at: time.Now(), pause: keysEvery}
	}
}

// wantCurrent notes the key that others encrypt with, if it is not here.
func (ls *lines) wantCurrent() {
	for g := range ls.keys.safe {
		if _, ok := ls.keys.ring.get(g.id); !ok && ls.keys.somebodyWent() {
			ls.wantKey(g.id)
		}
		return
	}
}

// keysDue returns when to ask for missing keys, zero while none is missing or no
// member is connected.
func (ls *lines) keysDue() time.Time {
	var due time.Time
	if len(ls.peers) == 0 {
		return due
	}
	for _, w := range ls.wanted {
		if due.IsZero() || w.at.Before(due) {
			due = w.at
		}
	}
	if !due.IsZero() && due.Before(ls.askAt) {
		return ls.askAt
	}
	return due
}

// askKeys asks the connected members, one after the other, for keys that sealed
// entries here and were never handed to this device, until all are here.
func (ls *lines) askKeys(now time.Time) {
	ls.askAt = now.Add(keysEvery)
	var ids []ordering.KeyID
	for id, w := range ls.wanted {
		if !now.Before(w.at) && len(ids) < wire.MaxRoomKeys {
			ids = append(ids, id)
			w.at, w.pause = now.Add(w.pause), min(2*w.pause, keysRarely)
		}
	}
	peers := ls.core.Connected()
	ls.n.goFor(func(ctx context.Context) {
		for _, d := range peers {
			if len(ids) == 0 {
				return
			}
			reply, err := ls.n.net.Keys(ctx, d, wire.KeysRequest{Room: ls.id, IDs: ids})
			if err != nil {
				continue
			}
			w := &storage.Write{Room: ls.id}
			missing := slices.Clone(ids)
			for _, k := range reply.Keys {
				asked := len(missing)
				missing = slices.DeleteFunc(missing, func(id ordering.KeyID) bool { return id == k.ID() || id == k.ID().Short() })
				if len(missing) < asked {
					w.Keys = append(w.Keys, k)
				}
			}
			if len(w.Keys) == 0 || ls.n.store.Commit(ctx, w) != nil {
				continue
			}
			ids = missing
			ls.post(ctx, func() { //nolint:errcheck // stopping
				for _, k := range w.Keys {
					ls.addKey(k)
				}
			})
		}
	})
}
