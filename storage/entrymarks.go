package storage

import (
	"context"
	"fmt"

	"tertulia/ordering"
)

// An entry mark is a read receipt that names entries (see [ordering.SignEntryMark]). Each one is a setting, whose value
// is an encoded Ephemeral. The key contains the room's ID, so the setting is deleted with the room.

func entryMarkPrefix(room ordering.RoomID) string { return "entry-mark/" + room.String() + "/" }

// PutEntryMark adds an entry mark to w. The mark replaces the previous one of its person and device.
func (w *Write) PutEntryMark(mark ordering.Receipt) {
	w.setEntryMark(&mark, ordering.EncodeEphemeral(&ordering.Ephemeral{Receipts: []ordering.Receipt{mark}}))
}

// DeleteEntryMark makes w delete the entry mark that has the person and device of mark.
func (w *Write) DeleteEntryMark(mark ordering.Receipt) { w.setEntryMark(&mark, nil) }

func (w *Write) setEntryMark(mark *ordering.Receipt, value []byte) {
	if w.Put == nil {
		w.Put = make(map[string][]byte)
	}
	w.Put[fmt.Sprintf("%s%x/%x", entryMarkPrefix(w.Room), mark.Device[:], mark.Person[:])] = value
}

// EntryMarks returns the room's stored entry marks.
func (s *Store) EntryMarks(ctx context.Context, room ordering.RoomID) (marks []ordering.Receipt, err error) {
	stored, err := s.settings(ctx, entryMarkPrefix(room), MaxReceipts+MaxPhoneReceipts)
	for key, value := range stored {
		m, err := ordering.DecodeEphemeral(value)
		if err != nil {
			return nil, fmt.Errorf("storage: decode %s: %w", key, err)
		}
		marks = append(marks, m.Receipts...)
	}
	return marks, err
}
