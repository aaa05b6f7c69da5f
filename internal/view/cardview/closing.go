package cardview

import (
	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// CloseQuestion is like closeQuestion, and first names the voters among members whose phones are unreachable.
func CloseQuestion(c *chat.Card, members []chat.Member, lang locale.Language) string {
	r := Reader{Lang: lang}
	return awayWarning(c, members, r) + closeQuestion(c, r)
}

// closeQuestion returns the confirmation that the chair sees before closing a vote. For a decision, it starts
// with warnings about a missed quorum and outstanding votes.
func closeQuestion(c *chat.Card, r Reader) string {
	question := r.tr(phrase.CardEndSure)
	if c.Voted < c.Listed && !c.IsEntered() {
		question = r.tr(phrase.MeetNotVoted, locale.Args{"Some": r.number(c.Listed - c.Voted), "All": r.number(c.Listed)}) + " " + missingVotes(c, r) + question
	}
	if LooksLikeHeads(c) {
		question = r.tr(phrase.BallotHeads, locale.Args{"Some": r.weight(c.Tally.Cast), "All": r.weight(c.Roll.Eligible())}) + " " + question
	}
	if c.Tally != nil && c.Roll.Turnout(c.Tally.Cast) < c.Roll.Quorum {
		question = r.tr(phrase.MeetNoQuorum, locale.Args{"Some": r.weight(c.Roll.Turnout(c.Tally.Cast)), "All": QuorumText(r.Lang, c.Roll)}) + " " + question
	} else if c.Voted < c.Quorum {
		question = r.tr(phrase.MeetNoQuorum, locale.Args{"Some": r.number(c.Voted), "All": r.number(c.Quorum)}) + " " + question
	}
	return question
}

// missingVotes names those who have not voted, and their weight if that differs from their number. It ends with a space.
func missingVotes(c *chat.Card, r Reader) string {
	if len(c.Missing) == 0 {
		return ""
	}
	names := r.names(c.Missing, c.Listed-c.Voted)
	if c.Tally != nil && c.Roll.Weighted {
		return r.tr(phrase.BallotMissingWeight, locale.Args{"Names": names, "Count": r.weight(c.Roll.Eligible() - c.Tally.Cast)}) + " "
	}
	return r.tr(phrase.BallotMissingNames, locale.Args{"Names": names}) + " "
}

// LooksLikeHeads reports whether the totals that the chair has entered for a weighted vote may count people instead of their
// weights: they are whole numbers, and cover less than half of the weight that could vote.
func LooksLikeHeads(c *chat.Card) bool {
	return c.IsEntered() && c.Roll.Weighted && c.Tally.Cast%chat.OneVote == 0 && c.Tally.Cast < c.Roll.Eligible()/2
}
