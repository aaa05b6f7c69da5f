// Package partition notices that parts of a room have talked separately and were merged. It is told the time, and knows neither
// disk nor network.
package partition

import (
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
)

// Waits by which a separation is known.
const (
	apartLeast  = 5 * time.Second // an entry that belongs before a line of this age was written apart
	apartSilent = time.Second     // a member that is silent for so long was away, though its connection held
	MergeQuiet  = time.Second     // a merge is reported after so long without a further entry
	apartRecent = time.Minute     // connected again for so long, a member is no longer taken to have been away
	mostSamples = 32              // samples of the newest line that are kept within apartLeast
)

// Tracker are the places of a room where parts that had talked separately came
// together. An entry shows one when it belongs below a line that was here for long:
// nobody who had seen that line wrote it, and it did not come in its time. The
// room's goroutine owns it; it is told the time.
type Tracker struct {
	top    uint64   // highest ts of a line held
	old    uint64   // of a line held for apartLeast or longer
	recent []sample // since, ascending
	Open   *Merge
	Away   map[ordering.DeviceKey]time.Time // when a member was connected last
	back   map[ordering.DeviceKey]time.Time // since when it is connected
	silent map[ordering.DeviceKey]time.Time // since when a connected member is not heard
	Merges []chat.Merge
}

type sample struct {
	at  time.Time
	top uint64
}

// Merge is a merge under way.
type Merge struct {
	From, to, Last time.Time
	first          ordering.Key // of the messages added
	count          int
	By             map[ordering.DeviceKey]bool
}

// NewTracker returns the tracker of a room in which nothing was said yet.
func NewTracker() Tracker {
	return Tracker{Away: make(map[ordering.DeviceKey]time.Time), back: make(map[ordering.DeviceKey]time.Time), silent: make(map[ordering.DeviceKey]time.Time)}
}

// Has notes a line that is on disk from an earlier life.
func (s *Tracker) Has(e *ordering.Entry) {
	if e.Kind.IsLine() {
		s.top = max(s.top, e.TS)
	}
}

// Restored ends what has added: all of it was shown long ago.
func (s *Tracker) Restored() { s.old = max(s.old, s.top) }

// Forget resets the tracker, because all entries will be fetched again.
func (s *Tracker) Forget() { s.top, s.old, s.recent, s.Open = 0, 0, nil, nil }

// Heard notes whether a connected member is heard.
func (s *Tracker) Heard(now time.Time, d ordering.DeviceKey, yes bool) {
	if _, silent := s.silent[d]; yes {
		s.resumed(now, d)
		delete(s.silent, d)
	} else if _, connected := s.back[d]; connected && !silent {
		s.silent[d] = now
	}
}

// resumed notes that something came from a member. Its entries may come before the end of its silence is told.
func (s *Tracker) resumed(now time.Time, d ordering.DeviceKey) {
	if since, silent := s.silent[d]; silent && now.Sub(since) >= apartSilent {
		s.Away[d], s.back[d] = since, now
	}
}

// Gone and came note that a member is not connected any more, or again. Its connection ends some time
// after it was heard last.
func (s *Tracker) Gone(now time.Time, d ordering.DeviceKey) {
	if since, silent := s.silent[d]; silent {
		now = since
	}
	s.Away[d] = now
	delete(s.back, d)
	delete(s.silent, d)
}

// Seen returns when the members that are not heard now were last.
func (s *Tracker) Seen() map[ordering.DeviceKey]time.Time {
	seen := maps.Clone(s.Away)
	maps.DeleteFunc(seen, func(d ordering.DeviceKey, _ time.Time) bool { return !s.back[d].IsZero() })
	maps.Copy(seen, s.silent)
	return seen
}

// Came notes that a member has connected.
func (s *Tracker) Came(now time.Time, d ordering.DeviceKey) { s.back[d] = now }

// Learn takes entries that are durable now; bulk says that others' were brought by
// a fetch.
func (s *Tracker) Learn(now time.Time, self ordering.DeviceKey, entries []*ordering.Entry, bulk bool) {
	i := 0
	for i < len(s.recent) && now.Sub(s.recent[i].at) >= apartLeast {
		s.old = s.recent[i].top
		i++
	}
	s.recent = s.recent[i:]
	for _, e := range entries {
		s.Has(e)
		if e.Origin.Device == self {
			continue
		}
		s.resumed(now, e.Origin.Device)
		late := e.TS <= s.old && !s.steady(now, e.Origin.Device)
		if s.Open == nil && late {
			s.Open = &Merge{to: now, By: make(map[ordering.DeviceKey]bool)}
		}
		if s.Open != nil && (late || bulk) {
			s.Open.add(now, e, s.partedFrom(now, e))
		}
	}
	if bulk || s.Open != nil {
		return // what comes in bulk was not here before
	}
	last := uint64(0)
	if n := len(s.recent); n > 0 {
		last = s.recent[n-1].top
	}
	if s.top > max(last, s.old) {
		if len(s.recent) > 0 && (len(s.recent) == mostSamples || now.Sub(s.recent[len(s.recent)-1].at) < apartLeast/mostSamples) {
			s.recent[len(s.recent)-1] = sample{now, s.top} // a little younger than it is
			return
		}
		s.recent = append(s.recent, sample{now, s.top})
	}
}

// steady reports whether a device has been connected for long: what it says late it
// did not say apart.
func (s *Tracker) steady(now time.Time, d ordering.DeviceKey) bool {
	back, connected := s.back[d]
	return connected && now.Sub(back) >= apartRecent
}

// partedFrom returns since when an entry's author was away or, where that is not
// known, when it wrote.
func (s *Tracker) partedFrom(now time.Time, e *ordering.Entry) time.Time {
	t, known := s.Away[e.Origin.Device]
	if !known || s.steady(now, e.Origin.Device) {
		t = entrytext.WrittenAt(e.WallMS)
	}
	if t.After(now) || t.UnixMilli() <= 0 { // by another clock, or the entry has no time
		return now
	}
	return t
}

func (s *Merge) add(now time.Time, e *ordering.Entry, from time.Time) {
	s.Last = now
	s.By[e.Origin.Device] = true
	if s.From.IsZero() || from.Before(s.From) {
		s.From = from
	}
	if !e.Kind.Said() {
		return
	}
	if s.count++; s.count == 1 || e.Key().Compare(s.first) < 0 {
		s.first = e.Key()
	}
}

// Due is when a merge under way is over, zero when there is none.
func (s *Tracker) Due() time.Time {
	if s.Open == nil {
		return time.Time{}
	}
	return s.Open.Last.Add(MergeQuiet)
}

// Close ends the merge under way, nil when nothing was said in it.
func (s *Tracker) Close() *Merge {
	done := s.Open
	s.Open, s.recent, s.old = nil, nil, s.top
	if done.count == 0 {
		return nil
	}
	return done
}

// Keep notes a merge that people are told of.
func (s *Tracker) Keep(done *Merge) {
	s.Merges = append(slices.Clone(s.Merges), chat.Merge{From: done.From, To: done.to, Before: done.first.EntryID.String(), Count: done.count})
	s.Merges = s.Merges[max(0, len(s.Merges)-chat.MaxMerges):]
}

// saved is how a Tracker is kept on disk.
type saved struct {
	Merges []chat.Merge
	Away   map[string]int64 // by device key in hex: Unix time in milliseconds
}

// Encode returns what is kept on the disk: the merges, and who is away.
func (s *Tracker) Encode() []byte {
	kept := saved{Merges: s.Merges, Away: make(map[string]int64)}
	for d, t := range s.Away {
		kept.Away[hex.EncodeToString(d[:])] = t.UnixMilli()
	}
	b, err := json.Marshal(kept)
	if err != nil {
		panic("node: encode seams: " + err.Error())
	}
	return b
}

// Decode takes what Encode has returned.
func (s *Tracker) Decode(b []byte) {
	var kept saved
	if json.Unmarshal(b, &kept) != nil {
		return // as if there were none
	}
	s.Merges = kept.Merges
	for key, ms := range kept.Away {
		if raw, err := hex.DecodeString(key); err == nil && len(raw) == ordering.DeviceSize {
			s.Away[ordering.DeviceKey(raw)] = time.UnixMilli(ms)
		}
	}
}
