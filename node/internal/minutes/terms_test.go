package minutes_test

import (
	"encoding/json"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/internal/meeting/minutes"
	. "tertulia/node/internal/parttest"
)

// drawUp returns verified minutes, and all plaintext in their evidence.
func (m *meeting) drawUp(spec chat.CardSpec) (verified *minutes.Minutes, plaintext string) {
	m.t.Helper()
	spec.Type, spec.Title = chat.CardMinutes, "Assembly"
	id := m.openCard(spec)
	page := m.minutesAs(id, chat.MinutesPage)
	for line := range strings.Lines(string(page)) {
		var x minutes.Exhibit
		if json.Unmarshal([]byte(line), &x) == nil {
			plaintext += string(x.Payload)
		}
	}
	verified = Must(minutes.Verify(page))(m.t)
	if text := string(m.minutesAs(id, chat.MinutesText)); text != verified.Text() {
		m.t.Errorf("the text for reading is:\n%s\nbut the page says:\n%s", text, verified.Text())
	}
	Check(m.t, m.move(id, chat.Move{Do: chat.DoSign}))
	return verified, plaintext
}

func TestMinutesOmitChatMessagesUnlessRequested(t *testing.T) {
	t.Parallel()
	ana := newMeeting(t)
	first := ana.says(chat.Draft{Username: "Kim", Text: "Some gossip"})
	ana.says(chat.Draft{Username: "Kim", Kind: chat.KindEdited, ReplyTo: first, Text: "More gossip"})
	poll := lunch()
	ana.says(chat.Draft{Username: "Ana", Card: &poll})
	m, plaintext := ana.drawUp(chat.CardSpec{First: first})
	if text := m.Text(); strings.Contains(text+plaintext, "gossip") || !strings.Contains(text, "Present (2): Ana, Kim\n") || len(m.Cards) != 1 || m.Unshown > 0 {
		t.Errorf("the minutes say:\n%s", text)
	}
	if m, plaintext = ana.drawUp(chat.CardSpec{First: first, Conversation: true, Place: "Hall"}); !strings.Contains(m.Text(), "More gossip") || !strings.Contains(plaintext, "Some gossip") {
		t.Errorf("the minutes say:\n%s", m.Text())
	}
}

func TestMinutesUseFormatVersion2UnlessNewerFeaturesAreNeeded(t *testing.T) {
	t.Parallel()
	ana := newMeeting(t)
	first := ana.openCard(lunch())
	wantVersion := func(want int, spec chat.CardSpec) {
		t.Helper()
		spec.First = first
		if m, _ := ana.drawUp(spec); m.Opening.Stretch.Version != want {
			t.Errorf("%+v gives version %d", spec, m.Opening.Stretch.Version)
		}
	}
	wantVersion(2, chat.CardSpec{Conversation: true})
	wantVersion(5, chat.CardSpec{})
	wantVersion(5, chat.CardSpec{Conversation: true, Secretary: "Ana"})
	ana.openCard(chat.CardSpec{Type: chat.CardElection, Title: "Board", Options: []string{"Eva"}})
	wantVersion(5, chat.CardSpec{Conversation: true})
	first = ana.says(chat.Draft{Text: "Good night."})
	wantVersion(2, chat.CardSpec{Conversation: true})
}

func TestMinutesThatCoverAPostedOutcomeUseTheNewestFormat(t *testing.T) {
	t.Parallel()
	ana := newMeeting(t)
	motion := ana.openCard(chat.CardSpec{Type: chat.CardMotion, Title: "Mend the roof"})
	Check(t, ana.move(motion, chat.Move{Do: chat.DoClose}))
	first := ana.says(chat.Draft{Text: "The result follows."})
	outcome := chat.Draft{Room: lobby, Text: "Rejected", ClientID: clientid.Outcome.ID(motion)}
	Must(ana.sender.SendReserved(t.Context(), outcome))(t)
	ana.says(chat.Draft{Text: "Good night."})

	m, plaintext := ana.drawUp(chat.CardSpec{First: first, Conversation: true})
	if version := m.Opening.Stretch.Version; version != 5 {
		t.Errorf("the minutes have version %d", version)
	}
	if strings.Contains(plaintext, outcome.Text) {
		t.Error("the minutes depend on the text of the outcome, which is erased with its card")
	}
}

func TestMinutesHaveTheAgendaThatWasUsedInTheirRange(t *testing.T) {
	t.Parallel()
	ana := newMeeting(t)
	agenda := ana.openCard(chat.CardSpec{Type: chat.CardAgenda, Title: "Spring", Options: []string{"Roof"}})
	during := ana.says(chat.Draft{Text: "Welcome."})
	Check(t, ana.move(agenda, chat.Move{Do: chat.DoBegin}))
	vote := ana.openCard(chat.CardSpec{Type: chat.CardMotion, Title: "Mend it"})
	Check(t, ana.move(vote, chat.Move{Do: chat.DoVote, Choices: []int{chat.VoteFor}}))
	Check(t, ana.move(vote, chat.Move{Do: chat.DoClose}))
	Check(t, ana.move(vote, chat.Move{Do: chat.DoVoid, Text: "Too early"}))
	end := ana.says(chat.Draft{Text: "Good night."})

	if m, _ := ana.drawUp(chat.CardSpec{First: ana.openCard(lunch())}); strings.Contains(m.Text(), "ROOF") || !strings.Contains(m.Text(), "Lunch?") {
		t.Errorf("later minutes say:\n%s", m.Text())
	}
	Check(t, ana.move(agenda, chat.Move{Do: chat.DoClose}))
	ana.openCard(chat.CardSpec{Type: chat.CardAgenda, Title: "Autumn", Options: []string{"Garden"}})
	m, _ := ana.drawUp(chat.CardSpec{First: during, Last: end})
	if _, item, _ := strings.Cut(m.Text(), "1. ROOF"); !strings.Contains(item, "For: 1 (Ana)") || !strings.Contains(item, "Void: Too early") || strings.Contains(m.Text(), "GARDEN") {
		t.Errorf("the minutes of the meeting say:\n%s", m.Text())
	}
}
