package storage

import (
	"database/sql"
	"fmt"
	"reflect"
	"time"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/driver"

	"tertulia/ordering"
)

// writer makes the changes of jobs. One goroutine at a time has it.
//
// The first error of a job stays in err. From then on no statement runs, those that
// read find nothing, and commit undoes the job. So the methods need not check each step.
type writer struct {
	conn      *sqlite3.Conn
	prepared  map[string]*sqlite3.Stmt // by text
	log       *wal
	stamps    *stamps
	journaled uint64 // the number of the newest record that the database has
	err       error

	rooms     map[ordering.RoomID]int64
	origins   map[ordering.Origin]int64
	previewed map[previewOf]bool        // previews that are here, and some that were; nil: not known
	asides    map[int64][]int64         // by room, its copies that are set aside
	news      map[ordering.RoomID]*news // of this transaction
	now       *news                     // of the room that is written to
	changes   bool                      // so far, the Write has lines that change others
	grown     map[int64]bool            // rooms that may have enough entries for another outline
	scrub     bool                      // the log has texts that were erased
	scrubAt   time.Time                 // not to be tried before
	unindexed int                       // bytes of text whose words are not indexed, at most
}

// newWriter takes a connection that nobody else uses until close.
func newWriter(conn *sql.Conn, s *stamps) (*writer, error) {
	t := &writer{prepared: make(map[string]*sqlite3.Stmt), stamps: s, grown: make(map[int64]bool)}
	t.forget()
	t.err = conn.Raw(func(c any) (err error) {
		t.conn = c.(driver.Conn).Raw()
		t.log, err = walOf(t.conn)
		return err
	})
	t.find(`SELECT up_to FROM journaled`, nil, &t.journaled)
	for _, room := range findAll(t, `SELECT room FROM control`, nil, itself[int64]) {
		t.grown[room] = true
	}
	return t, t.err
}

// forget drops what may not have become durable.
func (t *writer) forget() {
	t.rooms = map[ordering.RoomID]int64{}
	t.origins = map[ordering.Origin]int64{}
	t.previewed = nil
	t.asides = map[int64][]int64{}
	t.unindexed++ // perhaps
}

// fail sets err, unless it is set.
func (t *writer) fail(err error) {
	if t.err == nil {
		t.err = err
	}
}

// failed reports whether the job has failed; if so, it adds to err what was being done.
func (t *writer) failed(format string, args ...any) bool {
	if t.err == nil {
		return false
	}
	t.err = fmt.Errorf("%s: %w", fmt.Sprintf(format, args...), t.err)
	return true
}

// commit applies the records of a round and then the jobs, in one transaction. A job that fails by itself
// gets its error in job.err and leaves no trace; the error returned is the disk's, and then nothing is kept.
func (t *writer) commit(r *round, group []*job) error {
	t.err = nil
	t.news, t.now = make(map[ordering.RoomID]*news), &news{} // those of records were told already
	t.exec(`BEGIN IMMEDIATE`)
	t.keepBacklog(r)
	for _, j := range group {
		t.run(j, len(group) == 1 && r.upTo == t.journaled)
	}
	if t.unindexed > maxUnindexed {
		t.index()
	}
	t.log.lazy = !r.synced
	t.exec(`COMMIT`)
	t.log.lazy = false
	if t.err == nil {
		t.journaled = r.upTo
	}
	if t.err == nil && r.synced {
		t.err = t.log.syncEarlier()
	}
	if !t.failed("storage: commit") {
		return nil
	}
	err := t.err
	t.forget()
	t.err = nil
	t.exec(`ROLLBACK`) // fails where SQLite has done it already
	return err
}

// run applies a job, and undoes it if it fails by itself. A job alone needs no
// savepoint: the transaction is one.
func (t *writer) run(j *job, alone bool) {
	if !alone {
		t.exec(`SAVEPOINT job`)
	}
	if t.err != nil {
		return
	}
	j.apply(t)
	if t.err != nil {
		if isDisk(t.err) {
			return
		}
		j.err, t.err = fmt.Errorf("storage: %s: %w", j.task, t.err), nil
		t.forget()
		if alone {
			t.exec(`ROLLBACK`)
			t.exec(`BEGIN IMMEDIATE`) // so that there is one to commit
		} else {
			t.exec(`ROLLBACK TO job`)
		}
	}
	if !alone {
		t.exec(`RELEASE job`)
	}
}

// apply makes one Write's changes.
func (t *writer) apply(w *Write) {
	for key, value := range w.Put {
		if value == nil {
			t.exec(`DELETE FROM settings WHERE key = ?`, key)
		} else {
			t.exec(`INSERT INTO settings (key, value) VALUES (?, ?) ON CONFLICT DO UPDATE SET value = excluded.value`, key, value)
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
		t.exec(`INSERT INTO room_keys (room, key) VALUES (?, ?) ON CONFLICT DO NOTHING`, room, k[:])
	}
	for i := range w.Read {
		r := &w.Read[i]
		t.exec(`INSERT INTO receipts (room, device, person, name, up_to, signed, sig) VALUES (?, ?, ?, ?, ?, ?, ?)
			ON CONFLICT DO UPDATE SET name = excluded.name, up_to = excluded.up_to, signed = excluded.signed, sig = excluded.sig
			WHERE excluded.up_to > up_to`, room, r.Device[:], r.Person[:], r.Name, number(r.UpTo), r.Signed[:], r.Sig[:])
	}
	for _, a := range w.Authors {
		t.exec(`INSERT INTO authors (room, device, person, name, marks, namesake, namesake_line, namesake_ms) VALUES (?, ?, ?, ?, ?, ?, ?, ?)
			ON CONFLICT DO UPDATE SET name = excluded.name, marks = marks | excluded.marks,
				namesake = excluded.namesake, namesake_line = excluded.namesake_line, namesake_ms = excluded.namesake_ms`,
			room, a.Device[:], a.Person[:], a.Name, a.Marks, a.Namesake.Of[:], a.Namesake.Line, a.Namesake.SeenMS)
	}
	t.keepEntries(room, w)
	for i := range w.Opened {
		t.openLine(w.Room, room, &w.Opened[i])
	}
	t.keepFinals(room, w.Finals)
	t.keepControl(room, w.Control, w.Mark)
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
		t.exec(`INSERT OR REPLACE INTO seen (room, origin, seq, pledge) VALUES (?, ?, ?, ?)`,
			room, t.origin(s.Origin), int64(s.Seq), ordering.EncodePledge(s.Pledge))
	}
}

func (t *writer) keepRoom(num int64, r *Room) {
	var target ordering.Encoder
	if len(r.Target) > 0 {
		target.Vector(r.Target)
	}
	t.exec(`UPDATE rooms SET listed = 1, name = ?, state = ?, reason = ?, invite = ?, via = ?, target = ?, mode = ? WHERE num = ?`,
		r.Name, r.State, r.Reason, r.Invite, r.Via[:], target.B, int(r.Mode), num)
}

// room returns the room's number, giving it one if it has none.
func (t *writer) room(id ordering.RoomID) int64 {
	num, ok := t.rooms[id]
	if !ok {
		if !t.find(`SELECT num FROM rooms WHERE id = ?`, args{id[:]}, &num) {
			_, num = t.exec(`INSERT INTO rooms (id) VALUES (?)`, id[:])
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
		if !t.find(findOrigin, args{o.Bytes()}, &num) {
			_, num = t.exec(`INSERT INTO origins (origin, tag) VALUES (?, ?)`, o.Bytes(), ordering.OriginTag(o))
		}
		t.origins[o] = num
	}
	return num
}
