package partition

import (
	"encoding/json"
	"math"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
)

// line returns a message of a device's first instance.
func line(d byte, seq, ts uint64) *ordering.Entry {
	return &ordering.Entry{Origin: ordering.Origin{Device: ordering.DeviceKey{d}}, Seq: seq, TS: ts, Kind: ordering.LineMessage, WallMS: int64(ts) * 1000}
}

// byDevice places the messages of lower devices first.
func byDevice(id ordering.EntryID) []byte { return id.Origin.Device[:] }

func TestMergeMarkerPrecedesFirstMergedMessageInHistoryOrder(t *testing.T) {
	s := NewTracker()
	s.Record(line(1, 1, 9))
	s.Restored()
	writtenFirst, orderedFirst := line(3, 1, 5), line(2, 1, 6)
	s.Learn(time.Now(), ordering.DeviceKey{1}, []*ordering.Entry{writtenFirst, orderedFirst, line(2, 2, 7)}, true)
	s.Keep(s.Close(), byDevice)
	if got := s.Merges[0]; got.Before != orderedFirst.ID().String() || got.Count != 3 {
		t.Errorf("the merge is %+v", got)
	}
}

func TestOwnMessageJustBeforeDetectedDisconnectCountsAsPartOfPartition(t *testing.T) {
	self, other := ordering.DeviceKey{1}, ordering.DeviceKey{2}
	for author, want := range map[byte]bool{self[0]: true, 3: false} {
		s, start := NewTracker(), time.Now()
		s.Learn(start, self, []*ordering.Entry{line(author, 1, 5)}, false)
		s.Disconnected(start.Add(3*time.Second), other)
		s.Learn(start.Add(time.Hour), self, []*ordering.Entry{line(other[0], 1, 5)}, true)
		if got := s.Close().CrossesOwn; got != want {
			t.Errorf("after a message of device %d, CrossesOwn is %t", author, got)
		}
	}
}

func TestTrackerDetectsMergeFromLateConcurrentMessages(t *testing.T) {
	self, other := ordering.DeviceKey{1}, ordering.DeviceKey{2}
	at := func(s int) time.Time { return time.Unix(1000+int64(s), 0) }
	for _, c := range []struct {
		name  string
		tell  func(*Tracker)
		count int
	}{
		{"both wrote apart", func(s *Tracker) {
			s.Learn(at(0), self, []*ordering.Entry{line(1, 1, 5)}, false)
			s.Learn(at(60), self, []*ordering.Entry{line(2, 1, 5), line(2, 2, 6), line(2, 3, 7)}, true)
		}, 3},
		{"in several runs", func(s *Tracker) {
			s.Learn(at(0), self, []*ordering.Entry{line(1, 1, 5), line(1, 2, 6)}, false)
			s.Learn(at(60), self, []*ordering.Entry{line(2, 1, 5)}, true)
			s.Learn(at(60), self, []*ordering.Entry{line(3, 1, 9)}, true)
		}, 2},
		{"at the same moment", func(s *Tracker) {
			s.Learn(at(0), self, []*ordering.Entry{line(1, 1, 5)}, false)
			s.Learn(at(1), self, []*ordering.Entry{line(2, 1, 5)}, false)
		}, 0},
		{"an answer, late", func(s *Tracker) {
			s.Learn(at(0), self, []*ordering.Entry{line(1, 1, 5)}, false)
			s.Learn(at(60), self, []*ordering.Entry{line(2, 1, 6)}, true)
		}, 0},
		{"only the others wrote", func(s *Tracker) {
			s.Learn(at(0), self, []*ordering.Entry{line(2, 1, 5)}, false)
			s.Learn(at(60), self, []*ordering.Entry{line(2, 2, 6), line(2, 3, 7)}, true)
			s.Learn(at(70), self, []*ordering.Entry{line(3, 1, 6)}, true) // of the same fetch
		}, 0},
		{"what follows it live is not of it", func(s *Tracker) {
			s.Learn(at(0), self, []*ordering.Entry{line(1, 1, 5)}, false)
			s.Learn(at(60), self, []*ordering.Entry{line(2, 1, 5)}, true)
			s.Learn(at(61), self, []*ordering.Entry{line(2, 2, 6), line(1, 2, 6)}, false)
		}, 1},
		{"after a restart", func(s *Tracker) {
			s.Record(line(1, 1, 5))
			s.Restored()
			s.Learn(at(0), self, []*ordering.Entry{line(2, 1, 4)}, true)
		}, 1},
	} {
		s := NewTracker()
		s.Disconnected(at(-10), other)
		s.Connected(at(59), other)
		s.Disconnected(at(-5), ordering.DeviceKey{3}) // and is still
		c.tell(&s)
		got := 0
		if s.Open != nil {
			if !s.Open.From.Equal(at(-10)) {
				t.Errorf("%s: since %s", c.name, s.Open.From)
			}
			if done := s.Close(); done != nil {
				got = done.count
				if done.firsts[0].Origin.Device != other || done.firsts[0].Seq != 1 {
					t.Errorf("%s: it begins with %+v", c.name, done.firsts[0])
				}
			}
		}
		if got != c.count {
			t.Errorf("%s: %d messages, want %d", c.name, got, c.count)
		}
	}
}

func TestExtremeWallClockTimestampDoesNotBreakEncoding(t *testing.T) {
	for _, ms := range []int64{math.MinInt64, math.MaxInt64} {
		s, self := NewTracker(), ordering.DeviceKey{1}
		s.Learn(time.Unix(1000, 0), self, []*ordering.Entry{line(1, 1, 5)}, false)
		late := line(2, 1, 5)
		late.WallMS = ms
		s.Learn(time.Unix(1060, 0), self, []*ordering.Entry{late}, true)
		s.Keep(s.Close(), byDevice)
		s.Encode() // it panicked
		if _, err := json.Marshal(chat.Message{Time: entrytext.WrittenAt(ms)}); err != nil {
			t.Error(err)
		}
	}
}

func TestAwayTimeStartsWhenMemberBecameUnresponsive(t *testing.T) {
	at := func(s int) time.Time { return time.Unix(1000+int64(s), 0) }
	s, d := NewTracker(), ordering.DeviceKey{2}
	s.Connected(at(0), d)
	s.SetResponsive(at(1), d, false)
	s.SetResponsive(at(2), d, true)
	s.SetResponsive(at(3), d, false)
	s.SetResponsive(at(4), d, false)
	s.Disconnected(at(9), d) // its connection ends
	if !s.Away[d].Equal(at(3)) {
		t.Errorf("away since %s, want %s", s.Away[d], at(3))
	}
	s.Connected(at(10), d)
	s.Disconnected(at(12), d)
	if !s.Away[d].Equal(at(12)) {
		t.Errorf("away since %s, want %s", s.Away[d], at(12))
	}
}

func TestTrackerEncodingKeepsNewestMergesAndAwayTimes(t *testing.T) {
	s := NewTracker()
	for i := range chat.MaxMerges + 3 {
		s.Keep(&Merge{count: i + 1}, byDevice)
	}
	s.Disconnected(time.UnixMilli(7), ordering.DeviceKey{1})
	back := NewTracker()
	back.Decode(s.Encode())
	if n := len(back.Merges); n != chat.MaxMerges || back.Merges[n-1].Count != chat.MaxMerges+3 {
		t.Errorf("%d merges come back: %+v", n, back.Merges)
	}
	if at := back.Away[ordering.DeviceKey{1}]; at.UnixMilli() != 7 {
		t.Errorf("away since %s", at)
	}
	back.Decode([]byte("{"))
}

func TestLongSilenceCountsAsPartitionEvenIfConnectionStaysOpen(t *testing.T) {
	self, other := ordering.DeviceKey{1}, ordering.DeviceKey{2}
	line := func(d ordering.DeviceKey, ts uint64) []*ordering.Entry {
		return []*ordering.Entry{{Origin: ordering.Origin{Device: d}, TS: ts, Kind: ordering.LineMessage}}
	}
	for _, toldFirst := range []bool{true, false} {
		s, parted := NewTracker(), time.Now()
		s.Connected(parted.Add(-time.Hour), other)
		s.SetResponsive(parted, other, false)
		s.Learn(parted, self, line(self, 9), false)
		met := parted.Add(minPartitionAge + time.Second)
		if toldFirst {
			s.SetResponsive(met, other, true)
		}
		if s.Learn(met, self, line(other, 8), false); s.Open == nil || !s.Open.From.Equal(parted) {
			t.Errorf("the end of the silence is told first: %t; the merge is %+v", toldFirst, s.Open)
		}
	}
}

func TestSavedStateHasTheConnectionOfAMemberThatIsStillConnected(t *testing.T) {
	member, connectedAt := ordering.DeviceKey{1}, time.UnixMilli(5_000_000)
	before, after := NewTracker(), NewTracker()
	before.Disconnected(connectedAt.Add(-time.Hour), member)
	before.Connected(connectedAt, member)
	after.Decode(before.Encode())
	if seen := after.Seen()[member]; !seen.Equal(connectedAt) {
		t.Errorf("after a crash, the member was last seen at %v", seen)
	}
}

func TestOnlyEntriesOfDisconnectedDevicesCountAsForwarded(t *testing.T) {
	s, now := NewTracker(), time.Now()
	s.Connected(now, ordering.DeviceKey{2})
	s.Learn(now, ordering.DeviceKey{1}, []*ordering.Entry{line(1, 1, 1), line(2, 1, 2), line(3, 1, 3)}, false)
	if got := s.Forwarded(); len(got) != 1 || !got[ordering.DeviceKey{3}].Equal(now) {
		t.Errorf("forwarded: %v", got)
	}
}
