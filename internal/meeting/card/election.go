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
	options := len(t.Items) + 1 // the candidates and the abstention
	if majority := o.AddedTerms().Majority; majority != "" {
		if err := checkMajority(majority); err != nil {
			return nil, err
		}
		options++ // the vote against all candidates
	}
	box, err := newBallotBox(o, j, options, t.Seats)
	return election{box}, err
}

func (e election) show(c *chat.Card, to *Reader) {
	c.Options = e.Items
	c.Seats = e.Seats
	c.Several = e.Seats > 1

	options := slices.Clone(e.Items)
	if e.againstOption() > 0 {
		options = append(options, Against(len(e.Items), c.Language))
	}
	options = append(options, wordsOf(c.Language).choices[chat.VoteAbstain-1])
	e.showOptions(c, to, options)

	if !c.Closed {
		return
	}
	if !e.hasQuorum() {
		c.Verdict = chat.NoQuorum
		return
	}
	c.Tally.Elected, c.Tally.Tied = elect(e.qualifyingVotes(), e.Seats)
}

// qualifyingVotes returns the votes of each candidate, or 0 for a candidate who lacks the required majority (C17).
func (e election) qualifyingVotes() []chat.Weight {
	votes := slices.Clone(e.weights[:len(e.Items)])
	if e.added.Majority == "" {
		return votes
	}
	abstentions := e.weights[len(e.weights)-1]
	valid := e.cast - abstentions - e.blank()
	eligible := e.summary.Eligible()
	for i, own := range votes {
		against := valid - own // every valid ballot without the candidate counts against them
		if verdictOf(e.added.Majority, int64(own), int64(against), int64(eligible)) != chat.Carried {
			votes[i] = 0
		}
	}
	return votes
}

// CountCandidates returns how many of the items of an election are candidates.
func CountCandidates(c *chat.Card) int {
	if c.Tally.Majority != "" {
		return len(c.Items) - 2 // without the vote against all candidates and the abstention
	}
	return len(c.Items) - 1 // without the abstention
}

// Against returns the text of the option that votes against all of an election's candidates.
func Against(candidates int, language string) string {
	if candidates == 1 {
		return wordsOf(language).choices[chat.VoteAgainst-1]
	}
	return wordsOf(language).noneOfThem
}

// SecondRound returns the candidates and the seats of the vote that follows a closed election, or nil if it needs none.
// These are the tied candidates. If seats are left for lack of a majority, they are the strongest of the others: twice
// as many as there are seats left, and those who tie with the last of them.
func SecondRound(c *chat.Card) (candidates []int, seats int) {
	if c.Type != chat.CardElection || c.Verdict != "" {
		return nil, 0
	}
	t := c.Tally
	seats = c.Seats - len(t.Elected)
	if len(t.Tied) > 0 || t.Majority == "" {
		return t.Tied, seats
	}
	if !c.Closed || seats == 0 {
		return nil, 0
	}
	if len(c.Options) <= c.Seats { // without a rival, the voters have rejected the candidate
		return nil, 0
	}
	candidates = runnersUp(c, 2*seats)
	return candidates, min(seats, len(candidates))
}

// runnersUp returns the numbers of the n strongest candidates who were not elected, and of those who tie with the
// last of them. It leaves out candidates without a vote. At least one candidate must be unelected.
func runnersUp(c *chat.Card, n int) (candidates []int) {
	t := c.Tally
	var votes []chat.Weight
	for i := range c.Options {
		if !slices.Contains(t.Elected, i+1) {
			votes = append(votes, c.Items[i].Weight)
		}
	}
	slices.Sort(votes)
	nthStrongest := max(len(votes)-n, 0)
	least := max(votes[nthStrongest], 1)
	for i := range c.Options {
		if !slices.Contains(t.Elected, i+1) && c.Items[i].Weight >= least {
			candidates = append(candidates, i+1)
		}
	}
	return candidates
}

// elect returns the numbers of the elected candidates, and of those who tie for the remaining seats. A candidate
// without a vote is neither.
func elect(votes []chat.Weight, seats int) (elected, tied []int) {
	for i, own := range votes {
		ahead := 0 // candidates with more votes
		level := 0 // candidates with the same votes, including this one
		for _, other := range votes {
			if other > own {
				ahead++
			} else if other == own {
				level++
			}
		}
		switch {
		case own == 0 || ahead >= seats:
			// The candidate has lost.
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

// LetOpposeSoleCandidate makes an election require a simple majority if it has one candidate and the chair enters its
// totals. The count then includes the votes against. A node does this by itself for a vote with ballots, but not for
// entered totals, because a program may send those.
func LetOpposeSoleCandidate(s *chat.CardSpec) {
	isEntered := s.ByHands || len(s.Tellers) > 0
	hasSoleCandidate := s.Type == chat.CardElection && len(s.Options) == 1
	if hasSoleCandidate && isEntered && s.Majority == "" {
		s.Majority = chat.MajoritySimple
	}
}
