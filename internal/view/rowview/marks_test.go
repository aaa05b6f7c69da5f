package rowview

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
	"tertulia/node/invite"
)

func TestUndeliveredMessageIsMarkedOnceNoConfirmationCanCome(t *testing.T) {
	for _, c := range []struct {
		reason   chat.WaitReason
		received int
		isMarked bool
	}{
		{chat.WaitRemoved, 1, true},
		{chat.WaitOver, 1, true},
		{chat.WaitRemoved, 2, false},
		{chat.WaitNobody, 1, false},
	} {
		room := chat.Room{State: chat.Joined, Members: 2, Waiting: chat.Waiting{Reason: c.reason}}
		var row Row
		MessageRange{Lang: locale.English, Room: room}.receipts(&row, &chat.Message{Kind: chat.KindText, Text: "hi", Mine: true, Received: c.received})
		if strings.Contains(row.Footer, phrase.MaybeUndelivered) != c.isMarked {
			t.Errorf("%+v: the footer is %q", c, row.Footer)
		}
	}
}

func TestCollapsedResultHasNoHeading(t *testing.T) {
	m := chat.Message{Kind: chat.KindText, Text: "rude", Blocked: true, Result: &chat.Card{CardSpec: chat.CardSpec{Type: chat.CardPoll, Title: "rude"}}}
	row := RowOf(locale.English, &m)
	row.SetCard(locale.English, &m, &cardview.View{})
	if row.Quote != (Quote{}) {
		t.Errorf("the row quotes %+v", row.Quote)
	}
}

func TestLinkToTheSuccessorThatIsOpenGetsNoButton(t *testing.T) {
	link := invite.Link{Room: [32]byte{1}, Name: "club", Peers: []invite.Peer{{}}}
	m := chat.Message{Kind: chat.KindText, Text: link.String()}
	for _, continues := range [][]string{nil, {"old"}} {
		row := MessageRange{Lang: locale.English, Room: chat.Room{ID: link.Room.String(), Continues: continues}}.row(&m)
		if hasButton := row.FirstInvite(markup.Parse(m.Text)).Link != ""; hasButton != (continues == nil) {
			t.Errorf("in a room that continues %q, the button is %t", continues, hasButton)
		}
	}
}
