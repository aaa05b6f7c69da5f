package card

import (
	"fmt"
	"slices"

	"tertulia/chat"
)

func init() {
	Types[chat.CardElection] = Type{
		emoji: "🗳️", open: newElection, table: electionTable, Unnamed: true, Since: 3, meeting: true, Moves: ballotMoves,
		text: func(o *Opening) string {
			return "\n" + fmt.Sprintf(In(o.Language)("Seats: %d", "Vagas: %d"), o.Terms.Seats) + numberedLines(o.Terms.Items)
		},
	}
}

var errCandidates = chat.Errorf(chat.CodeInvalid, "An election has 1 to %d candidates.", chat.MaxCandidates)

// election is the state of an election (C12).
type election struct{ *ballotBox }

func newElection(o *Opening, j *undoLog) (rules, error) {
	t := &o.Terms
	switch {
	case len(t.Items) == 0 || len(t.Items) > chat.MaxCandidates:
		return nil, errCandidates
	case t.Seats < 1 || t.Seats > len(t.Items):
		return nil, chat.Errorf(chat.CodeInvalid, "An election with %d candidates has 1 to %d seats.", len(t.Items), len(t.Items))
	case t.Majority != "":
		return nil, chat.Errorf(chat.CodeInvalid, "An election has no majority rule: those with the most votes are elected.")
	}
	if err := checkOptions(t.Items); err != nil {
		return nil, err
	}
	box, err := newBallotBox(t, j, len(t.Items)+1, t.Seats)
	return election{box}, err
}

func (e election) show(c *chat.Card, to *Reader) {
	c.Options, c.Seats, c.Several = e.Items, e.Seats, e.Seats > 1
	e.showOptions(c, to, append(slices.Clip(e.Items), wordsOf(c.Language).choices[chat.VoteAbstain-1]))
	switch {
	case !c.Closed:
	case !e.hasQuorum():
		c.Verdict = chat.NoQuorum
	default:
		c.Tally.Elected, c.Tally.Tied = elect(e.weights[:len(e.Items)], e.Seats)
	}
}

// elect returns the numbers of the elected candidates, and of those who tie for the remaining seats. A candidate without
// a vote is neither.
func elect(votes []chat.Weight, seats int) (elected, tied []int) {
	for i, own := range votes {
		ahead, level := 0, 0 // level includes the candidate
		for _, other := range votes {
			if other > own {
				ahead++
			} else if other == own {
				level++
			}
		}
		switch {
		case own == 0 || ahead >= seats:
		case ahead+level <= seats:
			elected = append(elected, i+1)
		default:
			tied = append(tied, i+1)
		}
	}
	return elected, tied
}

func electionTable(c *chat.Card, say Translator) [][]string {
	return ballotTable(c, say, func(option int) string {
		switch {
		case c.Verdict != "":
			return outcomeOf(c)[0]
		case slices.Contains(c.Tally.Elected, option):
			return say("Elected", "Eleito(a)")
		case slices.Contains(c.Tally.Tied, option):
			return say("Tied", "Empate")
		}
		return pick(option < len(c.Items), say("Not elected", "Não eleito(a)"), "")
	})
}
