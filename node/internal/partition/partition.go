// Package partition detects merges: moments when messages written on the other side of a network partition
// arrive in a room's history. It does no I/O, and callers pass in the time.
package partition

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
)

// Thresholds for detecting a partition.
const (
	// An entry that sorts before a line held for this long indicates a partition.
	minPartitionAge = 5 * time.Second
	// A member that is silent for this long counts as away, even if it stayed connected.
	minSilence = time.Second
	// A merge ends after this long without another entry.
	MergeQuiet = time.Second
	// After a member has been connected for this long, its late entries indicate no partition.
	reconnectWindow = time.Minute
	// maxSamples limits the length of Tracker.recent.
	maxSamples = 32
)

// Tracker detects and records a room's merges. A merge begins when an entry arrives that sorts before a line
// that has been held for some time: its author cannot have seen that line, and the entry was delayed. Only
// the room's goroutine may use a Tracker.
type Tracker struct {
	top    uint64   // highest logical timestamp of any line
	old    uint64   // highest timestamp of a line held for at least minPartitionAge
	recent []sample // samples of top that are newer than old, oldest first
	own    uint64   // timestamp of the last message that this device wrote since its start
	Open   *Merge
	Away   map[ordering.DeviceKey]time.Time // when each member was last connected
	back   map[ordering.DeviceKey]time.Time // when each connected member reconnected
	silent map[ordering.DeviceKey]time.Time // when each unresponsive member fell silent
	Merges []chat.Merge

	forwarded      map[ordering.DeviceKey]time.Time // see Forwarded
	forwardedShown map[ordering.DeviceKey]time.Time // the result of Forwarded; nil if that is outdated

	wrote      map[ordering.DeviceKey]time.Time // the latest date on each device's entries, to the minute
	wroteShown map[ordering.DeviceKey]time.Time // the result of Wrote; nil if that is outdated
}

type sample struct {
	at  time.Time
	top uint64
}

// Merge collects the entries that arrive after a partition heals.
type Merge struct {
	From, to, Last time.Time
	firsts         []ordering.EntryID // each origin's first merged message
	count          int
	By             map[ordering.DeviceKey]bool
	// CrossesOwn is set if a merged message is concurrent with a message of this device. This device may have written
	// before From, because a lost connection is noticed late.
	CrossesOwn bool
}

// NewTracker returns a Tracker for an empty room.
func NewTracker() Tracker {
	return Tracker{
		Away:   make(map[ordering.DeviceKey]time.Time),
		back:   make(map[ordering.DeviceKey]time.Time),
		silent: make(map[ordering.DeviceKey]time.Time),
		wrote:  make(map[ordering.DeviceKey]time.Time),

		forwarded: make(map[ordering.DeviceKey]time.Time),
	}
}

// Record records the timestamp and the date of a stored entry without checking for a merge.
func (s *Tracker) Record(e *ordering.Entry) {
	if e.Kind.IsLine() {
		s.top = max(s.top, e.TS)
	}
	if at := time.UnixMilli(e.WallMS); e.WallMS > 0 && at.Truncate(time.Minute).After(s.wrote[e.Origin.Device]) {
		s.wrote[e.Origin.Device] = at
		s.wroteShown = nil
	}
}

// Wrote returns when each device last wrote an entry, by its own clock. It leaves out dates in the future. The caller
// must not change the result.
func (s *Tracker) Wrote(now time.Time) map[ordering.DeviceKey]time.Time {
	if s.wroteShown == nil {
		s.wroteShown = maps.Clone(s.wrote)
		maps.DeleteFunc(s.wroteShown, func(_ ordering.DeviceKey, at time.Time) bool { return at.After(now) })
	}
	return s.wroteShown
}

// Restored marks all lines passed to Record as old. Call it after loading the room from disk.
func (s *Tracker) Restored() { s.old = max(s.old, s.top) }

// Forget resets the tracker, because all entries will be fetched again.
func (s *Tracker) Forget() {
	s.top = 0
	s.old = 0
	s.own = 0
	s.recent = nil
	s.Open = nil
}

// SetResponsive records whether a connected member is responsive.
func (s *Tracker) SetResponsive(now time.Time, d ordering.DeviceKey, yes bool) {
	if _, silent := s.silent[d]; yes {
		s.resumed(now, d)
		delete(s.silent, d)
	} else if _, connected := s.back[d]; connected && !silent {
		s.silent[d] = now
	}
}

// resumed records traffic from d, and counts a long enough silence as an absence. Entries may arrive before
// the failure detector reports that the silence has ended.
func (s *Tracker) resumed(now time.Time, d ordering.DeviceKey) {
	if since, silent := s.silent[d]; silent && now.Sub(since) >= minSilence {
		s.Away[d], s.back[d] = since, now
	}
}

// Disconnected records that a member has disconnected. If it fell silent first, the absence counts from then.
func (s *Tracker) Disconnected(now time.Time, d ordering.DeviceKey) {
	if since, silent := s.silent[d]; silent {
		now = since
	}
	s.Away[d] = now
	delete(s.back, d)
	delete(s.silent, d)
}

// Seen returns the last-seen time of each member that is disconnected or silent.
func (s *Tracker) Seen() map[ordering.DeviceKey]time.Time {
	seen := maps.Clone(s.Away)
	maps.DeleteFunc(seen, func(d ordering.DeviceKey, _ time.Time) bool { return !s.back[d].IsZero() })
	maps.Copy(seen, s.silent)
	return seen
}

// Forwarded returns when an entry of each device last arrived while that device was not connected, to forwardedPrecision. The caller
// must not change the result.
func (s *Tracker) Forwarded() map[ordering.DeviceKey]time.Time {
	if s.forwardedShown == nil {
		s.forwardedShown = maps.Clone(s.forwarded)
	}
	return s.forwardedShown
}

// forwardedPrecision is the least interval between two updates of a device's date in Tracker.Forwarded. Each update makes the
// next call copy the whole map.
const forwardedPrecision = 10 * time.Second

// Connected notes that a member has connected.
func (s *Tracker) Connected(now time.Time, d ordering.DeviceKey) { s.back[d] = now }

// Learn checks newly persisted entries for a merge. bulk means that the remote entries came from a fetch.
func (s *Tracker) Learn(now time.Time, self ordering.DeviceKey, entries []*ordering.Entry, bulk bool) {
	i := 0
	for i < len(s.recent) && now.Sub(s.recent[i].at) >= minPartitionAge {
		s.old = s.recent[i].top
		i++
	}
	s.recent = s.recent[i:]
	for _, e := range entries {
		s.Record(e)
		if e.Origin.Device == self {
			if e.Kind.Said() {
				s.own = e.TS
			}
			continue
		}
		_, isConnected := s.back[e.Origin.Device]
		if !isConnected && now.Sub(s.forwarded[e.Origin.Device]) >= forwardedPrecision {
			s.forwarded[e.Origin.Device] = now
			s.forwardedShown = nil
		}
		s.resumed(now, e.Origin.Device)
		late := e.TS <= s.old && !s.steady(now, e.Origin.Device)
		if s.Open == nil && late {
			s.Open = &Merge{to: now, By: make(map[ordering.DeviceKey]bool)}
		}
		if s.Open != nil && (late || bulk) {
			s.Open.add(now, e, s.partedFrom(now, e))
			if late && e.Kind.Said() && e.TS <= s.own {
				s.Open.CrossesOwn = true
			}
		}
	}
	if bulk || s.Open != nil {
		return // do not sample, or the rest of the fetch would look late
	}
	s.sampleTop(now)
}

// sampleTop records the highest timestamp with the time now, if that timestamp has risen since the last sample.
func (s *Tracker) sampleTop(now time.Time) {
	if s.top <= s.old {
		return
	}
	if n := len(s.recent); n > 0 {
		last := &s.recent[n-1]
		if s.top <= last.top {
			return
		}
		if n == maxSamples || now.Sub(last.at) < minPartitionAge/maxSamples {
			*last = sample{now, s.top} // overwrite the last sample, slightly understating its age
			return
		}
	}
	s.recent = append(s.recent, sample{now, s.top})
}

// steady reports whether d has been connected for at least reconnectWindow, so that its late entries are not due
// to a partition.
func (s *Tracker) steady(now time.Time, d ordering.DeviceKey) bool {
	back, connected := s.back[d]
	return connected && now.Sub(back) >= reconnectWindow
}

// partedFrom returns when e's author became unreachable or, if that is unknown, when e was written.
func (s *Tracker) partedFrom(now time.Time, e *ordering.Entry) time.Time {
	t, known := s.Away[e.Origin.Device]
	if !known || s.steady(now, e.Origin.Device) {
		t = entrytext.WrittenAt(e.WallMS)
	}
	if t.After(now) || t.UnixMilli() <= 0 { // clock skew, or the entry has no time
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
	s.count++
	if !slices.ContainsFunc(s.firsts, func(id ordering.EntryID) bool { return id.Origin == e.Origin }) {
		s.firsts = append(s.firsts, e.ID())
	}
}

// Due returns when the open merge ends unless more entries arrive, or zero if no merge is open.
func (s *Tracker) Due() time.Time {
	if s.Open == nil {
		return time.Time{}
	}
	return s.Open.Last.Add(MergeQuiet)
}

// Close ends the open merge and returns it, or nil if it contains no messages.
func (s *Tracker) Close() *Merge {
	done := s.Open
	s.Open = nil
	s.recent = nil
	s.old = s.top
	if done.count == 0 {
		return nil
	}
	return done
}

// Keep appends a closed merge to the list shown to users, which holds the last chat.MaxMerges.
// placeOf returns the sort key of a message in the history, or nil if the message is not shown there.
func (s *Tracker) Keep(done *Merge, placeOf func(ordering.EntryID) []byte) {
	merge := chat.Merge{From: done.From, To: done.to, Count: done.count}
	var top []byte
	for _, id := range done.firsts {
		place := placeOf(id)
		if place == nil {
			continue
		}
		if top == nil || bytes.Compare(place, top) < 0 {
			top = place
			merge.Before = id.String()
		}
	}
	s.Merges = append(slices.Clone(s.Merges), merge)
	s.Merges = s.Merges[max(0, len(s.Merges)-chat.MaxMerges):]
}

// saved is how a Tracker is kept on disk.
type saved struct {
	Merges []chat.Merge
	Away   map[string]int64 // by device key in hex: Unix time in milliseconds
}

// Encode serializes the state to persist: the merges and when members were last connected.
func (s *Tracker) Encode() []byte {
	kept := saved{Merges: s.Merges, Away: make(map[string]int64)}
	for d, t := range s.Away {
		kept.Away[hex.EncodeToString(d[:])] = t.UnixMilli()
	}
	for d, t := range s.back { // a crash must not make a member look absent since before this connection
		kept.Away[hex.EncodeToString(d[:])] = t.UnixMilli()
	}
	b, err := json.Marshal(kept)
	if err != nil {
		panic("node: encode seams: " + err.Error())
	}
	return b
}

// Decode restores the state from the output of Encode.
func (s *Tracker) Decode(b []byte) {
	var kept saved
	if json.Unmarshal(b, &kept) != nil {
		return // treat unreadable state as empty
	}
	s.Merges = kept.Merges
	for key, ms := range kept.Away {
		if raw, err := hex.DecodeString(key); err == nil && len(raw) == ordering.DeviceSize {
			s.Away[ordering.DeviceKey(raw)] = time.UnixMilli(ms)
		}
	}
}
