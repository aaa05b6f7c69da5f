package storage

import (
	"context"
	"crypto/sha256"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// A room whose copy here is older than what others hold of it begins anew. What
// was kept of it is set aside, under an id of its own, until all that only this
// copy had was said again: Restore and Runs read it under that id, and nothing
// else finds it.

// Limits of what is set aside.
const (
	maxAside = 8   // copies of a room; beyond, the newest of them goes
	maxDrops = 512 // entries deleted in one commit
)

// StateDropped is the state of a room that Drop may delete.
const StateDropped = "dropped"

// Aside is a copy of a room that was set aside.
type Aside struct {
	ID      ordering.RoomID
	Origins []ordering.Origin // whose entries it has
}

// asideID is the id of a room's n-th copy set aside, from 1 on.
func asideID(room ordering.RoomID, n int) ordering.RoomID {
	b := append([]byte("tertulia set aside v1\x00"), room[:]...)
	return ordering.RoomID(sha256.Sum256(append(b, byte(n))))
}

// SetAside begins w.Room anew: what is kept of it is set aside, but for its keys
// and receipts, and then w is applied to the empty room. All of this is one commit, as
// of Commit. Lines that were read count as read again when they come back.
func (s *Store) SetAside(ctx context.Context, w *Write) error {
	return s.do(ctx, "set aside room "+w.Room.String(), func(t *writer) {
		t.stamps.forget(w.Room) // its lines will come again
		t.setAside(w.Room)
		t.apply(w)
	})
}

func (t *writer) setAside(id ordering.RoomID) {
	old := t.room(id)
	as := t.freeAside(id)
	t.words.CatchUp()
	t.forget() // the id names another row from here on
	t.words.Remove(`room = ?`, old)
	t.Exec(`DELETE FROM previews WHERE room = ?`, old)
	t.Exec(`UPDATE rooms SET id = ?, listed = 0 WHERE num = ?`, as[:], old)
	t.Exec(`INSERT INTO rooms (id) VALUES (?)`, id[:])
	for _, table := range []string{"room_keys", "receipts", "authors", "dismissed"} {
		t.Exec(`UPDATE `+table+` SET room = (SELECT num FROM rooms WHERE id = ?) WHERE room = ?`, id[:], old)
	}
}

// asidesOf returns the numbers of the copies of a room that are set aside.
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

// readAgain marks those entries of a room, by their numbers, as read that were read in a
// copy of it that is set aside.
func (t *writer) readAgain(id ordering.RoomID, room, first, last int64) {
	for _, aside := range t.asidesOf(id, room) {
		t.Exec(`UPDATE entries SET was_read = 1 WHERE room = ? AND num BETWEEN ? AND ? AND EXISTS (
			SELECT 1 FROM entries old JOIN rooms r ON r.num = old.room
				WHERE old.room = ? AND old.origin = entries.origin AND old.seq = entries.seq
				AND (old.was_read = 1 OR old.place <= CASE WHEN old.place < x'01' THEN r.read_final ELSE r.read_tail END))`, room, first, last, aside)
	}
}

// freeAside returns an id under which nothing is kept.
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
	var all []Aside
	for n := range maxAside {
		a := Aside{ID: asideID(room, n+1)}
		num, err := query.First(ctx, s.stmts, "what is set aside", `SELECT num FROM rooms WHERE id = ?`, args{a.ID[:]}, query.Itself[int64])
		if err != nil {
			return nil, err
		}
		if num == 0 {
			continue
		}
		if a.Origins, err = s.Origins(ctx, a.ID); err != nil {
			return nil, err
		}
		all = append(all, a)
	}
	return all, nil
}

// Drop deletes a copy that was set aside or a room in StateDropped, a part at a time; it
// goes on where it was interrupted. No other room is ever deleted. Settings go with it whose key has a
// slash and then its id.
func (s *Store) Drop(ctx context.Context, id ordering.RoomID) error {
	for more := true; more; {
		err := s.do(ctx, "drop room "+id.String(), func(t *writer) { more = t.dropSome(id) })
		if err != nil {
			return err
		}
	}
	return nil
}

// dropSome deletes some entries of a room that may be dropped, or, when there are none, the
// rest. It reports whether there is more to delete.
func (t *writer) dropSome(id ordering.RoomID) (more bool) {
	var num int64
	if !t.Find(`SELECT num FROM rooms WHERE id = ? AND (listed = 0 OR state = ?)`, args{id[:], StateDropped}, &num) {
		return false
	}
	t.words.CatchUp()
	t.forget()
	const some = `num IN (SELECT num FROM entries INDEXED BY entries_room WHERE room = ? ORDER BY num LIMIT ?)`
	t.Exec(`INSERT INTO words (words, rank) VALUES ('secure-delete', 0)`) // too slow for so many; Shrink erases them
	t.words.Remove(some, num, maxDrops)
	if dropped, _ := t.Exec(`DELETE FROM entries WHERE `+some, num, maxDrops); dropped > 0 {
		t.words.Rewind()
		return true
	}
	t.stamps.forget(id)
	delete(t.grown, num)
	t.Exec(`DELETE FROM settings WHERE instr(key, ?) > 0`, "/"+id.String())
	for _, table := range query.FindAll(t.Writer, `SELECT m.name FROM sqlite_schema m, pragma_table_info(m.name) c
		WHERE m.type = 'table' AND m.name <> 'old_words' AND c.name = 'room'`, nil, query.Itself[string]) {
		t.Exec(`DELETE FROM `+table+` WHERE room = ?`, num)
	}
	t.Exec(`DELETE FROM rooms WHERE num = ?`, num)
	return false
}
