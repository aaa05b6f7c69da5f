package present

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

func TestTheLineOfAMovedMailboxSaysThatItsAddressChanged(t *testing.T) {
	m := chat.Message{Kind: chat.KindMailboxAdded, Mine: true, Change: chat.Change{By: "Ana", Who: "attic", Moved: true}}
	if text := changeText(locale.English, &m); text != "The mailbox attic has a new address" {
		t.Errorf("it reads %q", text)
	}
}

func TestDecisionsAboutMailboxesAreSystemLines(t *testing.T) {
	for kind, want := range map[chat.Kind]string{
		chat.KindMailboxAdded: "Ana added the mailbox attic", chat.KindMailboxRemoved: "Ana removed the mailbox attic",
		chat.KindSettles: "Ana marked attic as always on", chat.KindUnsettled: "Ana removed the always-on mark from attic",
	} {
		if r := (MessageRange{lang: locale.English}).row(&chat.Message{Kind: kind, Change: chat.Change{By: "Ana", Who: "attic"}}); r.Kind != RowSystem || r.Text != want {
			t.Errorf("%s reads %q", kind, r.Text)
		}
		if text := changeText(locale.English, &chat.Message{Kind: kind, Mine: true, Change: chat.Change{By: "Ana", Who: "attic"}}); text != "You"+want[len("Ana"):] {
			t.Errorf("an own %s reads %q", kind, text)
		}
	}
}

func TestAMessageAtAMailboxIsDelivered(t *testing.T) {
	lang, m := locale.English, chat.Message{Kind: chat.KindText, Text: "hi", Mine: true, Received: 1, Mailed: true}
	room := chat.Room{State: chat.Joined, Members: 2, Online: 1, Last: &m, Mailboxes: []chat.Mailbox{{Online: true}}}
	var row Row
	if (MessageRange{lang: lang, Room: room}).receipts(&row, &m); row.Delivery != DeliveryReceived || !strings.Contains(TipOf(lang, &row), phrase.MailboxHas) {
		t.Errorf("it stands at %v, with the tip %q", row.Delivery, TipOf(lang, &row))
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
		"No space is left at attic":                                   {Kind: chat.WarnMailboxFull},
		"Messages still wait there":                                   {Kind: chat.WarnMailboxFull, OnlyFiles: true},
		"until attic can be reached":                                  {Kind: chat.WarnMailboxAway},
		"paste its new link":                                          {Kind: chat.WarnMailboxAway},
		"Its disk is nearly full":                                     {Kind: chat.WarnMailboxFull, Shortage: chat.ShortOfDisk},
		"until it has space. This conversation has reached its quota": {Kind: chat.WarnMailboxFull, Shortage: chat.ShortOfQuota, Enough: 1},
		"attic no longer keeps":                                       {Kind: chat.WarnMailboxDropped},
		"attic was probably restored":                                 {Kind: chat.WarnMailboxWaits},
		"until an admin repairs":                                      {Kind: chat.WarnMailboxRestored},
		"once it has met attic":                                       {Kind: chat.WarnRestored},
	} {
		w.Members = []string{"attic"}
		if text := CauseText(locale.English, []chat.Warning{w}, ""); !strings.Contains(text, want) {
			t.Errorf("%+v reads %q", w, text)
		}
	}
}

func TestTheBannerNamesTheMailboxThatAMessageWaitsFor(t *testing.T) {
	v := chat.View{Warnings: []chat.Warning{{Kind: chat.WarnUpload, RoomID: "a", File: "big.zip"}}}
	for want, b := range map[string]chat.Mailbox{
		"mailbox attic cannot be reached": {Name: "attic"},
		"mailbox attic is full":           {Name: "attic", Online: true, Full: chat.FullForAll},
		"until the mailbox has it":        {Name: "attic", Online: true},
		"until somebody has downloaded":   {Name: "attic", Online: true, Full: chat.FullForFiles},
	} {
		room := chat.Room{
			ID: "a", State: chat.Joined, Members: 2, Online: 1, Waiting: chat.Waiting{Reason: chat.WaitNobody},
			Last: &chat.Message{Kind: chat.KindText, Mine: true, Received: 1}, Mailboxes: []chat.Mailbox{b},
		}
		if banner, _ := RoomTexts(locale.English, &v, &room); !strings.Contains(banner, want) {
			t.Errorf("with %+v it reads %q", b, banner)
		}
	}
}

func TestWarningsAreReadAgainForAMessageOnlyWhileNoMailboxSettlesIt(t *testing.T) {
	for _, online := range []bool{false, true} {
		was := chat.Room{Settlers: []string{"attic"}, Mailboxes: []chat.Mailbox{{Online: online, Votes: true}}}
		now := was
		if now.Last = (&chat.Message{State: chat.Tentative}); warningsMayDiffer(&was, &now) == online || warningsMayDiffer(&now, &now) {
			t.Errorf("wrong while online is %t", online)
		}
	}
}
