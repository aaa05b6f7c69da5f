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
		question = r.tr(phrase.MeetNotVoted, locale.Args{"Some": r.number(c.Listed - c.Voted), "All": r.number(c.Listed)}) + " " + question
	}
	if c.Tally != nil && c.Roll.Turnout(c.Tally.Cast) < c.Roll.Quorum {
		question = r.tr(phrase.MeetNoQuorum, locale.Args{"Some": r.weight(c.Roll.Turnout(c.Tally.Cast)), "All": QuorumText(r.Lang, c.Roll)}) + " " + question
	} else if c.Voted < c.Quorum {
		question = r.tr(phrase.MeetNoQuorum, locale.Args{"Some": r.number(c.Voted), "All": r.number(c.Quorum)}) + " " + question
	}
	return question
}
