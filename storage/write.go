package storage

import (
	"database/sql"
	"fmt"
	"reflect"
	"time"

	"github.com/ncruces/go-sqlite3/driver"

	"tertulia/ordering"
	"tertulia/storage/internal/datadir"
	"tertulia/storage/internal/dbfile"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
	"tertulia/storage/internal/wordindex"
)

const maxUnindexed = 512 << 10 // bytes of text whose words are not indexed yet

// args are the values of a statement.
type args = []any

// writer makes the changes of jobs. One goroutine at a time has it.
//
// The first error of a job stays in Err, and commit undoes the job. So the methods need not check each step.
type writer struct {
	*query.Writer
	words     wordindex.Index
	packer    packed.Packer
	log       *dbfile.Log
	stamps    *stamps
	journaled uint64 // the number of the newest record that the database has

	rooms      map[ordering.RoomID]int64
	origins    map[ordering.Origin]int64
	previewed  map[previewOf]bool        // previews that are here, and some that were; nil: not known
	asides     map[int64][]int64         // by room, its copies that are set aside
	news       map[ordering.RoomID]*news // of this transaction
	now        *news                     // of the room that is written to
	changes    bool                      // so far, the Write has lines that change others
	grown      map[int64]bool            // rooms that may have enough entries for another outline
	converting bool                      // the packer may have rows to convert
	scrub      bool                      // the log has texts that were erased
	scrubAt    time.Time                 // not to be tried before
}

// newWriter takes a connection that nobody else uses until close.
func newWriter(conn *sql.Conn, s *stamps) (*writer, error) {
	t := &writer{Writer: &query.Writer{}, stamps: s, grown: make(map[int64]bool)}
	t.words.DB = t.Writer
	t.forget()
	t.Err = conn.Raw(func(c any) (err error) {
		t.Conn = c.(driver.Conn).Raw()
		t.log, err = dbfile.LogOf(t.Conn)
		return err
	})
	t.Find(`SELECT up_to FROM journaled`, nil, &t.journaled)
	t.words.Load()
	t.Find(packed.Unconverted, nil, &t.converting)
	for _, room := range query.FindAll(t.Writer, `SELECT room FROM control`, nil, query.Itself[int64]) {
		t.grown[room] = true
	}
	return t, t.Err
}

// forget drops what may not have become durable.
func (t *writer) forget() {
	t.rooms = map[ordering.RoomID]int64{}
	t.origins = map[ordering.Origin]int64{}
	t.packer = packed.Packer{DB: t.Writer}
	t.previewed = nil
	t.asides = map[int64][]int64{}
	t.words.Unindexed++ // perhaps
}

// commit applies the records of a round and then the jobs, in one transaction. A job that fails by itself
// gets its error in job.err and leaves no trace; the error returned is the disk's, and then nothing is kept.
func (t *writer) commit(r *round, group []*job) error {
	t.Err = nil
	t.news, t.now = make(map[ordering.RoomID]*news), &news{} // those of records were told already
	t.Exec(`BEGIN IMMEDIATE`)
	t.keepBacklog(r)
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
	t.forget()
	t.Err = nil
	t.Exec(`ROLLBACK`) // fails where SQLite has done it already
	return err
}

// run applies a job, and undoes it if it fails by itself. A job alone needs no
// savepoint: the transaction is one.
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
		t.forget()
		if alone {
			t.Exec(`ROLLBACK`)
			t.Exec(`BEGIN IMMEDIATE`) // so that there is one to commit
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
			t.Exec(`INSERT INTO settings (key, value) VALUES (?, ?) ON CONFLICT DO UPDATE SET value = excluded.value`, key, value)
		}
	}
	if reflect.DeepEqual(w, &Write{Room: w.Room, Put: w.Put}) {
		return // it has only settings, and may name no room
	}
	t.changes = false
	defer func() { w.changes = t.changes }()
	room := t.room(w.Room)
	if t.now = t.news[w.Room]; t.now == nil {
		t.now = &news{}
		t.news[w.Room] = t.now
	}
	if w.Meta != nil {
		t.keepRoom(room, w.Meta)
	}
	for _, k := range w.Keys {
		t.Exec(`INSERT INTO room_keys (room, key) VALUES (?, ?) ON CONFLICT DO NOTHING`, room, k[:])
	}
	for i := range w.Read {
		r := &w.Read[i]
		t.Exec(`INSERT INTO receipts (room, device, person, name, up_to, signed, sig) VALUES (?, ?, ?, ?, ?, ?, ?)
			ON CONFLICT DO UPDATE SET name = excluded.name, up_to = excluded.up_to, signed = excluded.signed, sig = excluded.sig
			WHERE excluded.up_to > up_to`, room, r.Device[:], r.Person[:], r.Name, query.Number(r.UpTo), r.Signed[:], r.Sig[:])
	}
	for _, a := range w.Authors {
		t.Exec(`INSERT INTO authors (room, device, person, name, marks, namesake, namesake_line, namesake_ms) VALUES (?, ?, ?, ?, ?, ?, ?, ?)
			ON CONFLICT DO UPDATE SET name = excluded.name, marks = marks | excluded.marks,
				namesake = excluded.namesake, namesake_line = excluded.namesake_line, namesake_ms = excluded.namesake_ms`,
			room, a.Device[:], a.Person[:], a.Name, a.Marks, a.Namesake.Of[:], a.Namesake.Line, a.Namesake.SeenMS)
	}
	t.keepEntries(room, w)
	for i := range w.Opened {
		t.openLine(w.Room, room, &w.Opened[i])
	}
	t.keepFinals(room, w.Finals)
	t.keepControl(room, w.Control, w.Mark, nil)
	t.keepSeen(room, w.Seen)
	if w.Install != nil {
		t.install(room, w.Install)
	}
	if w.ReadTo != nil {
		t.markRead(room, w.ReadTo)
	}
}

func (t *writer) keepSeen(room int64, seen []ordering.Seen) {
	for _, s := range seen {
		t.Exec(`INSERT OR REPLACE INTO seen (room, origin, seq, pledge) VALUES (?, ?, ?, ?)`,
			room, t.origin(s.Origin), int64(s.Seq), ordering.EncodePledge(s.Pledge))
	}
}

func (t *writer) keepRoom(num int64, r *Room) {
	var target ordering.Encoder
	if len(r.Target) > 0 {
		target.Vector(r.Target)
	}
	t.Exec(`UPDATE rooms SET listed = 1, name = ?, state = ?, reason = ?, invite = ?, via = ?, target = ?, mode = ? WHERE num = ?`,
		r.Name, r.State, r.Reason, r.Invite, r.Via[:], target.B, int(r.Mode), num)
}

// room returns the room's number, giving it one if it has none.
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

// origin returns the origin's number, giving it one if it has none.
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
