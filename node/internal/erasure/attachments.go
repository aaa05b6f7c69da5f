package erasure

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/timerclock"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// A message can arrive without its file, because the file is fetched separately. Its timer therefore waits for the
// file too.

// offerTime is how long a reader must be connected without fetching a file, for its author to conclude that the reader
// downloads it only on request.
const offerTime = 30 * time.Second

// awaitsFile reports whether a message's file has yet to reach this device, or to leave it if it was sent here.
func (t *roomTimers) awaitsFile(ctx context.Context, row *storage.Row) (bool, error) {
	author, file := row.ID.Origin.Device, row.Line.File
	switch {
	case file == nil || !t.view.Inside():
		return false, nil
	case !t.room.IsOwnDevice(author) && t.view.Room.Waiting.Reason == chat.WaitRequest:
		return !t.x.cache.Store.Has(files.ID(file.ID)), nil // downloads begin when the request is accepted
	case !t.room.IsOwnDevice(author):
		return !t.x.cache.IsWithinReach(ctx, t.room, author, file), nil
	case author != t.x.host.Device:
		return false, nil
	}
	delivery, tracked := t.x.cache.Deliveries.Of(ctx, t.room, row)
	if !tracked || slices.ContainsFunc(delivery.Holders, t.isOtherPerson) { // a mailbox counts too
		return false, nil
	}
	readers, err := t.readersOf(ctx, row.ID)
	return len(readers) > 0 && !t.wasOffered(row.ID, readers), err
}

// wasOffered reports whether one of the readers of a message has been connected for offerTime.
func (t *roomTimers) wasOffered(id ordering.EntryID, readers []ordering.DeviceKey) bool {
	isConnected := func(d ordering.DeviceKey) bool { return slices.Contains(t.view.Connected, d) }
	if !slices.ContainsFunc(readers, isConnected) || t.view.Room.Waiting.Reason == chat.WaitConsent {
		return false
	}
	since, isOffered := t.offeredBefore[id]
	if !isOffered {
		since = time.Now()
	}
	t.offered[id] = since
	left := offerTime - time.Since(since)
	if left > 0 {
		t.wakeIn(left + time.Millisecond)
	}
	return left <= 0
}

// recordAwaitsFile reports whether the timer of a message has not started because its file is still undelivered.
func (t *roomTimers) recordAwaitsFile(ctx context.Context, record *storage.Expiry) (bool, error) {
	if record.Stage != storage.StageWaiting {
		return false, nil
	}
	row, err := t.find(ctx, record.ID)
	if err != nil {
		return false, err
	}
	return t.awaitsFile(ctx, &row)
}

// awaitedHere returns other people's messages whose timers wait for their files on this device.
func (t *roomTimers) awaitedHere(ctx context.Context) (ids []ordering.EntryID, err error) {
	records, err := t.store.ExpiriesAt(ctx, t.room.ID, storage.StageWaiting)
	if err != nil {
		return nil, err
	}
	for _, record := range records {
		if !t.isOtherPerson(record.ID.Origin.Device) || len(ids) == entrytext.MaxReported {
			continue
		}
		lacksFile, err := t.recordAwaitsFile(ctx, &record)
		if err != nil {
			return nil, err
		}
		if lacksFile {
			ids = append(ids, record.ID)
		}
	}
	return ids, nil
}

// reportAwaited writes a delivery report if this device has begun to wait for a file whose author is offline. The author
// would otherwise learn only that the message has arrived, and would erase the file.
func (t *roomTimers) reportAwaited(ctx context.Context) error {
	ids, err := t.awaitedHere(ctx)
	if len(ids) == 0 || t.view.Room.Waiting.Reason == chat.WaitRequest {
		return err
	}
	reported, err := t.room.AwaitedFiles(ctx)
	isNews := func(id ordering.EntryID) bool {
		return !slices.Contains(reported[t.x.host.Device], id) && !slices.Contains(t.view.Connected, id.Origin.Device)
	}
	if err != nil || !slices.ContainsFunc(ids, isNews) {
		return err
	}
	return t.writeReport(ctx, entrytext.Report{})
}

// awaitedElsewhere returns the messages whose files another member waits for.
func (t *roomTimers) awaitedElsewhere(ctx context.Context) (ids []ordering.EntryID, err error) {
	reported, err := t.room.AwaitedFiles(ctx)
	for d, list := range reported {
		if d != t.x.host.Device {
			ids = append(ids, list...)
		}
	}
	return ids, err
}

// giveUpFile makes sure that the author is warned about a file that was never delivered.
func (t *roomTimers) giveUpFile(ctx context.Context, id ordering.EntryID) error {
	if id.Origin.Device != t.x.host.Device {
		return t.reportMissed(ctx, []ordering.EntryID{id})
	}
	readers, err := t.readersOf(ctx, id)
	if err != nil {
		return err
	}
	failed := make([]storage.Undelivered, len(readers))
	for i, reader := range readers {
		failed[i] = storage.Undelivered{Message: id, Device: reader, NotedMS: t.now.Time}
	}
	defer t.x.host.Notify(chat.Changes{Node: true})
	return t.store.NoteUndelivered(ctx, t.room.ID, failed)
}

// extendForDownload restarts the timer of a message whose file is arriving, or arrived less than a period ago. It
// reports whether it did. A message from before the device's admission counts from when it was written, whatever its file does.
func (t *roomTimers) extendForDownload(m *message) bool {
	if m.row.Line.File == nil || m.Predates {
		return false
	}
	period := time.Duration(m.Seconds) * time.Second
	ago, isHeld := t.x.cache.HoldsTimer(files.ID(m.row.Line.File.ID), period)
	if !isHeld {
		return false
	}
	timerclock.Start(&m.Expiry, t.now.Time-ago.Milliseconds())
	return true
}

// missesFile reports whether the user has asked for the file of another person's message, and has not got it.
func (t *roomTimers) missesFile(m *message) bool {
	file := m.row.Line.File
	return file != nil && t.isOtherPerson(m.ID.Origin.Device) && t.x.cache.IsPending(files.ID(file.ID))
}

// servedGrace is how much longer a file is kept when a member is found to be downloading it.
const servedGrace = 30 * time.Second

// postponeServed returns the messages whose ciphertext can go. It keeps the others a little longer, because a member is
// downloading their files.
func (t *roomTimers) postponeServed(ctx context.Context, messages []*message) ([]*message, error) {
	kept, err := t.store.KeptFiles(ctx, t.room.ID)
	if err != nil {
		return nil, err
	}
	isServed := make(map[ordering.EntryID]bool)
	for _, f := range kept {
		isServed[f.Message] = t.x.cache.IsBeingServed(files.ID(f.ID))
	}
	var due, postponed []*message
	for _, m := range messages {
		isDeleted, _ := m.deletions()
		if isServed[m.ID] && !isDeleted {
			m.Drop = t.now.After(servedGrace)
			postponed = append(postponed, m)
		} else {
			due = append(due, m)
		}
	}
	return due, t.save(ctx, postponed)
}
