package storage

import (
	"database/sql"
	"fmt"
	"reflect"
	"time"

	"github.com/ncruces/go-sqlite3/driver"

	"tertulia/internal/wallclock"
	"tertulia/ordering"
	"tertulia/storage/internal/datadir"
	"tertulia/storage/internal/dbfile"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
	"tertulia/storage/internal/wordindex"
)

const maxUnindexed = 512 << 10 // bytes of unindexed text that force an index update

// args are the parameters of an SQL statement.
type args = []any

// writer applies jobs to the database. It is not safe for concurrent use.
//
// Errors are sticky: a job's first error is kept in Err, and commit rolls the job back. Methods therefore
// need not check each step.
type writer struct {
	*query.Writer
	words     wordindex.Index
	packer    packed.Packer
	log       *dbfile.Log
	stamps    *stampFilter
	clock     *wallclock.Clock
	journaled uint64 // number of the newest journal record in the database

	rooms        map[ordering.RoomID]int64
	origins      map[ordering.Origin]int64
	joinPreviews map[joinPreviewKey]bool        // superset of the stored join previews; nil if not loaded
	asides       map[int64][]int64              // set-aside copies, by room number
	deltas       map[ordering.RoomID]*lineDelta // line changes in this transaction
	delta        *lineDelta                     // line changes in the room being written
	changes      bool                           // the current Write has lines that modify others
	repeats      []int64                        // hidden rows to which the current Write may have left references
	redirected   bool                           // the current Write has redirected such a reference
	grown        map[int64]bool                 // rooms that may need a new summary of their entries (outline.go)
	converting   bool                           // the packer may have rows to convert
	scrub        bool                           // the WAL needs truncating, e.g. after an erasure
	scrubAt      time.Time                      // earliest time for the next attempt to truncate
}

// newWriter returns a writer that has exclusive use of conn until it is closed.
func newWriter(conn *sql.Conn, s *stampFilter, clock *wallclock.Clock) (*writer, error) {
	t := &writer{Writer: &query.Writer{}, stamps: s, clock: clock, grown: make(map[int64]bool)}
	t.words.DB = t.Writer
	t.resetCaches()
	t.Err = conn.Raw(func(c any) (err error) {
		t.Conn = c.(driver.Conn).Raw()
		t.log, err = dbfile.LogOf(t.Conn)
		return err
	})
	t.Find(`SELECT up_to FROM journaled`, nil, &t.journaled)
	t.words.Load()
	t.Find(packed.Unconverted, nil, &t.converting)
	for _, room := range query.FindAll(t.Writer, `SELECT room FROM control`, nil, query.OneColumn[int64]) {
		t.grown[room] = true
	}
	return t, t.Err
}

// resetCaches clears the caches, which may describe rows that were rolled back.
func (t *writer) resetCaches() {
	t.rooms = map[ordering.RoomID]int64{}
	t.origins = map[ordering.Origin]int64{}
	t.packer = packed.Packer{DB: t.Writer}
	t.joinPreviews = nil
	t.asides = map[int64][]int64{}
	t.words.Unindexed++ // assume that the search index is behind
}

// commit applies the journal records in r and then the jobs, in one transaction. An invalid job is rolled
// back alone and gets its error in job.err. The returned error is a disk error, which fails the whole
// transaction.
func (t *writer) commit(r *flushRound, group []*job) error {
	t.Err = nil
	t.deltas, t.delta = make(map[ordering.RoomID]*lineDelta), &lineDelta{} // journaled lines are already cached
	t.Exec(`BEGIN IMMEDIATE`)
	t.storeBacklog(r)
	for _, j := range group {
		t.run(j, len(group) == 1 && r.upTo == t.journaled)
	}
	if t.words.Unindexed > maxUnindexed {
		t.words.CatchUp()
	}
	t.log.Lazy = !r.synced
	t.Exec(`COMMIT`)
	t.log.Lazy = false
	if t.Err == nil {
		t.journaled = r.upTo
	}
	if t.Err == nil && r.synced {
		t.Err = t.log.SyncEarlier()
	}
	if !t.Failed("storage: commit") {
		return nil
	}
	err := t.Err
	t.resetCaches()
	t.Err = nil
	t.Exec(`ROLLBACK`) // fails harmlessly if SQLite has already rolled back
	return err
}

// run applies j and rolls it back if it fails with anything but a disk error. A job that is alone in its
// transaction needs no savepoint.
func (t *writer) run(j *job, alone bool) {
	if !alone {
		t.Exec(`SAVEPOINT job`)
	}
	if t.Err != nil {
		return
	}
	j.apply(t)
	if t.Err != nil {
		if datadir.IsDisk(t.Err) {
			return
		}
		j.err, t.Err = fmt.Errorf("storage: %s: %w", j.task, t.Err), nil
		t.resetCaches()
		if alone {
			t.Exec(`ROLLBACK`)
			t.Exec(`BEGIN IMMEDIATE`) // the caller expects an open transaction
		} else {
			t.Exec(`ROLLBACK TO job`)
		}
	}
	if !alone {
		t.Exec(`RELEASE job`)
	}
}

// apply makes one Write's changes.
func (t *writer) apply(w *Write) {
	for key, value := range w.Put {
		if value == nil {
			t.Exec(`DELETE FROM settings WHERE key = ?`, key)
		} else {
			t.Exec(`INSERT INTO settings (key, value) VALUES (?, ?) ON CONFLICT DO UPDATE SET value = excluded.value`,
				key, value)
		}
	}
	if reflect.DeepEqual(w, &Write{Room: w.Room, Put: w.Put}) {
		return // only settings, so w.Room may be unset
	}
	t.changes, t.repeats, t.redirected = false, nil, false
	defer func() { w.changes, w.redirected = t.changes, t.redirected }()
	room := t.room(w.Room)
	t.delta = t.deltas[w.Room]
	if t.delta == nil {
		t.delta = &lineDelta{}
		t.deltas[w.Room] = t.delta
	}
	if w.Meta != nil {
		t.storeRoom(room, w.Meta)
	}
	for _, k := range w.Keys {
		t.Exec(`INSERT INTO room_keys (room, key) VALUES (?, ?) ON CONFLICT DO NOTHING`, room, k[:])
	}
	for i := range w.Read {
		r := &w.Read[i]
		t.Exec(`INSERT INTO receipts (room, device, person, name, up_to, signed, sig, order_tag)
			VALUES (?, ?, ?, ?, ?, ?, ?, ?)
			ON CONFLICT DO UPDATE SET name = excluded.name, up_to = excluded.up_to,
				signed = excluded.signed, sig = excluded.sig, order_tag = excluded.order_tag
			WHERE excluded.up_to > up_to OR excluded.order_tag <> 0`,
			room, r.Device[:], r.Person[:], r.Name, query.Number(r.UpTo), r.Signed[:], r.Sig[:], int64(r.Order))
	}
	t.storeAuthors(room, w.Authors)
	t.storeEntries(room, w)
	for i := range w.Opened {
		t.openLine(w.Room, room, &w.Opened[i])
	}
	t.storeFinals(room, w.Finals)
	t.storeControl(room, w.Control, w.Mark, nil)
	t.storeSeen(room, w.Seen)
	if w.Install != nil {
		t.install(room, w.Install)
	}
	t.redirectRepeats(room)
	if w.ReadTo != nil && !t.coversUnknownUnread(w) {
		t.markRead(room, w.ReadTo)
	}
	t.flagUnread(w.Room, w.ReadEntries, flagSeen)
}

func (t *writer) storeAuthors(room int64, authors []Author) {
	for _, a := range authors {
		t.Exec(`INSERT INTO authors (room, device, person, name, marks, namesake, namesake_line, namesake_ms)
			VALUES (?, ?, ?, ?, ?, ?, ?, ?)
			ON CONFLICT DO UPDATE SET name = excluded.name, marks = marks | excluded.marks,
				namesake = excluded.namesake, namesake_line = excluded.namesake_line,
				namesake_ms = excluded.namesake_ms`,
			room, a.Device[:], a.Person[:], a.Name, a.Marks, a.Namesake.Of[:], a.Namesake.Line, a.Namesake.SeenMS)
	}
}

func (t *writer) storeSeen(room int64, seen []ordering.Seen) {
	for _, s := range seen {
		t.Exec(`INSERT OR REPLACE INTO seen (room, origin, seq, pledge) VALUES (?, ?, ?, ?)`,
			room, t.origin(s.Origin), int64(s.Seq), ordering.EncodePledge(s.Pledge))
	}
}

func (t *writer) storeRoom(num int64, r *Room) {
	var target ordering.Encoder
	if len(r.Target) > 0 {
		target.Vector(r.Target)
	}
	t.Exec(`UPDATE rooms SET listed = 1, name = ?, state = ?, reason = ?, invite = ?, via = ?, target = ?, mode = ?
		WHERE num = ?`,
		r.Name, r.State, r.Reason, r.Invite, r.Via[:], target.B, int(r.Mode), num)
}

// room returns the room's row number, inserting the room if needed.
func (t *writer) room(id ordering.RoomID) int64 {
	num, ok := t.rooms[id]
	if !ok {
		if !t.Find(`SELECT num FROM rooms WHERE id = ?`, args{id[:]}, &num) {
			_, num = t.Exec(`INSERT INTO rooms (id) VALUES (?)`, id[:])
		}
		t.rooms[id] = num
	}
	return num
}

const findOrigin = `SELECT num FROM origins WHERE origin = ?`

// origin returns the origin's row number, inserting the origin if needed.
func (t *writer) origin(o ordering.Origin) int64 {
	num, ok := t.origins[o]
	if !ok {
		if !t.Find(findOrigin, args{o.Bytes()}, &num) {
			_, num = t.Exec(`INSERT INTO origins (origin, tag) VALUES (?, ?)`, o.Bytes(), ordering.OriginTag(o))
		}
		t.origins[o] = num
	}
	return num
}
