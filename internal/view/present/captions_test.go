package present

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
)

func TestAPictureOfAnAlbumGoesByTheCaptionOrElseByAlbum(t *testing.T) {
	ms := fakenode.Messages(3)
	for i, text := range []string{"The venue", ""} {
		ms[i].Text, ms[i].SenderID, ms[i].Album, ms[i].File = text, "ana", "a", &chat.File{Name: "a.png", Type: "image/png", Size: 9}
	}
	if _, text := Preview(locale.English, &ms[1]); text != "Album" {
		t.Errorf("the list reads %q", text)
	}
	ms[2].ReplyTo = ms[1].ID
	rows := MessageRange{Messages: ms, quotes: map[string]*chat.Message{ms[1].ID: &ms[1]}}.Rows()
	if q := rows[len(rows)-1].Quote; q.Text != "The venue" || q.ID != ms[1].ID {
		t.Errorf("the quote is %+v", q)
	}
}

func TestAMessageDoesNotWaitForAMemberThatIsGone(t *testing.T) {
	ms := fakenode.Messages(3)
	for i := range ms {
		ms[i].Mine, ms[i].Received, ms[i].State = true, 1, chat.Final
	}
	ms[1].Kind = chat.KindRemoved
	rows := MessageRange{Messages: ms, Room: chat.Room{Members: 1, State: chat.Joined}}.Rows()
	if before, after := rows[1].Delivery, rows[3].Delivery; before != DeliveryNone || after != DeliveryNone {
		t.Errorf("before the removal it stands at %d, and after it at %d", before, after)
	}
	rows = MessageRange{Messages: ms, Room: chat.Room{Members: 1, Phones: 1, State: chat.Joined}}.Rows()
	if after := rows[3].Delivery; after != DeliveryLocal {
		t.Errorf("with a phone user in the room, it stands at %d", after)
	}
}
