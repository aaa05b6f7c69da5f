package present

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/rowview"
)

func TestDeliveryTextDescribesLastOwnMessageDespiteLaterOnesByOthers(t *testing.T) {
	for received, want := range map[int]string{1: phrase.LastToNobody, 2: phrase.LastToOne, 3: "Your last message has reached at least 2 of the 3 others.", 4: phrase.LastToAll} {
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

func TestDeliveryTextDoesNotPassOffAMessageForItsEdit(t *testing.T) {
	for undelivered, want := range map[bool]string{true: phrase.LastChangeNone, false: phrase.InfoOlderText} {
		last := &chat.Message{Kind: chat.KindText, Mine: true, Received: 4, Edited: true, EditUndelivered: undelivered}
		s := Snapshot{Room: "a", View: chat.View{Rooms: []chat.Room{{ID: "a", State: chat.Joined, Members: 4, Last: last}}}}
		if got := DeliveryText(locale.English, &s); got != phrase.LastToAll+" "+want {
			t.Errorf("got %q, want the ending %q", got, want)
		}
	}
}

func TestAFileThatNobodyFetchedIsNeitherDeliveredNorRead(t *testing.T) {
	picture := func(id string, received int) chat.Message {
		return chat.Message{
			ID: id, Kind: chat.KindText, Mine: true, SenderID: "ana", State: chat.Final, Index: 1, Received: received,
			File: &chat.File{Type: "image/png", State: chat.FileHere, Unfetched: received == 1},
		}
	}
	unfetched := picture("1", 1)
	room := chat.Room{ID: "a", State: chat.Joined, Members: 2, Online: 2, Last: &unfetched, Readers: []chat.Reader{{Person: chat.Person{ID: "bob"}, UpTo: 9}}}
	if got := rowview.LastDelivery(locale.English, &room); got != rowview.DeliveryLocal {
		t.Errorf("the file stands at %d", got)
	}
	if got := DeliveryText(locale.English, &Snapshot{Room: "a", View: chat.View{Rooms: []chat.Room{room}}}); got != phrase.LastFileNone {
		t.Errorf("the network page says %q", got)
	}
}
