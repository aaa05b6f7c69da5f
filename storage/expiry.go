package storage

import (
	"context"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// Expiry is the running timer of a disappearing message. Its times are in Unix milliseconds.
type Expiry struct {
	ID      ordering.EntryID
	SinceMS int64
	DueMS   int64 // 0 removes the timer
}

// SaveExpiries stores or removes timers. In the same transaction, it advances ExpiriesScanned to scanned, if that is higher.
func (s *Store) SaveExpiries(ctx context.Context, room ordering.RoomID, list []Expiry, scanned uint64) error {
	return s.do(ctx, "save the timers of messages", func(t *writer) {
		for _, x := range list {
			line := args{t.room(room), t.origin(x.ID.Origin), query.Number(x.ID.Seq)}
			if x.DueMS == 0 {
				t.Exec(`DELETE FROM expiring WHERE room = ? AND origin = ? AND seq = ?`, line...)
			} else {
				t.Exec(`INSERT OR REPLACE INTO expiring (room, origin, seq, since_ms, due_ms) VALUES (?, ?, ?, ?, ?)`, append(line, x.SinceMS, x.DueMS)...)
			}
		}
		t.Exec(`INSERT INTO expiry_scans (room, up_to) VALUES (?1, ?2) ON CONFLICT DO UPDATE SET up_to = max(up_to, ?2)`, t.room(room), query.Number(scanned))
	})
}

// ExpiriesScanned returns the final index up to which the timers of a room's messages have been started.
func (s *Store) ExpiriesScanned(ctx context.Context, room ordering.RoomID) (uint64, error) {
	return query.First(ctx, s.noFlush, "scanned timers", `SELECT up_to FROM expiry_scans WHERE room = `+roomNum, args{room[:]}, query.OneColumn[uint64])
}

// Expiries returns up to limit (at most chat.MaxPage) running timers of a room, starting with the one that is due first.
func (s *Store) Expiries(ctx context.Context, room ordering.RoomID, limit int) ([]Expiry, error) {
	return query.All(ctx, s.noFlush, "timers", `SELECT `+originBytes+`, seq, since_ms, due_ms FROM expiring e WHERE room = `+roomNum+` ORDER BY due_ms LIMIT ?2`,
		args{room[:], min(limit, chat.MaxPage)}, func(x *Expiry) []any { return append(query.IDColumns(&x.ID), &x.SinceMS, &x.DueMS) })
}

// DueMS returns when the timer of a line expires, or 0 if none is running.
func (s *Store) DueMS(ctx context.Context, room ordering.RoomID, id ordering.EntryID) (int64, error) {
	return query.First(ctx, s.noFlush, "timer", `SELECT due_ms FROM expiring `+ofOrigin+`AND seq = ?3`, args{room[:], id.Origin.Bytes(), query.Number(id.Seq)}, query.OneColumn[int64])
}
