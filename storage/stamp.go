package storage

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"sync"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// stamp tells repeats: a client's key, id and payload hash as two indexed numbers.
// They are 128 bits of digests. Only the client itself could make two equal ones, by
// 2^64 tries, to hide its own words. Both are nil where there is no stamp.
type stamp struct{ client, payload any }

// stampOf returns a readable line's stamp. Anybody can copy a client's stamp onto
// an entry; only a body that was opened and matches it shows whose words they are. So
// an unreadable line has none.
func stampOf(c *ordering.Stamp, l *Line) stamp {
	if c == nil || !l.Readable {
		return stamp{}
	}
	payload := int64(binary.BigEndian.Uint64(c.Hash[:]))
	if l.Changes { // never a repeat of a line that is read, which is counted
		payload = ^payload
	}
	return stamp{clientNumber(c.Key, c.ID), payload}
}

func clientNumber(key [32]byte, id string) int64 {
	h := sha256.Sum256(append(key[:], id...))
	return int64(binary.BigEndian.Uint64(h[:]))
}

// stamps tells without the database that a client's id is new in a room. It has 32 bits of each: of a
// million lines, one in 4,000 new ids seems known, and the database is asked.
type stamps struct {
	mu      sync.Mutex
	rooms   map[ordering.RoomID]*roomStamps // those that were written to since the start
	loading sync.WaitGroup
}

type roomStamps struct {
	stored []int32 // when the room was first written to, ascending; nil until they are read
	added  map[int32]bool
}

func shorten(client int64) int32 { return int32(client >> 32) }

// isNew reports whether it is certain that no shown line has a clientNumber, and whether the room is known.
func (s *stamps) isNew(room ordering.RoomID, client int64) (isNew, known bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.rooms[room]
	if r == nil {
		return false, false
	}
	_, stored := slices.BinarySearch(r.stored, shorten(client))
	return r.stored != nil && !stored && !r.added[shorten(client)], true
}

// add notes the stamp of a line that is being stored.
func (s *stamps) add(room ordering.RoomID, st stamp) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r := s.rooms[room]; r != nil && st.client != nil {
		r.added[shorten(st.client.(int64))] = true
	}
}

// addNew is add for a line on its way to the journal. It reports whether the line is certainly no repeat.
func (s *stamps) addNew(db query.Reader, room *roomEnd, st stamp) bool {
	if st.client == nil {
		return true
	}
	isNew, known := s.isNew(room.id, st.client.(int64))
	if !known {
		s.begin(db, room)
		isNew, _ = s.isNew(room.id, st.client.(int64))
	}
	s.add(room.id, st)
	return isNew
}

// maxStampsAwaited is the length of a room, in lines, up to which a write waits until its stamps are read.
const maxStampsAwaited = 4096

// begin has the stamps of a room read. Until that has succeeded, its lines go to the database.
func (s *stamps) begin(db query.Reader, room *roomEnd) {
	id, r := room.id, &roomStamps{added: make(map[int32]bool)}
	s.mu.Lock()
	s.rooms[id] = r
	s.mu.Unlock()
	load := func() {
		stored, err := query.All(context.Background(), db, "stamps", `SELECT stamp >> 32 FROM entries INDEXED BY lines_stamp
			WHERE room = `+roomNum+` AND hidden = 0 AND stamp IS NOT NULL ORDER BY stamp`, args{id[:]}, query.Itself[int32])
		s.mu.Lock()
		defer s.mu.Unlock()
		if err == nil {
			r.stored = append([]int32{}, stored...)
		}
	}
	if room.head > maxStampsAwaited {
		s.loading.Go(load)
	} else {
		load()
	}
}

func (s *stamps) forget(room ordering.RoomID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.rooms, room)
}
