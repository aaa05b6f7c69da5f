package minutes

import (
	"cmp"
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// This file lays out the record of a motion or an election, which minutes have since version 3.

// ballot returns the record of a motion or an election. state says who opened and closed it.
func (r cardRecord) ballot(state string) []block {
	c := r.card
	list := r.proposal()
	list = append(list, r.counts()...)
	list = append(list, block{shape: paragraph, text: r.circumstances(state)})
	list = append(list, r.countingMethod()...)
	isVoided := c.Verdict == chat.Voided
	if !c.Closed || (c.Unofficial && !isVoided) {
		return list
	}
	outcome := r.outcome(c)
	if c.IsEntered() && !isVoided {
		outcome = outcome[:len(outcome)-1] // countingMethod has said how it was counted
	}
	for _, line := range outcome {
		list = append(list, block{shape: verdict, text: line})
	}
	return list
}

// proposal returns the title of the vote, who moved it, and its wording before and after the amendments.
func (r cardRecord) proposal() []block {
	x, c, t := r.meetingWords, r.card, r.card.Tally
	label := notes(r.kindOfVote(), when(r.isRepeat(), x.repeat), when(c.Verdict == chat.Voided, x.void))
	origin := sentences(
		when(t.Amends != "", fmt.Sprintf(x.amends, quoted(t.Amends))),
		when(t.Mover != "", fmt.Sprintf(x.moved, t.Mover)),
		when(t.Seconder != "", fmt.Sprintf(x.seconded, t.Seconder)),
	)
	wasReworded := t.Original != ""
	text := c.Text
	if wasReworded {
		text = c.Title + when(c.Text != "", "\n") + c.Text
	}
	return withoutEmpty(
		block{shape: subject, label: label, text: c.Title},
		block{shape: paragraph, text: origin},
		block{shape: remark, text: x.amendments(c)},
		block{shape: remark, text: when(wasReworded, x.original)},
		block{shape: wording, text: t.Original},
		block{shape: remark, text: when(wasReworded, x.asAmended)},
		block{shape: wording, text: text},
	)
}

func (r cardRecord) kindOfVote() string {
	switch c := r.card; {
	case c.Unofficial:
		return r.addedWords.vote
	case c.Type == chat.CardElection:
		return r.meetingWords.election
	case c.Tally.Amends != "":
		return r.meetingWords.amendment
	}
	return r.meetingWords.motion
}

// isRepeat reports whether the previous vote on the same draft was voided or lacked a quorum.
func (r cardRecord) isRepeat() bool {
	earlier := r.earlierVerdicts(r.card)
	if len(earlier) == 0 {
		return false
	}
	previous := earlier[len(earlier)-1]
	return previous == chat.Voided || previous == chat.NoQuorum
}

// circumstances returns the paragraph below the counts: the turnout, the rule, and anything that was not routine.
func (r cardRecord) circumstances(state string) string {
	x, c := r.meetingWords, r.card
	lateCount, lateNames := r.lateBallots()
	late := either(namesVoters(c) && lateNames != "", lateNames, strconv.Itoa(lateCount))
	return sentences(
		when(c.Seats > 0, fmt.Sprintf(x.seats, c.Seats)),
		r.turnout(),
		r.share(),
		r.majorityRule(),
		r.chairsPart(),
		state,
		when(c.HideCounts && !c.Closed, r.words.hidden),
		when(lateCount > 0, fmt.Sprintf(x.late, late)),
		when(c.Verdict == chat.Voided, fmt.Sprintf(x.voidedBy, r.names.list(c.Tally.VoidedBy))),
	)
}

// lateBallots counts and names the ballots that came after the close. Before version 5, it names their senders instead, even
// if a sender voted for somebody else.
func (r cardRecord) lateBallots() (count int, names string) {
	if r.version() < 5 {
		late := r.latecomers()
		senders := slices.Concat(late.uncounted, late.changed)
		return len(senders), r.names.list(senders...)
	}
	var list []string
	for _, vote := range r.message.late {
		name, hasBallot := r.message.board.BallotOwner(vote.Key, vote.castFor)
		if !hasBallot {
			continue
		}
		if vote.castFor != "" {
			name = fmt.Sprintf(r.clarifiedWords.lateFor, name, r.names.list(personOf(vote.Voter)))
		}
		list = append(list, name)
	}
	slices.Sort(list)
	list = slices.Compact(list)
	return len(list), joined(list)
}

// countingMethod returns a remark if the vote was taken on paper or by a show of hands.
func (r cardRecord) countingMethod() []block {
	x, c := r.meetingWords, r.card
	if len(c.Tally.Tellers) == 0 {
		return withoutEmpty(block{shape: remark, text: when(c.ByHands, x.byHands)})
	}
	var tellers []string
	form := x.confirmed
	for _, teller := range c.Tally.Tellers {
		tellers = append(tellers, annotated(r.names.list(teller.Person), when(!teller.Confirmed, x.unconfirmed)))
		if !teller.Confirmed {
			form = x.tellers
		}
	}
	return []block{{shape: remark, text: sentences(x.paper, fmt.Sprintf(form, joined(tellers)))}}
}

// amendments names the carried amendments of a motion. They take precedence over a wording that the chair left as it was.
func (x *meetingWords) amendments(c *chat.Card) string {
	var names []string
	for _, amendment := range c.Tally.Amended {
		names = append(names, quoted(amendment))
	}
	if len(names) == 0 {
		return ""
	}
	keepsWording := c.Text != "" && c.Tally.Original == ""
	return sentences(fmt.Sprintf(x.amended, strings.Join(names, ", ")), when(keepsWording, x.overrides))
}

// namesVoters reports whether the record of a motion or an election says who voted how.
func namesVoters(c *chat.Card) bool { return !c.HideNames && c.Type != chat.CardElection }

// counts returns a row for each option of a motion or an election. Candidates are sorted by their votes.
func (r cardRecord) counts() (rows []block) {
	w, c := r.words, r.card
	casters := r.casterNotes()
	voters := func(people []chat.Person) string {
		var names []string
		for _, p := range people {
			names = append(names, annotated(p.Name, casters[p.Name]))
		}
		return when(namesVoters(c), joined(names))
	}
	items := slices.Clone(c.Items)
	if c.Type == chat.CardElection {
		slices.SortStableFunc(items[:len(c.Options)], func(a, b chat.CardItem) int {
			return cmp.Compare(b.Weight, a.Weight)
		})
		items[len(items)-1].Text = w.choices[chat.VoteAbstain-1]
		if c.Tally.Majority != "" {
			items[len(c.Options)].Text = card.Against(len(c.Options), w.language)
		}
	}
	awaitsTotals := c.IsEntered() && !c.Tally.Entered
	showsCounts := (c.Closed || !c.HideCounts) && !awaitsTotals
	for i, item := range items {
		var ballots string
		if c.Type == chat.CardMotion {
			item.Text = w.choices[i]
			ballots = r.numberOfBallots(item.Count)
		}
		rows = append(rows, block{
			shape: count,
			label: item.Text,
			text:  when(showsCounts, r.weight(item.Weight)),
			note:  notes(ballots, voters(item.People)),
		})
	}
	rows = append(rows, r.blankRow()...)
	if len(c.Missing) > 0 {
		ballots := when(r.version() >= 5, r.numberOfBallots(len(c.Missing)))
		rows = append(rows, block{
			shape: count,
			label: w.missing,
			text:  r.weight(c.Roll.Eligible() - c.Tally.Cast),
			note:  notes(ballots, voters(c.Missing)),
		})
	}
	return rows
}

// numberOfBallots states the number of ballots for an option, if that can differ from their weight.
func (r cardRecord) numberOfBallots(n int) string {
	switch {
	case !r.card.Roll.Weighted || r.card.IsEntered() || n <= 0:
		return ""
	case n == 1:
		return r.meetingWords.oneBallot
	}
	return fmt.Sprintf(r.meetingWords.ballots, n)
}

// turnout says who attended a motion or an election, whether that met the quorum, and how many votes were cast.
func (r cardRecord) turnout() string {
	x, c, voters := r.meetingWords, r.card, r.card.Roll
	cast := r.weight(c.Tally.Cast)
	hasQuorumRule := voters.Quorum > 0
	met := voters.Turnout(c.Tally.Cast) >= voters.Quorum
	if voters.Attending > 0 {
		quorum := when(hasQuorumRule, fmt.Sprintf(either(met, x.soMet, x.soNotMet), r.quorum(voters)))
		attended := fmt.Sprintf(x.attended, r.weight(voters.Attending), r.weight(voters.Total), quorum)
		return sentences(attended, fmt.Sprintf(x.cast, cast))
	}
	if c.Listed > 0 {
		cast += fmt.Sprintf(x.of, r.weight(voters.Total))
	}
	quorumForm := x.quorum
	if c.Closed {
		quorumForm = either(met, x.quorate, x.inquorate)
	}
	return sentences(
		fmt.Sprintf(x.cast, cast),
		when(hasQuorumRule, x.unmarked),
		when(hasQuorumRule, fmt.Sprintf(quorumForm, r.quorum(voters))),
	)
}

// share states the votes for a closed motion as a part of those that its majority rule looks at, rounded down to 0.1%.
func (r cardRecord) share() string {
	c := r.card
	if c.Type != chat.CardMotion || !c.Closed || c.Verdict == chat.Voided {
		return ""
	}
	x, yes := r.meetingWords, c.Items[0].Weight
	form, all := x.ofDecided, yes+c.Items[1].Weight
	if c.Majority == chat.MajorityAbsolute {
		form, all = x.ofEligible, c.Roll.Eligible()
	}
	if all == 0 {
		return ""
	}
	tenths := new(big.Int).Mul(big.NewInt(int64(yes)), big.NewInt(1000)) // the weights of a large roll would overflow
	remainder := new(big.Int)
	tenths.QuoRem(tenths, big.NewInt(int64(all)), remainder)
	percent := r.weight(chat.Weight(tenths.Int64()) * chat.OneVote / 10)
	notesRounding := r.version() >= 5 && remainder.Sign() != 0
	return sentences(fmt.Sprintf(form, percent), when(notesRounding, r.clarifiedWords.roundedDown))
}

// majorityRule returns the sentence that says what a motion or a candidate needs.
func (r cardRecord) majorityRule() string {
	c := r.card
	if r.version() < 4 {
		return when(c.Majority != "", fmt.Sprintf(r.words.needs, r.words.majorities[c.Majority]))
	}
	ofEligible := r.revisedWords.halfOfPresent
	if c.Roll.Attending == 0 {
		ofEligible = r.revisedWords.halfOfRoll
	}
	rule := r.words.majorities[c.Majority]
	switch t := c.Tally; {
	case c.Majority == chat.MajorityAbsolute, t.Majority == chat.MajorityAbsolute:
		rule = fmt.Sprintf(ofEligible, r.weight(c.Roll.Eligible()))
	case t.Majority == chat.MajoritySimple:
		rule = r.revisedWords.halfOfValid
	case t.Majority == chat.MajorityTwoThirds:
		rule = r.revisedWords.twoThirdsOfValid
	case t.Majority == chat.MajorityUnanimous:
		rule = r.revisedWords.allValid
	case c.Type == chat.CardElection:
		return r.revisedWords.mostVotes
	}
	return fmt.Sprintf(r.words.needs, rule)
}

// chairsPart says what the chair did in a vote: whose ballots the chair entered, and who was excluded.
func (r cardRecord) chairsPart() string {
	c, t := r.card, r.card.Tally
	if r.version() < 4 {
		return when(t.ByChair > 0, fmt.Sprintf(r.meetingWords.byChair, t.ByChair))
	}
	entered := r.revisedWords.chairEntered
	excluded := r.revisedWords.excluded
	return sentences(
		when(t.ByChair > 0, fmt.Sprintf(entered, joined(t.EnteredFor))),
		when(len(c.Excluded) > 0, fmt.Sprintf(excluded, joined(c.Excluded))),
	)
}

// casterNotes returns, by the name of an entry, who cast its ballot in its place. Version 3 always names the proxy.
func (r cardRecord) casterNotes() map[string]string {
	c := r.card
	casters := map[string]string{}
	for _, e := range c.Roll.Entries {
		holderHasNoBallot := r.version() >= 4 && slices.Contains(c.Excluded, e.Proxy)
		casters[e.Name] = when(e.Proxy != "" && !holderHasNoBallot, fmt.Sprintf(r.meetingWords.by, e.Proxy))
	}
	if r.version() >= 4 {
		for _, name := range c.Tally.EnteredFor {
			casters[name] = r.revisedWords.byChair
		}
	}
	return casters
}

// blankRow returns the row of the entered ballots that are in no total, from version 4 on.
func (r cardRecord) blankRow() []block {
	c := r.card
	if r.version() < 4 || c.Tally.Blank == 0 {
		return nil
	}
	row := block{shape: count, label: r.revisedWords.blank, text: r.weight(c.Tally.Blank)}
	row.note = when(c.Seats > 1, r.revisedWords.atLeast)
	return []block{row}
}
