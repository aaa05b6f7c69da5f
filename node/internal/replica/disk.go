package replica

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"runtime/debug"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/gctarget"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomkey"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/ordering/linear"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// load restores the core from disk. It is called before the room runs, and again after a failed write.
func (r *Room) load(ctx context.Context) error {
	self, err := r.Host.OriginIn(ctx, r.ID)
	if err != nil {
		return err
	}
	saved, err := SavedOrder(ctx, r.Host.Store, r.ID)
	if err != nil {
		return err
	}
	cfg := r.Order
	cfg.Room = r.ID
	cfg.Self = self
	cfg.Key = r.Host.Key
	cfg.Seed = rand.Uint64()
	cfg.Predecessor, err = r.Host.PredecessorIn(ctx, r.ID)
	if err != nil {
		return err
	}
	r.original = ordering.Origin{}
	if cfg.Predecessor == (ordering.Origin{}) {
		if r.original, err = r.Host.Original(ctx); err != nil {
			return err
		}
	}
	cfg.Verify = r.Host.Signatures.VerifyRun
	c := core.New(cfg, saved)
	r.keys.Grants = nil
	r.keys.gone = ordering.Key{}
	r.keys.named = [3]int{}
	r.pending.at, r.pending.mode = ordering.Key{}, 0
	clear(r.pending.choices)
	r.pending.first = ""
	r.lines.phoneDecisions = phoneDecisions{}
	if err := r.restore(ctx, c); err != nil {
		return err
	}
	if err := r.lines.load(ctx); err != nil {
		return err
	}
	if err := r.strangers.loadRemoval(ctx); err != nil {
		return err
	}
	if err := r.strangers.loadRejection(ctx); err != nil {
		return err
	}
	if err := r.loadReorderedAt(ctx); err != nil {
		return err
	}
	if err := r.joining.loadRefusal(ctx, r.Host.Now()); err != nil {
		return err
	}
	if err := r.loadLocalState(ctx); err != nil {
		return err
	}
	now := r.Host.Now()
	if err := c.Resume(now); err != nil {
		return fmt.Errorf("node: resume the order of room %s: %w", r.ID, err)
	}
	c.Health(now, r.Host.DiskOK(), r.Host.Draining.Load())
	c.ShowRemoval(now, r.removal)
	c.Admitted(now, r.meta.Target)
	first := r.core == nil
	// A member may answer a recovery with a snapshot, whose installation replaces the core.
	if !first && r.self == self && r.core.Recovering() {
		_ = c.Recover(now) // the core refuses if the snapshot has made the recovery unnecessary
	}
	r.core, r.self = c, self
	r.settleName(ctx)
	if first {
		if err := r.delivered.load(ctx, r.Host.Store, r.ID); err != nil {
			return err
		}
		if err := r.holders.load(ctx, r.Host.Store, r.ID); err != nil {
			return err
		}
		if err := r.presence.load(ctx); err != nil {
			return err
		}
	}
	c.SetEarlierHolders(r.holders.by)
	clear(r.peers)
	r.outbox.Timed = nil
	r.keys.scheduleRekey(r.Host.Now())
	return nil
}

// restore replays the stored entries into the new core c.
func (r *Room) restore(ctx context.Context, c *core.Core) error {
	restored := func(e *ordering.Entry) {
		r.separation.Record(e)
		r.keys.take(e, c.Graph())
		r.pending.take(e, c.Graph())
		r.lines.takePhoneDecision(e, c.Graph())
	}
	var outlined uint64
	for o, err := range r.Host.Store.Outlines(ctx, r.ID) {
		if err == nil {
			err = c.RestoreOutline(o.Graph, restored)
		}
		if err != nil {
			return err
		}
		for _, final := range o.Recent {
			c.RestoreRecent(final)
		}
		outlined = o.UpTo
	}
	for stored, err := range r.Host.Store.Restore(ctx, r.ID, outlined) {
		if err != nil {
			return err
		}
		c.Restore(stored.Entry, stored.Run, stored.Beside)
		if stored.Recent.Index > 0 {
			c.RestoreRecent(stored.Recent)
		}
		restored(stored.Entry)
	}
	return nil
}

// SavedOrder loads a room's persisted ordering state, except for the recent part of the final list.
func SavedOrder(ctx context.Context, store *storage.Store, room ordering.RoomID) (s core.Saved, err error) {
	var errs [6]error
	s.Control, s.Mark, errs[0] = store.Control(ctx, room)
	s.Emitted, errs[1] = store.Emitted(ctx, room)
	s.Kept, errs[2] = store.Kept(ctx, room)
	s.Seal, errs[3] = store.Get(ctx, host.SettingSeal+room.String())
	s.Seen, errs[4] = store.Seen(ctx, room)
	s.Attestations, errs[5] = store.Get(ctx, host.SettingAttestations+room.String())
	return s, errors.Join(errs[:]...)
}

// loadLocalState loads the room's local state: settings, partition markers and who requested to join. It does
// nothing on a reload.
func (r *Room) loadLocalState(ctx context.Context) error {
	if r.core != nil {
		return nil
	}
	b, err := r.Host.Store.Get(ctx, host.SettingRoom+r.ID.String())
	if err != nil {
		return err
	}
	if b != nil {
		if err := json.Unmarshal(b, &r.settings); err != nil {
			r.Log.Warn("could not read the room's settings", "err", err)
		}
	}
	b, err = r.Host.Store.Get(ctx, host.SettingSeams+r.ID.String())
	if err != nil {
		return err
	}
	r.separation.Decode(b)
	if err := r.leaving.load(ctx); err != nil {
		return err
	}
	if err := r.views.loadSaidLeft(ctx); err != nil {
		return err
	}
	if err := r.joining.loadSpare(ctx); err != nil {
		return err
	}
	if err := r.joining.loadKept(ctx); err != nil {
		return err
	}
	return r.joining.loadAsker(ctx)
}

// persist writes the durable parts of ready in one commit, including the decrypted text of its runs. It
// returns the room keys that those runs grant to this device.
func (r *Room) persist(ready core.Ready) ([]ordering.RoomKey, error) {
	if !ready.Durable() {
		return nil, nil
	}
	w := &storage.Write{
		Room:    r.ID,
		Follows: ready.Follows,
		Finals:  ready.Final,
		Mark:    ready.Mark,
		Seen:    ready.Seen,
		Install: ready.Install,
	}
	if !ready.Control.Empty() {
		w.Control = &ready.Control
	}
	if ready.Seal != nil {
		w.Put = map[string][]byte{host.SettingSeal + r.ID.String(): ready.Seal}
	}
	if ready.Attestations != nil {
		if w.Put == nil {
			w.Put = map[string][]byte{}
		}
		w.Put[host.SettingAttestations+r.ID.String()] = ready.Attestations
	}
	r.fill(w, ready.Persist)
	if err := r.eraseOverlaps(w, ready.Persist); err != nil {
		return nil, err
	}
	// Ignore cancellation: we must know whether the commit succeeded, even during shutdown.
	ctx := context.WithoutCancel(r.ctx)
	if err := r.lines.commit(ctx, w); err != nil {
		return nil, err
	}
	if r.pending.mayRename(ready.Final) {
		r.settleName(ctx)
	}
	gctarget.Stored(len(w.Entries))
	if len(ready.Final) > manyFinals || ready.Install != nil && len(ready.Install.Order) > manyFinals {
		r.Host.Go(freeMemory)
	}
	r.outbox.timeFinals(ready.Final)
	if len(ready.Final) > 0 {
		r.presence.Schedule(r.Host.Now())
	}
	if r.Log.Enabled(r.ctx, slog.LevelDebug) {
		r.logWrite(w)
	}
	return w.Keys, nil
}

// A long history uses a lot of memory until it becomes final, and an idle process would keep that memory for
// minutes. So memory is returned to the OS after a large commit.
const (
	manyFinals = 10_000          // entries made final by one commit
	freeAfter  = 3 * time.Second // delay until those entries are unreferenced
)

func freeMemory(ctx context.Context) {
	select {
	case <-time.After(freeAfter):
		debug.FreeOSMemory()
	case <-ctx.Done():
	}
}

// loggedID is an entry's id in a log record. Formatting an id takes a hash, so it is put off until the record is written.
type loggedID ordering.EntryID

// LogValue implements slog.LogValuer.
func (id loggedID) LogValue() slog.Value { return slog.StringValue(ordering.EntryID(id).String()) }

func (r *Room) logWrite(w *storage.Write) {
	for _, e := range w.Entries {
		r.Log.Debug("journaled", "entry", e.Entry.ID().String(), "kind", int(e.Entry.Kind))
	}
	for _, f := range w.Finals {
		if f.Fate == linear.Lost {
			r.Log.Debug("lost to another branch", "entry", f.ID.String())
			continue
		}
		r.Log.Debug("final", "entry", f.ID.String(), "index", f.Index)
	}
}

// fill adds the accepted entries to w, with their decrypted text and the room keys that they grant. A key
// granted in this batch is used at once to decrypt the entries after it.
func (r *Room) fill(w *storage.Write, accepted []dag.Accepted) {
	var given roomkey.Ring
	count := 0
	for _, a := range accepted {
		count += len(a.Entries())
	}
	w.Entries, w.Authors = slices.Grow(w.Entries, count), slices.Grow(w.Authors, count)
	for _, a := range accepted {
		run := a.Run.Run()
		for i, e := range run.Entries[a.Skip:] {
			plain := a.Run.Plain[a.Skip+i]
			if plain == nil && e.Kind.Encrypted() {
				plain, _ = given.Read(e)
			}
			s := storage.Entry{
				Entry:  e,
				Line:   r.lines.Line(e, plain),
				Beside: a.Branch != ordering.Hash{},
				Quiet:  r.lines.quiet(e),
			}
			// A removed voter still gets the records of a leader epoch, but no key for their messages.
			s.UnreadOnceOpened = plain == nil && e.Kind.Encrypted() && r.isRemoved()
			arrivedDeleted := s.Line != nil && e.Kind.Said() && s.Line.Empty()
			s.Quiet = s.Quiet || arrivedDeleted || r.lines.writtenHere(e, s.Line, w.Authors)
			r.pending.take(e, r.core.Graph())
			r.noteContested(e)
			if author, ok := entrytext.AuthorOf(e, s.Line); ok {
				w.Authors = append(w.Authors, author)
			}
			if e == run.Last() {
				s.Run, s.Sig = len(run.Entries), run.Sig
			}
			w.Entries = append(w.Entries, s)
			if e.Kind != ordering.KindKey {
				continue
			}
			if g, err := ordering.DecodeKeyGrant(e.Body); err == nil {
				if k, ok := roomkey.AcceptGrant(g, r.Host.Key); ok {
					w.Keys = append(w.Keys, k)
					given.Add(k)
				}
			}
		}
	}
}

// afterPersist updates keys, typing indicators and other in-memory state after entries have been persisted.
func (r *Room) afterPersist(accepted []dag.Accepted, keys []ordering.RoomKey) {
	for _, k := range keys {
		r.lines.AddKey(k)
	}
	r.separation.observe(accepted, r.transfers.pulled)
	for _, a := range accepted {
		r.handleLateEdits(a.Entries())
		if r.orphans.isOwnFork(a.Run.Run().Origin()) {
			r.orphans.salvage()
		}
		for _, e := range a.Entries() {
			if (e.Kind.Said() || e.Kind == ordering.LineEdited) && e.Client != nil {
				r.presence.ClearTyping(e.Origin.Device, ordering.PersonKey(e.Client.Key))
			}
			r.answerLateLeave(e)
			r.keys.take(e, r.core.Graph())
			r.lines.takePhoneDecision(e, r.core.Graph())
			if e.Kind == ordering.KindAdmit {
				if m, err := ordering.DecodeAdmit(e.Body); err == nil && m.Device != r.Host.Device {
					title := cmp.Or(r.lines.joiners.of(r.core.Graph(), m.Device), m.Name)
					r.Host.Emit(chat.Event{
						Type:   chat.EventPeer,
						NodeID: m.Name,
						Title:  title,
						State:  string(chat.PeerJoined),
					})
				}
			}
		}
	}
	if len(accepted) > 0 {
		r.storedAt = time.Now()
		r.joining.StallAt = time.Time{}
		r.keys.scheduleRekey(r.Host.Now())
		r.lines.wantCurrent()
	}
	r.restateContested()
}

// committed notifies the rest of the node that the lines in w are persisted.
func (r *Room) committed(w *storage.Write) {
	r.OnCommit(r, w)
	r.noteDeletions(w)
}

func (r *Room) saveMeta() error {
	m := r.meta
	return r.Host.Store.Commit(context.WithoutCancel(r.ctx), &storage.Write{Room: r.ID, Meta: &m})
}

// markBroken marks the room as broken after a failed commit. The core holds entries that are not on disk, so
// it must not be used again. The room stays readable.
func (r *Room) markBroken(err error) {
	r.broken, r.probeAt = true, r.Host.Now().Add(ProbeEvery)
	r.Siblings.SetDisk(err)
	r.outbox.fail(r.Host.DiskError())
	r.Log.Error("the disk takes no writes", "err", err)
}

// retryDisk tests whether the disk is writable again and, if so, reloads the room from it. It reports whether it
// succeeded.
func (r *Room) retryDisk() bool {
	err := r.Host.Store.Put(r.ctx, "probe", make([]byte, probeBytes)) // larger than most commits
	if err == nil {
		err = r.Host.Store.Put(r.ctx, "probe", nil)
	}
	if err == nil {
		err = r.load(r.ctx)
	}
	if err != nil {
		r.probeAt = r.Host.Now().Add(ProbeEvery)
		return false
	}
	r.broken = false
	r.Siblings.SetDisk(nil)
	r.sharing.reconcile()
	r.Log.Info("the disk takes writes again")
	return true
}
