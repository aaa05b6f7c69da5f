package present

import (
	"context"
	"errors"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
)

// handCalls are calls that run when the test says so.
func handCalls(t *testing.T) (c *Calls, run func()) {
	c = &Calls{actions: make(chan func(context.Context), maxActions), Post: func(f func()) { f() }}
	return c, func() {
		for len(c.actions) > 0 {
			(<-c.actions)(t.Context())
		}
	}
}

// searching is a search in a room of n messages that all match.
type searching struct {
	*Hits
	t    *testing.T
	node *fakenode.Node
	run  func()
	went string
}

func newSearching(t *testing.T, n int) *searching {
	s := &searching{t: t, node: fakenode.New()}
	fakenode.Lobby(s.node, n)
	s.Hits = &Hits{Search: s.node.Search, Counts: true, OnChange: func() {}, OnGo: func(m *chat.Message) { s.went = m.ID }, OnFail: func(err error) { t.Error(err) }}
	s.Calls, s.run = handCalls(t)
	s.Find(chat.SearchQuery{Room: "lobby", Text: "words"})
	return s
}

func (s *searching) want(count, went string) {
	s.t.Helper()
	if s.run(); s.Count(locale.English) != count || s.went != went {
		s.t.Fatalf("%q at %q, want %q at %q", s.Count(locale.English), s.went, count, went)
	}
}

func TestSearchResultCountIsCappedAt1000(t *testing.T) {
	for n, count := range map[int]string{0: "No results", 1: "1 result", PageHits: "100 results", 143: "143 results", CountedHits: "1,000 results", CountedHits + 1: "1,000+ results"} {
		s := newSearching(t, n)
		if s.want(count, ""); len(s.Listed()) != min(n, PageHits) {
			t.Errorf("of %d hits %d are listed", n, len(s.Listed()))
		}
	}
}

func TestSearchStepsPastCountLimitAndStopsAtEnds(t *testing.T) {
	s := newSearching(t, CountedHits+2)
	s.Step(1) // before there is an answer
	s.want("1 of 1,000+", "m/1001")
	s.Step(-1)
	s.want("1 of 1,000+", "m/1001")
	s.Go(CountedHits - 1)
	s.Step(1)
	s.want("1,001 of 1,002", "m/1")
	s.Step(1)
	s.Step(1)
	if s.want("1,002 of 1,002", "m/0"); s.CanStep(1) || !s.CanStep(-1) || len(s.Listed()) != CountedHits+2 {
		t.Errorf("at the last hit %d are listed, and steps are %t and %t", len(s.Listed()), s.CanStep(1), s.CanStep(-1))
	}
}

func TestScrollingLoadsSearchResultsPageByPage(t *testing.T) {
	s := newSearching(t, 250)
	s.Counts = false
	for _, want := range []int{100, 200, 250, 250} {
		if s.run(); len(s.Listed()) != want {
			t.Fatalf("%d hits are listed, want %d", len(s.Listed()), want)
		}
		s.More()
		s.More() // while the page is on its way
	}
}

func TestANewQueryCancelsTheOneBefore(t *testing.T) {
	s := newSearching(t, 5)
	s.node.Messages["lobby"][2].Text = "zebra"
	var cancelled []bool
	s.Search = func(ctx context.Context, q chat.SearchQuery) ([]chat.Message, error) {
		cancelled = append(cancelled, ctx.Err() != nil)
		return s.node.Search(ctx, q)
	}
	s.Step(1)
	s.Find(chat.SearchQuery{Room: "lobby", Text: "zebra"})
	if s.want("1 result", ""); !slices.Equal(cancelled, []bool{true, false}) {
		t.Errorf("the calls were cancelled: %v", cancelled)
	}
}

func TestRerunningSearchKeepsCurrentResultSelected(t *testing.T) {
	s := newSearching(t, 150)
	s.Go(120)
	s.want("121 of 150", "m/29")
	s.node.Messages["lobby"][149].Text = ""
	s.Again()
	s.want("120 of 149", "m/29")
	s.node.Messages["lobby"][29].Text = ""
	s.Again()
	s.run()
	s.Step(1)
	s.want("120 of 148", "m/28")
}

func TestFailedSearchPageIsReportedAndCanBeRetried(t *testing.T) {
	s := newSearching(t, 150)
	s.Counts = false
	s.run()
	var told error
	s.OnFail = func(err error) { told = err }
	s.Search = func(context.Context, chat.SearchQuery) ([]chat.Message, error) { return nil, errors.New("gone") }
	s.Go(PageHits)
	if s.want("100+ results", ""); told == nil {
		t.Error("nobody is told")
	}
	s.Search = s.node.Search
	s.Go(PageHits)
	s.want("101 of 150", "m/49")
}
