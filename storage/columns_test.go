package storage

import (
	"reflect"
	"testing"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// notInRows lists the fields of Line that no query returns. None of them is set in a line that may be journaled.
var notInRows = map[string]bool{"Move": true, "Portrait": true, "Report": true, "blanked": true}

// Each line sets only one field, because any field that keeps a line out of the journal would mask the others.
func TestEveryFieldOfLineIsStoredAndReadBack(t *testing.T) {
	s := open(t, t.TempDir())
	ctx := t.Context()
	for i, field := range reflect.VisibleFields(reflect.TypeFor[Line]()) {
		if notInRows[field.Name] {
			continue
		}
		want := Line{Readable: true}
		fillValue(t, reflect.ValueOf(&want).Elem().Field(i))
		a := newAuthor(1, testRoom(uint64(i+1)))
		next := func(l Line) []Entry {
			x := a.say(1, "")
			x.Line = &l
			return []Entry{x}
		}
		compare := func(from *Store, path, hint string) {
			t.Helper()
			if got := storedLine(t, from, a.last); !reflect.DeepEqual(got, want) {
				t.Errorf("Line.%s is lost or changed %s; see %s\n got %+v\nwant %+v", field.Name, path, hint, got, want)
			}
		}

		direct := &Write{Room: a.room, Entries: next(want)}
		check(t, s.do(ctx, "bypass the journal", func(w *writer) { w.apply(direct) }))
		compare(s, "in a direct write", "columns.go")

		m := openMortal(t, t.TempDir())
		check(t, m.put(&Write{Room: a.room, Entries: direct.Entries}))
		if want.fitsJournal() && len(m.backlog) == 0 {
			t.Errorf("Line.%s bypassed the journal, so the journal is not tested", field.Name)
		}
		compare(m.die(nil).Store, "after a kill", "Line.fitsJournal")

		commit(t, s, a.room, next(Line{})...)
		check(t, s.Commit(ctx, &Write{Room: a.room, Opened: []Opened{{ID: a.last.ID(), Line: want}}}))
		compare(s, "when it is decrypted late", "openLine")

		if !want.Changes && want.LinkWords == "" { // a join preview is never a change, and is not searched
			check(t, s.Preview(ctx, a.room, next(want)))
			compare(s, "in a join preview", "columns.go")
		}
	}
}

// storedLine reads the line of e from the database, bypassing the cache.
func storedLine(t *testing.T, s *Store, e *ordering.Entry) Line {
	t.Helper()
	row, err := readLine(t.Context(), s.stmts, e.Room, ordering.OriginTag(e.Origin), e.Seq)
	check(t, err)
	const text = `SELECT coalesce(link_words, '') FROM entries WHERE num = ?`
	values := args{query.Number(row.Arrival)}
	row.Line.LinkWords, err = query.First(t.Context(), s.stmts, "link words", text, values, query.OneColumn[string])
	check(t, err)
	return row.Line
}

// fillValue sets v, and everything in it, to a value that is not zero.
func fillValue(t *testing.T, v reflect.Value) {
	t.Helper()
	switch kind := v.Kind(); {
	case kind == reflect.Bool:
		v.SetBool(true)
	case kind == reflect.String:
		v.SetString("sample")
	case v.CanInt():
		v.SetInt(7)
	case v.CanUint():
		v.SetUint(7)
	case kind == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fillValue(t, v.Elem())
	case kind == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fillValue(t, v.Index(0))
	case kind == reflect.Array:
		for i := range v.Len() {
			fillValue(t, v.Index(i))
		}
	case kind == reflect.Struct:
		for _, field := range v.Fields() {
			fillValue(t, field)
		}
	default:
		t.Fatalf("fillValue has no sample of %s", v.Type())
	}
}
