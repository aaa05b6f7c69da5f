package replica

import (
	"crypto/rand"
	"slices"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/timerclock"
	"tertulia/ordering"
	"tertulia/storage"
)

// The author of a disappearing message may still have it when a reader's copy has gone. That reader never sees an edit,
// and reports it as missed, so that the author is warned. The edit's body may even be erased by the time it arrives.

// handleLateEdits finds the edits among newly readable entries that this device cannot show. It queues a delivery
// report for those of other people.
func (r *Room) handleLateEdits(entries []*ordering.Entry) {
	if r.Host.Mailbox || !r.lines.timer().everSet {
		return
	}
	var missed []ordering.EntryID
	for _, e := range entries {
		edit, original := r.lateEditOf(e)
		if edit == nil {
			continue
		}
		isOwn := r.IsOwnDevice(edit.Origin.Device)
		r.dropOutdated(original.ID, isOwn)
		if !isOwn && r.hasMissed(edit, &original) {
			missed = append(missed, edit.ID())
		}
	}
	if !r.View().Inside() || r.core.LacksOwnEntries() {
		return
	}
	for some := range slices.Chunk(missed, entrytext.MaxReported) {
		r.outbox.Enqueue(r.ReportEntry(entrytext.Report{Missed: some}))
	}
}

// ReportEntry returns the line of a delivery report. The device key signs it, because a server node may have no person.
func (r *Room) ReportEntry(report entrytext.Report) *PendingEntry {
	p := ordering.Payload{Name: r.Host.NodeID, Text: report.Encode()}
	return r.StampedEntry(r.Host.Key, ordering.LinePortrait, clientid.Received.ID(rand.Text()), p)
}

// lateEditOf returns an edit that cannot be shown and its message, or nil. e is either an edit of a message that has
// disappeared, or the advance release of an edit that has arrived erased.
func (r *Room) lateEditOf(e *ordering.Entry) (edit *ordering.Entry, original storage.Row) {
	isRelease := e.Client != nil && clientid.Release.Marks(e.Kind, e.Client.ID)
	if !isRelease && e.Kind != ordering.LineEdited {
		return nil, original
	}
	p, err := r.keys.Ring.Read(e)
	switch {
	case err != nil:
	case isRelease:
		return r.erasedEditAfter(e, p.Text)
	case p.ReplyTo != nil:
		original, err = r.Host.Store.Find(r.ctx, r.ID, ordering.OriginTag(p.ReplyTo.Origin), p.ReplyTo.Seq)
		if err == nil && original.Disappeared {
			return e, original
		}
	}
	return nil, original
}

// erasedEditAfter returns the edit that follows an advance release, and the message with the given id. The edit is nil
// unless it is erased, and its author has not deleted the message.
func (r *Room) erasedEditAfter(release *ordering.Entry, message string) (edit *ordering.Entry, original storage.Row) {
	tag, seq, err := ordering.ParseEntryID(message)
	if err != nil {
		return nil, original
	}
	store := r.Host.Store
	edit, _, err = store.Entry(r.ctx, r.ID, ordering.EntryID{Origin: release.Origin, Seq: release.Seq + 1})
	if err != nil || edit.Kind != ordering.LineEdited || !edit.Erased {
		return nil, original
	}
	original, err = store.Find(r.ctx, r.ID, tag, seq)
	wasReadable := original.Line.Sender != ""
	if err != nil || !wasReadable || original.ClientKey != release.Client.Key {
		return nil, original
	}
	changes, err := store.Changes(r.ctx, r.ID, original.ID, original.ClientKey)
	isDeletion := func(c storage.Row) bool {
		return entrytext.KindOf(c.Kind, c.Deed) == chat.KindDeleted && !entrytext.ClaimsExpiry(&c)
	}
	if err != nil || slices.ContainsFunc(changes, isDeletion) {
		return nil, original
	}
	return edit, original
}

// hasMissed reports whether the local person was to read a message, and none of their devices can have shown its edit.
func (r *Room) hasMissed(edit *ordering.Entry, original *storage.Row) bool {
	if r.lines.predates(original.ID, original.WallMS) {
		return false
	}
	if edit.Erased { // this device may have shown the edit before it was restored from a backup
		first, _, err := r.Host.Store.Entry(r.ctx, r.ID, ordering.EntryID{Origin: r.self, Seq: 1})
		if err != nil || first.WallMS > edit.WallMS {
			return false
		}
	}
	holdsEdit := func(d ordering.DeviceKey) bool { return r.core.Holds(d, edit.ID()) }
	return !slices.ContainsFunc(r.View().LinkedDevices(r.People.Linked.Has), holdsEdit)
}

// dropOutdated makes a message whose edit cannot be shown disappear with the next pass of the eraser. Otherwise the device
// would show the replaced text for a whole period. Another person's message keeps its timer if it is shown already.
func (r *Room) dropOutdated(message ordering.EntryID, isOwn bool) {
	timer, found, err := r.Host.Store.ExpiryOf(r.ctx, r.ID, message)
	isShown := timer.Stage == storage.StageWaiting || timer.Stage == storage.StageRunning
	if found && (timer.Stage == storage.StageWithheld || isShown && isOwn) {
		timerclock.Start(&timer, 0)
		err = r.Host.Store.UpdateExpiries(r.ctx, r.ID, []storage.Expiry{timer})
	}
	if err != nil {
		r.Log.Warn("could not make an outdated message disappear", "err", err)
	}
}
