package present

import (
	"context"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
)

// A reader of a tail of which every line moves on becoming final keeps a page
// that hangs together, around what is in view.
func TestReloadKeepsViewportWhenTentativeMessagesReorder(t *testing.T) {
	n := fakenode.New()
	all := fakenode.Messages(1000)
	n.Messages["r"] = slices.Clone(all)
	f := Feed{Node: n}
	ctx := t.Context()
	if _, err := f.Open(ctx, "r", ""); err != nil {
		t.Fatal(err)
	}
	// Those above m/946 become final first, in reverse, before all others, which
	// stay tentative: what is at the top of the view goes far away.
	for i := range 40 {
		fakenode.Finalize(&n.Messages["r"][945-i], uint64(i)+1)
	}
	fakenode.SortRoom(n.Messages["r"])
	if err := f.Reload(ctx, chat.BeforeAll, false, []string{"m/940", "m/941", "m/946", "m/960"}); err != nil {
		t.Fatal(err)
	}
	if f.index("m/946") < 0 || f.index("m/960") < 0 {
		t.Error("what stayed in its place is no longer held")
	}
	at := slices.IndexFunc(n.Messages["r"], func(m chat.Message) bool { return m.ID == f.Messages[0].ID })
	for i := range f.Messages {
		if f.Messages[i].ID != n.Messages["r"][at+i].ID {
			t.Fatalf("held message %d is %s, in the room %s stands there", i, f.Messages[i].ID, n.Messages["r"][at+i].ID)
		}
	}
}

// What is drawn must not depend on how changes were bundled.
func TestReloadPicksUpInsertionsInLoadedRange(t *testing.T) {
	ctx := context.Background()
	n := fakenode.New()
	n.Messages["r"] = fakenode.Messages(50)
	f := Feed{Node: n}
	if _, err := f.Open(ctx, "r", ""); err != nil {
		t.Fatal(err)
	}
	ids := func() (out []string) {
		for _, m := range f.Messages {
			out = append(out, m.ID)
		}
		return out
	}
	for i, position := range []string{"01000000000485", "01000000000005", "00", "01000000009999"} {
		late := fakenode.Message(100+i, "Dan")
		late.Position = position
		n.Messages["r"] = append(n.Messages["r"], late)
		slices.SortFunc(n.Messages["r"], func(a, b chat.Message) int { return strings.Compare(a.Position, b.Position) })
		n.Messages["r"][10].Text = "changed " + position
		if err := f.Reload(ctx, chat.BeforeAll, i%2 == 0, []string{"m/49"}); err != nil {
			t.Fatal(err)
		}
		var want []string
		for _, m := range n.Messages["r"] {
			want = append(want, m.ID)
		}
		if !slices.Equal(ids(), want) {
			t.Errorf("after an insertion at %s:\n got %v\nwant %v", position, ids(), want)
		}
		if f.Messages[10].Text != "changed "+position {
			t.Error("a changed message was not read again")
		}
	}
}

func TestReloadAfterLargeBacklogKeepsRangeUnlessFollowing(t *testing.T) {
	ctx := context.Background()
	n := fakenode.New()
	n.Messages["r"] = fakenode.Messages(3000)[:200]
	f := Feed{Node: n}
	if _, err := f.Open(ctx, "r", ""); err != nil {
		t.Fatal(err)
	}
	n.Messages["r"] = fakenode.Messages(3000)
	if err := f.Reload(ctx, chat.BeforeAll, false, []string{"m/120", "m/121"}); err != nil {
		t.Fatal(err)
	}
	if f.index("m/120") < 0 || f.index("m/160") < 0 || !f.Newer || !f.Older {
		t.Errorf("reading: held from %s on, older %v, newer %v", f.Messages[0].ID, f.Older, f.Newer)
	}
	if err := f.Reload(ctx, chat.BeforeAll, true, nil); err != nil {
		t.Fatal(err)
	}
	if got := f.Messages[len(f.Messages)-1].ID; got != "m/2999" || f.Newer {
		t.Errorf("following: last %s, newer %v; want m/2999, false", got, f.Newer)
	}
}
