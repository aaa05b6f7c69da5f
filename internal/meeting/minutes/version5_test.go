package minutes

import (
	"bytes"
	"testing"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// meetingWithLateBallots has one motion, on which Cid's ballot and the one that Bob casts for Dora come after the close.
func meetingWithLateBallots() *room {
	r := newRoom()
	r.version = 5
	terms := card.Terms{Majority: chat.MajorityAbsolute, Roll: []card.Entry{
		{Name: "Bob", Weight: chat.OneVote, Key: card.Key(bob.voter().Key), Present: true},
		{Name: "Cid", Weight: chat.OneVote, Key: card.Key(cid.voter().Key), Present: true},
		{Name: "Dora", Weight: 4 * chat.OneVote, Proxy: "Bob"},
	}}
	motion := r.official(card.Opening{Type: chat.CardMotion, Title: "Roof", Terms: terms})
	forDora := card.Move{Do: chat.DoVote, Choices: []int{chat.VoteFor}, Details: card.Details{For: "Dora"}}
	r.move(bob, motion, vote(chat.VoteFor))
	r.move(ana, motion, card.Move{Do: chat.DoClose})
	r.move(bob, motion, forDora)
	r.move(bob, motion, forDora)
	r.move(cid, motion, forDora) // Cid holds no proxy
	r.move(cid, motion, vote(chat.VoteFor))
	return r
}

func TestMinutesNameALateBallotAfterItsOwner(t *testing.T) {
	wantInOrder(t, meetingWithLateBallots().text(t),
		"Did not vote: 5 (2 ballots", "16.6%", "rounded down", "do not count: Cid, Dora (sent by Bob).")
}

// People keep such pages for years. Never write these files anew: a change needs a new Version.
func TestPagesOfVersion5StayAsTheyAre(t *testing.T) {
	for _, language := range []string{"en", "pt-BR"} {
		name := "v5." + language + ".html"
		drawn := pageOf(meetingWithLateBallots().drawUp(t, "Assembly", language, ana))
		page := saved(t, name)
		if !bytes.Equal(drawn, page) {
			t.Errorf("%s is drawn differently", name)
		}
		if _, err := Verify(page); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
