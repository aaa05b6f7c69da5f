package mailing

import (
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/mailbox"
	"tertulia/ordering"
	"tertulia/storage"
)

// releaseCursor marks the deletion up to which a mailbox has received all releases, the signed permissions to
// erase message bodies.
type releaseCursor struct {
	Since   int64  // identifies the mailbox's copy; see mailbox.Offered
	Arrival uint64 // arrival number of the deletion; see storage.Row
}

// sendReleases sends the releases of the deletions after the saved cursor, and reports whether the mailbox
// lacked any of the entries to erase.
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
	// Set this first, so that a deletion that becomes final meanwhile is not missed.
	t.unfinal.Store(true)
	start, open := cursor.Arrival, false
	for after, more := start, true; more && err == nil; {
		var page []storage.Row
		page, err = t.host.Store.AllDeletions(ctx, t.room.ID, after, chat.MaxPage)
		more = len(page) == chat.MaxPage
		for ; len(page) > 0 && err == nil; page = page[1:] {
			var lacks bool
			after = page[0].Arrival
			lacks, err = t.release(ctx, &page[0])
			early = early || lacks
			if open = open || !t.released[after]; !open {
				cursor.Arrival = after
				delete(t.released, after)
			}
		}
	}
	t.unfinal.Store(open)
	if cursor.Arrival == start {
		return early, err
	}
	b, _ = json.Marshal(cursor) // encoding two integers cannot fail
	return early, cmp.Or(err, t.host.Store.Put(ctx, key, b))
}

// release sends the releases of one deletion if they are due, and reports whether the mailbox lacked an
// entry. An author's deletion is sent immediately, an administrator's once it is final. A mailbox with a seat
// gets an author's deletion again when it is final, because the control log may have redelivered the bodies.
func (t *route) release(ctx context.Context, deletion *storage.Row) (early bool, err error) {
	final := deletion.Index > 0
	forGood, sent := t.released[deletion.Arrival]
	if forGood || !final && (sent || deletion.Kind != ordering.LineDeleted) {
		return false, nil
	}
	erased, err := t.eraser.Released(ctx, t.room, deletion)
	if err != nil {
		return false, err
	}
	var releases []mailbox.Release
	for _, e := range erased {
		releases = append(releases, mailbox.Release{Entry: mailbox.EntryID(e.ID()), Signature: e.Bytes()[len(e.Head()):]})
	}
	for some := range slices.Chunk(releases, mailbox.MaxOffers) {
		all, err := mailbox.Erase.Ask(ctx, t.host.Net, t.mailbox, t.room.ID, some)
		if err != nil {
			return false, err
		}
		early = early || !all
	}
	if !early {
		t.released[deletion.Arrival] = final || !t.room.View().Guests[t.mailbox]
	}
	return early, nil
}
