package cards

import (
	"cmp"
	"context"
	"slices"

	"tertulia/chat"
)

// This file has what the commands take from votes that are closed.

// readClosedVotes reads the newest cards for a command that may need them. If no vote is open, /void names the last
// one in its hint.
func (a *Asked) readClosedVotes(ctx context.Context, node chat.Cards, q chat.CardQuery, namesCard bool) (err error) {
	putsDraft := a.opens != nil && a.cardType == chat.CardAgenda
	voidsLast := a.do == chat.DoVoid && !namesCard && len(a.cards) == 0
	if !putsDraft && !voidsLast {
		return nil
	}
	a.recent, err = node.Cards(ctx, chat.CardQuery{Room: q.Room, Username: q.Username, Newest: chat.MaxCards})
	if last := lastVote(a.recent, func(*chat.Card) bool { return true }); voidsLast && last != nil {
		return chat.Errorf(chat.CodeNotFound, "No motion or election is open.").
			WithHint("To void the most recent vote, “%s”, write: /void #%s %s", last.Title, last.ID, a.argument)
	}
	return err
}

// lastVote returns the newest official motion or election that fits, or nil.
func lastVote(cards []chat.Card, fits func(*chat.Card) bool) *chat.Card {
	for i := range slices.Backward(cards) {
		if c := &cards[i]; c.Tally != nil && !c.Unofficial && fits(c) {
			return c
		}
	}
	return nil
}

// keepRulesOfRepeatedVote gives a vote the rules of the void or inquorate vote that it repeats.
func (a *Asked) keepRulesOfRepeatedVote(s *chat.CardSpec) {
	earlier := lastVote(a.recent, func(c *chat.Card) bool { return s.Draft != "" && c.Draft == s.Draft })
	if earlier != nil && (earlier.Verdict == chat.Voided || earlier.Verdict == chat.NoQuorum) {
		keepRules(s, earlier)
	}
}

// keepRules fills in the rules that no switch has set with those of an earlier vote, so that a secret vote stays on
// paper. The quorum is left out, because a repeat follows the roll.
func keepRules(s *chat.CardSpec, earlier *chat.Card) {
	s.HideCounts = s.HideCounts || earlier.HideCounts
	s.HideNames = s.HideNames || earlier.HideNames
	s.Majority = cmp.Or(s.Majority, earlier.Majority, earlier.Tally.Majority)
	if s.Excluded == nil {
		s.Excluded = earlier.Excluded
	}
	if s.Tellers != nil || s.ByHands {
		return
	}
	s.ByHands = earlier.ByHands
	for _, t := range earlier.Tally.Tellers {
		s.Tellers = append(s.Tellers, t.Person.ID)
	}
}
