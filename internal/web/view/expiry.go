package view

import (
	"time"

	"tertulia/chat"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
)

// expiryOf returns the earliest time at which a message can disappear, in Unix milliseconds, or 0 if it stays.
func expiryOf(m *chat.Message, now time.Time) int64 {
	switch {
	case m == nil || !m.WillDisappear():
		return 0
	case m.AwaitsReader():
		return now.Add(m.Timer).UnixMilli()
	}
	return m.Disappears.UnixMilli()
}

// rowExpiry returns the earliest expiry of the messages that a row shows or quotes, or 0.
func rowExpiry(s *present.Snapshot, r *rowview.Row, now time.Time) int64 {
	first := expiryOf(s.Message(r.Quote.ID), now)
	for id := range r.IDs() {
		if until := expiryOf(s.Message(id), now); first == 0 || until != 0 && until < first {
			first = until
		}
	}
	return first
}
