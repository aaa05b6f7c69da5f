package erasure

import (
	"context"
	"slices"

	"tertulia/internal/clientid"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// This file erases the ciphertext and the encrypted files of expired messages, once no member needs them. That affects
// other members, so it never relies on this computer's date alone.

// dateDeadlines adds a date to the deadlines that were set while no peer had confirmed the date.
func (t *roomTimers) dateDeadlines(ctx context.Context) error {
	if !t.now.Confirmed {
		return nil
	}
	records, err := t.store.UndatedExpiries(ctx, t.room.ID)
	if err != nil {
		return err
	}
	for i := range records {
		records[i].Drop = t.now.After(t.now.Until(records[i].Drop))
	}
	return t.store.UpdateExpiries(ctx, t.room.ID, records)
}

// scheduleDrops schedules a pass for the next deadline.
func (t *roomTimers) scheduleDrops(ctx context.Context) error {
	for _, stage := range []storage.Stage{storage.StageWaiting, storage.StageKept} {
		next, err := t.store.NextDrop(ctx, t.room.ID, stage)
		if err != nil {
			return err
		}
		if next != (storage.Deadline{}) && !t.failed { // after a failure, a retry is scheduled
			t.wakeIn(t.now.Until(next))
		}
	}
	return nil
}

// dropOverdue erases the ciphertext that all members have had for a period, or that has reached the delivery limit.
func (t *roomTimers) dropOverdue(ctx context.Context) error {
	records, err := t.store.OverdueExpiries(ctx, t.room.ID, storage.StageKept, t.now.Reached())
	if err != nil {
		return err
	}
	if t.view.Inside() && slices.ContainsFunc(records, func(x storage.Expiry) bool { return !x.Reported }) {
		return t.report(ctx) // the others still wait for it; the next pass continues here
	}
	return t.inPages(ctx, records, func(ctx context.Context, messages []*message) error {
		messages, err := t.postponeServed(ctx, messages)
		if err != nil {
			return err
		}
		if err := t.noteUndelivered(ctx, messages); err != nil {
			return err
		}
		if err := t.declareExpired(ctx, messages); err != nil {
			return err
		}
		return t.dropCiphertext(ctx, messages)
	})
}

// dropCiphertext erases the bodies of messages and their edits, here and at the mailboxes, and deletes their files. The
// control log may store a tentative entry again, so its record stays until the entry is final.
func (t *roomTimers) dropCiphertext(ctx context.Context, messages []*message) error {
	if len(messages) == 0 {
		return nil
	}
	periods, err := t.periodsOf(ctx, messages)
	if err != nil {
		return err
	}
	released := make(ordering.Released)
	ids := make(map[ordering.EntryID]bool)
	for i, m := range messages {
		if err := t.collectReleases(ctx, m, periods[i] > 0, released); err != nil {
			return err
		}
		t.room.Log.Debug("erasing the ciphertext", "entry", m.ID.String(), "delivered", m.Delivered)
		ids[m.ID] = true
		m.Stage = storage.StageReleased
		m.Review = storage.ReviewWhenFinal
		if m.isFinal() {
			m.Stage = storage.StageDone
		}
	}
	if err := t.eraseBodies(ctx, released); err != nil {
		return err
	}
	kept, err := t.store.KeptFiles(ctx, t.room.ID)
	if err != nil {
		return err
	}
	var unneeded []files.ID
	for _, f := range kept {
		if ids[f.Message] {
			unneeded = append(unneeded, files.ID(f.ID))
		}
	}
	if err := t.save(ctx, messages); err != nil {
		return err
	}
	return t.x.cache.Drop(ctx, unneeded) // after a crash, the next startup deletes them
}

func (t *roomTimers) eraseBodies(ctx context.Context, released ordering.Released) error {
	if len(released) == 0 {
		return nil
	}
	if err := t.room.EraseBodies(ctx, released); err != nil {
		return err
	}
	t.x.Wake() // to remove the traces from the write-ahead log
	if len(t.view.Mailboxes) == 0 {
		return nil
	}
	defer t.x.OnRelease(t.room)
	return t.store.QueueReleases(ctx, t.room.ID, released)
}

// collectReleases adds the erased forms of m and its edits to into, as far as there are releases for them. Advance
// releases apply only if the message is still timed: a late decision may have made it a lasting one for the others.
func (t *roomTimers) collectReleases(ctx context.Context, m *message, timed bool, into ordering.Released) error {
	for _, row := range append([]storage.Row{m.row}, m.changes...) {
		isRevision := row.Kind.Said() || row.Kind == ordering.LineEdited
		var err error
		switch {
		case isRevision && timed:
			err = t.collectAdvanceRelease(ctx, &row, into)
		case m.isDeletedBy(&row) && row.Index > 0:
			err = t.x.collectReleased(ctx, t.room, &row, &m.row, into)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// collectAdvanceRelease adds the erased forms of a message or edit, and of its duplicates, to into.
func (t *roomTimers) collectAdvanceRelease(ctx context.Context, row *storage.Row, into ordering.Released) error {
	releases, err := t.advanceReleases(ctx, row)
	if len(releases) == 0 {
		return err
	}
	copies, err := t.store.Copies(ctx, row.Arrival)
	for _, e := range copies {
		if erased := e.Release(releases[0]); erased.ReleasedBy(row.ClientKey) {
			into[e.Hash()] = erased
		}
	}
	return err
}

// advanceReleases returns the unverified releases that the author signed when writing a message or edit.
func (t *roomTimers) advanceReleases(ctx context.Context, row *storage.Row) ([]ordering.Release, error) {
	line, found, err := t.store.Client(ctx, t.room.ID, row.ClientKey, entrytext.ReleaseID(row.ClientHash))
	if !found {
		return nil, err
	}
	e, _, err := t.store.Entry(ctx, t.room.ID, line.ID)
	if err != nil {
		return nil, err
	}
	releases, _ := releasesIn(t.room, e)
	return releases, nil
}

// declareExpired writes deletions for the messages of local people. Members with an earlier version erase a message
// only by such a deletion.
func (t *roomTimers) declareExpired(ctx context.Context, messages []*message) error {
	var deletions []*replica.PendingEntry
	for _, m := range messages {
		deleted, declared := m.deletions()
		hasDeletion := deleted || declared
		isTimed := m.Seconds > 0
		wasReadable := !m.row.Hidden && m.row.Line.Sender != ""
		needsDeletion := isTimed && wasReadable && !hasDeletion
		if !needsDeletion || !t.view.Inside() {
			continue
		}
		deletion, err := t.deletionOf(ctx, &m.row)
		if err != nil {
			return err
		}
		if deletion != nil {
			deletions = append(deletions, deletion)
		}
	}
	for some := range slices.Chunk(deletions, replica.PaceBatch) {
		if err := t.room.WriteAndWait(ctx, some...); err != nil {
			return err
		}
	}
	return nil
}

// deletionOf returns the deletion of an expired message, or nil if this node cannot write as its author.
func (t *roomTimers) deletionOf(ctx context.Context, m *storage.Row) (*replica.PendingEntry, error) {
	// Every line states its author's name, so the name in the message would undo a later change of name.
	author, known := t.view.AuthorAt(t.x.host.Device, m.ClientKey)
	if !known {
		return nil, nil
	}
	key, err := t.room.AuthorKey(ctx, m.ClientKey)
	if key == nil {
		return nil, err
	}
	id := clientid.Expired.ID(m.ID.String())
	_, used, err := t.store.Client(ctx, t.room.ID, m.ClientKey, id)
	if used || err != nil { // the room would refuse a used id
		return nil, err
	}
	releases, err := t.x.history.Releases(ctx, t.room, m, key, ordering.MaxReleases)
	p := ordering.Payload{Name: author.Name, ReplyTo: &m.ID, Releases: releases}
	return t.room.StampedEntry(key, ordering.LineDeleted, id, p), err
}
