package cards

import (
	"reflect"
	"strings"
	"testing"

	"tertulia/chat"
)

// preparedAgenda has the motion 2.1, the election 2.2 and the proposal 2.3.
func preparedAgenda() chat.Card {
	c := agenda()
	c.Chair = true
	c.Items[2].Mover, c.Items[2].Point = "Ana", chat.PointMotion
	c.Items = append(c.Items, chat.CardItem{ID: "v", Parent: "b", Point: chat.PointElection, Text: "Board\nEva", Seats: 2},
		chat.CardItem{ID: "p", Parent: "b", Point: chat.PointMotion, Text: "Bell", Proposed: true, By: chat.Person{Name: "Bo"}})
	return c
}

func TestDraftNoteAndProposeCommandsResolveAgendaItemNumbers(t *testing.T) {
	election := board()
	election.Tally.Deviceless = []chat.Ballot{{For: "Dora"}}
	s := shelf{preparedAgenda(), election}
	for line, want := range map[string]chat.Move{
		`/draft 1 --mover=Ana Van --seconder="Bo Li" | Sell.`: {Do: chat.DoAdd, Item: "w", Text: "Van\nSell.", Mover: "Ana", Seconder: "Bo Li"},
		"/draft 1 --seats=2 Board | A | B":                    {Do: chat.DoAdd, Item: "w", Text: "Board\nA\nB", Seats: 2},
		"/revise 2.1 --seconder=Bo":                           {Do: chat.DoRevise, Item: "m", Text: "Roof\nFor 9,000.", Mover: "Ana", Seconder: "Bo"},
		"/revise 2.2 Council":                                 {Do: chat.DoRevise, Item: "v", Text: "Council\nEva", Seats: 2},
		"/note 1 Read. | Agreed.":                             {Do: chat.DoNote, Item: "w", Text: "Read.\nAgreed."},
		"/note 1 none":                                        {Do: chat.DoNote, Item: "w"},
		"/propose 2.2 Flo":                                    {Do: chat.DoPropose, Item: "v", Text: "Flo"},
		"/admit 2.3":                                          {Do: chat.DoAdmit, Item: "p"},
		"/vote flo as dora":                                   {Do: chat.DoVote, Choices: []int{2}, For: "Dora"},
	} {
		if a, err := s.run(t, watch(), line); err != nil || !reflect.DeepEqual(a.Draft.Move, &want) {
			t.Errorf("%s: %+v, %v", line, a.Draft, err)
		}
	}
	for _, line := range []string{"/note 1", "/note 2.1 x", "/admit 2.1", "/put 2.3", "/draft 1 --moover=Ana Van", "/draft 1 Board --seats 2", "/propose 1 --seats=2 Board"} {
		if _, err := s.run(t, watch(), line); chat.CodeOf(err) != chat.CodeInvalid {
			t.Errorf("%s: %v", line, err)
		}
	}
}

func TestPutAndRunoffCommandsKeepDraftAndByHandsSetting(t *testing.T) {
	tied := board()
	tied.Draft, tied.ByHands, tied.Tally.Tied = "v", true, []int{1, 2}
	for _, line := range []string{"/put 2.2 --by-hands", "/runoff #e"} {
		a, err := shelf{preparedAgenda(), tied}.run(t, watch(), line)
		if err != nil || a.Draft.Card.Type != chat.CardElection || a.Draft.Card.Draft != "v" || !a.Draft.Card.ByHands {
			t.Errorf("%s: %+v, %v", line, a.Draft, err)
		}
	}
}

func TestAgendaOutputMarksProposalAwaitingAdmission(t *testing.T) {
	a, err := shelf{preparedAgenda()}.run(t, watch(), "/agenda")
	if text := strings.Join(a.Words, "\n"); err != nil || strings.Count(text, "/admit") != 1 || !strings.Contains(text, "2.3 Bell ← awaits /admit") {
		t.Errorf("%v:\n%s", err, text)
	}
}

func TestTheChairIsToldWhoseBallotsRemainToBeEntered(t *testing.T) {
	c := board()
	c.Tally.Deviceless = []chat.Ballot{{For: "Cy", Abstained: true}, {For: "Dora"}}
	if text := strings.Join(Whole(&c, "#1"), "\n"); !strings.Contains(text, "Without a device: Dora;") {
		t.Error(text)
	}
}

func TestCardWatchPrintsEditedAgendaWording(t *testing.T) {
	w, c := watch(), preparedAgenda()
	moved(w, c)
	c.Items[2].Text = "Roof\nFor 8,000."
	if news := moved(w, c); len(news) != 1 || !strings.Contains(strings.Join(news[0].Words, "\n"), "For 8,000.") {
		t.Errorf("%+v", news)
	}
}
