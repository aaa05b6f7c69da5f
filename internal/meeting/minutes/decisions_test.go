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
  Item 2 · Approve the accounts for 2025: Carried
  Item 2 · Discharge the board: Carried
  Item 3 · Renew the roof: Carried as amended
  > Put to the vote as amended by “Use clay tiles”. The amendments take precedence over this wording: The board`, `
  Item 4 · Board: Elected: Dora Lima, Helen Okafor

1. WELCOME`)
	for draft, lines := range map[string]int{"": 2, "treasurer": 1} {
		r := club()
		r.elect(4, card.Opening{Terms: card.Terms{Draft: draft}})
		r.elect(4, card.Opening{Terms: card.Terms{Draft: draft}})
		wantInOrder(t, r.text(t), "DECISIONS\n"+strings.Repeat("  Treasurer: Elected: Xavier\n", lines)+"\n")
	}
}

// motion opens a motion on which only Ana may vote, and casts her vote for it.
func (r *room) motion(title string, terms card.Terms) *ordering.EntryID {
	terms.Majority, terms.Roll = chat.MajoritySimple, []card.Entry{{Name: "Ana", Weight: chat.OneVote, Key: card.Key(ana.voter().Key), Present: true}}
	id := r.official(card.Opening{Type: chat.CardMotion, Title: title, Terms: terms})
	r.move(ana, id, vote(chat.VoteFor))
	return id
}

func TestARewordedMotionHasBothWordings(t *testing.T) {
	r, long := club(), "x"+strings.Repeat("é", 200)
	r.move(ana, r.motion("Levy of 90", card.Terms{Text: long, Amended: []string{"Less"}, Original: "Levy of 120\nIt is 120."}), card.Move{Do: chat.DoClose})
	wantInOrder(t, r.text(t), "Levy of 90: Carried as amended\n  > "+long[:299]+"…\n",
		"by “Less”.\nOriginal wording:\n  > Levy of 120\n  > It is 120.\nWording as amended:\n  > Levy of 90\n  > "+long+"\n")
}

func TestDecisionSummaryFollowsAgendaOrderAndMarksRepeatedVote(t *testing.T) {
	r, done := club(), card.Move{Do: chat.DoClose}
	r.move(ana, r.motion("Adjourn", card.Terms{}), done)
	r.begin("Party")
	r.move(ana, r.motion("Caterer", card.Terms{Draft: "caterer"}), card.Move{Do: chat.DoClose, Text: "A partner voted.", Details: card.Details{Void: true}})
	r.begin("Board")
	r.elect(4, card.Opening{})
	agenda := r.terms.Agenda
	r.terms.Agenda = agenda[:1]
	r.move(ana, r.motion("Caterer", card.Terms{Draft: "caterer"}), done)
	r.terms.Agenda = agenda
	wantInOrder(t, r.text(t), "DECISIONS\n  Item 1 · Caterer: Carried (an earlier vote was voided)\n  Item 2 · Treasurer: Elected: Xavier\n  Adjourn: Carried\n",
		"Motion · void: Caterer", "Voting ended at ", "Motion · repeated vote: Caterer", "Voting ended at ", "Election: Treasurer", "Voting ended at ")
}

func TestTellersAreNotSaidToHaveConfirmedBeforeTheyDo(t *testing.T) {
	r := club()
	r.motion("Levy", card.Terms{Tellers: []card.Voter{bob.voter(), cid.voter()}})
	wantInOrder(t, r.text(t), "Secret ballot on paper. Tellers: Bob (has not confirmed the count)")
}

func TestMinutesNameWhoArrivedLate(t *testing.T) {
	r := club()
	r.begin("First")
	r.elect(1, card.Opening{})
	r.elect(2, card.Opening{})
	r.begin("Second")
	r.elect(3, card.Opening{})
	wantInOrder(t, r.text(t), "Present (4)", "Eve\n  Arrived during item 1: Robert Hale\n  Arrived by item 2: Ćíd\n  Arrived late: Eve\n")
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
