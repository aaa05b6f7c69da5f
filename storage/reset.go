package storage

import (
	"bytes"
	"context"
	"crypto/sha256"
	"slices"
	"strings"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// If the local copy of a room turns out to have been rolled back, the node starts the room again from
// scratch. The old copy is "set aside" under a derived ID until the messages that only it contains have been
// posted again. Restore and Runs can read it under that ID; it appears nowhere else.

// Limits for setting rooms aside and dropping them.
const (
	maxAside = 8   // copies per room; at the limit, the newest is replaced
	maxDrops = 512 // entries deleted in one commit
)

// StateDropped is the state of a room that Drop may delete.
const StateDropped = "dropped"

// Aside is an old copy of a room, preserved by SetAside.
type Aside struct {
	ID      ordering.RoomID
	Origins []ordering.Origin // origins that have entries in the copy
}

// asideID returns the ID of a room's nth set-aside copy, counting from 1.
func asideID(room ordering.RoomID, n int) ordering.RoomID {
	b := append([]byte("tertulia set aside v1\x00"), room[:]...)
	return ordering.RoomID(sha256.Sum256(append(b, byte(n))))
}

// SetAside resets w.Room. It moves the room's data, except for its keys, receipts and timers, to an Aside and applies
// w to the empty room, atomically and with the guarantees of Commit. Lines that had been read are marked as
// read when they are fetched again.
func (s *Store) SetAside(ctx context.Context, w *Write) error {
	return s.do(ctx, "set aside room "+w.Room.String(), func(t *writer) {
		t.stamps.forget(w.Room) // the same lines will be fetched again
		t.setAside(w.Room)
		t.apply(w)
	})
}

func (t *writer) setAside(id ordering.RoomID) {
	old := t.room(id)
	as := t.freeAside(id)
	t.words.CatchUp()
	t.resetCaches() // the ID is about to refer to a different row
	t.words.Remove(`room = ?`, old)
	t.markForgetting() // the index has traces of these words, and some of the messages may have been deleted since
	t.Exec(`DELETE FROM previews WHERE room = ?`, old)
	t.Exec(`UPDATE rooms SET id = ?, listed = 0 WHERE num = ?`, as[:], old)
	t.Exec(`INSERT INTO rooms (id) VALUES (?)`, id[:])
	carried := []string{"room_keys", "receipts", "authors", "dismissed", "expiring", "undelivered", "release_queue"}
	for _, table := range carried {
		t.Exec(`UPDATE `+table+` SET room = (SELECT num FROM rooms WHERE id = ?) WHERE room = ?`, id[:], old)
	}
}

// asidesOf returns the row numbers of a room's set-aside copies.
func (t *writer) asidesOf(id ordering.RoomID, room int64) []int64 {
	asides, known := t.asides[room]
	if !known {
		for n := range maxAside {
			as, num := asideID(id, n+1), int64(0)
			if t.Find(`SELECT num FROM rooms WHERE id = ?`, args{as[:]}, &num) {
				asides = append(asides, num)
			}
		}
		t.asides[room] = asides
	}
	return asides
}

// reconcileWithAsides handles the new entries in rows first to last that a set-aside copy of the room has too. They get
// their read state back, and the copy loses the text of a message that has arrived erased.
func (t *writer) reconcileWithAsides(id ordering.RoomID, room, first, last int64) {
	t.restoreReadFlags(id, room, first, last)
	const arrivedErased = `n.num BETWEEN ?3 AND ?4 AND n.readable AND n.sender = '' AND n.text = '' AND n.file IS NULL`
	t.eraseAsideCopies(id, room, arrivedErased, first, last)
}

// restoreReadFlags marks the entries in rows first to last as read if they were read in a set-aside copy of the
// room. Those that the user has seen there go into the read receipts again.
func (t *writer) restoreReadFlags(id ordering.RoomID, room, first, last int64) {
	const update = `UPDATE entries SET was_read = ?5 WHERE room = ?1 AND num BETWEEN ?2 AND ?3 AND EXISTS (
		SELECT 1 FROM entries old JOIN rooms r ON r.num = old.room
			WHERE old.room = ?4 AND old.origin = entries.origin AND old.seq = entries.seq AND `
	const wasRead = `(old.was_read = ?5 OR old.place <= iif(old.place < x'01', r.read_final, r.read_tail)))`
	const wasSeen = `(old.was_read = ?5 OR old.place <= iif(old.place < x'01', min(r.read_final, r.seen_final), r.read_tail)))`
	for _, aside := range t.asidesOf(id, room) {
		t.Exec(update+wasRead, room, first, last, aside, flagIgnored)
		t.Exec(update+wasSeen, room, first, last, aside, flagSeen)
	}
}

// eraseAsideCopies erases the content of the set-aside copies of some lines. lines is a condition on the room's entries
// n, with parameters from ?3 on. A copy is found by its client id, because a reposted line has another entry id.
func (t *writer) eraseAsideCopies(id ordering.RoomID, room int64, lines string, values ...any) {
	for _, aside := range t.asidesOf(id, room) {
		t.Exec(eraseContent+`WHERE num IN (SELECT old.num FROM entries n
			CROSS JOIN entries old INDEXED BY lines_stamp ON old.room = ?1 AND old.stamp = n.stamp AND old.hidden = 0
			WHERE +n.room = ?2 AND n.stamp IS NOT NULL AND `+lines+`)`, append(args{aside, room}, values...)...)
	}
}

// freeAside returns an unused ID for a set-aside copy. If all are in use, it deletes the last copy.
func (t *writer) freeAside(room ordering.RoomID) (id ordering.RoomID) {
	for n := range maxAside {
		id = asideID(room, n+1)
		var num int64
		if !t.Find(`SELECT num FROM rooms WHERE id = ?`, args{id[:]}, &num) {
			return id
		}
	}
	for t.dropSome(id) {
	}
	return id
}

// Asides returns the copies of a room that are set aside, the oldest first.
func (s *Store) Asides(ctx context.Context, room ordering.RoomID) ([]Aside, error) {
	var ids [maxAside]ordering.RoomID
	var values args
	for n := range ids {
		ids[n] = asideID(room, n+1)
		values = append(values, ids[n][:])
	}
	selectStored := `SELECT id FROM rooms WHERE id IN (?` + strings.Repeat(", ?", maxAside-1) + `)`
	stored, err := query.All(ctx, s.stmts, "what is set aside", selectStored, values, query.OneColumn[[]byte])
	if err != nil {
		return nil, err
	}
	var all []Aside
	for _, id := range ids {
		if !slices.ContainsFunc(stored, func(b []byte) bool { return bytes.Equal(b, id[:]) }) {
			continue
		}
		a := Aside{ID: id}
		a.Origins, err = s.Origins(ctx, a.ID)
		if err != nil {
			return nil, err
		}
		all = append(all, a)
	}
	return all, nil
}

// Drop deletes a set-aside copy or a room in StateDropped, and ignores any other room. It also deletes the
// settings whose key contains "/" followed by id. It works in small transactions; if interrupted, another
// call resumes.
func (s *Store) Drop(ctx context.Context, id ordering.RoomID) error {
	for more := true; more; {
		err := s.do(ctx, "drop room "+id.String(), func(t *writer) { more = t.dropSome(id) })
		if err != nil {
			return err
		}
	}
	return nil
}

// dropSome performs one step of Drop: it deletes a batch of entries or, if none are left, the room's other
// data. It reports whether more steps are needed.
func (t *writer) dropSome(id ordering.RoomID) (more bool) {
	var num int64
	if !t.Find(`SELECT num FROM rooms WHERE id = ? AND (listed = 0 OR state = ?)`, args{id[:], StateDropped}, &num) {
		return false
	}
	t.words.CatchUp()
	t.resetCaches()
	const some = `num IN (SELECT num FROM entries INDEXED BY entries_room WHERE room = ? ORDER BY num LIMIT ?)`
	t.Exec(`INSERT INTO words (words, rank) VALUES ('secure-delete', 0)`) // too slow in bulk; Shrink erases the traces
	t.words.Remove(some, num, maxDrops)
	if dropped, _ := t.Exec(`DELETE FROM entries WHERE `+some, num, maxDrops); dropped > 0 {
		t.words.Rewind()
		return true
	}
	t.stamps.forget(id)
	delete(t.grown, num)
	t.Exec(`DELETE FROM settings WHERE instr(key, ?) > 0`, "/"+id.String())
	for _, table := range query.FindAll(t.Writer, `SELECT m.name FROM sqlite_schema m, pragma_table_info(m.name) c
		WHERE m.type = 'table' AND m.name <> 'old_words' AND c.name = 'room'`, nil, query.OneColumn[string]) {
		t.Exec(`DELETE FROM `+table+` WHERE room = ?`, num)
	}
	t.Exec(`DELETE FROM rooms WHERE num = ?`, num)
	return false
}
