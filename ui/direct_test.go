package ui

import (
	"context"
	"fmt"
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/chat"
)

func (n *fakeNode) OpenDirect(_ context.Context, _, _, person string) (chat.Room, error) {
	r := chat.Room{ID: "with-" + person, Name: person, Kind: chat.Direct, State: chat.Joined, With: chat.Person{ID: person}}
	return r, n.do("direct "+person, func() { n.view.Rooms = append(n.view.Rooms, r) })
}

func (n *fakeNode) AnswerRequest(_ context.Context, room string, accept bool) error {
	return n.do(fmt.Sprintf("answer %s %t", room, accept), func() { n.changeRoom(room, func(r *chat.Room) { r.Waiting = chat.Waiting{} }) })
}

func (n *fakeNode) SetBlocked(_ context.Context, _, person string, blocked bool) error {
	return n.do(fmt.Sprintf("block %s %t", person, blocked), func() {})
}

func TestTheCardOfAPersonBlocksOrOpensADirectConversation(t *testing.T) {
	n, s := inRooms(t)
	m := chat.Member{Title: "Bob", People: []chat.Person{{Name: "Bob", ID: "bob", Owner: true}}}
	s.win.dialogs.showPerson(*s.room("a"), nil, &m, "")
	s.press(textBlock)
	s.press(textBlock)
	s.said(n, "block", "block bob true")
	s.until("the question is gone", func() bool { return !s.sheetOpen() })
	s.win.dialogs.showPerson(*s.room("a"), nil, &m, "")
	s.press(textWriteTo)
	s.until("it is open", func() bool { return s.win.shown.room == "with-bob" && !s.sheetOpen() })
	if s.win.header.invite.Visible() {
		t.Error("one can invite there")
	}
}

func TestADirectRequestStandsInPlaceOfTheComposer(t *testing.T) {
	n, s := inRooms(t)
	n.mu.Lock()
	n.changeRoom("a", func(r *chat.Room) { r.Kind, r.Waiting = chat.Direct, chat.Waiting{Reason: chat.WaitRequest} })
	n.mu.Unlock()
	n.signal()
	s.until("it asks", func() bool { return !s.win.writing.Visible() })
	if note, _ := new(news).begun(s.room("a"), false); note.Text != textRequest {
		t.Errorf("the notification is %+v", note)
	}
	test.Tap(s.win.closed.direct.accept)
	s.said(n, "answer", "answer a true")
	s.until("one can write", s.win.writing.Visible)
}

func TestAMessageOfABlockedPersonIsFoldedAndSilent(t *testing.T) {
	inRooms(t)
	m := chat.Message{Kind: chat.KindText, Text: "rude", Blocked: true, Arrival: 1}
	for open, want := range map[bool]string{false: textBlockedMessage, true: "rude"} {
		if s := shapeOf(rowOf(&m), 600, measureMetrics(), open); s.whole != want || s.fold == "" {
			t.Errorf("unfolded %t: %q, %q", open, s.whole, s.fold)
		}
	}
	var n news
	if n.hear([]chat.Message{m}, false, func(*chat.Message) bool { return true }); n.count > 0 {
		t.Error("it notifies")
	}
}
