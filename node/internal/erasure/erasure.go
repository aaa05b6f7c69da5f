// Package erasure removes deleted and expired messages, their files, and dropped rooms from the disk. It does
// not decide who may delete.
//
// Each node hides a disappearing message by its own timer, and erases the ciphertext once all members have reported
// that they have the message. So no absence or wrong clock loses a message for others. The author signs the release,
// the permission to erase, together with the message, so the ciphertext can go while the author is away. This costs a
// second entry for each such message, and these messages bypass the journal.
package erasure

import (
	"cmp"
	"context"
	"errors"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/filecache"
	"tertulia/node/internal/history"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// forgetEvery is the interval between checks for messages older than chat.RoomSettings.KeepDays. That setting
// is local: other members keep their copies.

const forgetEvery = host.Day

// Eraser removes message texts, files and rooms from the disk.
type Eraser struct {
	host    *host.Host
	rooms   *registry.Registry
	history *history.History
	cache   *filecache.Cache

	wakeup wake.Signal // wakes Run

	// unreadReports holds the reports about phone users that are not written yet. ExpireNow and then RunExpiry use it.
	unreadReports map[ordering.RoomID][]entrytext.Report

	// OnRelease is called when a room has new storage.QueuedRelease values. Set it before RunExpiry.
	OnRelease func(*replica.Room)
	// HasServed reports whether a phone user has been sent the line with a final index. While it is nil, none has.
	HasServed func(room ordering.RoomID, phone ordering.PersonKey, index uint64) bool

	restored map[uint64]bool // see restoreUnread; by storage.Row.Arrival. Only Run uses the map
}

// New returns an Eraser. The caller must call Run.
func New(h *host.Host, rooms *registry.Registry, lines *history.History, cache *filecache.Cache) *Eraser {
	return &Eraser{
		host:          h,
		rooms:         rooms,
		history:       lines,
		restored:      make(map[uint64]bool),
		cache:         cache,
		wakeup:        wake.New(),
		unreadReports: make(map[ordering.RoomID][]entrytext.Report),
	}
}

// Run erases expired and deleted messages at startup, once a day, and after each call of
// [Eraser.Wake].
func (x *Eraser) Run(ctx context.Context, ready <-chan struct{}) error {
	select {
	case <-ready:
	case <-ctx.Done():
	}
	x.cache.Resume(ctx)
	forgotten := make(map[ordering.RoomID]uint64) // the index up to which nothing is left to erase
	for ctx.Err() == nil {
		for _, r := range x.rooms.All() {
			if !r.Running() {
				continue
			}
			r.AwaitFirstTurn(ctx)
			err := errors.Join(
				x.forgetIn(ctx, r, forgotten),
				x.EraseDeleted(ctx, r),
				x.eraseResults(ctx, r),
				x.eraseRepeats(ctx, r),
			)
			if err != nil && ctx.Err() == nil {
				r.Log.Warn("could not erase old texts", "err", err)
			}
		}
		if err := x.host.Store.FinishForgetting(ctx); err != nil && ctx.Err() == nil {
			x.host.Log.Warn("could not remove the traces of erased texts", "err", err)
		}
		select {
		case <-x.wakeup:
		case <-time.After(forgetEvery):
		case <-ctx.Done():
		}
	}
	return nil
}

// Wake signals Run to check for texts to erase. It never blocks.
func (x *Eraser) Wake() { x.wakeup.Wake() }

// forgetIn erases the old texts of one room, a page at a time.
func (x *Eraser) forgetIn(ctx context.Context, r *replica.Room, forgotten map[ordering.RoomID]uint64) error {
	keep, err := r.KeepDays(ctx)
	if err != nil || keep == 0 {
		return err
	}
	from := forgotten[r.ID]
	if from > r.View().Order.FinalIndex {
		from = 0 // the room's final list was reset
	}
	erased := false
	for more := true; more && err == nil; {
		var rows []storage.Row
		rows, err = x.host.Store.Finals(ctx, r.ID, from, chat.MaxPage) // includes edits
		if err != nil {
			break
		}
		old := oldRows(rows, x.host.Now(), time.Duration(keep)*host.Day)
		more = len(old) == chat.MaxPage
		var texts []storage.Row
		for _, row := range old {
			from = row.Final.Index
			isErasable := row.Kind.Said() || row.Kind == ordering.LineEdited || row.Kind == ordering.LineMove
			hasContent := row.Line.Text != "" || row.Line.File != nil
			if isErasable && hasContent {
				texts = append(texts, row)
			}
		}
		if len(texts) > 0 {
			err = x.Forget(ctx, texts)
			erased = true
		}
	}
	if err == nil {
		forgotten[r.ID] = from
	}
	if erased {
		return errors.Join(err, r.LinesChanged(ctx))
	}
	return err
}

// eraseRepeats erases the duplicates of erased messages. Duplicates arise when a message is submitted to
// several nodes (L7).
func (x *Eraser) eraseRepeats(ctx context.Context, r *replica.Room) error {
	repeats, err := x.host.Store.RepeatsOfErased(ctx, r.ID, chat.MaxPage)
	return errors.Join(err, x.Forget(ctx, repeats))
}

// Forget erases the texts of lines, and the files that came with them.
func (x *Eraser) Forget(ctx context.Context, lines []storage.Row) error {
	if len(lines) == 0 {
		return nil
	}
	texts := make([]uint64, len(lines))
	var sent []files.ID
	for i := range lines {
		texts[i] = lines[i].Arrival
		if f := lines[i].Line.File; f != nil {
			sent = append(sent, files.ID(f.ID))
		}
	}
	if err := x.host.Store.Forget(ctx, texts); err != nil {
		return err
	}
	return x.cache.Drop(ctx, sent)
}

// oldRows returns the leading final rows that are older than keep. A timestamp more than a day in the future
// is implausible, so its row counts as old.
func oldRows(rows []storage.Row, now time.Time, keep time.Duration) []storage.Row {
	for i, row := range rows {
		written := entrytext.WrittenAt(row.WallMS)
		if row.Final.Index == 0 || written.After(now.Add(-keep)) && written.Before(now.Add(host.Day)) {
			return rows[:i]
		}
	}
	return rows
}

// Erase deletes all stored data of a room in storage.StateDropped. After an interruption, calling it again
// resumes the work.
func (x *Eraser) Erase(ctx context.Context, id ordering.RoomID) error {
	var sent []files.ID
	for row, err := range x.host.Store.AllFiles(ctx, id) {
		if err != nil {
			return err
		}
		sent = append(sent, files.ID(row.Line.File.ID))
	}
	kept, err := x.host.Store.KeptFiles(ctx, id)
	if err != nil {
		return err
	}
	for _, f := range kept {
		sent = append(sent, files.ID(f.ID))
	}
	asides, err := x.host.Store.Asides(ctx, id)
	for _, a := range asides {
		err = errors.Join(err, x.host.Store.Drop(ctx, a.ID))
	}
	if err != nil {
		return err
	}
	return cmp.Or(x.host.Store.Drop(ctx, id), x.cache.Drop(ctx, sent), x.host.Store.Shrink(ctx))
}
