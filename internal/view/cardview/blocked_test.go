package cardview

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

func TestWhatABlockedPersonWritesOnACardIsNotShownUnasked(t *testing.T) {
	blocked := chat.Person{Name: "Eve", Blocked: true}
	poll := chat.Card{CardSpec: chat.CardSpec{Type: chat.CardPoll, Title: "rude"}, Author: blocked}
	if Of(&poll, Reader{}).Docked {
		t.Error("the poll is in the bar above the conversation")
	}
	questions := chat.Card{CardSpec: chat.CardSpec{Type: chat.CardQuestions}, Items: []chat.CardItem{{Text: "rude", By: blocked}}}
	if got := Of(&questions, Reader{}).Items[0].Text; got != phrase.BlockedMessage {
		t.Errorf("the question reads %q", got)
	}
}
