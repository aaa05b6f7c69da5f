package ui

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/ui/internal/drawtest"
)

func TestProxyBallotLimitsSelectionToNumberOfSeats(t *testing.T) {
	agenda := cardOf(chat.CardAgenda, "Annual meeting", "Board", "Pay the board", "Other business")
	agenda.Items[0].Number, agenda.Items[0].Now, agenda.Items[1].Parent, agenda.Items[2].Number = 1, true, "1", 2
	election := cardOf(chat.CardElection, "The new board", "Ada", "Bo", "Cy", "Abstain")
	election.Seats, election.Several, election.Listed, election.Topic = 2, true, 12, "1. Board"
	election.Roll, election.Tally = &chat.Roll{Quorum: 7 * chat.OneVote}, &chat.Tally{Ballots: []chat.Ballot{{Choices: []int{2}}, {For: "Dora"}}}
	s := newMeeting(t, agenda, election)
	s.win.win.Resize(fyne.NewSize(1000, 900))
	for _, text := range []string{"Proxy for Dora", "Ada", "Cy", "Bo", "Proxy for Dora · 2 of 2 chosen"} {
		s.click(text)
	}
	drawtest.SavePicture(t, "cards-election", s.win.win.Canvas().Capture())
	s.click("Vote")
	s.moved(chat.Move{Do: chat.DoVote, Choices: []int{1, 3}, For: "Dora"})
	s.click("Your ballot")
	s.click("Abstain")
	s.moved(chat.Move{Do: chat.DoVote, Abstain: true})
	if words := drawtest.WordsIn(s.win.room.Cards.Bar.Root); !strings.Contains(words, "1. Board") || strings.Contains(words, "speaking") {
		t.Errorf("the bar shows %q", words)
	}
}

func TestCardBarAnnouncesSpeakersTurnAndLetsTellerConfirmCount(t *testing.T) {
	speakers := cardOf(chat.CardSpeakers, "Debate", "Ana")
	speakers.Items[0].Now, speakers.Items[0].Own = true, true
	roll := cardOf(chat.CardRoll, "Members")
	roll.Roll = &chat.Roll{Total: 3 * chat.OneVote, Attending: 2 * chat.OneVote, Quorum: 2 * chat.OneVote, Entries: []chat.RollEntry{{Name: "Ana", Present: true}, {Name: "Bo"}, {Name: "Dora", Proxy: "Ana"}}}
	motion := cardOf(chat.CardMotion, "Use tiles", "For", "Against", "Abstain")
	motion.Majority, motion.Barred, motion.Text, motion.Items[0].Weight = chat.MajoritySimple, true, "The roof gets red tiles.\n\nThe cost stays the same.", 2*chat.OneVote
	motion.Roll, motion.Tally = roll.Roll, &chat.Tally{Cast: 2 * chat.OneVote, Amends: "Mend the roof", Entered: true, Tellers: []chat.Teller{{Person: chat.Person{Name: "Ana"}, Own: true}}}
	s := newMeeting(t, speakers, roll, motion)
	s.win.win.Resize(fyne.NewSize(1000, 900))
	drawtest.SavePicture(t, "cards-paper", s.win.win.Canvas().Capture())
	bar := s.win.room.Cards.Bar
	if words := drawtest.WordsIn(bar.Root); !strings.Contains(words, "It is your turn") {
		t.Errorf("the bar shows %q", words)
	}
	bar.Action.OnTapped()
	s.Press("Confirm the count")
	s.moved(chat.Move{Do: chat.DoAttest, Totals: []chat.Weight{2 * chat.OneVote, 0, 0}, Cast: 2 * chat.OneVote})
}

func TestTiedElectionCardOffersRunOffForm(t *testing.T) {
	a := newAssembly(t, 1000, 900)
	s := &meeting{stage: a.stage}
	a.arrives(chat.Draft{Card: &chat.CardSpec{Type: chat.CardRoll, Title: "Members", Entries: []chat.RollEntry{{Name: "Ana"}, {Name: "Bo"}}}})
	id := a.arrives(chat.Draft{Card: &chat.CardSpec{Type: chat.CardElection, Title: "Board", Options: []string{"Cy", "Di"}}})
	for i, name := range []string{"Ana", "Bo"} {
		a.arrives(chat.Draft{Username: name, Kind: chat.KindMove, ReplyTo: id, Move: &chat.Move{Do: chat.DoVote, Choices: []int{i + 1}}})
	}
	a.arrives(chat.Draft{Kind: chat.KindMove, ReplyTo: id, Move: &chat.Move{Do: chat.DoClose}})
	s.Until("the tie", func() bool { return strings.Contains(drawtest.WordsIn(s.win.room.List), "Hold a run-off") })
	drawtest.SavePicture(t, "cards-tie", s.win.win.Canvas().Capture())
	shows := func(text string) {
		t.Helper()
		s.Until(text, func() bool {
			return s.SheetOpen() && strings.Contains(drawtest.WordsIn(s.win.win.Canvas().Overlays().Top()), text)
		})
		drawtest.SavePicture(t, "cards-form-"+text, s.win.win.Canvas().Capture())
		s.Press("Cancel")
	}
	s.click("Hold a run-off")
	shows("Seats")
	s.form(1)
	shows("The voter roll")
	s.form(4)
	shows("Secretary")
	a.arrives(chat.Draft{Card: &chat.CardSpec{Type: chat.CardElection, Title: "Run-off", Options: []string{"Cy", "Di"}}})
	s.Until("the offer is gone", func() bool { return !strings.Contains(drawtest.WordsIn(s.win.room.List), "Hold a run-off") })
}
