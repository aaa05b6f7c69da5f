package card

import (
	"slices"
	"strconv"

	"tertulia/chat"
	"tertulia/ordering"
)

// ballotBox is the state that motions and elections share (C10). It holds one ballot for each attending entry of the
// roll that the opening has copied, so later changes of the roll do not affect it.
type ballotBox struct {
	*Terms
	journal  *undoLog
	summary  chat.Roll
	seats    int           // options that one ballot may choose
	casts    map[Key][]int // for each person, the entries for which they vote, their own first
	eligible []eligibleEntry
	// deviceless lists the entries whose ballots Terms.Recorder enters: those that attend, but whose caster has no key.
	deviceless []int

	ballots [][]int // for each entry, its choices; the last option abstains
	counts  []int   // ballots for each option
	weights []chat.Weight
	voted   int
	cast    chat.Weight

	paper paperCount
}

// eligibleEntry is an entry of the roll that has a ballot.
type eligibleEntry struct {
	index  int
	caster Key // the person who casts the ballot; zero if that entry has no device
}

// newBallotBox validates the roll and the tellers of a vote with a number of options, including the abstention.
func newBallotBox(t *Terms, j *undoLog, options, seats int) (*ballotBox, error) {
	summary, err := SummaryOf(t.Roll, t.Quorum)
	switch {
	case err != nil:
		return nil, err
	case len(t.Roll) == 0 && (!t.isEntered() || t.Majority == chat.MajorityAbsolute):
		return nil, chat.Errorf(chat.CodeInvalid, "Nobody is on the roll.")
	case t.ByHands && len(t.Tellers) > 0:
		return nil, chat.Errorf(chat.CodeInvalid, "A vote is either on paper or by a show of hands.")
	}
	b := &ballotBox{
		Terms: t, journal: j, summary: summary, seats: seats, casts: map[Key][]int{},
		ballots: make([][]int, len(t.Roll)), counts: make([]int, options), weights: make([]chat.Weight, options),
	}
	at := indexByName(t.Roll)
	for i, e := range t.Roll {
		caster := e
		if e.Proxy != "" {
			caster = t.Roll[at[e.Proxy]]
		}
		if !caster.Present && summary.Attending > 0 {
			continue
		}
		b.eligible = append(b.eligible, eligibleEntry{i, caster.Key})
		switch {
		case caster.Key == Key{} && caster.Present && t.Recorder != Key{}:
			b.deviceless = append(b.deviceless, i)
		case caster.Key == Key{}:
		case e.Proxy == "":
			b.casts[caster.Key] = slices.Insert(b.casts[caster.Key], 0, i)
		default:
			b.casts[caster.Key] = append(b.casts[caster.Key], i)
		}
	}
	return b, checkTellers(t.Tellers)
}

// topicOf keeps the counter of each ballot separate, so that a vote for one entry never replaces a vote for another.
func (b *ballotBox) topicOf(m *Move) string { return m.Details.For }

// entryOf returns the index of the entry for which a person votes with the given Details.For.
func (b *ballotBox) entryOf(person ordering.PersonKey, proxyFor string) (int, error) {
	for _, i := range b.casts[Key(person)] {
		if e := &b.Roll[i]; proxyFor == "" && e.Key == Key(person) || e.Name == proxyFor && e.Proxy != "" {
			return i, nil
		}
	}
	if Key(person) == b.Recorder {
		if at := slices.IndexFunc(b.deviceless, func(i int) bool { return b.Roll[i].Name == proxyFor }); at >= 0 {
			return b.deviceless[at], nil
		}
	}
	if proxyFor != "" {
		return 0, chat.Errorf(chat.CodeForbidden, "You cast no ballot for %q in this vote.", proxyFor).
			WithHint("That needs their proxy. The chair can also enter the ballot of somebody who was present without a device when the vote began.")
	}
	return 0, errNotListed
}

func (b *ballotBox) play(m *Played) error {
	switch {
	case b.isEntered():
		return b.playPaper(m)
	case m.Do != chat.DoVote:
		return errNoSuchMove
	}
	entry, err := b.entryOf(m.By.Key, m.Details.For)
	if err != nil {
		return err
	}
	choices, err := b.choicesOf(&m.Move)
	if err != nil {
		return err
	}
	b.count(entry, -1)
	set(b.journal, &b.ballots[entry], choices)
	b.count(entry, 1)
	return nil
}

// choicesOf validates a vote, and returns its options. The choices of a motion include the abstention, while an election
// has a flag for it.
func (b *ballotBox) choicesOf(m *Move) ([]int, error) {
	numbered := len(b.counts)
	if b.Majority == "" {
		numbered--
	}
	switch {
	case m.Details.Abstain && len(m.Choices) > 0:
		return nil, chat.Errorf(chat.CodeInvalid, "A ballot that abstains has no ticks.")
	case m.Details.Abstain:
		return []int{len(b.counts)}, nil
	case len(m.Choices) > b.seats && b.seats == 1:
		return nil, errOnlyOne
	case len(m.Choices) > b.seats:
		return nil, chat.Errorf(chat.CodeInvalid, "The ballot has %d ticks, but there are only %d seats.", len(m.Choices), b.seats)
	}
	return m.Choices, checkNumbers(m.Choices, numbered)
}

// count adds an entry's ballot to the totals, or subtracts it if sign is -1.
func (b *ballotBox) count(entry, sign int) {
	weight := chat.Weight(sign) * b.Roll[entry].Weight
	for _, c := range b.ballots[entry] {
		set(b.journal, &b.counts[c-1], b.counts[c-1]+sign)
		set(b.journal, &b.weights[c-1], b.weights[c-1]+weight)
	}
	if len(b.ballots[entry]) > 0 {
		set(b.journal, &b.voted, b.voted+sign)
		set(b.journal, &b.cast, b.cast+weight)
	}
}

func (b *ballotBox) hasQuorum() bool { return b.summary.Turnout(b.cast) >= b.summary.Quorum }

// showOptions fills in the state of the vote. options are the texts of all options, including the abstention.
func (b *ballotBox) showOptions(c *chat.Card, to *Reader, options []string) {
	summary, own := b.summary, b.casts[Key(to.Key)]
	if summary.Holder = to.holder(b.Roll); to.Names {
		summary.Entries = to.Shown(b.Roll)
	}
	c.Roll, c.Tally = &summary, &chat.Tally{Cast: b.cast, Amends: b.Amends, Amended: b.Amended, Original: b.Original, Mover: b.Mover, Seconder: b.Seconder}
	c.Draft = b.Draft
	c.HideCounts, c.Voted, c.Listed, c.Barred = b.HideCounts, b.voted, len(b.eligible), len(own) == 0 || b.isEntered()
	counted := c.Closed || !b.HideCounts || b.isEntered()
	for i, text := range options {
		item := chat.CardItem{ID: strconv.Itoa(i + 1), Text: text}
		if counted {
			item.Count, item.Weight = b.counts[i], b.weights[i]
		}
		c.Items = append(c.Items, item)
	}
	if b.isEntered() {
		b.showPaper(c, to)
		return
	}
	for _, i := range own {
		c.Tally.Ballots = append(c.Tally.Ballots, b.ballotOf(i))
		for _, choice := range b.ballots[i] {
			c.Items[choice-1].Chosen = c.Items[choice-1].Chosen || b.Roll[i].Proxy == ""
		}
	}
	for _, i := range b.deviceless {
		if len(b.ballots[i]) > 0 {
			c.Tally.ByChair++
		}
		if Key(to.Key) == b.Recorder {
			ballot := b.ballotOf(i)
			ballot.For = b.Roll[i].Name
			c.Tally.Deviceless = append(c.Tally.Deviceless, ballot)
		}
	}
	b.showNames(c, to, counted && !c.HideNames && (b.voted <= chat.MaxNamed || to.Names))
}

func (b *ballotBox) ballotOf(entry int) chat.Ballot {
	e := &b.Roll[entry]
	ballot := chat.Ballot{For: pick(e.Proxy != "", e.Name, ""), Weight: e.Weight, Choices: b.ballots[entry]}
	if b.Majority == "" && slices.Contains(ballot.Choices, len(b.counts)) {
		ballot.Choices, ballot.Abstained = nil, true
	}
	return ballot
}

// showNames lists the entries that have not voted and, if choices is set, those that chose each option. Each has the name of
// the entry, and the id of the person who votes for it.
func (b *ballotBox) showNames(c *chat.Card, to *Reader, choices bool) {
	for _, e := range b.eligible {
		i := e.index
		missing := len(b.ballots[i]) == 0
		if missing && len(c.Missing) == chat.MaxNamed && !to.Names || !missing && !choices {
			continue
		}
		person := chat.Person{Name: b.Roll[i].Name} // names on a roll are unique, so they need no tag
		if key := e.caster; key != (Key{}) {
			person.ID = Voter{Key: ordering.PersonKey(key)}.ID()
		}
		if missing {
			c.Missing = append(c.Missing, person)
		}
		for _, choice := range b.ballots[i] {
			c.Items[choice-1].People = append(c.Items[choice-1].People, person)
		}
	}
}

// ballotTable returns the CSV rows of a motion or an election. result names the outcome of each option.
func ballotTable(c *chat.Card, say Translator, result func(option int) string) [][]string {
	rows := [][]string{{say("Title", "Título"), say("Option", "Opção"), say("Votes", "Votos"), say("Voters", "Votantes"), say("Result", "Resultado")}}
	for i, item := range c.Items {
		outcome := say("Open", "Em aberto")
		if c.Closed {
			outcome = result(i+1) + pick(c.State == chat.Final, "", " ("+say("provisional", "provisório")+")")
		}
		rows = append(rows, []string{c.Title, item.Text, pick(c.Closed || !c.HideCounts, WeightIn(item.Weight, c.Language), ""), namesCell(item.People), outcome})
	}
	absent := WeightIn(c.Roll.Eligible()-c.Tally.Cast, c.Language)
	if c.Listed > 0 {
		rows = append(rows, []string{c.Title, say("Did not vote", "Não votaram"), absent, namesCell(c.Missing), ""})
	}
	return rows
}
