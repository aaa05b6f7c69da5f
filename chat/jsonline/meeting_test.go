package jsonline

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

func TestMeetingLinesParseToCardAndMoveDrafts(t *testing.T) {
	opens := func(s chat.CardSpec) *chat.Draft { return &chat.Draft{Card: &s} }
	moves := func(m chat.Move) *chat.Draft { return &chat.Draft{Kind: chat.KindMove, ReplyTo: "c", Move: &m} }
	for line, want := range map[string]*chat.Draft{
		`{"election":"Board","candidates":["Ana","Bo","Cy"],"seats":2}`: opens(chat.CardSpec{Type: chat.CardElection, Title: "Board", Options: []string{"Ana", "Bo", "Cy"}, Seats: 2}),
		`{"roll":"R","quorum":">50%","voters":["Ana",{"name":"Bo","weight":2.5,"proxy":"Ana"}]}`: opens(chat.CardSpec{
			Type: chat.CardRoll, Title: "R", QuorumRule: ">50%", Entries: []chat.RollEntry{{Name: "Ana"}, {Name: "Bo", Weight: 2_500_000, Proxy: "Ana"}},
		}),
		`{"agenda":"A","items":["x"]}`:                             opens(chat.CardSpec{Type: chat.CardAgenda, Title: "A", Options: []string{"x"}}),
		`{"motion":"M","wording":"w","quorum":0,"tellers":["Bo"]}`: opens(chat.CardSpec{Type: chat.CardMotion, Title: "M", Text: "w", QuorumRule: "0", Tellers: []string{"Bo"}}),
		`{"motion":"","draft":"d"}`:                                opens(chat.CardSpec{Type: chat.CardMotion, Draft: "d"}),
		`{"decision":"D","quorum":"2/3"}`:                          opens(chat.CardSpec{Type: chat.CardPoll, Title: "D", Majority: chat.MajoritySimple, QuorumRule: "2/3"}),
		`{"minutes":"M","place":"P","chair":"C","secretary":"S","conversation":true}`: opens(chat.CardSpec{
			Type: chat.CardMinutes, Title: "M", Place: "P", ChairName: "C", Secretary: "S", Conversation: true,
		}),
		`{"vote":"c","abstain":true,"for":"Bo"}`:                moves(chat.Move{Do: chat.DoVote, Abstain: true, For: "Bo"}),
		`{"enrol":"c","voters":[{"name":"A","person":"p"}]}`:    moves(chat.Move{Do: chat.DoEnrol, Roll: []chat.RollEntry{{Name: "A", Person: chat.Person{ID: "p"}}}}),
		`{"present":"c","item":"Bo","person":"Bob"}`:            moves(chat.Move{Do: chat.DoPresent, Item: "Bo", Text: "Bob"}),
		`{"proxy":"c","item":"Bo","holder":"Ana"}`:              moves(chat.Move{Do: chat.DoProxy, Item: "Bo", Text: "Ana"}),
		`{"quorum":"c","rule":7}`:                               moves(chat.Move{Do: chat.DoQuorum, Text: "7"}),
		`{"revise":"c","item":"d","title":"T","wording":"w"}`:   moves(chat.Move{Do: chat.DoRevise, Item: "d", Text: "T\nw"}),
		`{"election":"","draft":"d","by_hands":true}`:           opens(chat.CardSpec{Type: chat.CardElection, Draft: "d", ByHands: true}),
		`{"add":"c","item":"1","title":"T","candidates":["A"]}`: moves(chat.Move{Do: chat.DoAdd, Item: "1", Text: "T\nA", Seats: 1}),
		`{"add":"c","title":"T","mover":"A","seconder":"B"}`:    moves(chat.Move{Do: chat.DoAdd, Text: "T", Mover: "A", Seconder: "B"}),
		`{"note":"c","item":"1","summary":"Read."}`:             moves(chat.Move{Do: chat.DoNote, Item: "1", Text: "Read."}),
		`{"propose":"c","item":"1","title":"T","wording":"w"}`:  moves(chat.Move{Do: chat.DoPropose, Item: "1", Text: "T\nw"}),
		`{"admit":"c","item":"d"}`:                              moves(chat.Move{Do: chat.DoAdmit, Item: "d"}),
		`{"void":"c","reason":"early"}`:                         moves(chat.Move{Do: chat.DoVoid, Text: "early"}),
		`{"tally":"c","totals":[1.5,0],"cast":2}`:               moves(chat.Move{Do: chat.DoTally, Totals: []chat.Weight{1_500_000, 0}, Cast: 2 * chat.OneVote}),
	} {
		if got, err := OfCard([]byte(line), time.Time{}); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s is %+v, %v", line, got, err)
		}
	}
	for line, want := range map[string]string{
		`{"roll":"R","voters":[{"name":"Bo","shares":2}]}`:      `"voters" has an invalid value`,
		`{"roll":"R","voters":[{"name":"Bo","weight":0}]}`:      `"voters" has an invalid value`,
		`{"election":"E","options":["a"]}`:                      `"options" cannot be combined`,
		`{"vote":"c","abstain":false}`:                          `needs the field "choices"`,
		`{"revise":"c","item":"1"}`:                             `needs the field "title"`,
		`{"election":"E"}`:                                      `needs the field "candidates"`,
		`{"add":"c","title":"T","candidates":["A\nB"]}`:         `"candidates" has an invalid value`,
		`{"add":"c","title":"T","candidates":[],"wording":"w"}`: `"wording" cannot be combined`,
		`{"absent":"c","item":""}`:                              `"item" has an invalid value`,
		`{"present":"c","person":"Bo"}`:                         `needs the field "item"`,
		`{"tally":"c","totals":[-1]}`:                           `"totals" has an invalid value`,
	} {
		if _, err := OfCard([]byte(line), time.Time{}); err == nil || !strings.Contains(err.Message, want) {
			t.Errorf("%s: %v", line, err)
		}
	}
}

func TestMessageWithFieldNamedLikeMeetingVerbIsNotParsedAsCard(t *testing.T) {
	for name := range strings.FieldsSeq("roll agenda motion election enrol strike quorum present absent proxy add revise drop raise begin show void tally attest note propose admit") {
		for _, says := range []string{"text", "delete", "file"} {
			if got, err := OfCard(fmt.Appendf(nil, `{%q:"x",%q:"y"}`, says, name), time.Time{}); got != nil || err != nil {
				t.Errorf("%s with %s is %+v, %v", says, name, got, err)
			}
		}
	}
}

func TestCardJSONReportsBallotCountsAndWeightsSeparately(t *testing.T) {
	const one = chat.OneVote
	items := []chat.CardItem{{Text: "a", Count: 2, Weight: 3 * one}, {Text: "b", Count: 1, Weight: one}, {Text: "c", Count: 1, Weight: one / 2, Chosen: true}}
	onPaper := []chat.CardItem{{Weight: 3 * one}, {Weight: one}, {}}
	election, motion := chat.CardSpec{Type: chat.CardElection, Seats: 1}, chat.CardSpec{Type: chat.CardMotion, Majority: chat.MajoritySimple}
	hidden, tellers := election, []chat.Teller{{}}
	hidden.HideCounts = true
	for i, c := range []struct {
		card       chat.Card
		has, lacks string
	}{
		{
			chat.Card{CardSpec: election, Items: items, Closed: true, Roll: &chat.Roll{Weighted: true}, Tally: &chat.Tally{Elected: []int{1}}},
			`"event":"election" "counts":[2,1] "abstained":1 "weights":{"counts":[3,1],"abstained":0.5 "elected":[1] "tied":[] "candidates":["a","b"]`, `chosen options`,
		},
		{chat.Card{CardSpec: hidden, Items: items, Roll: &chat.Roll{}, Tally: &chat.Tally{}}, `"hide_counts":true`, `"counts" abstained elected`},
		{
			chat.Card{CardSpec: motion, Items: items, Listed: 5, Verdict: chat.Carried, Roll: &chat.Roll{Quorum: 3 * one}, Tally: &chat.Tally{}},
			`"event":"poll" "motion":true "counts":[2,1,1] "chosen":[3] "majority":"simple","quorum":3,"listed":5,"missing":[],"verdict":"carried"`, `candidates`,
		},
		{chat.Card{CardSpec: motion, Items: onPaper, Roll: &chat.Roll{}, Tally: &chat.Tally{Tellers: tellers}}, `"confirmed":false`, `"counts"`},
		{chat.Card{CardSpec: chat.CardSpec{Type: chat.CardMotion, ByHands: true}, Items: onPaper, Roll: &chat.Roll{}, Tally: &chat.Tally{Entered: true}}, `"by_hands":true "counts":[3,1,0],"voted":0,"missing"`, `tellers`},
		{
			chat.Card{CardSpec: motion, Items: items, ClosedAt: time.Unix(1, 0), Roll: &chat.Roll{}, Tally: &chat.Tally{Mover: "A", Seconder: "B", ByChair: 1, Deviceless: []chat.Ballot{{For: "C", Weight: one}}}},
			`"mover":"A","seconder":"B" "deviceless":[{"for":"C","weight":1}],"by_chair":1 "closed_at"`, `"ballots"`,
		},
		{
			chat.Card{CardSpec: chat.CardSpec{Type: chat.CardAgenda}, Items: []chat.CardItem{{Note: "n"}, {Point: chat.PointElection, Text: "T\nA\nB", Seats: 2}, {Proposed: true}}},
			`"note":"n" "type":"election","seats":2,"candidates":["A","B"] "proposed":true`, `wording`,
		},
		{chat.Card{CardSpec: motion, Items: onPaper, Roll: &chat.Roll{}, Tally: &chat.Tally{Tellers: tellers, Entered: true, Cast: 4 * one}}, `"counts":[3,1,0],"voted":4,"majority"`, ``},
	} {
		line, _ := json.Marshal(CardOf(&c.card, ""))
		for part := range strings.FieldsSeq(c.has + " " + c.lacks) {
			if strings.Contains(string(line), part) != strings.Contains(" "+c.has+" ", " "+part+" ") {
				t.Errorf("case %d is wrong about %s: %s", i, part, line)
			}
		}
	}
}
