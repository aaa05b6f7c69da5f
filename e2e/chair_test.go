//go:build e2e

package e2e

import (
	"fmt"
	"strings"
	"testing"

	"tertulia/chat"
)

func TestTheOwnerChairsAMeetingFromThePage(t *testing.T) {
	s := newStudy(t)
	panel := named("complementary", "Chair the meeting")
	steps := func(text string) {
		t.Helper()
		s.taps(panel.with(choice("button", text)))
	}
	fills := func(field, text string) {
		t.Helper()
		s.do("fill", openDialog.with(named("textbox", field)), text)
	}
	s.taps(button("Menu"))
	s.picks("Chair the meeting")
	steps("Set up the voter roll")
	fills("Names, one on each line", "Name\tVotes\nBruno\t2\nCy\t1.5")
	fills("Quorum", ">50%")
	s.picks("Continue")
	s.sees(openDialog.with(wording("Bruno (2) · Cy (1.5)")))
	s.looks("chair-preview")
	s.picks("Save")
	steps("Votes present")
	s.taps(choice("switch", "Bruno"), button("Menu: Cy"))
	s.picks("Record a proxy", "Bruno")
	s.sees(choice("switch", "Cy").with(wording("Votes: 1.5 · represented by Bruno")))
	s.looks("chair-roll")
	s.closes()

	steps("Write the agenda")
	fills("Items, one on each line", "Roof\nBoard")
	s.picks("Save")
	steps("1. Roof")
	s.picks("Add a motion")
	fills("Title", "Mend the roof")
	s.picks("Save")
	steps("Begin the meeting")
	s.sees(panel.with(choice("button", "Put to the vote")))
	s.looks("chair-panel")
	steps("Put to the vote")

	his, vote := s.bruno.client(), ""
	s.bruno.untilRoom("lobby", "the vote is open", func(chat.Room) bool {
		open, err := his.Cards(t.Context(), chat.CardQuery{Room: "lobby", Newest: 1})
		if err == nil && len(open) == 1 && open[0].Type == chat.CardMotion {
			vote = open[0].ID
		}
		return vote != ""
	})
	for _, proxy := range []string{"", "Cy"} {
		_, err := his.Send(t.Context(), chat.Draft{Room: "lobby", Username: "Bruno", Kind: chat.KindMove, ReplyTo: vote, Move: &chat.Move{Do: chat.DoVote, Choices: []int{chat.VoteFor}, For: proxy}})
		must(t, err)
	}
	s.sees(panel.with(wording("2 of 2 have voted")))
	steps("Close the vote")
	s.sees(panel.with(wording("Carried")))
	steps("Next item")

	s.do("resize", 360, 640)
	s.do("lacks", panel)
	s.taps(choice("button", "lobby"))
	s.taps(button("Menu"))
	s.picks("Chair the meeting", "New election")
	fills("Title", "Board")
	fills("Candidates, one on each line", "Di\nEd")
	s.taps(choice("radio", "Secret vote on paper"))
	s.picks("Open the vote")
	s.sees(saying("alert", "Choose"))
	s.taps(named("checkbox", "Bruno"))
	s.looks("chair-election")
	s.do("resize", 360, 640)
	s.picks("Open the vote")
	s.sees(item("Enter the count"))
	s.looks("chair-narrow")

	s.do("resize", 360, 640)
	var flats []string
	for i := range 500 {
		flats = append(flats, fmt.Sprint("Flat ", i+1))
	}
	s.picks("Votes present", "Add names")
	fills("Names, one on each line", strings.Join(flats, "\n"))
	s.picks("Continue", "Save")
	s.do("fill", openDialog.with(named("searchbox", "Search")), "flat 499")
	s.taps(choice("switch", "Flat 499"))
	s.sees(openDialog.with(wording("Votes present or represented: 4.5 of 503.5")))
}
