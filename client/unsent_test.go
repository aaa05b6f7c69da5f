package client

import (
	"testing"

	"tertulia/chat"
	"tertulia/client/journal"
)

func TestJournalDropsFinalMessageEvenIfEditedDeletedHiddenOrForwarded(t *testing.T) {
	j, err := journal.Open(t.TempDir(), "ana")
	if err != nil {
		t.Fatal(err)
	}
	defer j.Close()
	u := unsent{journal: j, person: "ana"}
	for _, m := range []chat.Message{{DeletedBy: chat.Person{Name: "Ana"}}, {Edited: true, Text: "other"}, {Hidden: true}, {Forwarded: "Bob", Text: "other"}} {
		if err := j.Add(chat.Draft{Room: "r", ClientID: "c", Text: "secret"}); err != nil {
			t.Fatal(err)
		}
		m.RoomID, m.ClientID, m.SenderID, m.Kind, m.State = "r", "c", "ana", chat.KindText, chat.Final
		if u.dropIfFinal(m); len(j.Drafts()) > 0 {
			t.Errorf("it is kept after %+v", m)
		}
	}
}

func TestALocalClientKeepsNoJournal(t *testing.T) {
	var c Client
	if c.Keep(new(journal.Journal), "ana"); c.Keeps() {
		t.Error("the client claims to keep messages that it would never resubmit")
	}
}
