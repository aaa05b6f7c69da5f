package cardview

import (
	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// This file words the rule by which a motion or an election is decided.

// MotionMajorities maps each majority to the phrase that names it for a motion that has not been opened yet. A motion measures
// an absolute majority against those who attend.
var MotionMajorities = map[chat.Majority]string{
	chat.MajoritySimple:    phrase.MajoritySimple,
	chat.MajorityTwoThirds: phrase.MajorityTwoThirds,
	chat.MajorityAbsolute:  phrase.MajorityPresent,
	chat.MajorityUnanimous: phrase.MajorityUnanimous,
}

// CandidateMajorities is like MotionMajorities for what a candidate needs.
var CandidateMajorities = map[chat.Majority]string{
	chat.MajoritySimple:    phrase.RuleHalfOfValid,
	chat.MajorityTwoThirds: phrase.RuleTwoThirdsOfValid,
	chat.MajorityAbsolute:  phrase.MajorityPresent,
	chat.MajorityUnanimous: phrase.RuleAllValid,
}

// ruleOf says what a motion or a candidate needs in the vote c.
func ruleOf(c *chat.Card, r Reader) string {
	majority, rule := c.Majority, MotionMajorities[c.Majority]
	if c.Type == chat.CardElection {
		majority, rule = c.Tally.Majority, CandidateMajorities[c.Tally.Majority]
	}
	switch {
	case majority == "":
		return r.tr(phrase.RuleMostVotes)
	case majority == chat.MajorityAbsolute && c.Roll.Attending > 0:
		rule = phrase.RuleOfPresent
	case majority == chat.MajorityAbsolute:
		rule = phrase.RuleOfRoll
	}
	needed := r.tr(rule, locale.Args{"Count": r.weight(c.Roll.Eligible())})
	return r.tr(phrase.PollNeeds, locale.Args{"Majority": needed})
}
