package netview

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roomtext"
)

func TestOnlineMailboxGivesGoodSummaryAndIsNotCountedAsMember(t *testing.T) {
	room := chat.Room{State: chat.Joined, Members: 2, Online: 1, Mailboxes: []chat.Mailbox{{Name: "attic", Online: true}}}
	n := New(locale.English, &room, &chat.Status{}, []chat.Member{{Name: "ana", Self: true}, {Name: "bob"}}, false)
	if how, _, tone := n.Summary(); how != phrase.MailboxOnline || tone != roomtext.ToneGood {
		t.Errorf("the summary is %q, in tone %d", how, tone)
	}
	if box := &n.Members[2]; box.Caption() != phrase.MailboxWord || n.agreement().all != 2 {
		t.Errorf("it is called %q, among %d members", box.Caption(), n.agreement().all)
	}
}
