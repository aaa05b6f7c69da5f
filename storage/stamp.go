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

// stamp is the deduplication key of a line: a 64-bit digest of the client's key and ID, and 64 bits of the
// payload hash. Only the client itself could produce a collision, in 2^64 attempts, and it would only hide
// its own message. Both fields are nil if the line has no stamp.
type stamp struct{ client, payload any }

// stampOf returns the stamp of a line, or the zero stamp if the line is unreadable. Anybody can copy a
// client's stamp onto an entry, so it is trusted only once the decrypted body matches it.
func stampOf(c *ordering.Stamp, l *Line) stamp {
	if c == nil || !l.Readable {
		return stamp{}
	}
	payload := int64(binary.BigEndian.Uint64(c.Hash[:]))
	if l.Changes { // a change must never count as a duplicate of a displayed line
		payload = ^payload
	}
	return stamp{clientNumber(c.Key, c.ID), payload}
}

func clientNumber(key [32]byte, id string) int64 {
	h := sha256.Sum256(append(append(make([]byte, 0, len(key)+ordering.MaxClientID), key[:]...), id...))
	return int64(binary.BigEndian.Uint64(h[:]))
}

// stampFilter is an in-memory filter that can prove a client ID new in a room without a query. It keeps 32 bits
// per ID. With a million lines, one new ID in 4,000 is a false positive and falls back to the database.
type stampFilter struct {
	mu      sync.Mutex
	rooms   map[ordering.RoomID]*roomStamps // rooms written to since the store was opened
	loading sync.WaitGroup
}

type roomStamps struct {
	stored []int32 // sorted IDs as of the room's first write; nil until loaded
	added  map[int32]bool
}

func shorten(client int64) int32 { return int32(client >> 32) }

// isNew reports whether client, a clientNumber, is certainly not used by a shown line, and whether the filter
// tracks the room.
func (s *stampFilter) isNew(room ordering.RoomID, client int64) (isNew, known bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.rooms[room]
	if r == nil {
		return false, false
	}
	_, stored := slices.BinarySearch(r.stored, shorten(client))
	return r.stored != nil && !stored && !r.added[shorten(client)], true
}

// add records the stamp of a line that is being stored.
func (s *stampFilter) add(room ordering.RoomID, st stamp) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r := s.rooms[room]; r != nil && st.client != nil {
		r.added[shorten(st.client.(int64))] = true
	}
}

// addNew records the stamp of a line that is about to be journaled. It returns true if the line is certainly
// not a duplicate.
func (s *stampFilter) addNew(db query.Reader, room *roomEnd, st stamp) bool {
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

// maxStampsAwaited is the largest room, in lines, whose stamps are loaded synchronously. Larger rooms load in
// the background.
const maxStampsAwaited = 4096

// begin starts loading a room's stamps. Until they are loaded, the room's lines bypass the journal.
func (s *stampFilter) begin(db query.Reader, room *roomEnd) {
	id, r := room.id, &roomStamps{added: make(map[int32]bool)}
	s.mu.Lock()
	s.rooms[id] = r
	s.mu.Unlock()
	load := func() {
		const text = `SELECT stamp >> 32 FROM entries INDEXED BY lines_stamp
			WHERE room = ` + roomNum + ` AND hidden = 0 AND stamp IS NOT NULL ORDER BY stamp`
		stored, err := query.All(context.Background(), db, "stamps", text, args{id[:]}, query.OneColumn[int32])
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

func (s *stampFilter) forget(room ordering.RoomID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.rooms, room)
}
