package cardview

import (
	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// CloseQuestion is like closeQuestion, and first names the voters among members whose devices are unreachable.
func CloseQuestion(c *chat.Card, members []chat.Member, lang locale.Language) string {
	r := Reader{Lang: lang}
	return AwayWarning(c, members, r) + closeQuestion(c, r)
}

// closeQuestion returns the confirmation that the chair sees before closing a vote. For a decision, it starts
// with warnings about a missed quorum and outstanding votes.
func closeQuestion(c *chat.Card, r Reader) string {
	question := r.tr(phrase.CardEndSure)
	if c.Voted < c.Listed && !c.IsEntered() {
		missing := locale.Args{"Some": r.number(c.Listed - c.Voted), "All": r.number(c.Listed)}
		question = r.tr(phrase.MeetNotVoted, missing) + " " + missingVotes(c, r) + question
	}
	if doubt := DoubtAboutCount(c, r.Lang); doubt != "" {
		question = doubt + " " + question
	}
	if c.Tally != nil && c.Roll.Turnout(c.Tally.Cast) < c.Roll.Quorum {
		turnout := locale.Args{"Some": r.weight(c.Roll.Turnout(c.Tally.Cast)), "All": QuorumText(r.Lang, c.Roll)}
		question = r.tr(phrase.MeetNoQuorum, turnout) + " " + question
	} else if c.Voted < c.Quorum {
		turnout := locale.Args{"Some": r.number(c.Voted), "All": r.number(c.Quorum)}
		question = r.tr(phrase.MeetNoQuorum, turnout) + " " + question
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
		weight := r.weight(c.Roll.Eligible() - c.Tally.Cast)
		return r.tr(phrase.BallotMissingWeight, locale.Args{"Names": names, "Count": weight}) + " "
	}
	return r.tr(phrase.BallotMissingNames, locale.Args{"Names": names}) + " "
}

// DoubtAboutCount says why the totals that the chair has entered may be mistyped or incomplete. It returns "" if they add up.
func DoubtAboutCount(c *chat.Card, lang locale.Language) string {
	if !c.IsEntered() || !c.Tally.Entered {
		return ""
	}
	r, t := Reader{Lang: lang}, c.Tally
	ofEligible := locale.Args{"Some": r.weight(t.Cast), "All": r.weight(c.Roll.Eligible())}
	switch {
	case looksLikeHeads(c):
		return r.tr(phrase.BallotHeads, ofEligible)
	case t.Blank > 0:
		return r.tr(phrase.BallotUnaccounted, locale.Args{"Some": r.weight(t.Cast - t.Blank), "All": r.weight(t.Cast)})
	case c.Roll.Attending > 0 && t.Cast < c.Roll.Eligible():
		return r.tr(phrase.BallotUncounted, ofEligible)
	}
	return ""
}

// looksLikeHeads reports whether the totals of a weighted vote may count people instead of their weights: they are whole
// numbers, and cover less than half of the weight that could vote.
func looksLikeHeads(c *chat.Card) bool {
	return c.Roll.Weighted && c.Tally.Cast%chat.OneVote == 0 && c.Tally.Cast < c.Roll.Eligible()/2
}
