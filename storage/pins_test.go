package storage

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"tertulia/ordering"
	"tertulia/storage/internal/dbfile"
)

func TestMigrationKeepsPinsFromEarlierVersion(t *testing.T) {
	dir, room := t.TempDir(), testRoom(1)
	old := must(dbfile.File{Path: filepath.Join(dir, DatabaseFile)}.OpenWriter())(t)
	conn := must(old.Conn(t.Context()))(t)
	exec := func(sql string, args ...any) { must(conn.ExecContext(t.Context(), sql, args...))(t) }
	before := slices.IndexFunc(dbfile.Migrations, func(m string) bool { return strings.Contains(m, "lines_pinning") })
	must(0, dbfile.Migrate(t.Context(), conn, dbfile.Migrations[:before]))(t)
	a := newAuthor(1, room)
	exec(`INSERT INTO rooms (num, id, listed, total) VALUES (1, ?, 1, 5)`, room[:])
	exec(`INSERT INTO origins VALUES (1, ?, '')`, a.origin.Bytes())
	for i, kind := range []ordering.Kind{ordering.LineMessage, ordering.LineMessage, ordering.LinePinned, ordering.LinePinned, ordering.LineUnpinned} {
		e := *a.entry(uint64(i+1), kind, nil, "sealed")
		if i == 3 {
			e.Deps = []ordering.Ref{newAuthor(2, room).say(1, "").Entry.Ref()}
		}
		var reply ordering.Encoder
		reply.ID(ordering.EntryID{Origin: a.origin, Seq: uint64(1 + i%2)})
		exec(`INSERT INTO entries (room, origin, seq, run, readable, sender, text, reply, bytes, place) VALUES (1, 1, ?, 1, 1, 'Ana', ?, ?, ?, ?)`,
			i+1, [5]string{"one", "two"}[i], reply.B, ordering.Seal(e).Bytes(), tailPlace(e.Key()))
	}
	must(0, errors.Join(conn.Close(), old.Close()))(t)
	s := open(t, dir)
	rows, err := s.Pinned(t.Context(), room, nil, 10)
	wantTexts(t, "pinned", rows, err, "two")
	rows, _, _, err = s.Page(t.Context(), room, Query{Limit: 10})
	wantTexts(t, "page", rows, err, "one", "two")
}
