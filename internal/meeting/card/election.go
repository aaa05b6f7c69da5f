package card

import (
	"fmt"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

func init() {
	Types[chat.CardElection] = Type{
		emoji:   "🗳️",
		open:    newElection,
		table:   electionTable,
		Unnamed: true,
		Since:   3,
		meeting: true,
		Moves:   ballotMoves,
		text: func(o *Opening) string {
			return "\n" + fmt.Sprintf(wordsOf(o.Language).seatCount, o.Terms.Seats) + numberedLines(o.Terms.Items)
		},
	}
}

var errCandidates = chat.Errorf(chat.CodeInvalid,
	"An election must have between 1 and %d candidates.", chat.MaxCandidates)

// election is the state of an election (C12).
type election struct{ *ballotBox }

func newElection(o *Opening, j *undoLog) (rules, error) {
	t := &o.Terms
	switch {
	case len(t.Items) == 0 || len(t.Items) > chat.MaxCandidates:
		return nil, errCandidates
	case t.Seats < 1 || t.Seats > len(t.Items):
		return nil, chat.Errorf(chat.CodeInvalid,
			"An election with %d candidates must have between 1 and %d seats.", len(t.Items), len(t.Items))
	case t.Majority != "":
		return nil, errNoSuchMove // its majority is among the added terms
	}
	if err := checkOptions(t.Items); err != nil {
		return nil, err
	}
	options := len(t.Items) + 1
	if majority := o.AddedTerms().Majority; majority != "" {
		if err := checkMajority(majority); err != nil {
			return nil, err
		}
		options++
	}
	box, err := newBallotBox(o, j, options, t.Seats)
	return election{box}, err
}

func (e election) show(c *chat.Card, to *Reader) {
	c.Options, c.Seats, c.Several = e.Items, e.Seats, e.Seats > 1
	options := slices.Clone(e.Items)
	if e.againstOption() > 0 {
		options = append(options, Against(len(e.Items), c.Language))
	}
	e.showOptions(c, to, append(options, wordsOf(c.Language).choices[chat.VoteAbstain-1]))
	switch {
	case !c.Closed:
	case !e.hasQuorum():
		c.Verdict = chat.NoQuorum
	default:
		c.Tally.Elected, c.Tally.Tied = elect(e.qualifyingVotes(), e.Seats)
	}
}

// qualifyingVotes returns the votes of each candidate, or 0 for a candidate who lacks the required majority (C17).
func (e election) qualifyingVotes() []chat.Weight {
	votes := slices.Clone(e.weights[:len(e.Items)])
	if e.added.Majority == "" {
		return votes
	}
	valid := e.cast - e.weights[len(e.weights)-1] - e.blank()
	for i, own := range votes {
		if verdictOf(e.added.Majority, int64(own), int64(valid-own), int64(e.summary.Eligible())) != chat.Carried {
			votes[i] = 0
		}
	}
	return votes
}

// CountCandidates returns how many of the items of an election are candidates.
func CountCandidates(c *chat.Card) int {
	if c.Tally.Majority != "" {
		return len(c.Items) - 2
	}
	return len(c.Items) - 1
}

// Against returns the text of the option that votes against all of an election's candidates.
func Against(candidates int, language string) string {
	if candidates == 1 {
		return wordsOf(language).choices[chat.VoteAgainst-1]
	}
	return wordsOf(language).noneOfThem
}

// SecondRound returns the candidates and the seats of the vote that follows a closed election, or nil if it needs none.
// These are the tied candidates. If seats are left for lack of a majority, they are the strongest of the others: twice as
// many as there are seats left, and those who tie with the last of them.
func SecondRound(c *chat.Card) (candidates []int, seats int) {
	if c.Type != chat.CardElection || c.Verdict != "" {
		return nil, 0
	}
	t := c.Tally
	seats = c.Seats - len(t.Elected)
	if len(t.Tied) > 0 || t.Majority == "" {
		return t.Tied, seats
	}
	if !c.Closed || seats == 0 || len(c.Options) <= c.Seats { // without a rival, the voters have rejected the candidate
		return nil, 0
	}
	var votes []chat.Weight
	for i := range c.Options {
		if !slices.Contains(t.Elected, i+1) {
			votes = append(votes, c.Items[i].Weight)
		}
	}
	slices.Sort(votes)
	least := max(votes[max(len(votes)-2*seats, 0)], 1)
	for i := range c.Options {
		if !slices.Contains(t.Elected, i+1) && c.Items[i].Weight >= least {
			candidates = append(candidates, i+1)
		}
	}
	return candidates, min(seats, len(candidates))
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

func electionTable(c *chat.Card, lang locale.Language) [][]string {
	return ballotTable(c, lang, func(option int) string {
		switch {
		case c.Verdict != "":
			return Verdict(c, c.Language)[0]
		case slices.Contains(c.Tally.Elected, option):
			return lang.Tr(phrase.TableElected)
		case slices.Contains(c.Tally.Tied, option):
			return lang.Tr(phrase.TableTied)
		}
		return pick(option <= len(c.Options), lang.Tr(phrase.TableNotElected), "")
	})
}

// LetOpposeSoleCandidate makes an election with one candidate, whose totals the chair enters, require a majority. Its count
// then has the votes against. A node does the same for a vote with ballots, but not for totals that a program may send.
func LetOpposeSoleCandidate(s *chat.CardSpec) {
	isEntered := s.ByHands || len(s.Tellers) > 0
	if s.Type == chat.CardElection && isEntered && len(s.Options) == 1 && s.Majority == "" {
		s.Majority = chat.MajoritySimple
	}
}
