package storage

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/storage/datakey"
	"tertulia/storage/internal/journal"
	"tertulia/storage/internal/query"
)

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// mortal is a store that a test drives step by step, in place of Run. It knows which bytes would survive a power cut.
type mortal struct {
	*committer
	t      *testing.T
	synced map[string][]byte // by the name of the file
}

func openMortal(t *testing.T, dir string) *mortal {
	s, err := Open(dir, datakey.Access{})
	check(t, err)
	t.Cleanup(func() { s.Close() })
	m := &mortal{s.committer, t, map[string][]byte{}}
	check(t, m.journal.Create())
	m.journal.Disk = watchedDisk{m.journal.Disk, func() error { m.note(journal.Name); return nil }}
	m.note(datakey.FileName, journal.Name)
	m.noteDatabase()
	return m
}

type watchedDisk struct {
	journal.Disk
	sync func() error
}

func (d watchedDisk) Sync() error { return d.sync() }

func (m *mortal) file(name string) []byte {
	b, err := os.ReadFile(filepath.Join(m.dir, name))
	check(m.t, err)
	return b
}

func (m *mortal) note(names ...string) {
	for _, name := range names {
		m.synced[name] = m.file(name)
	}
}

func (m *mortal) noteDatabase() {
	if m.w.log.Synced {
		m.note(DatabaseFile, DatabaseFile+"-wal")
	}
}

func (m *mortal) put(w *Write) error {
	j := writeJob(w)
	if m.commit([]*job{j}); len(m.backlog) == 0 {
		m.noteDatabase()
	}
	return <-j.done
}

func (m *mortal) follow(synced bool) error {
	r := m.newRound(synced)
	defer m.noteDatabase()
	return m.caughtUp(r, m.w.commit(r, nil))
}

// die opens the files as a kill leaves them or, with dice, a power cut: each sector of the journal that was
// not synced is there or not, and so are the lazy commits of the database.
func (m *mortal) die(dice *rand.Rand) *mortal {
	const sector = 512
	if dice == nil || chance(dice, 50) {
		m.note(DatabaseFile, DatabaseFile+"-wal")
	}
	now := m.file(journal.Name)
	before := slices.Concat(m.synced[journal.Name], make([]byte, len(now)))
	for at := 0; dice != nil && at < len(now); at += sector {
		if chance(dice, 30) {
			copy(now[at:], before[at:at+sector])
		}
	}
	m.synced[journal.Name] = now
	dir := filepath.Join(m.t.TempDir(), "data")
	check(m.t, os.Mkdir(dir, 0o700))
	for name, b := range m.synced {
		check(m.t, os.WriteFile(filepath.Join(dir, name), b, 0o600))
	}
	m.Close()
	return openMortal(m.t, dir)
}

// dump returns all that the database says of its rooms, but for the times of arrival.
func (s *Store) dump(t *testing.T) (all []string) {
	for table, columns := range map[string]string{
		"entries": `num, @origin, seq, run, sig, bytes, place, stamp, payload, branch, hidden, was_read, @about, about_seq, ` +
			lineColumns + `, ` + strings.Replace(finalColumns, "leader", "@leader", 1),
		"rooms":             `id, total, read_final, read_tail`,
		"authors":           `num, device, person, name, marks, namesake, namesake_line, namesake_ms`,
		"emitted":           `@origin, seq, hash`,
		"seen":              `@origin, seq, pledge`,
		"control":           `term, vote, committed, raft_applied, conf, mark`,
		"control_log":       `idx, term, kind, data`,
		"control_snapshots": `idx, term, conf, state`,
	} {
		row := `'` + table + `'`
		for c := range strings.SplitSeq(columns, ", ") {
			if origin, is := strings.CutPrefix(c, "@"); is {
				c = `(SELECT tag FROM origins o WHERE o.num = e.` + origin + `)`
			}
			row += ` || ' ' || quote(` + c + `)`
		}
		rows, err := query.All(t.Context(), s.noFlush, table, `SELECT `+row+` FROM `+table+` e`, nil, query.OneColumn[string])
		check(t, err)
		all = append(all, rows...)
	}
	slices.Sort(all)
	return all
}

// nextSave continues a log, or replaces its end, or drops its beginning.
func nextSave(r *rand.Rand, log *control.Saved) *control.Save {
	d := &control.Save{RaftApplied: r.Uint64N(2) * r.Uint64N(99)}
	kept := uint64(len(log.Log))
	if chance(r, 20) {
		d.CompactTo = log.Snapshot.Index + r.Uint64N(kept+1)
		d.Snapshot, d.Conf = &control.Snapshot{Index: d.CompactTo, Term: r.Uint64(), Conf: []byte("seats"), State: []byte("state")}, fmt.Append(nil, r.Int())
	}
	from := max(d.CompactTo, log.Snapshot.Index+kept-r.Uint64N(2)*r.Uint64N(kept+1)) + 1
	for i := range r.Uint64N(4) {
		d.Append = append(d.Append, control.Record{Index: from + i, Term: r.Uint64(), Kind: control.KindNormal, Data: fmt.Append(nil, r.Int())})
	}
	if chance(r, 50) {
		d.Hard = &control.Hard{Term: r.Uint64(), Vote: r.Uint64(), Commit: r.Uint64()}
	}
	log.Apply(*d)
	return d
}

func TestJournalMatchesDirectTransactionsAcrossKillsAndPowerCuts(t *testing.T) {
	testenv.Slow(t)
	journaled, lost := 0, 0
	for seed := range uint64(*journalWorlds) {
		p, m, plain := newPlay(t, seed), openMortal(t, t.TempDir()), openMortal(t, t.TempDir())
		var writes []*Write
		var log control.Saved
		promised := 0
		for len(writes) < 150 {
			p.routine = chance(p.r, 90)
			w := p.next()
			writes = append(writes, w)
			w.Control, w.Mark = nextSave(p.r, &log), fmt.Append(nil, len(writes))
			w.Seen = []ordering.Seen{{Origin: p.authors[p.r.IntN(2)].origin, Seq: p.r.Uint64(), Pledge: &ordering.SignedHardState{Term: p.r.Uint64()}}}
			w.Authors = someAuthors(len(writes))
			if w.Follows = chance(p.r, 50); !w.Follows {
				promised = len(writes)
			}
			j := writeJob(w)
			check(t, errors.Join(m.put(w), plain.toDatabase([]*job{j}), j.err))
			journaled += min(1, len(m.backlog))
			switch dice := p.r.IntN(100); {
			case dice < 14:
				check(t, m.follow(false))
				if dice < 5 {
					check(t, m.follow(true)) // it changes nothing, and must sync all the same
				}
			case dice < 16:
				m, promised = m.die(nil), len(writes)
			case dice < 22:
				m = m.die(p.r)
			default:
				continue
			}
			var kept int
			if m.w.Find(`SELECT mark FROM control`, nil, &kept); kept < promised {
				t.Fatalf("seed %d: %d writes are kept, and %d were promised", seed, kept, promised)
			}
			for _, again := range writes[kept:] {
				lost++
				check(t, m.put(again))
			}
			check(t, m.follow(false))
			if got, want := m.dump(t), plain.dump(t); !slices.Equal(got, want) {
				t.Fatalf("seed %d, write %d: the database has\n%q\nin place of\n%q", seed, len(writes), without(got, want), without(want, got))
			}
		}
	}
	if t.Logf("%d writes went to the journal, and %d lazy ones were lost", journaled, lost); journaled < 50**journalWorlds || lost == 0 {
		t.Error("that proves nothing")
	}
}

// someAuthors returns a new or changed author for every other write.
func someAuthors(write int) []Author {
	if write%2 == 0 {
		return nil
	}
	return []Author{{
		Device:   ordering.DeviceKey{byte(write % 3)},
		Person:   ordering.PersonKey{byte(write % 7)},
		Name:     fmt.Sprint("name ", write),
		Marks:    1 << (write % 5),
		Namesake: Namesake{Of: ordering.PersonKey{byte(write)}, Line: fmt.Sprint(write), SeenMS: int64(write)},
	}}
}

func TestANewAuthorIsJournaledAndSurvivesAKill(t *testing.T) {
	m := openMortal(t, t.TempDir())
	w := &Write{Room: ordering.RoomID{1}, Authors: someAuthors(1)}
	check(t, m.put(w))
	if len(m.backlog) != 1 {
		t.Fatal("the write went to the database")
	}
	got, err := m.die(nil).Authors(t.Context(), w.Room)
	if err != nil || !slices.Equal(got, w.Authors) {
		t.Errorf("the authors are %v (%v)", got, err)
	}
}

func TestErasureSchedulesMaintenanceSooner(t *testing.T) {
	m := openMortal(t, t.TempDir())
	m.w.scrub = false
	check(t, m.put(&Write{Room: ordering.RoomID{1}, Mark: []byte("1")}))
	m.plan()
	if m.lazyTimer == nil || m.maintenanceTimer != m.lazyTimer {
		t.Fatal("a single write does not get the long delay")
	}
	m.w.scrub = true
	m.plan()
	if m.maintenanceTimer == m.lazyTimer {
		t.Error("erased text waits for the long delay")
	}
}

var journalWorlds = flag.Int("worlds", 3, "of kills and power cuts")

func without(a, b []string) []string {
	return slices.DeleteFunc(slices.Clone(a), func(s string) bool { return slices.Contains(b, s) })
}

// A field that tailCache.take and record.encode do not handle would be lost. The fields of Line are covered by
// TestEveryFieldOfLineIsStoredAndReadBack.
func TestJournalCoversEveryFieldOfWrite(t *testing.T) {
	for of, fields := range map[reflect.Type]int{
		reflect.TypeFor[Write](): 19, reflect.TypeFor[Entry](): 9,
		reflect.TypeFor[control.Save](): 7, reflect.TypeFor[ordering.Seen](): 4, reflect.TypeFor[ordering.Source](): 4,
		reflect.TypeFor[Author](): 5, reflect.TypeFor[Namesake](): 3,
	} {
		if of.NumField() != fields {
			t.Errorf("%s has %d fields: add the new one to record.go, or refuse it in journalrules.go", of, of.NumField())
		}
	}
}

func TestJournaledLinesAreServedFromCacheAndEncryptedOnDisk(t *testing.T) {
	m, a := openMortal(t, t.TempDir()), newAuthor(1, testRoom(1))
	x := a.handed(1, seed(9), "id", "a secret")
	x.Line.Bot, x.Line.ReplyTo = true, &ordering.EntryID{Origin: a.origin, Seq: 9}
	check(t, m.put(&Write{Room: a.room, Entries: []Entry{x}}))
	rows, known := m.lineCache.since(a.room, 0, 9)
	if !known || len(m.backlog) != 1 || bytes.Contains(m.file(journal.Name), []byte("secret")) {
		t.Fatalf("known %t, %d records, or the text is plain", known, len(m.backlog))
	}
	if again, err := m.die(nil).Since(t.Context(), a.room, 0, 9); err != nil || len(rows) != 1 || !reflect.DeepEqual(rows, again) {
		t.Errorf("before the kill %+v, after it %+v, %v", rows, again, err)
	}
}

func TestWriteFallsBackToDatabaseWhenJournalFailsOrIsFull(t *testing.T) {
	m, a := openMortal(t, t.TempDir()), newAuthor(1, testRoom(1))
	say := func(text string) { check(t, m.put(&Write{Room: a.room, Entries: []Entry{a.say(1, text)}})) }
	say("one")
	sound := m.journal.Disk
	m.journal.Disk = watchedDisk{sound, func() error { return os.ErrInvalid }}
	say("not synced")
	m.journal.Disk = sound
	say("three")
	m.journal.End = journal.MaxBytes
	say("no place")
	say("five")
	rows, err := page(t, m.die(rand.New(rand.NewPCG(1, 1))).Store, a.room)
	wantTexts(t, "page", rows, err, "one", "not synced", "three", "no place", "five")
}

func TestFullDiskLosesNoJournaledWrites(t *testing.T) {
	m, a := openMortal(t, t.TempDir()), newAuthor(1, testRoom(1))
	long := strings.Repeat("word ", 12_000)
	check(t, m.put(&Write{Room: a.room, Entries: []Entry{a.say(1, long)}}))
	check(t, m.w.Conn.Exec(`PRAGMA max_page_count = 1`))
	next := &Write{Room: a.room, Entries: []Entry{a.say(2, "next")}}
	for _, err := range []error{m.follow(false), m.put(next)} {
		if chat.CodeOf(err) != chat.CodeDisk {
			t.Fatalf("on a full disk: %v", err)
		}
	}
	m.stop()
	if _, _, err := m.Control(t.Context(), a.room); err == nil {
		t.Error("a replica could go on from less than it has promised")
	}
	check(t, m.w.Conn.Exec(`PRAGMA max_page_count = 1000000`))
	check(t, m.put(next))
	rows, err := page(t, m.die(nil).Store, a.room)
	wantTexts(t, "page", rows, err, long, "next")
}

func TestADamagedJournalIsRefusedAndLeftAlone(t *testing.T) {
	m, a := openMortal(t, t.TempDir()), newAuthor(1, testRoom(1))
	for _, text := range []string{"one", "two"} {
		check(t, m.put(&Write{Room: a.room, Entries: []Entry{a.say(1, text)}}))
	}
	m.Close()
	for part, at := range map[string]int{"mark": 0, "length": 6, "text": 100} {
		broken := bytes.Clone(m.synced[journal.Name])
		broken[at] ^= 1
		check(t, os.WriteFile(m.journal.Path, broken, 0o600))
		if _, err := Open(m.dir, datakey.Access{}); err == nil || !strings.Contains(err.Error(), journal.Name+" is damaged") || !bytes.Equal(m.file(journal.Name), broken) {
			t.Fatalf("with a wrong %s: %v", part, err)
		}
	}
	check(t, os.Remove(m.journal.Path))
	open(t, m.dir)
}
