package ui

import (
	"testing"

	"tertulia/chat"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestProposalFormKeepsMultilineTextAfterRejection(t *testing.T) {
	agenda := cardOf(chat.CardAgenda, "Assembly", "Roof")
	agenda.Items[0].Point, agenda.Items[0].Number, agenda.Items[0].Now = chat.PointItem, 1, true
	s := newMeeting(t, agenda)
	s.node.change(func() { s.node.refuse = chat.Errorf(chat.CodeInvalid, "An amendment cannot be amended.") })
	s.click("Propose a motion")
	s.Until("the explanation", func() bool { return s.Reads("The chair decides") })
	sheetstest.OnTop[*kit.LinesEntry](s)[0].SetText("Mend it\nWith slate.")
	s.Press("Send")
	s.Until("the refusal", func() bool { return s.Reads("cannot be amended") })
	s.picture("proposal")
	s.node.change(func() { s.node.refuse = nil })
	s.Press("Send")
	s.moved(chat.Move{Do: chat.DoPropose, Item: "1", Text: "Mend it\nWith slate."})
}
