package present

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

func TestMessagesAreUndeliveredOnlyWhereSomebodyWaitsForThem(t *testing.T) {
	for _, c := range []struct {
		name        string
		change      func(*chat.View, *chat.Room)
		undelivered bool
		banner      string
	}{
		{"a group", func(*chat.View, *chat.Room) {}, true, "nobody else can be reached. Keep Tertulia open"},
		{"a direct conversation", func(_ *chat.View, r *chat.Room) { r.Kind, r.Waiting.Reason = chat.Direct, "" }, true, "Bob cannot be reached. Keep Tertulia open"},
		{"on its way to one person", func(_ *chat.View, r *chat.Room) { r.Kind, r.Waiting.Reason, r.Online = chat.Direct, "", 2 }, true, ""},
		{"a request", func(_ *chat.View, r *chat.Room) {
			r.Kind, r.Members, r.Waiting.Reason = chat.Direct, 1, chat.WaitConsent
		}, true, "Bob gets your request and your messages once you are connected"},
		{"no network", func(v *chat.View, r *chat.Room) {
			r.Kind, r.Waiting.Reason, v.Warnings = chat.Direct, "", []chat.Warning{{Kind: chat.WarnNoNetwork}}
		}, true, "no network. Keep Tertulia open"},
		{"on its way", func(_ *chat.View, r *chat.Room) { r.Waiting.Reason = "" }, true, ""},
		{"a file on its way", func(v *chat.View, r *chat.Room) {
			r.Last.Received, r.UndeliveredFiles, v.Warnings = 2, 1, []chat.Warning{{Kind: chat.WarnUpload, RoomID: "a"}}
		}, true, "with Tertulia open"},
		{"a file before a delivered text", func(_ *chat.View, r *chat.Room) { r.Last.Received, r.UndeliveredFiles = 2, 1 }, true, ""},
		{"a file at a linked device", func(_ *chat.View, r *chat.Room) { r.Last.File = &chat.File{State: chat.FileElsewhere} }, false, ""},
		{"a phone wrote last", func(_ *chat.View, r *chat.Room) { r.Last = &chat.Message{Origin: "here", State: chat.Tentative} }, true, ""},
		{"another member wrote last", func(_ *chat.View, r *chat.Room) { r.Last = &chat.Message{Origin: "there", State: chat.Tentative} }, false, ""},
		{"one member has it", func(_ *chat.View, r *chat.Room) { r.Last.Received = 2 }, false, ""},
		{"notes", func(_ *chat.View, r *chat.Room) { r.Kind, r.Members, r.Waiting.Reason = chat.Notes, 1, "" }, false, ""},
		{"alone", func(_ *chat.View, r *chat.Room) { r.Members, r.Waiting.Reason = 1, chat.WaitAlone }, false, ""},
		{"removed", func(_ *chat.View, r *chat.Room) { r.Waiting.Reason = chat.WaitRemoved }, false, ""},
		{"a removal made here", func(_ *chat.View, r *chat.Room) { r.Last = &chat.Message{Kind: chat.KindRemoved, Received: 1} }, true, "Not delivered"},
		{"another's removal", func(_ *chat.View, r *chat.Room) { r.Last = &chat.Message{Kind: chat.KindRemoved} }, false, ""},
		{"empty", func(_ *chat.View, r *chat.Room) { r.Last = nil }, false, ""},
	} {
		v := chat.View{NodeID: "here", Rooms: []chat.Room{{
			ID: "a", Name: "Bob", State: chat.Joined, Members: 2, Online: 1, Waiting: chat.Waiting{Reason: chat.WaitNobody},
			Last: &chat.Message{Kind: chat.KindText, Mine: true, Received: 1},
		}}}
		c.change(&v, &v.Rooms[0])
		if got := len(Undelivered(&v)) > 0; got != c.undelivered {
			t.Errorf("%s: undelivered = %t", c.name, got)
		}
		if got, _ := RoomTexts(locale.English, &v, &v.Rooms[0]); !strings.Contains(got, c.banner) || c.banner == "" && got != "" {
			t.Errorf("%s: the banner says %q, want %q", c.name, got, c.banner)
		}
	}
}

func TestTheLastOwnMessageIsFoundBelowThoseOfOthers(t *testing.T) {
	for received, want := range map[int]string{1: phrase.LastToNobody, 2: phrase.LastToOne, 3: "Your last message has reached 2 of the 3 others.", 4: phrase.LastToAll} {
		messages := []chat.Message{{Kind: chat.KindText, Mine: true, Received: 2}, {Kind: chat.KindText, Mine: true, Received: received}, {Kind: chat.KindText}}
		s := Snapshot{Room: "a", Messages: messages, View: chat.View{Rooms: []chat.Room{{ID: "a", State: chat.Joined, Members: 4, Last: &messages[2]}}}}
		if got := DeliveryText(locale.English, &s); got != want {
			t.Errorf("%d have it: %q, want %q", received, got, want)
		}
		if s.Newer = true; DeliveryText(locale.English, &s) != "" {
			t.Error("a message of an older page is taken for the last one")
		}
	}
}

func TestADeliveredTextDoesNotHideAnUndeliveredFile(t *testing.T) {
	last := &chat.Message{Kind: chat.KindText, Mine: true, Received: 2}
	s := Snapshot{Room: "a", View: chat.View{Rooms: []chat.Room{{ID: "a", State: chat.Joined, Members: 2, Online: 2, Last: last, UndeliveredFiles: 1}}}}
	if got, want := DeliveryText(locale.English, &s), phrase.LastToAll+" "+phrase.OlderFileNone; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAFileThatNobodyFetchedIsNeitherDeliveredNorRead(t *testing.T) {
	picture := func(id string, received int) chat.Message {
		return chat.Message{
			ID: id, Kind: chat.KindText, Mine: true, SenderID: "ana", State: chat.Final, Index: 1, Received: received,
			File: &chat.File{Type: "image/png", State: chat.FileHere, Unfetched: received == 1},
		}
	}
	unfetched, fetched := picture("1", 1), picture("2", 2)
	room := chat.Room{ID: "a", State: chat.Joined, Members: 2, Online: 2, Last: &unfetched, Readers: []chat.Reader{{Person: chat.Person{ID: "bob"}, UpTo: 9}}}
	if got := LastDelivery(locale.English, &room); got != DeliveryLocal {
		t.Errorf("the file stands at %d", got)
	}
	if got := DeliveryText(locale.English, &Snapshot{Room: "a", View: chat.View{Rooms: []chat.Room{room}}}); got != phrase.LastFileNone {
		t.Errorf("the network page says %q", got)
	}
	l := MessageRange{lang: locale.English, Room: room}
	if got := l.albumRow([]*chat.Message{&unfetched, &fetched}).Delivery; got != DeliveryLocal {
		t.Errorf("an album whose first picture is unfetched stands at %d", got)
	}
	if got := l.albumRow([]*chat.Message{&fetched, &fetched}).Delivery; got != DeliveryRead {
		t.Errorf("a fetched album stands at %d", got)
	}
}
