package cardview

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// tallied returns an open motion or election with the given votes. The last of them are abstentions.
func tallied(of chat.CardType, votes ...chat.Weight) chat.Card {
	c := chat.Card{
		ID: "vote", CardSpec: chat.CardSpec{Type: of, Title: "Board", Majority: chat.MajoritySimple}, Listed: 9, Topic: "3. Roof",
		Roll: &chat.Roll{Total: 9 * chat.OneVote}, Tally: &chat.Tally{Ballots: []chat.Ballot{{Weight: chat.OneVote}}},
	}
	if of == chat.CardElection {
		c.Majority, c.Seats, c.Several = "", 2, true
	}
	for i, n := range votes {
		name := string(rune('A' + i))
		c.Options, c.Items = append(c.Options, name), append(c.Items, chat.CardItem{ID: strconv.Itoa(i + 1), Text: name, Weight: n * chat.OneVote})
		c.Tally.Cast += n * chat.OneVote
	}
	return c
}

func textsOf(v *View) string {
	var texts []string
	for _, item := range v.Items {
		texts = append(texts, strings.Repeat(">", item.Indent)+item.Text)
	}
	return strings.Join(texts, "|")
}

func dialogsOf(v *View) (paths []string) {
	for _, a := range slices.Concat(v.Actions, v.More) {
		if a.Needs == NeedsDialog {
			paths = append(paths, strings.Join(a.Path, "/"))
		}
	}
	return paths
}

var owner = Reader{Lang: member.Lang, Now: member.Now, Plays: true, Owner: true}

func TestTheHolderOfAProxyIsRemindedUntilEveryBallotIsCast(t *testing.T) {
	c := tallied(chat.CardElection, 1, 0, 0, 0)
	c.Tally.Ballots = []chat.Ballot{{Choices: []int{1}}, {For: "Dora"}}
	v := Of(&c, member)
	if !v.Due || v.Warning != "Ballots still to cast: Proxy for Dora" || !strings.HasPrefix(v.Status, "1 ballot left") || v.Ballots[1].For != "Dora" {
		t.Errorf("with a ballot missing, the view is %+v", v)
	}
	c.Tally.Ballots[1].Abstained = true
	if v = Of(&c, member); v.Due || v.Warning != "" || !v.WithBallot(0).Items[0].Chosen || v.WithBallot(1).Items[0].Chosen || !v.WithBallot(1).Items[3].Chosen {
		t.Errorf("with all ballots cast, the view is %+v", v)
	}
}

func TestSomebodyWithoutABallotIsToldWhy(t *testing.T) {
	c := tallied(chat.CardMotion, 0, 0, 0)
	c.Barred, c.Tally.Ballots = true, nil
	if v := Of(&c, member); v.Due || offers(v) != nil || !strings.Contains(v.Warning, "talk, but not vote") {
		t.Errorf("a guest sees %+v", v)
	}
	if c.Roll.Holder = "Bia"; !strings.HasPrefix(Of(&c, member).Warning, "Bia votes for you") {
		t.Errorf("after giving a proxy, the warning is %q", Of(&c, member).Warning)
	}
}

func TestATieIsNamedAndOnlyTheOwnerIsOfferedARunOff(t *testing.T) {
	c := tallied(chat.CardElection, 2, 5, 2, 7)
	c.Closed, c.Chair, c.Tally.Elected, c.Tally.Tied = true, true, []int{2}, []int{1, 3}
	v := Of(&c, owner)
	if textsOf(v) != "B · elected|A · tied|C · tied|Abstain" || v.Verdict != "Elected: B\nTie for the last seat: A, C" || !slices.Equal(dialogsOf(v), []string{"runoff", "void"}) {
		t.Errorf("the owner sees %+v", v)
	}
	if got := dialogsOf(Of(&c, member)); got != nil {
		t.Errorf("a phone is offered %q", got)
	}
	if v = resultOf(&chat.Message{ID: "result", Result: &c, Text: card.Result(&c)}, owner); v.Verdict == "" || len(v.Actions)+len(v.More) > 0 {
		t.Errorf("the posted result is %+v", v)
	}
	c.Verdict, c.Tally.VoidReason = chat.Voided, "wrong roll"
	if v = Of(&c, owner); v.Verdict != "Void: wrong roll" || v.Carried || !v.Items[1].Faint || v.Items[1].Count != "5" || dialogsOf(v) != nil {
		t.Errorf("once void, the view is %+v", v)
	}
}

func TestAPaperBallotIsEnteredThenConfirmedThenClosed(t *testing.T) {
	c := tallied(chat.CardMotion, 5, 2, 1)
	c.Chair, c.Barred, c.Tally.Ballots, c.Tally.Tellers = true, true, nil, []chat.Teller{{Own: true}}
	if v := Of(&c, owner); offers(v) != nil || v.Warning != "" || v.Items[0].Count != "" || !slices.Contains(dialogsOf(v), "tally") {
		t.Errorf("before the count, the view is %+v", v)
	}
	c.Tally.Entered = true
	v := Of(&c, member)
	if move := v.Actions[0].Draft("", "").Move; !v.Due || len(v.Actions) != 1 || move.Totals[1] != 2*chat.OneVote || move.Cast != 8*chat.OneVote || !strings.Contains(v.Actions[0].Sure, "Against: 2") {
		t.Errorf("the teller sees %+v", v)
	}
	c.Tally.Tellers[0].Confirmed = true
	if v = Of(&c, member); v.Due || !slices.Equal(offers(v), []chat.Action{chat.DoClose}) {
		t.Errorf("once confirmed, the view is %+v", v)
	}
}

func TestLongTextsAndRollsAreSentOnlyOnRequest(t *testing.T) {
	c := tallied(chat.CardMotion, 0, 0, 0)
	c.Text = "First.\n\n" + strings.Repeat("é", 3000)
	if v := Of(&c, member); len(v.Text) > maxExcerpt+3 || !strings.HasPrefix(v.Text, "First.\n\né") || v.Read == nil || WithAllNames(&c, member).Text != c.Text {
		t.Errorf("the wording is %q", v.Text)
	}
	c = chat.Card{CardSpec: chat.CardSpec{Type: chat.CardRoll}, Listed: 500, Roll: &chat.Roll{Entries: make([]chat.RollEntry, 500), Quorum: chat.OneVote}}
	if v := Of(&c, member); v.Docked || v.Items != nil || v.Read == nil || v.Verdict != "The quorum of 1 is not met" || len(WithAllNames(&c, member).Items) != 500 {
		t.Errorf("the roll is %+v", v)
	}
}

func TestAnAgendaShowsItsCurrentItemAndItsDrafts(t *testing.T) {
	c := chat.Card{CardSpec: chat.CardSpec{Type: chat.CardAgenda}, Chair: true, Items: []chat.CardItem{
		{ID: "1", Number: 1, Text: "Welcome", Done: true},
		{ID: "2", Number: 2, Text: "Roof", Now: true},
		{ID: "m", Point: chat.PointMotion, Parent: "2", Text: "Mend it\nWith slate."},
		{ID: "a", Point: chat.PointAmendment, Parent: "m", Text: "Use tiles\nRed ones.", Card: "vote", Verdict: chat.Carried},
		{ID: "3", Number: 3, Text: "Other"},
	}}
	v := Of(&c, member)
	if v.Current != "2. Roof" || textsOf(v) != "1. Welcome|2. Roof|>Mend it|>>Use tiles|3. Other" || v.Items[3].Detail != "Amendment · Carried" || v.Actions[0].Item != "3" {
		t.Errorf("the agenda is %+v", v)
	}
	if v = OfPoint(&c, "m", member); v.Title != "Mend it" || v.Text != "With slate." || textsOf(v) != "Use tiles" {
		t.Errorf("the draft is %+v", v)
	}
	if c.Unofficial = true; Of(&c, member).Docked {
		t.Error("anybody can dock an agenda")
	}
}

func TestAMemberSeesOnlyTheirOwnProposalsAndCanMakeMore(t *testing.T) {
	c := chat.Card{CardSpec: chat.CardSpec{Type: chat.CardAgenda}, Items: []chat.CardItem{
		{ID: "1", Point: chat.PointItem, Number: 1, Text: "Roof", Now: true},
		{ID: "m", Point: chat.PointMotion, Parent: "1", Text: "Mend it"},
		{ID: "own", Point: chat.PointAmendment, Parent: "m", Text: "In slate", Proposed: true, Own: true},
		{ID: "other", Point: chat.PointMotion, Parent: "1", Text: "Sell it", Proposed: true},
	}}
	v := Of(&c, member)
	if textsOf(v) != "1. Roof|>Mend it|>>In slate" || v.Actions[0].Label != "Propose a motion" || v.Items[1].More[0].Label != "Propose an amendment" || v.Items[2].More[0].Do != chat.DoDrop {
		t.Errorf("the agenda is %+v", v)
	}
	if c.Items[1].Card = "vote"; Of(&c, member).Items[1].More != nil {
		t.Error("a motion can be amended during its vote")
	}
}

func TestDecidedMotionShowsShareExcludingAbstentions(t *testing.T) {
	c := tallied(chat.CardMotion, 2, 1, 5)
	c.Closed, c.Verdict, c.Majority = true, chat.Carried, chat.MajorityTwoThirds
	if got := Of(&c, member).Notes[0]; got != "66.6% of the votes for and against are in favour" {
		t.Errorf("the note is %q", got)
	}
}
