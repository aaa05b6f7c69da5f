package card

import (
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/ordering"
)

// ballotBox is the state that motions and elections share (C10). It holds one ballot for each attending entry of the
// roll that the opening has copied, so later changes of the roll do not affect it.
type ballotBox struct {
	*Terms
	journal  *undoLog
	added    AddedTerms      // the terms that only a revised vote has; see Opening.AddedTerms
	summary  chat.Roll       // the totals and the quorum of the roll
	seats    int             // options that one ballot may choose
	casts    map[Key][]int   // for each person, the entries for which they vote, their own first
	eligible []eligibleEntry // the entries that have a ballot, in the order of the roll
	// deviceless lists the entries whose ballots Terms.Recorder enters: those that attend, but whose caster has no key.
	deviceless []int
	// enterable lists the entries whose ballots Terms.Recorder may enter until their casters vote (C15).
	enterable []int

	ballots [][]int       // for each entry, its choices; the last option abstains
	byChair []bool        // for each entry, whether the chair has entered its ballot
	counts  []int         // ballots for each option
	weights []chat.Weight // for each option, the weight of its ballots
	voted   int           // number of non-empty ballots
	cast    chat.Weight   // weight of the non-empty ballots

	paper paperCount
}

// eligibleEntry is an entry of the roll that has a ballot.
type eligibleEntry struct {
	index  int // position in Terms.Roll
	caster Key // the person who casts the ballot; zero if that entry has no device
}

// newBallotBox validates the roll and the tellers of a vote with a number of options, including the abstention.
func newBallotBox(o *Opening, j *undoLog, options, seats int) (*ballotBox, error) {
	t := &o.Terms
	summary, err := SummaryOf(t.Roll, t.Quorum)
	if err != nil {
		return nil, err
	}
	added := o.AddedTerms()
	needsAbsoluteMajority := t.Majority == chat.MajorityAbsolute || added.Majority == chat.MajorityAbsolute
	needsRoll := !t.isEntered() || needsAbsoluteMajority
	switch {
	case added.Malformed:
		return nil, errNoSuchMove
	case len(t.Roll) == 0 && needsRoll:
		return nil, chat.Errorf(chat.CodeInvalid, "The voter roll is empty.")
	case t.ByHands && len(t.Tellers) > 0:
		return nil, chat.Errorf(chat.CodeInvalid, "A vote cannot be both on paper and by a show of hands.")
	}
	b := &ballotBox{
		Terms:   t,
		journal: j,
		added:   added,
		summary: summary,
		seats:   seats,
		casts:   map[Key][]int{},
		ballots: make([][]int, len(t.Roll)),
		byChair: make([]bool, len(t.Roll)),
		counts:  make([]int, options),
		weights: make([]chat.Weight, options),
	}
	if err := b.handOutBallots(o.Revised); err != nil {
		return nil, err
	}
	return b, checkTellers(t.Tellers)
}

// handOutBallots decides which entries have a ballot, and who may cast it (C10, C15, C16). An entry's caster is the
// holder of its proxy, or else the entry itself. If the chair has taken attendance, the caster must be present.
func (b *ballotBox) handOutBallots(revised bool) error {
	indexOf := indexByName(b.Roll)
	excluded := map[string]bool{}
	for _, name := range b.added.Excluded {
		if _, isOnRoll := indexOf[name]; !isOnRoll {
			return chat.Errorf(chat.CodeNotFound, "%q is not on the voter roll.", name)
		}
		excluded[name] = true
	}
	for i, e := range b.Roll {
		caster := e
		if e.Proxy != "" {
			caster = b.Roll[indexOf[e.Proxy]]
		}
		if !caster.Present && b.summary.Attending > 0 {
			continue
		}
		if excluded[e.Name] {
			b.summary.Excluded += e.Weight
			continue
		}
		if excluded[caster.Name] {
			// The person who gave the proxy keeps their vote. The chair enters it, as for someone without a device.
			caster.Key = Key{}
			caster.Present = true
		}
		b.assignBallot(i, caster, revised)
	}
	if len(excluded) > 0 && len(b.eligible) == 0 {
		return chat.Errorf(chat.CodeInvalid, "All eligible voters are excluded from this vote.")
	}
	return nil
}

// assignBallot gives the entry Roll[i] a ballot, and records who may fill it in: the caster, the chair who opened
// the vote (Terms.Recorder), or both.
func (b *ballotBox) assignBallot(i int, caster Entry, revised bool) {
	b.eligible = append(b.eligible, eligibleEntry{index: i, caster: caster.Key})
	hasRecorder := b.Recorder != Key{}
	hasDevice := caster.Key != Key{}
	if !hasDevice {
		if caster.Present && hasRecorder {
			b.deviceless = append(b.deviceless, i)
		}
		return
	}

	if b.Roll[i].Proxy == "" {
		b.casts[caster.Key] = slices.Insert(b.casts[caster.Key], 0, i)
	} else {
		b.casts[caster.Key] = append(b.casts[caster.Key], i)
	}
	recorderMayEnter := revised && hasRecorder
	if recorderMayEnter && caster.Key != b.Recorder {
		b.enterable = append(b.enterable, i)
	}
}

// ballotName returns the entry for which m votes, or "" for the sender's own. Each ballot thus has its own counter,
// and a vote for one entry never replaces a vote for another.
func (b *ballotBox) ballotName(m *Move) string { return m.Details.For }

// entryOf returns the index of the entry for which a person votes with the given Details.For, and whether the person
// enters that ballot as the chair.
func (b *ballotBox) entryOf(person ordering.PersonKey, proxyFor string) (entry int, byChair bool, err error) {
	for _, i := range b.casts[Key(person)] {
		e := &b.Roll[i]
		isOwnBallot := proxyFor == "" && e.Key == Key(person)
		isProxyBallot := e.Name == proxyFor && e.Proxy != ""
		if isOwnBallot || isProxyBallot {
			return i, false, nil
		}
	}
	if Key(person) == b.Recorder {
		isNamed := func(i int) bool { return b.Roll[i].Name == proxyFor }
		if at := slices.IndexFunc(b.deviceless, isNamed); at >= 0 {
			return b.deviceless[at], true, nil
		}
		if at := slices.IndexFunc(b.enterable, isNamed); at >= 0 {
			return b.enterable[at], true, nil
		}
	}
	return 0, false, b.noBallotError(person, proxyFor)
}

// BallotOwner returns the name on the roll whose ballot a person casts with the given Details.For. It returns false
// if the person cannot cast such a ballot.
func (b *Board) BallotOwner(person ordering.PersonKey, proxyFor string) (string, bool) {
	box, ok := b.rules.(ballotRules)
	if !ok || b.Opening().Terms.isEntered() {
		return "", false
	}
	entry, _, err := box.entryOf(person, proxyFor)
	if err != nil {
		return "", false
	}
	return b.Opening().Terms.Roll[entry].Name, true
}

// noBallotError explains why a person cannot vote for the entry proxyFor, or for themselves if proxyFor is empty.
func (b *ballotBox) noBallotError(person ordering.PersonKey, proxyFor string) error {
	switch {
	case slices.Contains(b.added.Excluded, proxyFor):
		return chat.Errorf(chat.CodeForbidden, "%q is excluded from this vote.", proxyFor)
	case b.isExcluded(person):
		return chat.Errorf(chat.CodeForbidden,
			"The chair has excluded you from this vote because of a conflict of interest.")
	case proxyFor != "":
		return chat.Errorf(chat.CodeForbidden, "You cannot cast a ballot for %q in this vote.", proxyFor).WithHint(
			"You need that person's proxy. The chair who opened the vote can also enter ballots for people who " +
				"were present when it opened.")
	}
	return errNotListed
}

// isExcluded reports whether a person's own entry is excluded from the vote.
func (b *ballotBox) isExcluded(person ordering.PersonKey) bool {
	if len(b.added.Excluded) == 0 || person == (ordering.PersonKey{}) {
		return false
	}
	i := slices.IndexFunc(b.Roll, func(e Entry) bool { return e.Key == Key(person) })
	return i >= 0 && slices.Contains(b.added.Excluded, b.Roll[i].Name)
}

// isCastByOwner reports whether an entry has a ballot that the chair has not entered.
func (b *ballotBox) isCastByOwner(entry int) bool {
	return len(b.ballots[entry]) > 0 && !b.byChair[entry]
}

// play applies a vote, which replaces the earlier ballot of the same entry. If the chair enters the totals instead,
// playPaper handles the move.
func (b *ballotBox) play(m *Played) error {
	switch {
	case b.isEntered():
		return b.playPaper(m)
	case m.Do != chat.DoVote:
		return errNoSuchMove
	}
	entry, byChair, err := b.entryOf(m.By.Key, m.Details.For)
	if err != nil {
		return err
	}
	if byChair && b.isCastByOwner(entry) {
		return chat.Errorf(chat.CodeForbidden,
			"The ballot of %q has been cast already, and the chair cannot change it.", m.Details.For)
	}
	choices, err := b.choicesOf(&m.Move)
	if err != nil {
		return err
	}
	b.count(entry, -1)
	set(b.journal, &b.ballots[entry], choices)
	set(b.journal, &b.byChair[entry], byChair && len(choices) > 0)
	b.count(entry, 1)
	return nil
}

// againstOption returns the number of the option that votes against all candidates, or 0 if there is none.
func (b *ballotBox) againstOption() int {
	if b.added.Majority == "" {
		return 0
	}
	return len(b.Items) + 1
}

// choicesOf validates a vote, and returns its options. The choices of a motion include the abstention, while an
// election has a flag for it.
func (b *ballotBox) choicesOf(m *Move) ([]int, error) {
	numbered := len(b.counts) // the options that may be chosen by number
	if b.isElection() {
		numbered--
	}
	against := b.againstOption()
	opposesAll := against > 0 && slices.Contains(m.Choices, against)
	switch {
	case m.Details.Abstain && len(m.Choices) > 0:
		return nil, chat.Errorf(chat.CodeInvalid, "You cannot both abstain and choose an option.")
	case m.Details.Abstain:
		return []int{len(b.counts)}, nil
	case len(m.Choices) > b.seats && b.seats == 1:
		return nil, errOnlyOne
	case len(m.Choices) > b.seats:
		return nil, chat.Errorf(chat.CodeInvalid,
			"The ballot selects %d candidates, but there are only %d seats.", len(m.Choices), b.seats)
	case opposesAll && len(m.Choices) > 1:
		return nil, chat.Errorf(chat.CodeInvalid, "You cannot both vote against all candidates and choose a candidate.")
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

// isElection reports whether the vote is an election. Only a motion sets Terms.Majority.
func (b *ballotBox) isElection() bool { return b.Majority == "" }

func (b *ballotBox) hasQuorum() bool { return b.summary.Turnout(b.cast) >= b.summary.Quorum }

// showOptions fills in the state of the vote. options are the texts of all options, including the abstention.
func (b *ballotBox) showOptions(c *chat.Card, to *Reader, options []string) {
	b.showSummary(c, to)
	countsVisible := c.Closed || !b.HideCounts || b.isEntered()
	for i, text := range options {
		item := chat.CardItem{ID: strconv.Itoa(i + 1), Text: text}
		if countsVisible {
			item.Count = b.counts[i]
			item.Weight = b.weights[i]
		}
		c.Items = append(c.Items, item)
	}
	if b.isEntered() {
		b.showPaper(c, to)
		return
	}
	b.showOwnBallots(c, to)
	b.showEntered(c.Tally, to)

	choicesPublic := countsVisible && !c.HideNames
	namesFit := b.voted <= chat.MaxNamed || to.Names
	b.showNames(c, to, choicesPublic && namesFit)
}

// showSummary fills in the roll, the terms and the turnout of the vote, and whether the reader may take part.
func (b *ballotBox) showSummary(c *chat.Card, to *Reader) {
	summary := b.summary
	summary.Holder = to.holder(b.Roll)
	if to.Names {
		summary.Entries = to.Shown(b.Roll)
	}
	c.Roll = &summary
	c.Tally = &chat.Tally{
		Cast:           b.cast,
		Amends:         b.Amends,
		Amended:        b.Amended,
		Original:       b.Original,
		Mover:          b.Mover,
		Seconder:       b.Seconder,
		Majority:       b.added.Majority,
		ViewerExcluded: b.isExcluded(to.Key),
	}
	c.Draft = b.Draft
	c.Excluded = b.added.Excluded
	c.HideCounts = b.HideCounts
	c.Voted = b.voted
	c.Listed = len(b.eligible)
	c.Barred = len(b.casts[Key(to.Key)]) == 0 || b.isEntered()
}

// showOwnBallots lists the ballots that the reader casts. Only the reader's own ballot marks options as chosen;
// those cast as a proxy do not.
func (b *ballotBox) showOwnBallots(c *chat.Card, to *Reader) {
	for _, i := range b.casts[Key(to.Key)] {
		c.Tally.Ballots = append(c.Tally.Ballots, b.ballotOf(i))
		if b.Roll[i].Proxy != "" {
			continue
		}
		for _, choice := range b.ballots[i] {
			c.Items[choice-1].Chosen = true
		}
	}
}

// showEntered names the entries whose ballots the chair has entered. For that chair, it lists the ballots that can be
// entered.
func (b *ballotBox) showEntered(t *chat.Tally, to *Reader) {
	for i, byChair := range b.byChair {
		if byChair {
			t.EnteredFor = append(t.EnteredFor, b.Roll[i].Name)
		}
	}
	t.ByChair = len(t.EnteredFor)
	if Key(to.Key) != b.Recorder {
		return
	}
	named := func(entry int) chat.Ballot {
		ballot := b.ballotOf(entry)
		ballot.For = b.Roll[entry].Name
		return ballot
	}
	for _, i := range b.deviceless {
		t.Deviceless = append(t.Deviceless, named(i))
	}
	for _, i := range b.enterable {
		if !b.isCastByOwner(i) {
			t.Enterable = append(t.Enterable, named(i))
		}
	}
}

// ballotOf returns an entry's ballot as its caster sees it.
func (b *ballotBox) ballotOf(entry int) chat.Ballot {
	e := &b.Roll[entry]
	ballot := chat.Ballot{
		For:     pick(e.Proxy != "", e.Name, ""),
		Weight:  e.Weight,
		Choices: b.ballots[entry],
		ByChair: b.byChair[entry],
	}
	abstention := len(b.counts)
	if b.isElection() && slices.Contains(ballot.Choices, abstention) {
		ballot.Choices = nil
		ballot.Abstained = true
	}
	return ballot
}

// showNames lists the entries that have not voted and, if withChoices is set, those that chose each option. Each has
// the name of the entry, and the id of the person who votes for it.
func (b *ballotBox) showNames(c *chat.Card, to *Reader, withChoices bool) {
	for _, e := range b.eligible {
		i := e.index
		missing := len(b.ballots[i]) == 0
		missingListFull := len(c.Missing) == chat.MaxNamed && !to.Names
		if missing && missingListFull {
			continue
		}
		if !missing && !withChoices {
			continue
		}
		person := chat.Person{Name: b.Roll[i].Name} // names on a roll are unique, so they need no tag
		if e.caster != (Key{}) {
			person.ID = Voter{Key: ordering.PersonKey(e.caster)}.ID()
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
func ballotTable(c *chat.Card, lang locale.Language, result func(option int) string) [][]string {
	rows := [][]string{{
		lang.Tr(phrase.TableTitle),
		lang.Tr(phrase.TableOption),
		lang.Tr(phrase.TableVotes),
		lang.Tr(phrase.TableVoters),
		lang.Tr(phrase.TableResult),
	}}
	for i, item := range c.Items {
		outcome := lang.Tr(phrase.TableOpen)
		if c.Closed {
			outcome = result(i+1) + provisionalSuffix(c, lang)
		}
		votes := pick(c.Closed || !c.HideCounts, lang.Weight(item.Weight), "")
		rows = append(rows, []string{c.Title, item.Text, votes, namesCell(item.People), outcome})
	}
	absent := lang.Weight(c.Roll.Eligible() - c.Tally.Cast)
	if c.Listed > 0 {
		rows = append(rows, []string{c.Title, lang.Tr(phrase.TableDidNotVote), absent, namesCell(c.Missing), ""})
	}
	if len(c.Excluded) > 0 {
		excluded := lang.Weight(c.Roll.Excluded)
		names := strings.Join(c.Excluded, ", ")
		rows = append(rows, []string{c.Title, lang.Tr(phrase.TableExcluded), excluded, names, ""})
	}
	return rows
}
