package mailing

import (
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/mailbox"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// releaseCursor marks the deletion up to which a mailbox has received all releases, the signed permissions to
// erase message bodies.
type releaseCursor struct {
	Since   int64  // identifies the mailbox's copy; see mailbox.Offered
	Arrival uint64 // arrival number of the deletion; see storage.Row
	Queued  uint64 // number of the last release of a disappearing message; see storage.QueuedRelease
}

// sendReleases sends the releases after the saved cursor, and reports whether the mailbox lacked any of the entries to
// erase.
func (t *route) sendReleases(ctx context.Context) (early bool, err error) {
	key := host.SettingReleased + t.room.ID.String() + "/" + hex.EncodeToString(t.mailbox[:])
	b, err := t.host.Store.Get(ctx, key)
	if err != nil {
		return false, err
	}
	var cursor releaseCursor
	if json.Unmarshal(b, &cursor) != nil || cursor.Since != t.since {
		cursor = releaseCursor{Since: t.since}
	}
	start := cursor
	lacksDeleted, deletedErr := t.releaseDeleted(ctx, &cursor)
	lacksExpired, expiredErr := t.releaseExpired(ctx, &cursor)
	if cursor != start {
		b, _ = json.Marshal(cursor) // encoding integers cannot fail
		err = t.host.Store.Put(ctx, key, b)
	}
	return lacksDeleted || lacksExpired, cmp.Or(deletedErr, expiredErr, err)
}

// releaseDeleted sends the releases of the deletions after the cursor. It advances the cursor up to the first deletion
// that must be sent again.
func (t *route) releaseDeleted(ctx context.Context, cursor *releaseCursor) (early bool, err error) {
	// Set this first, so that a deletion that becomes final meanwhile is not missed.
	t.unfinal.Store(true)
	open := false
	for after, more := cursor.Arrival, true; more; {
		page, err := t.host.Store.AllDeletions(ctx, t.room.ID, after, chat.MaxPage)
		if err != nil {
			return false, err
		}
		for i := range page {
			lacks, err := t.release(ctx, &page[i])
			if err != nil {
				return false, err
			}
			after = page[i].Arrival
			early = early || lacks
			open = open || !t.released[after]
			if !open {
				cursor.Arrival = after
				delete(t.released, after)
			}
		}
		more = len(page) == chat.MaxPage
	}
	t.unfinal.Store(open)
	return early, nil
}

// releaseExpired sends the queued releases of disappearing messages after the cursor, and advances the cursor.
func (t *route) releaseExpired(ctx context.Context, cursor *releaseCursor) (early bool, err error) {
	for {
		page, err := t.host.Store.QueuedReleases(ctx, t.room.ID, cursor.Queued, mailbox.MaxOffers)
		if len(page) == 0 {
			return false, err
		}
		var erased []*ordering.Entry
		for _, queued := range page {
			e, _, err := t.host.Store.Entry(ctx, t.room.ID, queued.ID)
			switch {
			case errors.Is(err, storage.ErrNotFound): // it was lost in a rollback
			case err != nil:
				return false, err
			case e.HasRelease():
				erased = append(erased, e)
			}
		}
		if early, err := t.erase(ctx, erased); early || err != nil {
			return early, err
		}
		cursor.Queued = page[len(page)-1].Number
	}
}

// release sends the releases of one deletion if they are due, and reports whether the mailbox lacked an
// entry. An author's deletion is sent immediately, an administrator's once it is final. A mailbox with a seat
// gets an author's deletion again when it is final, because the control log may have redelivered the bodies.
func (t *route) release(ctx context.Context, deletion *storage.Row) (early bool, err error) {
	final := deletion.Index > 0
	forGood, sent := t.released[deletion.Arrival]
	isDue := final || (!sent && deletion.Kind == ordering.LineDeleted)
	if forGood || !isDue {
		return false, nil
	}
	if !final && t.awaitsOwn(ctx, deletion) {
		return true, nil
	}
	erased, err := t.eraser.Released(ctx, t.room, deletion)
	if err != nil {
		return false, err
	}
	early, err = t.erase(ctx, erased)
	if !early && err == nil {
		t.released[deletion.Arrival] = final || !t.room.View().Guests[t.mailbox]
	}
	return early, err
}

// awaitsOwn reports whether this device wrote a deletion that the mailbox lacks and has space for. The deletion must
// arrive before its releases. Otherwise members could get the erased message, and never learn why it has no text.
func (t *route) awaitsOwn(ctx context.Context, deletion *storage.Row) bool {
	isFull := t.room.View().Space[t.mailbox].Full == chat.FullForAll
	if deletion.ID.Origin.Device != t.host.Device || isFull {
		return false
	}
	holds, _ := replica.Inspect(ctx, t.room, func(c *core.Core) bool { return c.Holds(t.mailbox, deletion.ID) })
	return !holds
}

// erase sends the releases of erased entries, and reports whether the mailbox lacked any of the entries.
func (t *route) erase(ctx context.Context, erased []*ordering.Entry) (early bool, err error) {
	var releases []mailbox.Release
	for _, e := range erased {
		releases = append(releases, mailbox.Release{
			Entry:     mailbox.EntryID(e.ID()),
			Signature: e.Bytes()[len(e.Head()):],
		})
	}
	for some := range slices.Chunk(releases, mailbox.MaxOffers) {
		all, err := mailbox.Erase.Ask(ctx, t.host.Net, t.mailbox, t.room.ID, some)
		if err != nil {
			return false, err
		}
		early = early || !all
	}
	return early, nil
}
