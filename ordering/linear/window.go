package linear

import (
	"crypto/sha256"

	"tertulia/ordering"
)

// DigestSize is the size of a Digest in bytes.
const DigestSize = 16

// Digest identifies a message for deduplication. It is a hash of the client's key, the client's message id
// and the plaintext's hash, or zero if the entry has no stamp.
type Digest [DigestSize]byte

// DigestOf returns the digest of a stamp; zero for nil.
func DigestOf(s *ordering.Stamp) (d Digest) {
	if s == nil {
		return d
	}
	b := make([]byte, 0, len(s.Key)+len(s.Hash)+ordering.MaxClientID)
	b = append(b, s.Key[:]...)
	b = append(b, s.Hash[:]...)
	b = append(b, s.ID...) // the only part without a fixed length
	h := sha256.Sum256(b)
	copy(d[:], h[:])
	return d
}

// window detects duplicate messages among the last Window entries of the list (L7).
type window struct {
	shown []shown // in index order, without gaps
	at    map[Digest]uint64
}

// shown is an entry in the final list.
type shown struct {
	index uint64
	stamp Digest
	chain *chain
	seq   uint64
}

func newWindow() window { return window{at: make(map[Digest]uint64)} }

func (w *window) add(s shown) {
	w.shown = append(w.shown, s)
	if s.stamp != (Digest{}) {
		w.at[s.stamp] = s.index
	}
	if len(w.shown) > Window {
		if old := w.shown[0]; w.at[old.stamp] == old.index {
			delete(w.at, old.stamp)
		}
		w.shown = w.shown[1:]
	}
}

// find returns the entry in the window that has the stamp.
func (w *window) find(d Digest) (ordering.EntryID, bool) {
	i, ok := w.at[d]
	if !ok || i < w.shown[0].index || i-w.shown[0].index >= uint64(len(w.shown)) {
		return ordering.EntryID{}, false
	}
	s := w.shown[i-w.shown[0].index]
	return ordering.EntryID{Origin: s.chain.origin, Seq: s.seq}, true
}

// hashes has the order hashes at multiples of CheckpointEvery and at the newest
// hashWindow indexes.
type hashes struct {
	kept   map[uint64]ordering.Hash
	newest []ordering.Checkpoint // in index order, without gaps
}

func newHashes() hashes { return hashes{kept: make(map[uint64]ordering.Hash)} }

func (s *hashes) add(i uint64, h ordering.Hash) {
	if i%ordering.CheckpointEvery == 0 {
		s.kept[i] = h
	}
	s.newest = append(s.newest, ordering.Checkpoint{Index: i, Hash: h})
	if len(s.newest) > hashWindow {
		s.newest = s.newest[1:]
	}
}

func (s *hashes) at(i uint64) (ordering.Hash, bool) {
	if h, ok := s.kept[i]; ok {
		return h, true
	}
	if len(s.newest) == 0 || i < s.newest[0].Index || i-s.newest[0].Index >= uint64(len(s.newest)) {
		return ordering.Hash{}, false
	}
	k := s.newest[i-s.newest[0].Index]
	return k.Hash, k.Index == i
}
