package erasure

import (
	"context"
	"time"

	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/timerclock"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// This file decides about withheld messages: those that are older than this device's admission, were fetched again
// after a restore, or arrived erased. The delivery reports that show whether they have expired arrive after them.

const (
	withholdFor     = 2 * time.Second // time for those reports, and for the peers' dates, to arrive
	withholdLongest = 5 * time.Minute // limit, in case a peer never sends the entries of ours that it claims to have
)

// judgeWithheld shows each withheld message or makes it disappear, once the device has caught up.
func (t *roomTimers) judgeWithheld(ctx context.Context) error {
	records, err := t.store.ExpiriesAt(ctx, t.room.ID, storage.StageWithheld)
	if len(records) == 0 {
		return err
	}
	if t.withheldSince.IsZero() {
		t.withheldSince = time.Now()
	}
	behind, err := replica.Inspect(ctx, t.room, (*core.Core).LacksOwnEntries)
	if err != nil {
		return err
	}
	if waited := time.Since(t.withheldSince); waited < withholdFor || behind && waited < withholdLongest {
		t.wakeIn(withholdFor / 2)
		return nil
	}
	t.withheldSince = time.Time{}
	records, err = t.store.ExpiriesAt(ctx, t.room.ID, storage.StageWithheld) // the last reports may have just arrived
	if err != nil {
		return err
	}
	return t.inPages(ctx, records, t.judgePage)
}

// verdict is the decision about a withheld message.
type verdict string

const (
	showAsNew  verdict = "new"     // show it, as unread unless the person has read it
	showAsRead verdict = "history" // show it as read
	expired    verdict = "expired"
	undecided  verdict = "undecided" // it stays withheld until a peer confirms the date
	missed     verdict = "missed"    // it was erased before the local person got it
)

func (t *roomTimers) judgePage(ctx context.Context, messages []*message) error {
	var shown []*message
	var lines, gone, lost []ordering.EntryID
	fresh := make(map[ordering.EntryID]bool)
	for _, m := range messages {
		if m.Review == storage.ReviewNow { // it arrived during this pass
			continue
		}
		v, err := t.judge(ctx, m)
		if err != nil {
			return err
		}
		t.room.Log.Debug("judged a withheld message", "entry", m.ID.String(), "verdict", v)
		switch v {
		case undecided:
		case missed:
			lost = append(lost, m.ID)
			gone = append(gone, m.ID)
		case expired:
			gone = append(gone, m.ID)
		case showAsNew, showAsRead:
			fresh[m.ID] = v == showAsNew
			shown = append(shown, m)
			lines = append(lines, m.ID)
			for _, c := range m.changes {
				lines = append(lines, c.ID)
			}
		}
	}
	if err := t.room.Reveal(ctx, lines, fresh); err != nil {
		return err
	}
	if err := t.save(ctx, shown); err != nil {
		return err
	}
	if err := t.reportMissed(ctx, lost); err != nil {
		return err
	}
	return t.vanish(ctx, gone)
}

// judge decides about a withheld message, and moves the record of one that is shown to its next stage.
func (t *roomTimers) judge(ctx context.Context, m *message) (verdict, error) {
	held, err := t.holdersOf(ctx, m.ID.Origin)
	if err != nil {
		return expired, err
	}
	isOwn := t.room.IsOwnDevice(m.ID.Origin.Device)
	personHasIt := isOwn || held.any(m.ID, t.room.IsOwnDevice)
	predates, err := t.room.Predates(ctx, &m.row) // the admission may have arrived after the message
	// A direct conversation is addressed to the asked person even before their first device is admitted. If several of
	// their devices get the message together, only the earliest shows it. Otherwise each would leave it to the others.
	isAsked := t.view.Private() && !isOwn && !held.any(m.ID, t.isEarlierOwnDevice)
	isNewcomer := m.Predates && predates && !isAsked
	m.Predates = isNewcomer
	isNew := !isNewcomer && !m.Reported
	deleted, _ := m.deletions()
	erased := m.row.Line.Readable && m.row.Line.Sender == "" && !deleted
	switch {
	case err != nil, m.row.Disappeared, m.row.Arrival == 0:
		return expired, err
	case erased && isNew && !personHasIt:
		return missed, nil
	case erased:
		return expired, nil
	case m.Seconds == 0:
		m.Stage = storage.StageDone
	case isNew:
		m.Stage = storage.StageWaiting
		m.SinceMS = t.now.Time
	default:
		if isNewcomer { // the date may have been corrected since the message arrived
			writtenMS := t.now.TimeOf(entrytext.WrittenAt(m.row.WallMS))
			if t.now.IsFuture(writtenMS) {
				return expired, nil // its age is unknown: the only report may come from a member who was long away
			}
			m.SinceMS = min(m.SinceMS, writtenMS)
		}
		timerclock.Start(&m.Expiry, m.SinceMS)
		if t.now.IsFuture(m.SinceMS) || m.DueMS <= t.now.Time {
			return expired, nil
		}
		if isNewcomer && !t.now.Confirmed {
			t.wakeIn(time.Duration(m.DueMS-t.now.Time) * time.Millisecond)
			return undecided, nil
		}
	}
	if !isNewcomer && !deleted {
		return showAsNew, nil
	}
	return showAsRead, nil
}

// isEarlierOwnDevice reports whether a device belongs to the local person, and was admitted before this one.
func (t *roomTimers) isEarlierOwnDevice(d ordering.DeviceKey) bool {
	for _, m := range t.view.Members {
		switch m.Device {
		case t.view.Origin.Device:
			return false
		case d:
			return t.room.IsOwnDevice(d)
		}
	}
	return false
}
