package erasure

import (
	"context"
	"slices"

	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
	"tertulia/storage"
)

// A phone has no copy of its own, so its user misses a message that disappears from the serving computer in the
// meantime. That computer reports it, so that the author is warned.

// noteUnread queues reports about the phone users of this device who have not read messages that are about to
// disappear. Their later read receipts could not tell, because a receipt covers all earlier positions.
func (t *roomTimers) noteUnread(ctx context.Context, messages []*message) error {
	v := t.room.View()
	unread := make(map[ordering.PersonKey][]ordering.EntryID)
	for _, m := range messages {
		if deleted, _ := m.deletions(); deleted || m.isCard() || !m.row.Line.Readable {
			continue
		}
		phones, err := t.x.history.PhonesBehind(ctx, t.room, &m.row)
		if err != nil {
			return err
		}
		for _, phone := range phones {
			if phone.At(t.x.host.Device) {
				unread[phone.Person] = append(unread[phone.Person], m.ID)
			}
		}
		edit, err := t.store.Latest(ctx, t.room.ID, m.edits())
		if err != nil {
			return err
		}
		if edit == nil {
			continue
		}
		behindEdit, err := t.x.history.PhonesBehind(ctx, t.room, edit)
		if err != nil {
			return err
		}
		for _, phone := range behindEdit {
			// An edit has no read receipt of its own, so it is enough that the page has got it.
			wasServed := t.x.HasServed != nil && t.x.HasServed(t.room.ID, phone.Person, edit.Index)
			if phone.At(t.x.host.Device) && !wasServed && !slices.Contains(unread[phone.Person], m.ID) {
				unread[phone.Person] = append(unread[phone.Person], edit.ID)
			}
		}
	}
	reports := t.x.unreadReports[t.room.ID]
	for _, phone := range v.Phones.List {
		for ids := range slices.Chunk(unread[phone.Person], entrytext.MaxReported) {
			reports = withUnread(reports, phone.Person, ids)
		}
	}
	if len(reports) > 0 {
		t.x.unreadReports[t.room.ID] = reports
	}
	return nil
}

// edits returns the valid edits of m.
func (m *message) edits() []storage.Row {
	return slices.DeleteFunc(slices.Clone(m.changes), func(c storage.Row) bool {
		return c.Kind != ordering.LineEdited || !entrytext.Changes(&c, &m.row)
	})
}

// withUnread adds a phone user to the report that has the same messages, or else to a new one.
func withUnread(reports []entrytext.Report, phone ordering.PersonKey, ids []ordering.EntryID) []entrytext.Report {
	for i := range reports {
		if r := &reports[i]; slices.Equal(r.Unread, ids) && len(r.Phones) < entrytext.MaxReported {
			r.Phones = append(r.Phones, phone)
			return reports
		}
	}
	return append(reports, entrytext.Report{Unread: ids, Phones: []ordering.PersonKey{phone}})
}

// reportUnread writes the reports that noteUnread has queued.
func (t *roomTimers) reportUnread(ctx context.Context) error {
	for reports := t.x.unreadReports[t.room.ID]; len(reports) > 0 && t.view.Inside(); reports = reports[1:] {
		if err := t.writeReport(ctx, reports[0]); err != nil {
			t.x.unreadReports[t.room.ID] = reports
			return err
		}
	}
	delete(t.x.unreadReports, t.room.ID)
	return nil
}
