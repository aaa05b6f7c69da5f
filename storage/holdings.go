package storage

import (
	"context"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// This file records which devices have received disappearing messages.

// Reporter says who wrote a DeliveryReport.
type Reporter int

// The values of Reporter.
const (
	OtherDevice    Reporter = iota
	ThisInstance            // this device, since its last restore from a backup
	FormerInstance          // this device, before it was restored
)

// DeliveryReport is a device's statement that it has received disappearing messages.
type DeliveryReport struct {
	By      Reporter
	UpTo    ordering.Vector // the device has each chain up to here
	SinceMS int64           // the timers had started by then; comparable with Expiry.SinceMS
	Missed  []Undelivered   // the local person's messages that reached the device already erased

	Awaited []ordering.EntryID // the messages whose files the device waits for; the store ignores them
}

// Holding says that a device has a chain up to an entry.
type Holding struct {
	Device ordering.DeviceKey
	UpTo   ordering.EntryID
}

// Undelivered says that a message was erased before a device had confirmed it.
type Undelivered struct {
	Message ordering.EntryID
	Device  ordering.DeviceKey
	NotedMS int64
}

func (t *writer) storeReport(room int64, by ordering.DeviceKey, r *DeliveryReport) {
	const (
		update     = `UPDATE expiring INDEXED BY expiring_unreported SET revision = revision + 1, `
		unreported = ` WHERE room = ?1 AND origin = ?2 AND seq <= ?3 AND reported = 0 `
	)
	for origin, seq := range r.UpTo {
		upTo := ordering.EntryID{Origin: origin, Seq: seq}
		switch r.By {
		case ThisInstance: // the report says nothing about timers that have not started
			t.Exec(update+`reported = 1`+unreported+`AND stage NOT IN (?4, ?5)`,
				t.lineKey(room, upTo, StageWithheld, StageWaiting)...)
		case FormerInstance: // the timers keep their first start
			t.Exec(update+`reported = 1, review = ?4, since_ms = iif(stage = ?5, ?6, min(since_ms, ?6))`+unreported,
				t.lineKey(room, upTo, ReviewNow, StageWaiting, r.SinceMS)...)
		case OtherDevice: // a newcomer's timer ends no later than that of any member
			t.Exec(update+`since_ms = min(since_ms, ?4)`+unreported+`AND predates AND stage = ?5
				AND seq > coalesce((SELECT seq FROM holdings WHERE room = ?1 AND origin = ?2 AND device = ?6), 0)`,
				t.lineKey(room, upTo, r.SinceMS, StageWithheld, by[:])...)
			t.storeHolding(room, Holding{by, upTo})
		}
	}
	t.storeUndelivered(room, r.Missed)
}

func (t *writer) storeHolding(room int64, h Holding) {
	t.Exec(`INSERT INTO holdings (room, origin, seq, device) VALUES (?1, ?2, ?3, ?4)
		ON CONFLICT DO UPDATE SET seq = max(seq, ?3)`, t.lineKey(room, h.UpTo, h.Device[:])...)
}

func (t *writer) storeUndelivered(room int64, list []Undelivered) {
	for _, u := range list {
		t.Exec(`INSERT OR IGNORE INTO undelivered (room, origin, seq, device, noted_ms) VALUES (?, ?, ?, ?, ?)`,
			t.lineKey(room, u.Message, u.Device[:], u.NotedMS)...)
	}
}

// SaveHoldings stores the holdings that exceed the known ones.
func (s *Store) SaveHoldings(ctx context.Context, room ordering.RoomID, list []Holding) error {
	if len(list) == 0 {
		return nil
	}
	return s.do(ctx, "save who has messages", func(t *writer) {
		for _, h := range list {
			t.storeHolding(t.room(room), h)
		}
	})
}

// Holdings returns how far the other devices are known to have a chain.
func (s *Store) Holdings(ctx context.Context, room ordering.RoomID, of ordering.Origin) ([]Holding, error) {
	return query.All(ctx, s.noFlush, "holdings", `SELECT `+originBytes+`, seq, device FROM holdings e `+ofOrigin,
		args{room[:], of.Bytes()},
		func(h *Holding) []any { return append(query.IDColumns(&h.UpTo), query.Array(h.Device[:])) })
}

// UnreportedExpiries returns the records whose timers have started, and that this device has not reported yet.
func (s *Store) UnreportedExpiries(ctx context.Context, room ordering.RoomID) ([]Expiry, error) {
	const where = `reported = 0 AND stage NOT IN (?2, ?3)`
	return s.findExpiries(ctx, room, "expiring_unreported", where, StageWithheld, StageWaiting)
}

// UndeliveredTips returns the last message of each chain that is not marked as Delivered.
func (s *Store) UndeliveredTips(ctx context.Context, room ordering.RoomID) ([]ordering.EntryID, error) {
	const text = `SELECT origin, (SELECT max(seq) FROM expiring e INDEXED BY expiring_undelivered` + inRoom +
		`AND e.origin = o.num AND delivered = 0) AS tip FROM origins o WHERE tip IS NOT NULL`
	return query.All(ctx, s.noFlush, "undelivered chains", text, args{room[:]}, query.IDColumns)
}

// UndeliveredExpiries returns the records of a chain, up to an entry, that are not marked as Delivered.
func (s *Store) UndeliveredExpiries(ctx context.Context, room ordering.RoomID, upTo ordering.EntryID,
) ([]Expiry, error) {
	const where = `origin = ` + originNum + ` AND seq <= ?3 AND delivered = 0`
	return s.findExpiries(ctx, room, "expiring_undelivered", where, upTo.Origin.Bytes(), query.Number(upTo.Seq))
}

// NoteUndelivered stores failed deliveries. One that is stored already keeps its time.
func (s *Store) NoteUndelivered(ctx context.Context, room ordering.RoomID, list []Undelivered) error {
	return s.do(ctx, "note undelivered messages", func(t *writer) { t.storeUndelivered(t.room(room), list) })
}

// UndeliveredSince returns the failed deliveries of a room that were noted at or after sinceMS.
func (s *Store) UndeliveredSince(ctx context.Context, room ordering.RoomID, sinceMS int64) ([]Undelivered, error) {
	const text = `SELECT ` + originBytes + `, seq, device, noted_ms FROM undelivered e` + inRoom + `AND noted_ms >= ?2`
	return query.All(ctx, s.noFlush, "undelivered messages", text, args{room[:], sinceMS}, func(u *Undelivered) []any {
		return append(query.IDColumns(&u.Message), query.Array(u.Device[:]), &u.NotedMS)
	})
}
