package minutes

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/ordering"
)

// club returns an empty meeting of Ana, Bob, Cid and Eve, who all attend at its end.
func club() *room {
	r := newRoom()
	r.version = 3
	for _, name := range []string{"Ana", "Robert Hale", "Ćíd", "Eve"} {
		r.terms.Roll = append(r.terms.Roll, card.Entry{Name: name, Weight: chat.OneVote, Present: true})
	}
	return r
}

// elect holds an election that the first members of the club attend, and in which Ana votes for Xavier.
func (r *room) elect(attending int, o card.Opening) {
	o.Type, o.Title, o.Terms.Seats, o.Terms.Items = chat.CardElection, "Treasurer", 1, []string{"Xavier", "Yara"}
	for i, p := range []member{ana, bob, cid, eve} {
		o.Terms.Roll = append(o.Terms.Roll, card.Entry{Name: r.terms.Roll[i].Name, Weight: chat.OneVote, Key: card.Key(p.voter().Key), Present: i < attending})
	}
	id := r.official(o)
	r.move(ana, id, vote(1))
	r.move(ana, id, card.Move{Do: chat.DoClose})
}

func TestTheSummaryHasEachMotionAndJoinsTheRoundsOfAnElection(t *testing.T) {
	wantInOrder(t, cooperative("en").text(t), "ATTENDANCE", `
DECISIONS
  Approve the accounts for 2025: Carried
  Discharge the board: Carried
  Renew the roof: Carried as amended
  Board: Elected: Dora Lima, Helen Okafor

1. WELCOME`)
	for draft, lines := range map[string]int{"": 2, "treasurer": 1} {
		r := club()
		r.elect(4, card.Opening{Terms: card.Terms{Draft: draft}})
		r.elect(4, card.Opening{Terms: card.Terms{Draft: draft}})
		wantInOrder(t, r.text(t), "DECISIONS\n"+strings.Repeat("  Treasurer: Elected: Xavier\n", lines)+"\n")
	}
}

func TestMinutesNameWhoArrivedLate(t *testing.T) {
	r := club()
	r.begin("First")
	r.elect(1, card.Opening{})
	r.elect(2, card.Opening{})
	r.begin("Second")
	r.elect(3, card.Opening{})
	wantInOrder(t, r.text(t), "Present (4)", "Eve\n  Arrived during item 1 (1): Robert Hale\n  Arrived by item 2 (1): Ćíd\n  Arrived late (1): Eve\n")
}

func TestMinutesUseTheNamesOnTheRoll(t *testing.T) {
	r, guest := club(), newMember("Robert Hale", "a guest")
	r.say(cid, ordering.LineJoined, nil, "")
	r.elect(4, card.Opening{})
	questions := r.official(card.Opening{Type: chat.CardQuestions, Title: "Ask"})
	r.move(bob, questions, card.Move{Do: chat.DoAsk, Text: "When?"})
	r.move(guest, questions, card.Move{Do: chat.DoAsk, Text: "Why?"})
	text := r.text(t)
	wantInOrder(t, text, "Robert Hale (as Bob), Ćíd, Eve", "When? (Robert Hale)")
	wantInOrder(t, text, "Why? (Robert Hale ("+Digits(guest.voter().Key))
}

func TestAVoteWithHiddenNamesHasOnlyTotals(t *testing.T) {
	r, roll := club(), []card.Entry{{Name: "Ana", Weight: chat.OneVote, Key: card.Key(ana.voter().Key)}, {Name: "Eve", Weight: chat.OneVote, Key: card.Key(eve.voter().Key)}}
	r.move(ana, r.official(card.Opening{Type: chat.CardMotion, Title: "Levy", HideNames: true, Terms: card.Terms{Majority: chat.MajoritySimple, Roll: roll}}), vote(1))
	wantInOrder(t, r.text(t), "  For: 1\n  Against: 0\n  Abstain: 0\n  Did not vote: 1\n")
}

func TestTheTitleInTheFooterStaysText(t *testing.T) {
	page := string(pageOf(cooperative("en").drawUp(t, `"</style>\é`, "en")))
	wantInOrder(t, page, `content: "\22\3c\2f\73\74\79\6c\65\3e\5c\e9";`, `"21 September 2026 · " counter(page)`)
}
