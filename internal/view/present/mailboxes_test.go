package present

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/rowview"
)

func TestMessageStoredAtMailboxIsShownAsDelivered(t *testing.T) {
	lang, m := locale.English, chat.Message{Kind: chat.KindText, Text: "hi", Mine: true, Received: 1, Mailed: true}
	room := chat.Room{State: chat.Joined, Members: 2, Online: 1, Last: &m, Mailboxes: []chat.Mailbox{{Online: true}}}
	row := rowIn(rowview.MessageRange{Lang: lang, Room: room}, m)
	if row.Delivery != rowview.DeliveryReceived || !strings.Contains(rowview.TipOf(lang, &row), phrase.MailboxHas) {
		t.Errorf("it stands at %v, with the tip %q", row.Delivery, rowview.TipOf(lang, &row))
	}
	if text := rowview.InfoText(lang, &chat.Info{Message: m, Signed: true, Missing: []string{"Bob"}}); !strings.HasPrefix(text, phrase.MailboxHasInfo) {
		t.Errorf("its info reads %q", text)
	}
	if text, _ := troubleText(lang, &chat.View{NodeID: "n", Healthy: true, Rooms: []chat.Room{room}}); text != "" {
		t.Errorf("the list says %q", text)
	}
}

func TestTentativeMessageRefreshesWarningsOnlyIfMailboxIsOffline(t *testing.T) {
	for _, online := range []bool{false, true} {
		was := chat.Room{Settlers: []string{"attic"}, Mailboxes: []chat.Mailbox{{Online: online, Votes: true}}}
		now := was
		if now.Last = (&chat.Message{State: chat.Tentative}); warningsMayDiffer(&was, &now) == online || warningsMayDiffer(&now, &now) {
			t.Errorf("wrong while online is %t", online)
		}
	}
}
