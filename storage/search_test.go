package storage

import (
	"math/rand/v2"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/chat/search"
	"tertulia/internal/text/fold/foldtest"
	"tertulia/ordering"
)

func found(t *testing.T, s *Store, text string) (all []string) {
	t.Helper()
	hits, err := s.Search(t.Context(), Filter{Text: text}, chat.MaxPage)
	if err != nil {
		t.Fatal(err)
	}
	for _, h := range hits {
		all = append(all, h.Line.Text)
	}
	return all
}

// The numbers of lines that were deleted are given again.
func TestSearchFindsLinesAddedAfterARoomIsDropped(t *testing.T) {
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

func TestSearchOmitsErasedMessages(t *testing.T) {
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

func TestMigratedFileMessagesAreSearchableUntilForgotten(t *testing.T) {
	room := testRoom(1)
	e := newAuthor(1, room).say(1, "caption")
	e.Line.File = &ordering.File{Name: "plan.pdf"}
	s := open(t, earlier(t, indexOfVersion19+`DROP TABLE traits; INSERT INTO words (words) VALUES ('rebuild'); PRAGMA user_version = 18`,
		&Write{Room: room, Meta: &Room{ID: room, State: "joined"}, Entries: []Entry{e}}))
	for _, want := range []int{1, 0} {
		for _, f := range []Filter{{Text: "plan"}, {Text: "caption"}, {Has: chat.HasFile}} {
			if hits, err := s.Search(t.Context(), f, 9); err != nil || len(hits) != want {
				t.Errorf("%+v finds %d, %v; want %d", f, len(hits), err, want)
			}
		}
		must(0, s.Forget(t.Context(), []uint64{1}))(t)
	}
}

// said returns a Write that makes a room with some texts.
func said(n uint64, texts ...string) *Write {
	room := testRoom(n)
	a := newAuthor(n, room)
	entries := make([]Entry, len(texts))
	for i, text := range texts {
		entries[i] = a.line(uint64(i+1), text)
	}
	for run := range slices.Chunk(entries, 50) {
		a.sealRun(run...)
	}
	return &Write{Room: room, Meta: &Room{ID: room, State: "joined"}, Entries: entries}
}

func TestWordsAreFoundInEveryScript(t *testing.T) {
	s := open(t, t.TempDir())
	var all []string
	for _, c := range foldtest.Cases {
		all = append(all, c.Text)
	}
	keep(t, s, said(1, all...))
	for _, c := range foldtest.Cases {
		if got := found(t, s, c.Query); slices.Contains(got, c.Text) != (c.Hits != "") {
			t.Errorf("%q finds %q; want %q at %q", c.Query, got, c.Text, c.Hits)
		}
	}
}

func TestSearchIndexAgreesWithMatchesAndHits(t *testing.T) {
	s, r := open(t, t.TempDir()), rand.New(rand.NewPCG(3, 4))
	all := make([]string, 100)
	for i := range all {
		all[i] = foldtest.Text(r, 6)
	}
	keep(t, s, said(1, all...))
	for range 120 {
		from := all[r.IntN(len(all))]
		q := chat.SearchQuery{Text: foldtest.Piece(r, from) + []string{"", " " + foldtest.Piece(r, from)}[r.IntN(2)]}
		var want []string
		for _, text := range slices.Backward(all) {
			if search.Matches(&q, &chat.Message{Text: text}) {
				want = append(want, text)
				if search.Hits(text, q.Text) == nil {
					t.Errorf("%+q matches %+q without a hit", q.Text, text)
				}
			}
		}
		if got := found(t, s, q.Text); !slices.Equal(got, want) {
			t.Errorf("%+q finds %+q, but matches %+q", q.Text, got, want)
		}
	}
}
