package storage

import (
	"context"
	"math"
	"strings"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// This file stores the state of disappearing messages (docs/protocol/entries.md#disappearing).

// Stage is the state of a disappearing message on this node. The values are stored.
type Stage int

// A message begins as withheld, waiting or running, and then passes through the stages in this order.
const (
	StageWithheld Stage = 2 // stored without its text, because it may have expired already
	StageWaiting  Stage = 1 // shown, but its timer has not started
	StageRunning  Stage = 0 // shown until DueMS
	StageKept     Stage = 3 // the text is erased, and the ciphertext is kept for other members
	StageReleased Stage = 4 // the ciphertext is erased, but the control log may deliver it again
	StageDone     Stage = 5 // UpdateExpiries removes the record
)

// Review says when a message's timer must be compared with the room's history again. The values are stored.
type Review int

// The values of Review.
const (
	ReviewNow       Review = iota // the message is new, or has a new change or delivery report
	ReviewWhenFinal               // the message or one of its changes is tentative
	Reviewed
)

// Expiry is the state of a disappearing message. Its times are in milliseconds.
type Expiry struct {
	ID      ordering.EntryID
	SinceMS int64 // when the timer started, or else when the message arrived
	DueMS   int64 // when a running timer ends; for SaveExpiries, 0 removes the timer

	Seconds   uint32 // the timer's period
	Stage     Stage
	Review    Review
	Predates  bool // the message is older than this device's admission
	Reported  bool // a DeliveryReport of this device covers the message
	Delivered bool // no member needs the ciphertext after Drop
	Drop      Deadline

	revision int64 // incremented by each commit that affects the record
}

// Deadline is a moment by two measures that a wrong date cannot advance. It has passed when either is reached.
type Deadline struct {
	UptimeMS int64 // the total time for which the node has run
	DateMS   int64 // Unix time that a peer has confirmed; 0 if there is none
}

const (
	expiryColumns = `since_ms, due_ms, seconds, stage, review, predates, reported, delivered,
		drop_uptime_ms, drop_date_ms`
	selectExpiries = `SELECT ` + originBytes + `, seq, revision, ` + expiryColumns + ` FROM expiring e `

	inRoom = ` WHERE room = ` + roomNum + ` `
	ofLine = ` WHERE room = ?1 AND origin = ?2 AND seq = ?3 ` // takes the values of lineKey
)

// These statements take the values of expiryValues.
var (
	intoExpiring  = intoTable(`expiring`, `room, origin, seq, `+expiryColumns)
	insertExpiry  = `INSERT OR IGNORE` + intoExpiring
	replaceExpiry = `INSERT OR REPLACE` + intoExpiring
	// updateExpiry also takes the revision. SQLite numbers each plain "?" after the highest parameter before it.
	updateExpiry = `UPDATE expiring SET (` + expiryColumns + `)
		= (?4` + strings.Repeat(`, ?`, countColumns(expiryColumns)-1) + `)` + ofLine + `AND revision = ?`
)

func (x *Expiry) columns() []any {
	return append(query.IDColumns(&x.ID), &x.revision, &x.SinceMS, &x.DueMS, &x.Seconds, &x.Stage, &x.Review,
		&x.Predates, &x.Reported, &x.Delivered, &x.Drop.UptimeMS, &x.Drop.DateMS)
}

// lineKey returns the values of the columns room, origin and seq, followed by more.
func (t *writer) lineKey(room int64, id ordering.EntryID, more ...any) args {
	return append(args{room, t.origin(id.Origin), query.Number(id.Seq)}, more...)
}

func (t *writer) expiryValues(room int64, x *Expiry) args {
	return t.lineKey(room, x.ID, x.SinceMS, x.DueMS, x.Seconds, x.Stage, x.Review,
		x.Predates, x.Reported, x.Delivered, x.Drop.UptimeMS, x.Drop.DateMS)
}

// SaveExpiries stores or removes timers. In the same transaction, it advances ExpiriesScanned to scanned, if that is
// higher.
func (s *Store) SaveExpiries(ctx context.Context, room ordering.RoomID, list []Expiry, scanned uint64) error {
	return s.do(ctx, "save the timers of messages", func(t *writer) {
		num := t.room(room)
		for _, x := range list {
			if x.DueMS == 0 {
				t.Exec(`DELETE FROM expiring`+ofLine, t.lineKey(num, x.ID)...)
			} else {
				t.Exec(replaceExpiry, t.expiryValues(num, &x)...)
			}
		}
		t.Exec(`INSERT INTO expiry_scans (room, up_to) VALUES (?1, ?2)
			ON CONFLICT DO UPDATE SET up_to = max(up_to, ?2)`, num, query.Number(scanned))
	})
}

// AllScanned is the value of ExpiriesScanned once every message that an earlier version stored has its timer.
const AllScanned = math.MaxInt64

// ExpiriesScanned returns the final index up to which the timers of a room's messages have been started.
func (s *Store) ExpiriesScanned(ctx context.Context, room ordering.RoomID) (uint64, error) {
	return query.First(ctx, s.noFlush, "scanned timers", `SELECT up_to FROM expiry_scans`+inRoom,
		args{room[:]}, query.OneColumn[uint64])
}

// LacksExpiries reports whether a room may have disappearing messages that an earlier version stored without a timer.
func (s *Store) LacksExpiries(ctx context.Context, room ordering.RoomID) (bool, error) {
	return query.First(ctx, s.noFlush, "scanned timers", `SELECT up_to < ?2 FROM expiry_scans`+inRoom,
		args{room[:], int64(AllScanned)}, query.OneColumn[bool])
}

// UpdateExpiries writes back records that were read from the store. It skips a record that a commit has affected
// since, which is then due for review.
func (s *Store) UpdateExpiries(ctx context.Context, room ordering.RoomID, list []Expiry) error {
	if len(list) == 0 {
		return nil
	}
	return s.do(ctx, "update the timers of messages", func(t *writer) {
		num := t.room(room)
		for _, x := range list {
			if x.Stage >= StageReleased {
				t.Exec(`UPDATE expiring SET file_id = NULL`+ofLine, t.lineKey(num, x.ID)...)
			}
			if x.Stage == StageDone {
				t.Exec(`DELETE FROM expiring`+ofLine+`AND revision = ?4`, t.lineKey(num, x.ID, x.revision)...)
				continue
			}
			t.Exec(updateExpiry, append(t.expiryValues(num, &x), x.revision)...)
		}
	})
}

// ExpiryOf returns the record of a message, and reports whether there is one.
func (s *Store) ExpiryOf(ctx context.Context, room ordering.RoomID, id ordering.EntryID) (Expiry, bool, error) {
	x, err := query.First(ctx, s.noFlush, "timer", selectExpiries+ofOrigin+`AND seq = ?3`,
		args{room[:], id.Origin.Bytes(), query.Number(id.Seq)}, (*Expiry).columns)
	return x, x.ID.Seq > 0, err
}

// DueMS returns when the timer of a line expires, or 0 if none is running.
func (s *Store) DueMS(ctx context.Context, room ordering.RoomID, id ordering.EntryID) (int64, error) {
	x, _, err := s.ExpiryOf(ctx, room, id)
	if x.Stage != StageRunning {
		return 0, err
	}
	return x.DueMS, err
}

// findExpiries returns the records of a room that meet a condition, whose parameters begin with ?2.
func (s *Store) findExpiries(ctx context.Context, room ordering.RoomID, index, where string, values ...any,
) ([]Expiry, error) {
	return query.All(ctx, s.noFlush, "timers", selectExpiries+`INDEXED BY `+index+inRoom+`AND `+where,
		append(args{room[:]}, values...), (*Expiry).columns)
}

// Expiries returns up to limit (at most chat.MaxPage) running timers of a room, starting with the one that is due
// first.
func (s *Store) Expiries(ctx context.Context, room ordering.RoomID, limit int) ([]Expiry, error) {
	const where = `stage = ?2 ORDER BY due_ms LIMIT ?3`
	return s.findExpiries(ctx, room, "expiring_due", where, StageRunning, min(limit, chat.MaxPage))
}

// ExpiriesAt returns the records of a room that are at a stage.
func (s *Store) ExpiriesAt(ctx context.Context, room ordering.RoomID, stage Stage) ([]Expiry, error) {
	return s.findExpiries(ctx, room, "expiring_due", `stage = ?2`, stage)
}

// DueExpiries returns the running timers of a room that have ended by nowMS.
func (s *Store) DueExpiries(ctx context.Context, room ordering.RoomID, nowMS int64) ([]Expiry, error) {
	return s.findExpiries(ctx, room, "expiring_due", `stage = ?2 AND due_ms <= ?3`, StageRunning, nowMS)
}

// ExpiriesToReview returns the records of a room whose Review is at most upTo.
func (s *Store) ExpiriesToReview(ctx context.Context, room ordering.RoomID, upTo Review) ([]Expiry, error) {
	return s.findExpiries(ctx, room, "expiring_review", `review <= ?2`, upTo)
}

// OverdueExpiries returns the records at a stage whose Drop has passed by now.
func (s *Store) OverdueExpiries(ctx context.Context, room ordering.RoomID, stage Stage, now Deadline,
) ([]Expiry, error) {
	const where = `stage = ?2 AND drop_uptime_ms <= ?3 UNION ` +
		selectExpiries + `INDEXED BY expiring_date` + inRoom + `AND stage = ?2 AND drop_date_ms BETWEEN 1 AND ?4`
	return s.findExpiries(ctx, room, "expiring_uptime", where, stage, now.UptimeMS, now.DateMS)
}

// NextDrop returns the earliest Drop of the records at a stage, by each measure. A measure is 0 if there is none.
func (s *Store) NextDrop(ctx context.Context, room ordering.RoomID, stage Stage) (Deadline, error) {
	const from = ` FROM expiring` + inRoom + `AND stage = ?2`
	const text = `SELECT coalesce(max(1, (SELECT min(drop_uptime_ms)` + from + `)), 0),
		coalesce((SELECT min(drop_date_ms)` + from + ` AND drop_date_ms > 0), 0)`
	return query.First(ctx, s.noFlush, "next erasure", text, args{room[:], stage},
		func(d *Deadline) []any { return []any{&d.UptimeMS, &d.DateMS} })
}

// UndatedExpiries returns the records of a room whose ciphertext is stored, and whose Drop has no date yet.
func (s *Store) UndatedExpiries(ctx context.Context, room ordering.RoomID) ([]Expiry, error) {
	const where = `stage IN (?2, ?3, ?4) AND drop_date_ms = 0`
	return s.findExpiries(ctx, room, "expiring_date", where, StageWaiting, StageRunning, StageKept)
}
