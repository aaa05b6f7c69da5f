package words

import (
	"strings"
	"testing"

	"tertulia/chat"
)

func TestWaitingSaysHowManyMembersMustAnswer(t *testing.T) {
	for enough, want := range map[int]string{
		0: "Messages become final after an answer from Ana, Ben and Cid.",
		2: "Messages become final after an answer from any 2 of Ana, Ben and Cid.",
	} {
		w := chat.Waiting{Reason: chat.WaitAnswer, Members: []string{"Ana", "Ben", "Cid"}, Enough: enough}
		if got := Waiting("", w); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestBlockSaysThatItHoldsBackTheLastMessage(t *testing.T) {
	r := chat.Room{Waiting: chat.Waiting{Reason: chat.WaitBlocked, Members: []string{"Cy"}}}
	for received, isHeld := range map[int]bool{1: true, 2: false} {
		r.Last = &chat.Message{Kind: chat.KindText, Mine: true, Received: received}
		if got := RoomWaiting(&r); strings.Contains(got, "not delivered") != isHeld {
			t.Errorf("with %d copies, the text is %q", received, got)
		}
	}
}

func TestPendingDirectRequestTextSaysWhereMessagesAreDelivered(t *testing.T) {
	online := []chat.Mailbox{{Name: "pi", Online: true}}
	away := []chat.Mailbox{{Name: "pi"}}
	refused := "Your last message has not been delivered, although you are both online. " +
		"They may not take requests from you, or may have deleted every room that you shared. " +
		"If a request from another computer of yours has arrived first, that one must be accepted. " + refusalRule
	for want, r := range map[string]chat.Room{
		"What you write goes to the mailbox pi.":                        {Online: 1, Mailboxes: online},
		"What you write goes to the mailbox pi once it can be reached.": {Online: 1, Mailboxes: away},
		"Your file is downloaded after that.":                           {Online: 2, Last: &chat.Message{Kind: chat.KindText, File: &chat.File{}}},
		refused:                                                         {Online: 2, Last: &chat.Message{Kind: chat.KindText}},
		"You are both online.":                                          {Online: 2, Mailboxes: away},
	} {
		r.Waiting = chat.Waiting{Reason: chat.WaitConsent, Members: []string{"Cy"}}
		if got := RoomWaiting(&r); got != "Cy has not accepted yet. "+want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestOfferNamesEverybodyWhoIsLeftOut(t *testing.T) {
	o := chat.Offer{LeftOut: []string{"Ana", "Bob", "Cid", "Dee", "Eve"}}
	if got := WhoContinues(&o); got != "without Ana, Bob, Cid, Dee and Eve." {
		t.Errorf("it says %q", got)
	}
}

func TestRemovedComputerThatAnOfferIncludesIsNotSentToItsRemover(t *testing.T) {
	r := chat.Room{Waiting: chat.Waiting{Reason: chat.WaitRemoved, Members: []string{"Ana"}}, Offers: []chat.Offer{{Included: true}}}
	if got := RoomWaiting(&r); strings.Contains(got, "Ana") || !strings.Contains(got, "continues") {
		t.Errorf("it says %q", got)
	}
}
