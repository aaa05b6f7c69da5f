package storage

import (
	"bufio"
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"tertulia/internal/testing/testenv"
	"tertulia/ordering"
	"tertulia/storage/datakey"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// rowsOfVersion22 turns a database into one whose entries are whole.
const rowsOfVersion22 = `UPDATE entries AS e SET bytes = ` + packed.Bytes + `, sender_key = ` + packed.SenderKey + `;` +
	withoutPacking + `PRAGMA user_version = 22; VACUUM;`

const convertedDir = "TERTULIA_STORAGE_CONVERTED_DIR"

// killAtProgress has a process convert, and kills it once fewer percent are left. It returns how many.
func killAtProgress(t *testing.T, dir string, before int) (left int) {
	t.Helper()
	cmd := exec.Command(os.Args[0], "-test.run", t.Name(), "-test.timeout", "1m")
	cmd.Env = append(os.Environ(), convertedDir+"="+dir)
	out := bufio.NewReader(must(cmd.StdoutPipe())(t))
	check(t, cmd.Start())
	defer func() {
		check(t, cmd.Process.Kill())
		_ = cmd.Wait() // it was killed
	}()
	for left = before; left == before; {
		must(fmt.Fscanln(out, &left))(t)
	}
	return left
}

func TestWALStaysSmallDuringConversion(t *testing.T) {
	room := testRoom(1)
	a := newAuthor(1, room)
	var all []Entry
	for i := range 2500 {
		all = append(all, a.encrypted(testKey, fmt.Sprint("n", i), ordering.Payload{Name: "Ana", Text: strings.Repeat("word ", 40)}))
	}
	dir := earlier(t, rowsOfVersion22, &Write{Room: room, Keys: []ordering.RoomKey{testKey}, Entries: all})
	s := must(Open(dir, datakey.Access{}))(t)
	defer s.Close()
	for must(s.Unconverted(t.Context()))(t) > 0 {
		check(t, s.committer.toDatabase([]*job{newJob("convert", 0, convertSome)}))
		if size := must(os.Stat(filepath.Join(dir, DatabaseFile+"-wal")))(t).Size(); size > 2<<20 {
			t.Fatalf("the log has %d bytes", size)
		}
	}
}

func TestConversionSurvivesKillsAndShrinksDatabase(t *testing.T) {
	testenv.Slow(t)
	if dir := os.Getenv(convertedDir); dir != "" {
		for s := must(Open(dir, datakey.Access{}))(t); ; {
			left := must(s.Unconverted(t.Context()))(t)
			check(t, s.committer.toDatabase([]*job{newJob("convert", 0, func(w *writer) {
				convertSome(w)
				fmt.Println(left) // so the kill comes around the commit
			})}))
		}
	}
	room := testRoom(1)
	a := newAuthor(1, room)
	all := append([]Entry{a.encrypted(testKey, "first", ordering.Payload{Name: "Ana", Text: "forgotten"})}, variousMessages(a)...)
	for i := range 2500 {
		all = append(all, a.encrypted(testKey, fmt.Sprint("n", i), ordering.Payload{Name: "Ana", Text: fmt.Sprint("number", i)}))
	}
	dir := earlier(t, rowsOfVersion22+`UPDATE entries SET text = '' WHERE num = 1`, &Write{Room: room, Keys: []ordering.RoomKey{testKey}, Entries: all})
	look := func() (rows []Row, pages int) {
		s, end := openHeld(t, dir)
		defer end()
		wantSound(t, s)
		wantFound(t, s, "number1234", "number1234")
		return must(s.LinesAfter(t.Context(), room, []byte{0}))(t), must(query.First(t.Context(), s.stmts, "size", `PRAGMA page_count`, nil, query.OneColumn[int]))(t)
	}
	want, large := look()
	var rows []Row
	pages, kills := 0, 0
	for left := 100; left > 0; kills++ {
		before := left
		left = killAtProgress(t, dir, before)
		if rows, pages = look(); left > before || len(rows) != len(all) || !slices.Equal(rows, want) {
			t.Fatalf("at %d%% after %d%%, the %d lines differ", left, before, len(rows))
		}
	}
	if kills < 2 || 4*pages > 3*large {
		t.Errorf("%d kills; %d pages of %d", kills, pages, large)
	}
	s := open(t, dir)
	wantSigned(t, s, "after the conversion", all)
	if bytes.Contains(plainBytes(t, s), []byte("forgotten")) {
		t.Error("a forgotten text was opened")
	}
}
