package card

import (
	"fmt"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
)

func init() {
	Types[chat.CardMotion] = Type{
		emoji:   "🗳️",
		open:    newMotion,
		table:   motionTable,
		Unnamed: true,
		Since:   3,
		meeting: true,
		text:    motionText,
		Moves:   ballotMoves,
	}
}

// ballotMoves are the actions of motions and elections.
var ballotMoves = map[chat.Action]Fields{
	chat.DoVote:   voteFields,
	chat.DoVoid:   {Needs: "text"},
	chat.DoTally:  {Needs: "totals", Takes: "cast"},
	chat.DoAttest: {Needs: "totals", Takes: "cast"},
}

// motion is the state of a for/against vote in which the entries of a voter roll vote with their weights (C11).
type motion struct{ *ballotBox }

func newMotion(o *Opening, j *undoLog) (rules, error) {
	t := &o.Terms
	if err := checkMajority(t.Majority); err != nil {
		return nil, err
	}
	for _, text := range []string{t.Text, t.Original} {
		if len(text) > chat.MaxMotionText {
			return nil, checkText(text, chat.MaxMotionText)
		}
	}
	if len(t.Items)+t.Seats != 0 || len(t.Amended) > chat.MaxAgendaItems {
		return nil, errNoOptions
	}
	if err := checkMovers(t.Mover, t.Seconder); err != nil {
		return nil, err
	}
	if o.AddedTerms().Majority != "" {
		return nil, errNoSuchMove
	}
	box, err := newBallotBox(o, j, chat.VoteAbstain, 1)
	return motion{box}, err
}

func (m motion) show(c *chat.Card, to *Reader) {
	c.Options = slices.Clone(wordsOf(c.Language).choices[:])
	c.Majority = m.Majority
	c.Text = m.Text
	m.showOptions(c, to, c.Options)
	if c.Closed {
		c.Verdict = m.verdict()
	}
}

// verdict returns the outcome of the motion. The majority is measured in weights, not in ballots.
func (m motion) verdict() chat.Verdict {
	if !m.hasQuorum() {
		return chat.NoQuorum
	}
	yes := int64(m.weights[chat.VoteFor-1])
	no := int64(m.weights[chat.VoteAgainst-1])
	return verdictOf(m.Majority, yes, no, int64(m.summary.Eligible()))
}

// motionText returns what follows the title in a motion's message: the motion that it amends, its wording, and the
// three choices.
func motionText(o *Opening) (text string) {
	if o.Terms.Amends != "" {
		text = "\n" + fmt.Sprintf(wordsOf(o.Language).amends, oneLine(o.Terms.Amends))
	}
	if o.Terms.Text != "" {
		text += "\n" + o.Terms.Text
	}
	return text + numberedLines(wordsOf(o.Language).choices[:])
}

func motionTable(c *chat.Card, lang locale.Language) [][]string {
	return ballotTable(c, lang, func(int) string { return wordsOf(c.Language).verdicts[c.Verdict] })
}
