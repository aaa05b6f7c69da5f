package card

import (
	"slices"
	"strconv"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/ordering"
)

func init() {
	Types[chat.CardPoll] = Type{
		emoji:   "📊",
		open:    newPoll,
		table:   pollTable,
		Unnamed: true,
		Since:   1,
		Moves:   map[chat.Action]Fields{chat.DoVote: voteFields},
	}
}

var voteFields = Fields{Needs: "choices", Takes: "for", counted: true}

// poll is the state of a poll card. Only each person's latest vote counts.
type poll struct {
	*Opening
	journal *undoLog
	listed  map[ordering.PersonKey]bool // eligible voters; nil unless the poll is a decision

	counts  []int // votes per option
	ballots map[ordering.PersonKey]ballot
	voters  []ordering.PersonKey // in the order of their first votes
	voted   int                  // number of non-empty ballots
}

// ballot is the vote of one person.
type ballot struct {
	name    string
	choices []int
}

func newPoll(o *Opening, j *undoLog) (rules, error) {
	p := &poll{
		Opening: o,
		journal: j,
		counts:  make([]int, len(o.Options)),
		ballots: map[ordering.PersonKey]ballot{},
	}
	if o.Majority != "" {
		return p, p.initDecision()
	}
	switch {
	case len(o.Voters) > 0 || o.Quorum != 0:
		return nil, chat.Errorf(chat.CodeInvalid, "Only a decision can have a list of voters or a quorum.")
	case len(o.Options) < 2 || len(o.Options) > chat.MaxOptions:
		return nil, chat.Errorf(chat.CodeInvalid, "A poll must have between 2 and %d options.", chat.MaxOptions)
	}
	if err := checkOptions(o.Options); err != nil {
		return nil, err
	}
	return p, p.checkChoices(o.Answer)
}

// checkOptions returns an error if the text of an option is invalid or appears twice.
func checkOptions(options []string) error {
	for i, option := range options {
		if err := checkText(option, chat.MaxOptionText); err != nil {
			return err
		}
		if slices.Contains(options[:i], option) {
			return chat.Errorf(chat.CodeInvalid, "The option %q appears twice.", option)
		}
	}
	return nil
}

func checkMajority(m chat.Majority) error {
	known := []chat.Majority{chat.MajoritySimple, chat.MajorityTwoThirds, chat.MajorityAbsolute, chat.MajorityUnanimous}
	if !slices.Contains(known, m) {
		return chat.Errorf(chat.CodeInvalid,
			"%q is not a valid type of majority.", m).WithHint(
			"The majority must be simple, two-thirds, absolute or unanimous.")
	}
	return nil
}

// initDecision validates and initializes p as a decision, which is a for/against vote with a fixed list of voters.
func (p *poll) initDecision() error {
	p.counts = make([]int, chat.VoteAbstain)
	p.listed = map[ordering.PersonKey]bool{}
	for _, v := range p.Voters {
		p.listed[v.Key] = true
	}
	if err := checkMajority(p.Majority); err != nil {
		return err
	}
	hasOptions := len(p.Options) > 0 || len(p.Answer) > 0
	votersInRange := len(p.Voters) > 0 && len(p.Voters) <= chat.MaxVoters
	hasDuplicates := len(p.listed) < len(p.Voters)
	switch {
	case hasOptions || p.Several:
		return errNoOptions
	case !votersInRange || hasDuplicates:
		return chat.Errorf(chat.CodeInvalid,
			"A decision must have between 1 and %d voters, with no duplicates.", chat.MaxVoters)
	case p.Quorum < 0 || p.Quorum > len(p.Voters):
		return chat.Errorf(chat.CodeInvalid,
			"The quorum is %d, but the number of voters is only %d.", p.Quorum, len(p.Voters))
	}
	return nil
}

func (p *poll) checkChoices(choices []int) error {
	if len(choices) > 1 && !p.Several {
		return errOnlyOne
	}
	return checkNumbers(choices, len(p.counts))
}

// checkNumbers checks that choices are distinct numbers of options.
func checkNumbers(choices []int, options int) error {
	for i, c := range choices {
		inRange := c >= 1 && c <= options
		if !inRange || slices.Contains(choices[:i], c) {
			return chat.Errorf(chat.CodeInvalid,
				"Choose options by their numbers, from 1 to %d, and do not repeat a number.", options)
		}
	}
	return nil
}

func (p *poll) play(m *Played) error {
	was, known := p.ballots[m.By.Key]
	switch {
	case m.Do != chat.DoVote:
		return errNoSuchMove
	case p.listed != nil && !p.listed[m.By.Key]:
		return errNotListed
	case !known && len(p.voters) >= chat.MaxBallots:
		return errFull
	}
	if err := p.checkChoices(m.Choices); err != nil {
		return err
	}
	if !known {
		set(p.journal, &p.voters, append(p.voters, m.By.Key))
	}
	p.count(was.choices, -1)
	p.count(m.Choices, 1)
	put(p.journal, p.ballots, m.By.Key, ballot{name: m.By.Name, choices: m.Choices})
	return nil
}

// count adds a ballot to the totals, or subtracts it if sign is -1.
func (p *poll) count(choices []int, sign int) {
	for _, c := range choices {
		set(p.journal, &p.counts[c-1], p.counts[c-1]+sign)
	}
	if len(choices) > 0 {
		set(p.journal, &p.voted, p.voted+sign)
	}
}

// MayTurn reports whether new votes by the given people could change the outcome of a poll. That is assumed for any eligible
// voter of a decision, and never for a quiz. Those who have voted already count only if mayRevote is true.
func (b *Board) MayTurn(people []ordering.PersonKey, mayRevote bool) bool {
	p, isPoll := b.rules.(*poll)
	if !isPoll || len(p.Answer) > 0 {
		return false
	}
	counts := slices.Sorted(slices.Values(p.counts))
	most, second := counts[len(counts)-1], counts[len(counts)-2]
	leader := slices.Index(p.counts, most) + 1
	swing := 0 // by how much the lead can shrink
	for _, person := range people {
		choices := p.ballots[person].choices
		isEligible := p.listed == nil || p.listed[person]
		if !isEligible || len(choices) > 0 && !mayRevote {
			continue
		}
		swing++
		if slices.Contains(choices, leader) {
			swing++
		}
	}
	if swing == 0 {
		return false
	}
	return p.listed != nil || most-second <= swing
}

func (p *poll) show(c *chat.Card, to *Reader) {
	c.Options = p.Options
	c.Several = p.Several
	c.HideCounts = p.HideCounts
	c.Answer = p.Answer
	c.Voted = p.voted
	c.Quiz = len(p.Answer) > 0
	if p.listed != nil {
		p.showDecision(c, to)
	}
	countsVisible := c.Closed || !p.HideCounts
	for i, option := range c.Options {
		item := chat.CardItem{
			ID:     strconv.Itoa(i + 1),
			Text:   option,
			Chosen: slices.Contains(p.ballots[to.Key].choices, i+1),
		}
		if countsVisible {
			item.Count = p.counts[i]
		}
		c.Items = append(c.Items, item)
	}
	choicesPublic := countsVisible && !p.HideNames
	namesFit := p.voted <= chat.MaxNamed || to.Names
	if choicesPublic && namesFit {
		p.showVoters(c, to)
	}
}

// showVoters lists under each option the people who chose it.
func (p *poll) showVoters(c *chat.Card, to *Reader) {
	for _, key := range p.voters {
		voter := Voter{Key: key, Name: p.ballots[key].name}
		for _, choice := range p.ballots[key].choices {
			item := &c.Items[choice-1]
			item.People = append(item.People, to.Person(voter))
		}
	}
}

// showDecision fills in what a decision has beyond a poll: its terms, the people who have not voted, and its verdict.
func (p *poll) showDecision(c *chat.Card, to *Reader) {
	c.Options = slices.Clone(wordsOf(p.Language).choices[:])
	c.Majority = p.Majority
	c.Quorum = p.Quorum
	c.Listed = len(p.Voters)
	c.Barred = !p.listed[to.Key]
	for _, v := range p.Voters {
		if len(c.Missing) == chat.MaxNamed && !to.Names {
			break
		}
		if len(p.ballots[v.Key].choices) == 0 {
			c.Missing = append(c.Missing, to.Person(v))
		}
	}
	if c.Closed {
		c.Verdict = p.verdict()
	}
}

func (p *poll) verdict() chat.Verdict {
	if p.voted < p.Quorum {
		return chat.NoQuorum
	}
	yes := int64(p.counts[chat.VoteFor-1])
	no := int64(p.counts[chat.VoteAgainst-1])
	return verdictOf(p.Majority, yes, no, int64(len(p.Voters)))
}

// verdictOf applies a majority rule to the votes for and against, out of all that could have been cast.
func verdictOf(majority chat.Majority, yes, no, all int64) chat.Verdict {
	var enough bool
	switch majority {
	case chat.MajoritySimple:
		enough = yes > no
	case chat.MajorityTwoThirds:
		enough = yes >= 2*no
	case chat.MajorityAbsolute:
		enough = 2*yes > all
	case chat.MajorityUnanimous:
		enough = no == 0
	}
	if enough && yes > 0 {
		return chat.Carried
	}
	return chat.NotCarried
}

func pollTable(c *chat.Card, lang locale.Language) [][]string {
	w := wordsOf(c.Language)
	result := lang.Tr(phrase.TableOpen)
	if c.Closed {
		result = pick(c.Verdict != "", w.verdicts[c.Verdict], w.closed) + provisionalSuffix(c, lang)
	}
	rows := [][]string{{
		lang.Tr(phrase.TableTitle),
		lang.Tr(phrase.TableOption),
		lang.Tr(phrase.TableVotes),
		lang.Tr(phrase.TableVoters),
		lang.Tr(phrase.TableResult),
	}}
	if c.Quiz {
		rows[0] = append(rows[0], lang.Tr(phrase.TableRightAnswer))
	}
	for i, item := range c.Items {
		votes := pick(c.Closed || !c.HideCounts, strconv.Itoa(item.Count), "")
		row := []string{c.Title, item.Text, votes, namesCell(item.People), result}
		if c.Quiz {
			row = append(row, pick(slices.Contains(c.Answer, i+1), "✓", ""))
		}
		rows = append(rows, row)
	}
	if c.Majority != "" {
		missing := strconv.Itoa(c.Listed - c.Voted)
		rows = append(rows, []string{c.Title, lang.Tr(phrase.TableDidNotVote), missing, namesCell(c.Missing), result})
		addTerms(rows, c, lang)
	}
	return rows
}

// addTerms appends columns with a decision's number of voters, quorum, required majority and opening time.
func addTerms(rows [][]string, c *chat.Card, lang locale.Language) {
	majority := map[chat.Majority]string{
		chat.MajoritySimple:    lang.Tr(phrase.TableSimple),
		chat.MajorityTwoThirds: lang.Tr(phrase.TableTwoThirds),
		chat.MajorityAbsolute:  lang.Tr(phrase.TableAbsolute),
		chat.MajorityUnanimous: lang.Tr(phrase.TableUnanimous),
	}[c.Majority]
	rows[0] = append(rows[0],
		lang.Tr(phrase.TableMayVote),
		lang.Tr(phrase.TableQuorum),
		lang.Tr(phrase.TableMajority),
		lang.Tr(phrase.TableOpened),
	)
	quorum := pick(c.Quorum > 0, strconv.Itoa(c.Quorum), "")
	for i := 1; i < len(rows); i++ {
		rows[i] = append(rows[i], strconv.Itoa(c.Listed), quorum, majority, timeCell(c.Time))
	}
}
