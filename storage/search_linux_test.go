package storage

import (
	"flag"
	"fmt"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/storage/datakey"
)

var (
	searched = flag.Int("searched", 100_000, "messages in the benchmarks of the search")
	keptIn   = flag.String("kept", "", "a directory that keeps those messages for the next run")
)

// In each of these scripts, all messages have 的 and 我, or า and น, but never side by side.
var sentences = map[string][5]string{
	"Latin":   phrases,
	"Chinese": {"明天我们去学校的图书馆看书", "我觉得今天的会议太长了", "你的书我已经看完了", "我用Python写的地图", "他的朋友请我吃饭，很好吃"},
	"Thai":    {"พรุ่งนี้ไปตลาดกันไหม", "วันนี้อากาศดีมาก", "ฉันกินข้าวแล้ว", "เขาไปโรงเรียนแต่เช้า", "คืนนี้ว่างไหมครับ"},
}

// fillWithCopies gives an empty store one room of many messages. They are copies of one entry with other texts, since
// signing them would take minutes.
func fillWithCopies(b *testing.B, s *Store, texts [5]string) {
	do := func(apply func(*writer)) {
		if err := s.do(b.Context(), "fill", apply); err != nil {
			b.Fatal(err)
		}
	}
	var have int
	if do(func(w *writer) { w.Find(`SELECT coalesce(max(num), 0) FROM entries`, nil, &have) }); have == 0 {
		if err := s.Commit(b.Context(), said(1, texts[0])); err != nil {
			b.Fatal(err)
		}
		have++
	}
	const group = 5000
	for ; have < *searched; have += group {
		do(func(w *writer) {
			w.Exec(`WITH RECURSIVE n (i) AS (SELECT ?1 UNION ALL SELECT i + 1 FROM n WHERE i < ?2)
				INSERT INTO entries (room, origin, seq, run, place, readable, sender_key, sender, bytes, text)
				SELECT room, origin, i, 0, CAST(x'01' || printf('%08d', i) AS BLOB), 1, sender_key, sender, bytes,
					CASE i % 5 WHEN 0 THEN ?3 WHEN 1 THEN ?4 WHEN 2 THEN ?5 WHEN 3 THEN ?6 ELSE ?7 END || ' ' || i
				FROM n CROSS JOIN entries WHERE num = 1`, have+1, min(have+group, *searched), texts[0], texts[1], texts[2], texts[3], texts[4])
			w.words.Unindexed++
			w.words.CatchUp()
		})
	}
	do(func(w *writer) { w.Exec(`UPDATE rooms SET total = ?`, *searched) })
}

// processorTime returns what the process has used. Other work on the machine hardly changes it.
func processorTime() time.Duration {
	var used syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &used) // fails only for other arguments
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}

// A search that finds nothing is the slowest: it may look at every message.
func BenchmarkSearch(b *testing.B) {
	const rows = 50
	type search struct {
		name string
		Filter
		hits int
	}
	for script, searches := range map[string][]search{
		"Latin": {
			{"one letter", Filter{Text: "a"}, rows},
			{"words", Filter{Text: "reuniao com"}, rows},
			{"words never together", Filter{Text: "the sala"}, 0},
			{"day", Filter{Until: time.Now().AddDate(100, 0, 0)}, rows},
			{"no file", Filter{Has: chat.HasFile}, 0},
			{"nobody", Filter{Persons: []PersonID{{2}}}, 0},
			{"words and no file", Filter{Text: "the", Has: chat.HasFile}, 0},
		},
		"Chinese": {
			{"one character", Filter{Text: "的"}, rows},
			{"two never adjacent", Filter{Text: "的我"}, 0},
			{"word", Filter{Text: "图书馆"}, rows},
			{"with Latin", Filter{Text: "用Python写"}, rows},
			{"pairs never together", Filter{Text: "地图书"}, 0},
		},
		"Thai": {
			{"one character", Filter{Text: "า"}, rows},
			{"two never adjacent", Filter{Text: "าน"}, 0},
			{"word", Filter{Text: "ตลาด"}, rows},
			{"pairs never together", Filter{Text: "ลาก"}, 0},
		},
	} {
		b.Run(script, func(b *testing.B) {
			dir := filepath.Join(*keptIn, fmt.Sprint(script, *searched))
			if *keptIn == "" {
				dir = diskDir(b)
			}
			s := open(b, dir)
			fillWithCopies(b, s, sentences[script])
			for _, c := range searches {
				c.Room = new(testRoom(1))
				b.Run(c.name, func(b *testing.B) {
					began := processorTime()
					for b.Loop() {
						if got, err := s.Search(b.Context(), c.Filter, rows); err != nil || len(got) != c.hits {
							b.Fatal(len(got), err)
						}
					}
					b.ReportMetric((processorTime()-began).Seconds()*1000/float64(b.N), "cpu-ms/op")
				})
			}
		})
	}
}

// BenchmarkRenew makes the index of 0.2.0 anew, and compares the sizes of both, each merged into one segment.
func BenchmarkRenew(b *testing.B) {
	reopen := func(dir string) (*Store, func(func(*writer)), func()) {
		s, err := Open(dir, datakey.Access{})
		if err != nil {
			b.Fatal(err)
		}
		s.committer.w.words.Renewing = false
		stop := run(b, s)
		return s, func(apply func(*writer)) {
			if err := s.do(b.Context(), "measure", apply); err != nil {
				b.Fatal(err)
			}
		}, func() { stop(); s.Close() }
	}
	size := func(unit string) func(*writer) {
		return func(w *writer) {
			var bytes int64
			w.Exec(`INSERT INTO words (words) VALUES ('optimize')`)
			w.Find(`SELECT sum(length(block)) FROM words_data`, nil, &bytes)
			b.ReportMetric(float64(bytes), unit)
		}
	}
	for range b.N {
		s, do, end := reopen(diskDir(b))
		fillWithCopies(b, s, phrases)
		do(func(w *writer) { w.Fail(w.Conn.Exec(indexOfVersion19)) })
		do(size("B-before"))
		end()
		_, do, end = reopen(s.dir)
		began, longest := processorTime(), time.Duration(0)
		for more := true; more; {
			step := processorTime()
			do(func(w *writer) { more = w.words.Renew() })
			longest = max(longest, processorTime()-step)
		}
		b.ReportMetric((processorTime() - began).Seconds(), "cpu-s")
		b.ReportMetric(longest.Seconds()*1000, "cpu-ms/longest-step")
		do(size("B-after"))
		end()
	}
}
