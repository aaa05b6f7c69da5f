package terminal_test

import (
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
)

func TestAPersonIsToldWhyAMessageWaits(t *testing.T) {
	for want, warnings := range map[string][]chat.Warning{
		"14002 here, or port 14001 there":             {{Kind: chat.WarnFirewall, Members: []string{"Bob"}, Port: 14001, OwnPort: 14002}},
		"This computer is not connected to a network": {{Kind: chat.WarnNoNetwork}},
		"delivered when somebody is":                  {{Kind: chat.WarnNeedsMailbox}},
		"Nobody else is online":                       {{Kind: chat.WarnStalled, RoomID: "another"}},
	} {
		t.Run(want, func(t *testing.T) {
			t.Parallel()
			n := apitest.New()
			n.Answers.View.Warnings = warnings
			p := sit(t, apitest.Serve(t, n), 250, 10)
			p.until("/help lists the commands")
			n.SetWaiting("lobby", chat.WaitNobody)
			p.press("hello" + enter)
			p.until(want)
		})
	}
}

func TestChatPrintsNoticeWhenDeliveryResumes(t *testing.T) {
	t.Parallel()
	n := apitest.New()
	p := sit(t, apitest.Serve(t, n), 250, 10)
	p.until("/help lists the commands")
	n.SetWaiting("lobby", chat.WaitNobody)
	p.press("hello" + enter)
	p.until("Nobody else is online")
	page, err := n.Page(t.Context(), chat.PageQuery{Room: "lobby", Limit: 1})
	if err != nil {
		t.Fatal(err)
	}
	n.SetReceived("lobby", page.Messages[0].ID, 2)
	p.until("Your messages have been delivered.")
}
