package present

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

func TestDecisionsAboutMailboxesAreSystemLines(t *testing.T) {
	for kind, want := range map[chat.Kind]string{
		chat.KindMailboxAdded: "Ana added the mailbox attic", chat.KindMailboxRemoved: "Ana removed the mailbox attic",
		chat.KindSettles: "Ana let attic settle the order", chat.KindUnsettled: "Ana stopped attic from settling the order",
	} {
		if r := (Stretch{lang: locale.English}).row(&chat.Message{Kind: kind, Change: chat.Change{By: "Ana", Who: "attic"}}); r.Kind != RowSystem || r.Text != want {
			t.Errorf("%s reads %q", kind, r.Text)
		}
	}
}

func TestAMessageAtAMailboxIsDelivered(t *testing.T) {
	lang, m := locale.English, chat.Message{Kind: chat.KindText, Text: "hi", Mine: true, Received: 1, Mailed: true}
	room := chat.Room{State: chat.Joined, Members: 2, Online: 1, Last: &m, Mailboxes: []chat.Mailbox{{Online: true}}}
	var row Row
	if (Stretch{lang: lang, Room: room}).receipts(&row, &m); row.Stand != StandingReceived || !strings.Contains(TipOf(lang, &row), phrase.MailboxHas) {
		t.Errorf("it stands at %v, with the tip %q", row.Stand, TipOf(lang, &row))
	}
	if text := InfoText(lang, &chat.Info{Message: m, Signed: true, Missing: []string{"Bob"}}); !strings.HasPrefix(text, phrase.MailboxHasInfo) {
		t.Errorf("its info reads %q", text)
	}
	if text, _ := troubleText(lang, &chat.View{NodeID: "n", Healthy: true, Rooms: []chat.Room{room}}); text != "" {
		t.Errorf("the list says %q", text)
	}
}

func TestWarningsAboutMailboxesSayWhatToDo(t *testing.T) {
	for want, w := range map[string]chat.Warning{
		"No space is left at attic":  {Kind: chat.WarnMailboxFull},
		"Messages still wait there":  {Kind: chat.WarnMailboxFull, OnlyFiles: true},
		"until attic can be reached": {Kind: chat.WarnMailboxAway},
		"go on without it":           {Kind: chat.WarnMailboxAway, Admin: true},
	} {
		w.Members = []string{"attic"}
		if text := CauseText(locale.English, []chat.Warning{w}, ""); !strings.Contains(text, want) {
			t.Errorf("%+v reads %q", w, text)
		}
	}
}
