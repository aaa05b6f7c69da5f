package present

import (
	"fmt"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/rowview"
)

func TestNotificationsAndReadReceiptsAddKeyTagToDuplicateNames(t *testing.T) {
	const tagged = "Clara (4b41 61c9)"
	other := fakenode.Message(1, "Clara")
	other.Tag = "4b41 61c9"
	if got := notificationText(locale.English, &other); got != tagged+": "+other.Text {
		t.Errorf("the notification says %q", got)
	}
	mine := fakenode.Message(2, "Ana")
	mine.Mine = true
	fakenode.Finalize(&mine, 1)
	room := chat.Room{Readers: []chat.Reader{{Person: chat.Person{Name: "Clara", ID: "00ff", Tag: other.Tag}, UpTo: 1}}}
	rows := rowview.MessageRange{Messages: []chat.Message{mine}, Now: fakenode.Start, Room: room}.Rows()
	if got := rows[len(rows)-1].Readers; got != tagged {
		t.Errorf("the ticks say %q", got)
	}
}

func TestAMentionBelongsToWhoHadTheNameWhenItWasWritten(t *testing.T) {
	lines := []chat.Message{
		{Kind: chat.KindText, SenderID: "ana", Sender: "Ana", Text: "hello"},
		{Kind: chat.KindText, Text: "@Ana is the hall booked?"},
		{Kind: chat.KindText, Text: "@Ana Maria?"},
		{Kind: chat.KindText, Text: "@Aninha, added later", Edited: true},
		{Kind: chat.KindRenamed, SenderID: "ana", Sender: "Aninha", Change: chat.Change{Old: "Ana"}},
		{Kind: chat.KindRenamed, SenderID: "maria", Sender: "Ana", Change: chat.Change{Old: "Ana Maria"}},
		{Kind: chat.KindText, Text: "@Ana again"},
		{Kind: chat.KindJoined, SenderID: "new", Sender: "Ana Maria"},
		{Kind: chat.KindRenamed, SenderID: "tom", Sender: "Papa", Change: chat.Change{Old: "Tom"}},
		{Kind: chat.KindText, Text: "@Tom, from somebody who has not heard of the new name"},
	}
	for i := range lines {
		lines[i].ID, lines[i].Arrival = fmt.Sprint(i), uint64(i+1)
	}
	names := rowview.NameBook{"ana": {Name: "Aninha"}, "maria": {Name: "Ana"}, "new": {Name: "Ana Maria"}, "tom": {Name: "Papa"}}
	for _, c := range []struct {
		reader string
		loaded int
		want   string
	}{{"ana", 10, "13"}, {"maria", 10, "26"}, {"new", 10, ""}, {"tom", 10, "9"}, {"ana", 2, "1"}} {
		who := identity{c.reader, names[c.reader].Name}
		b := layoutBuilder{feed: &Feed{Messages: lines[:c.loaded], Newer: c.loaded < len(lines)}, room: &chat.Room{}, names: names, reader: who}
		got := ""
		for _, r := range b.personal(t.Context(), nil).rows {
			if r.Named.Me != "" {
				got += r.Key
			}
		}
		if got != c.want {
			t.Errorf("%s is mentioned in the messages %q, want %q", who.name, got, c.want)
		}
		if c.want != "" && !who.isNamedIn(b.build(rowview.MessageRange{}, nil, nil).rows) {
			t.Errorf("%s would get the shared rows, which highlight nobody", who.name)
		}
	}
}
