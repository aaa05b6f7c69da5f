package minutes

import (
	"bytes"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// correctedMeeting is a meeting of four with the votes that version 4 adds, in minutes that replace earlier ones.
func correctedMeeting(language string) *room {
	r := newRoom()
	r.version = 4
	say := sayIn(language)
	people := []member{ana, bob, cid, eve}
	var roll []card.Entry
	for _, p := range people {
		entry := card.Entry{Name: p.name, Weight: chat.OneVote, Present: true}
		r.terms.Roll = append(r.terms.Roll, entry)
		entry.Key = card.Key(p.voter().Key)
		roll = append(roll, entry)
	}
	r.terms.Roll = r.terms.Roll[:3] // Eve was struck off before the meeting ended
	r.terms.Added.Replaces = []card.ReplacedMinutes{{Digest: strings.Repeat("5a", 32), DrawnMS: 1790000000000}}
	opening := func(of chat.CardType, title string, terms card.Terms) card.Opening {
		terms.Roll = roll
		terms.Recorder = card.Key(ana.voter().Key)
		return card.Opening{Type: of, Revised: true, Title: title, Language: language, Terms: terms}
	}
	done := card.Move{Do: chat.DoClose}

	r.begin(say("The gardener", "O jardineiro"))
	conflict := card.Terms{Majority: chat.MajorityAbsolute, Added: card.AddedTerms{Excluded: []string{"Cid"}}}
	motion := r.official(opening(chat.CardMotion, say("Hire Cid", "Contratar Cid"), conflict))
	r.move(ana, motion, vote(chat.VoteFor))
	r.move(ana, motion, card.Move{Do: chat.DoVote, Choices: []int{chat.VoteFor}, Details: card.Details{For: "Bob"}})
	r.move(cid, motion, vote(chat.VoteFor))
	r.move(ana, motion, done)

	sole := card.Terms{Seats: 1, Items: []string{"Bob"}, Added: card.AddedTerms{Majority: chat.MajoritySimple}}
	election := r.official(opening(chat.CardElection, say("Treasurer", "Tesouraria"), sole))
	r.move(bob, election, vote(1))
	r.move(cid, election, vote(2))
	r.move(eve, election, vote(2))
	r.move(ana, election, done)

	hands := r.official(opening(chat.CardMotion, say("Buy a bell", "Comprar um sino"), card.Terms{Majority: chat.MajoritySimple, ByHands: true}))
	r.move(ana, hands, card.Move{Do: chat.DoTally, Details: card.Details{Totals: []chat.Weight{2 * chat.OneVote, chat.OneVote, 0}}})
	r.move(ana, hands, done)
	return r
}

// People keep such pages for years. Never write these files anew: a change needs a new Version.
func TestPagesOfVersion4StayAsTheyAre(t *testing.T) {
	for language, title := range map[string]string{"en": "Spring meeting", "pt-BR": "Assembleia de primavera"} {
		name := "v4." + language + ".html"
		drawn := pageOf(correctedMeeting(language).drawUp(t, title, language, ana, cid))
		page := saved(t, name)
		if !bytes.Equal(drawn, page) {
			t.Errorf("%s is drawn differently", name)
		}
		if _, err := Verify(page); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestMinutesOfVersion4StateTheAppliedRules(t *testing.T) {
	wantInOrder(t, correctedMeeting("en").text(t),
		"These minutes replace", "5a5a5a5a5a5a5a5a",
		"then taken off the roll (1): Eve",
		"For: 2 (Ana, Bob (entered by the chair))", "more than half of the 3 votes of those present", "entered the ballots of: Bob.", "conflict of interest: Cid.", "Carried",
		"Bob: 1", "Against: 2", "more than half of the valid votes",
		"Buy a bell")
}

func TestUncalledSpeakersAreListedUnderTheirAgendaItem(t *testing.T) {
	r := newRoom()
	r.version = 4
	r.begin("Water")
	list := r.official(card.Opening{Type: chat.CardSpeakers, Title: "Discussion", Terms: card.Terms{Topic: "1. Water"}})
	r.move(bob, list, card.Move{Do: chat.DoHand})
	r.move(cid, list, card.Move{Do: chat.DoHand})
	r.move(ana, list, card.Move{Do: chat.DoNext})
	r.begin("Fence")
	wantInOrder(t, r.text(t), "1. WATER", "Cid (was not called)", "2. FENCE")
}

func TestSomebodyWhoWasOnlyRepresentedIsNotSaidToHaveLeft(t *testing.T) {
	r := cooperative("en")
	r.version = 4
	r.terms.Roll[1].Present = false // Bob, who holds a proxy
	text := r.text(t)
	wantInOrder(t, text, "Left before the end (1): Bob Hale", "By proxy for part of the meeting (1): ", "by Bob Hale", "These are the last figures of the meeting.")
}
