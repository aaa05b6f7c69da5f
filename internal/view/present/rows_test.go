package present

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
)

func rowsOf(messages []chat.Message) []Row {
	return MessageRange{Messages: messages, Now: fakenode.Start}.Rows()
}

// A reader of a tail of which every line moves on becoming final keeps a page
// that hangs together, around what is in view.
func TestReloadFindsTheReaderWhenTheTailMoves(t *testing.T) {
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

func TestRunsAndDays(t *testing.T) {
	ms := fakenode.Messages(6)
	ms[3].Time = ms[3].Time.Add(time.Hour) // too long after the one before
	ms[5].Kind = chat.KindJoined
	ms[5].Time = ms[5].Time.AddDate(0, 0, 1)
	var got []string
	for _, r := range rowsOf(ms) {
		got = append(got, fmt.Sprintf("%d %v %v", r.Kind, r.First, r.Last))
	}
	want := []string{
		"2 false false",
		"0 true false", "0 false true", // Alice
		"0 true true", "0 true true", // Bob, and an hour later
		"0 true true", // Carol
		"2 false false", "1 false false",
	}
	if !slices.Equal(got, want) {
		t.Errorf("rows (kind first last):\n got %q\nwant %q", got, want)
	}
}

func TestAPreviewHasNoMarks(t *testing.T) {
	const text = "so **bold** and `code`:\n```go\na := 1\nb := 2\n```\n> or 2*3*4\n- one"
	if got, want := OneLine(locale.English, text), "so bold and code: a := 1 b := 2 or 2*3*4 - one"; got != want {
		t.Errorf("oneLine = %q, want %q", got, want)
	}
}

func TestNamesThatLookAlikeAreToldApart(t *testing.T) {
	ms := fakenode.Messages(4)
	ms[0].Sender, ms[0].SenderID = "Bob", "0123456789abcdef"
	ms[1].Sender, ms[1].SenderID = "Carla", "1111456789abcdef"
	ms[2].Sender, ms[2].SenderID = "Воb", "fedcba9876543210"
	ms[3].Sender, ms[3].SenderID, ms[3].ReplyTo = "Carla", "1111456789abcdef", ms[0].ID
	ms[0].Tag, ms[2].Tag = "0123 4567", "fedc ba98"
	rows := MessageRange{Messages: ms, quotes: map[string]*chat.Message{ms[0].ID: &ms[0]}, Now: fakenode.Start}.Rows()
	var got []string
	for _, r := range rows {
		if r.Kind == RowMessage {
			got = append(got, r.Name+"/"+r.Tag)
		}
	}
	if want := []string{"Bob/0123 4567", "Carla/", "Воb/fedc ba98", "Carla/"}; !slices.Equal(got, want) {
		t.Errorf("names = %q, want %q", got, want)
	}
	if q := rows[len(rows)-1].Quote.Name; q != "Bob (0123 4567)" {
		t.Errorf("the quote is of %q", q)
	}
}

func TestAnOwnMessageSaysWhoHasItAndWhoReadIt(t *testing.T) {
	ms := fakenode.Messages(4)
	for i := range ms {
		ms[i].Mine = true
	}
	ms[2].Received = 1
	ms[3].Received = 2
	ms[0].Received, ms[1].Received = 4, 3
	fakenode.Finalize(&ms[0], 1)
	fakenode.Finalize(&ms[1], 2)
	room := chat.Room{Members: 4}
	for i, name := range []string{"Bob", "Carla\u202e", "Dan", "Eve", "Fay", "Gil"} {
		room.Readers = append(room.Readers, chat.Reader{Person: chat.Person{Name: name}, UpTo: uint64(1 + i/5)})
	}
	day := locale.English.FullTime(ms[0].Time)
	if day != "Friday, 20 November 2026, 09:00:00" {
		t.Errorf("the day is %q", day)
	}
	want := map[string]string{
		"m/0": day + ` · read by Bob, Carla\u202e, Dan, Eve, Fay, +1`,
		"m/1": "Friday, 20 November 2026, 09:03:00 · read by Gil",
		"m/2": "Friday, 20 November 2026, 09:06:00",
		"m/3": "Friday, 20 November 2026, 09:09:00",
	}
	stands := map[string]Delivery{"m/0": DeliveryRead, "m/1": DeliveryRead, "m/2": DeliveryLocal, "m/3": DeliveryReceived}
	for _, r := range (MessageRange{Messages: ms, Room: room, Now: fakenode.Start}).Rows() {
		if r.Kind != RowMessage {
			continue
		}
		if got := TipOf(locale.English, &r); got != want[r.Key] {
			t.Errorf("%s: %q, want %q", r.Key, got, want[r.Key])
		}
		if r.Delivery != stands[r.Key] {
			t.Errorf("%s stands at %d, want %d", r.Key, r.Delivery, stands[r.Key])
		}
	}
}

func TestAMergeIsToldAboveWhatItAdded(t *testing.T) {
	ms := fakenode.Messages(4)
	ms[1].SenderID, ms[1].Sender = ms[0].SenderID, ms[0].Sender
	at := ms[1].Time
	room := chat.Room{Merges: []chat.Merge{
		{From: at.Add(-19 * time.Minute), To: at.Add(-2 * time.Minute), Before: "m/1", Count: 23},
		{From: at.AddDate(0, 0, -1), To: at, Before: "m/3", Count: 1},
		{Before: "not held", Count: 9},
	}}
	var got []string
	for _, r := range (MessageRange{Messages: ms, Unread: "m/1", Room: room, Now: at}).Rows() {
		if r.Kind == RowMerge {
			got = append(got, r.Text)
			continue
		}
		got = append(got, r.Key)
	}
	want := []string{
		"day/m/0", "m/0", "Some members were out of touch (08:44–09:01); 23 messages were added below", UnreadKey, "m/1", "m/2",
		"Some members were out of touch (Yesterday, 09:03–Today, 09:03); 1 message was added below", "m/3",
	}
	if !slices.Equal(got, want) {
		t.Errorf("rows:\n got %q\nwant %q", got, want)
	}
}

// What is drawn must not depend on how changes were bundled.
func TestReloadFollowsInsertionsInTheHeldStretch(t *testing.T) {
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

func TestReaderOfHistoryKeepsTheStretchWhenTooMuchIsNew(t *testing.T) {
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

func TestRowsWithTheSameReactionsAreEqual(t *testing.T) {
	m := fakenode.Message(1, "Bob")
	m.Reactions = []chat.Reaction{{Emoji: "👍", Mine: true, By: []chat.Person{{Name: "Ana"}, {Name: "Ben"}}}, {Emoji: "🎉", By: []chat.Person{{Name: "Ben"}}}}
	row := RowOf(locale.English, &m)
	want := []Reaction{{Emoji: "👍", Count: "2", Names: "Ana and Ben", Mine: true}, {Emoji: "🎉", Count: "1", Names: "Ben"}}
	if got := slices.Collect(row.Reactions.All()); !slices.Equal(got, want) || row != RowOf(locale.English, &m) {
		t.Errorf("the reactions are %v, want %v in every row of the message", got, want)
	}
	if m.Reactions[1].Mine = true; row == RowOf(locale.English, &m) {
		t.Error("a row is the same after the last reaction has changed")
	}
}

func TestANamesakeOnAPhoneHasNoCodeToCompare(t *testing.T) {
	joined := chat.Message{ID: "1", Kind: chat.KindJoined, Sender: "Ada", Namesake: chat.NamesakeKnown, Change: chat.Change{Phone: true}}
	said := chat.Message{ID: "2", Kind: chat.KindText, Sender: "Ada", SenderID: "p", Namesake: chat.NamesakeVerified}
	for _, m := range []chat.Message{joined, said} {
		rows := MessageRange{Messages: []chat.Message{m}, names: NameBook{"p": {Phone: true}}, Now: fakenode.Start}.Rows()
		if got := rows[len(rows)-1].Text; got != "This may not be the Ada whom you know." {
			t.Errorf("below a line of the kind %v: %q", m.Kind, got)
		}
	}
}
