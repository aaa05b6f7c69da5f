package storage

import (
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage/internal/dbfile"
)

func found(t *testing.T, s *Store, text string) (all []string) {
	t.Helper()
	hits, err := s.Search(t.Context(), Filter{Text: text}, 9)
	if err != nil {
		t.Fatal(err)
	}
	for _, h := range hits {
		all = append(all, h.Line.Text)
	}
	return all
}

// The numbers of lines that were deleted are given again.
func TestWordsAreFoundInThePlaceOfDeletedLines(t *testing.T) {
	s := open(t, t.TempDir())
	archive, lobby := testRoom(1), testRoom(2)
	old := newAuthor(1, archive).say(1, "old words")
	old.Record = []byte("{}")
	keep(t, s, &Write{Room: archive, Meta: &Room{ID: archive, State: "archive"}, Entries: []Entry{old}})
	if got := found(t, s, "words"); !slices.Equal(got, []string{"old words"}) {
		t.Errorf("found %q", got)
	}
	keep(t, s, &Write{Room: archive, Meta: &Room{ID: archive, State: StateDropped}})
	if err := s.Drop(t.Context(), archive); err != nil {
		t.Fatal(err)
	}
	keep(t, s, &Write{Room: lobby, Meta: &Room{ID: lobby, State: "joined"}, Entries: []Entry{newAuthor(2, lobby).say(1, "new words")}})
	if got := found(t, s, "words"); !slices.Equal(got, []string{"new words"}) {
		t.Errorf("found %q", got)
	}
}

func TestForgottenWordsAreNotFound(t *testing.T) {
	s := open(t, t.TempDir())
	room := testRoom(1)
	a := newAuthor(1, room)
	keep(t, s, &Write{Room: room, Meta: &Room{ID: room, State: "joined"}, Entries: []Entry{a.say(1, "secret words"), a.say(2, "other words")}})
	if err := s.Forget(t.Context(), []uint64{1}); err != nil { // before they were indexed
		t.Fatal(err)
	}
	if got := found(t, s, "words"); !slices.Equal(got, []string{"other words"}) {
		t.Errorf("found %q", got)
	}
	if got := found(t, s, "secret"); got != nil {
		t.Errorf("found %q", got)
	}
}

func TestFilesFromBeforeTheirIndexAreFoundUntilTheyAreForgotten(t *testing.T) {
	s := open(t, t.TempDir())
	room := testRoom(1)
	e := newAuthor(1, room).say(1, "caption")
	e.Line.File = &ordering.File{Name: "plan.pdf"}
	keep(t, s, &Write{Room: room, Meta: &Room{ID: room, State: "joined"}, Entries: []Entry{e}})
	err := s.do(t.Context(), "migrate again", func(w *writer) {
		w.words.catchUp()
		w.Fail(w.Conn.Exec(`DROP TABLE traits; INSERT INTO words (words) VALUES ('rebuild');` + dbfile.Migrations[18]))
	})
	for _, want := range []int{1, 0} {
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range []Filter{{Text: "plan"}, {Text: "caption"}, {Has: chat.HasFile}} {
			if hits, err := s.Search(t.Context(), f, 9); err != nil || len(hits) != want {
				t.Errorf("%+v finds %d, %v; want %d", f, len(hits), err, want)
			}
		}
		err = s.Forget(t.Context(), []uint64{1})
	}
}
