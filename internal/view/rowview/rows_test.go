package rowview

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/roomtext"
)

func rowsOf(messages []chat.Message) []Row {
	return MessageRange{Messages: messages, Now: fakenode.Start}.Rows()
}

func TestRowsGroupBySenderAndInsertDayDividers(t *testing.T) {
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

func TestPreviewStripsMarkup(t *testing.T) {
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
	rows := MessageRange{Messages: ms, Quotes: map[string]*chat.Message{ms[0].ID: &ms[0]}, Now: fakenode.Start}.Rows()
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
		"m/2": "Friday, 20 November 2026, 09:06:00 · may still move",
		"m/3": "Friday, 20 November 2026, 09:09:00 · may still move",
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

func TestOnlyTheNewestMergeRowPrecedesItsMessages(t *testing.T) {
	ms := fakenode.Messages(4)
	ms[1].SenderID, ms[1].Sender = ms[0].SenderID, ms[0].Sender
	at := ms[1].Time
	room := chat.Room{Merges: []chat.Merge{
		{From: at.Add(-19 * time.Minute), To: at.Add(-2 * time.Minute), Before: "m/1", Count: 20},
		{From: at.AddDate(0, 0, -1), To: at, Before: "m/3", Count: 1},
		{From: at.Add(-5 * time.Minute), To: at.Add(-2 * time.Minute), Before: "m/1", Count: 3},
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
		"day/m/0", "m/0", "Members were apart; messages were added below (09:01)", UnreadKey, "m/1", "m/2", "m/3",
	}
	if !slices.Equal(got, want) {
		t.Errorf("rows:\n got %q\nwant %q", got, want)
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

func TestDuplicateNameWarningForPhoneUserOmitsCodeComparison(t *testing.T) {
	joined := chat.Message{ID: "1", Kind: chat.KindJoined, Sender: "Ada", Namesake: chat.NamesakeKnown, Change: chat.Change{Phone: true}}
	said := chat.Message{ID: "2", Kind: chat.KindText, Sender: "Ada", SenderID: "p", Namesake: chat.NamesakeVerified}
	for _, m := range []chat.Message{joined, said} {
		rows := MessageRange{Messages: []chat.Message{m}, Names: NameBook{"p": {Phone: true}}, Now: fakenode.Start}.Rows()
		if got := rows[len(rows)-1].Text; got != "This may not be the Ada whom you know." {
			t.Errorf("below a line of the kind %v: %q", m.Kind, got)
		}
	}
}

func TestTheLineOfAMovedMailboxSaysThatItsAddressChanged(t *testing.T) {
	m := chat.Message{Kind: chat.KindMailboxAdded, Mine: true, Change: chat.Change{By: "Ana", Who: "attic", Moved: true}}
	if text := changeText(locale.English, &m); text != "The mailbox attic has a new address" {
		t.Errorf("it reads %q", text)
	}
}

func TestDecisionsAboutMailboxesAreSystemLines(t *testing.T) {
	for kind, want := range map[chat.Kind]string{
		chat.KindMailboxAdded: "Ana added the mailbox attic", chat.KindMailboxRemoved: "Ana removed the mailbox attic",
		chat.KindSettles:   "Ana marked attic as always on, so that computer confirms messages",
		chat.KindUnsettled: "Ana decided that attic no longer confirms messages as an always-on computer",
	} {
		if r := (MessageRange{Lang: locale.English}).row(&chat.Message{Kind: kind, Change: chat.Change{By: "Ana", Who: "attic"}}); r.Kind != RowSystem || r.Text != want {
			t.Errorf("%s reads %q", kind, r.Text)
		}
		if text := changeText(locale.English, &chat.Message{Kind: kind, Mine: true, Change: chat.Change{By: "Ana", Who: "attic"}}); text != "You"+want[len("Ana"):] {
			t.Errorf("an own %s reads %q", kind, text)
		}
	}
}

func TestJoinTextsIndicatePhoneUserAndHostComputer(t *testing.T) {
	joined := func(at string) string {
		return RowOf(locale.English, &chat.Message{Kind: chat.KindJoined, Change: chat.Change{Who: "Kim", At: at, Phone: true}}).Text
	}
	for want, got := range map[string]string{
		"Kim joined in a browser, through the computer of Ana":              joined("Ana"),
		"Kim joined in a browser":                                           joined(""),
		"“Kim” would like to join on a phone, through the computer of Ana.": roomtext.NewcomerText(locale.English, &chat.Newcomer{Name: "Kim", InvitedBy: "Ana", Phone: true}),
		"“Kim” would like to join on a phone.":                              roomtext.NewcomerText(locale.English, &chat.Newcomer{Name: "Kim", Phone: true}),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestLocalPhonesCountAsOnlineMembers(t *testing.T) {
	r := chat.Room{State: chat.Joined, Members: 2, Online: 1, Phones: 30, PhonesHere: 12, Waiting: chat.Waiting{Reason: chat.WaitNobody}}
	if _, text, _ := RoomPreview(locale.English, &r); text != "32 members" {
		t.Errorf("the preview is %q", text)
	}
	if got := roomtext.RoomState(locale.English, &r); got != "32 members, at least 13 online" {
		t.Errorf("the state is %q", got)
	}
	r.Last = &chat.Message{Mine: true, Received: 1}
	if got := roomtext.DeliveryText(locale.English, &r); got != "" {
		t.Errorf("the message waits: %q", got)
	}
}
