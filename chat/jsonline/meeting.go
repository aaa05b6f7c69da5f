package jsonline

import (
	"bytes"
	"encoding/json"
	"slices"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// This file has the JSON forms of rolls, agendas, motions and elections.

// eventOf returns the name under which programs see a type of card. A motion appears as the poll of a decision, because
// a program that opens a decision gets a motion once the room has a roll.
func eventOf(t chat.CardType) string {
	if t == chat.CardMotion {
		t = chat.CardPoll
	}
	return string(t)
}

// meeting holds the fields of a [Card] that belong to a formal meeting.
type meeting struct {
	Topic string `json:"topic,omitempty"`
	Shown string `json:"shown,omitempty"`

	Voters     []entry  `json:"voters,omitzero"`
	QuorumRule string   `json:"quorum_rule,omitempty"`
	HasQuorum  *bool    `json:"has_quorum,omitempty"`
	Weighted   bool     `json:"weighted,omitempty"`
	Weights    *weights `json:"weights,omitempty"`

	Motion   bool     `json:"motion,omitempty"`
	Wording  string   `json:"wording,omitempty"`
	Draft    string   `json:"draft,omitempty"`
	Amends   string   `json:"amends,omitempty"`
	Amended  []string `json:"amended,omitempty"`
	Mover    string   `json:"mover,omitempty"`
	Seconder string   `json:"seconder,omitempty"`

	Candidates []string `json:"candidates,omitempty"`
	Seats      int      `json:"seats,omitempty"`
	Abstained  *int     `json:"abstained,omitempty"`
	Against    *int     `json:"against,omitempty"` // the votes against all candidates, if the election needs a majority
	Elected    []int    `json:"elected,omitzero"`  // not nil once an election is closed
	Tied       []int    `json:"tied,omitzero"`

	Ballots    []ballot `json:"ballots,omitempty"`
	Deviceless []ballot `json:"deviceless,omitempty"`
	ByChair    int      `json:"by_chair,omitempty"`
	Enterable  []ballot `json:"enterable,omitempty"`
	EnteredFor []string `json:"entered_for,omitempty"`
	Excluded   []string `json:"excluded,omitempty"`
	ByHands    bool     `json:"by_hands,omitempty"`
	Tellers    []teller `json:"tellers,omitempty"`
	VoidReason string   `json:"void_reason,omitempty"`
	VoidedBy   string   `json:"voided_by,omitempty"`

	Place        string `json:"place,omitempty"`
	ChairName    string `json:"chair_name,omitempty"`
	Secretary    string `json:"secretary,omitempty"`
	Conversation bool   `json:"conversation,omitempty"`
	ReplacedBy   string `json:"replaced_by,omitempty"`
}

// weights holds the weighted totals. Each field has the name of the field that counts ballots.
type weights struct {
	Counts    []chat.Weight `json:"counts,omitempty"`
	Abstained *chat.Weight  `json:"abstained,omitempty"`
	Against   *chat.Weight  `json:"against,omitempty"`
	Blank     chat.Weight   `json:"blank,omitempty"`
	Excluded  chat.Weight   `json:"excluded,omitempty"`
	Voted     *chat.Weight  `json:"voted,omitempty"`
	Attending *chat.Weight  `json:"attending,omitempty"`
	Listed    chat.Weight   `json:"listed"`
	Quorum    chat.Weight   `json:"quorum"`
}

type entry struct {
	Name    string      `json:"name"`
	Weight  chat.Weight `json:"weight"`
	Person  string      `json:"person,omitempty"` // an id; a request may also give a name
	Present bool        `json:"present,omitempty"`
	Proxy   string      `json:"proxy,omitempty"`
}

type ballot struct {
	For     string      `json:"for,omitempty"`
	Weight  chat.Weight `json:"weight"`
	Choices []int       `json:"choices,omitempty"`
	Abstain bool        `json:"abstain,omitempty"`
	ByChair bool        `json:"by_chair,omitempty"`
}

type teller struct {
	Name      string `json:"name"`
	ID        string `json:"id"`
	Confirmed bool   `json:"confirmed"`
	Own       bool   `json:"own,omitempty"`
}

// point holds the fields of an agenda's item, draft or proposal.
type point struct {
	Title   string       `json:"title,omitempty"`
	Wording string       `json:"wording,omitempty"`
	Number  int          `json:"number,omitempty"`
	Parent  string       `json:"parent,omitempty"`
	Card    string       `json:"card,omitempty"`
	Verdict chat.Verdict `json:"verdict,omitempty"`

	Type       chat.PointType `json:"type,omitempty"`
	Note       string         `json:"note,omitempty"`
	Mover      string         `json:"mover,omitempty"`
	Seconder   string         `json:"seconder,omitempty"`
	Majority   chat.Majority  `json:"majority,omitempty"`
	Seats      int            `json:"seats,omitempty"`
	Candidates *[]string      `json:"candidates,omitempty"` // a pointer, because the released cardItem is comparable
	Proposed   bool           `json:"proposed,omitempty"`

	Provisional bool `json:"provisional,omitempty"`
}

func pointOf(item *chat.CardItem) point {
	p := point{
		Number:   item.Number,
		Parent:   item.Parent,
		Card:     item.Card,
		Verdict:  item.Verdict,
		Type:     item.Point,
		Note:     item.Note,
		Mover:    item.Mover,
		Seconder: item.Seconder,
		Majority: item.Majority,
		Seats:    item.Seats,
		Proposed: item.Proposed,

		Provisional: item.Provisional,
	}
	p.Title, p.Wording = card.SplitMotion(item.Text)
	if item.Point == chat.PointElection {
		p.Candidates = new(append([]string{}, card.CandidatesIn(p.Wording)...))
		p.Wording = ""
	}
	return p
}

func ballotsOf(all []chat.Ballot) (list []ballot) {
	for _, b := range all {
		list = append(list, ballot{b.For, b.Weight, b.Choices, b.Abstained, b.ByChair})
	}
	return list
}

// summary sets the fields that a roll shares with the votes that use it.
func (l *Card) summary(c *chat.Card, takingPart chat.Weight) {
	r := c.Roll
	l.Listed = c.Listed
	l.QuorumRule = r.QuorumRule
	l.HasQuorum = new(takingPart >= r.Quorum)
	l.Weighted = r.Weighted
	l.Weights = &weights{Listed: r.Total, Quorum: r.Quorum}
	if !r.Weighted {
		l.Quorum = int(r.Quorum / chat.OneVote)
	}
	for _, e := range r.Entries {
		l.Voters = append(l.Voters, entry{e.Name, e.Weight, e.Person.ID, e.Present, e.Proxy})
	}
}

func (l *Card) roll(c *chat.Card) {
	l.Voters = []entry{}
	l.summary(c, c.Roll.Attending)
	l.Weights.Attending = new(c.Roll.Attending)
}

func (l *Card) tally(c *chat.Card) {
	t := c.Tally
	l.poll(c)
	l.summary(c, c.Roll.Turnout(t.Cast))
	l.Missing = namesOf(c.Missing)
	l.Verdict = c.Verdict
	l.VoidReason = t.VoidReason
	l.VoidedBy = t.VoidedBy.Name
	l.Motion = c.Type == chat.CardMotion
	l.Wording = c.Text
	l.Draft = c.Draft
	l.Amends = t.Amends
	l.Amended = t.Amended
	l.Mover = t.Mover
	l.Seconder = t.Seconder
	l.ByHands = c.ByHands
	l.Ballots = ballotsOf(t.Ballots)
	l.Deviceless = ballotsOf(t.Deviceless)
	l.ByChair = t.ByChair
	l.Enterable = ballotsOf(t.Enterable)
	l.EnteredFor = t.EnteredFor
	l.Excluded = c.Excluded
	l.Weights.Blank = t.Blank
	l.Weights.Excluded = c.Roll.Excluded
	for _, x := range t.Tellers {
		l.Tellers = append(l.Tellers, teller{x.Person.Name, x.Person.ID, x.Confirmed, x.Own})
	}
	l.Weights.Voted = new(t.Cast)
	if l.Counts != nil && (t.Entered || !c.IsEntered()) {
		for _, item := range c.Items {
			l.Weights.Counts = append(l.Weights.Counts, item.Weight)
		}
	}
	if c.IsEntered() {
		l.paper()
	}
	if c.Type == chat.CardElection && len(c.Items) > 0 {
		l.election(c)
	}
}

// paper derives the numbers of ballots from the totals that the chair has entered, which is possible only without weights.
func (l *Card) paper() {
	w := l.Weights
	l.Counts = nil
	l.Voted = nil
	if l.Weighted || slices.ContainsFunc(w.Counts, func(n chat.Weight) bool { return n%chat.OneVote != 0 }) {
		return
	}
	l.Voted = new(int(*w.Voted / chat.OneVote))
	for _, n := range w.Counts {
		l.Counts = append(l.Counts, int(n/chat.OneVote))
	}
}

// election separates the candidates from the votes against them and the abstentions, which are the last options.
func (l *Card) election(c *chat.Card) {
	abstention := len(c.Items) - 1
	w := l.Weights
	candidates := card.CountCandidates(c)
	l.Candidates = l.Options[:candidates]
	l.Options = nil
	l.Seats = c.Seats
	l.Several = false
	l.Majority = c.Tally.Majority
	l.Chosen = slices.DeleteFunc(l.Chosen, func(n int) bool { return n > abstention })
	if l.Counts != nil {
		l.Counts, l.Against, l.Abstained = splitCounts(l.Counts, candidates)
	}
	if w.Counts != nil {
		w.Counts, w.Against, w.Abstained = splitCounts(w.Counts, candidates)
	}
	if l.Names != nil {
		l.Names = l.Names[:candidates]
	}
	if c.Closed {
		l.Elected = append([]int{}, c.Tally.Elected...)
		l.Tied = append([]int{}, c.Tally.Tied...)
	}
}

// splitCounts splits the counts of an election's options. against is nil if the election has no such option.
func splitCounts[T any](all []T, candidates int) (counts []T, against, abstained *T) {
	last := len(all) - 1
	if last > candidates {
		against = &all[candidates]
	}
	return all[:candidates], against, &all[last]
}

// quorumRule is a quorum in a request: a number, or a string such as "2/3".
type quorumRule string

func (q *quorumRule) UnmarshalJSON(text []byte) error {
	var w chat.Weight
	if w.UnmarshalJSON(text) == nil {
		*q = quorumRule(w.String())
		return nil
	}
	return json.Unmarshal(text, (*string)(q))
}

// entries are the entries of a roll in a request. Each is a name or an object.
type entries []chat.RollEntry

// UnmarshalJSON rejects unknown fields and a weight of 0, because either would silently give one vote.
func (list *entries) UnmarshalJSON(text []byte) error {
	var all []json.RawMessage
	if err := json.Unmarshal(text, &all); err != nil {
		return err
	}
	for _, raw := range all {
		var e struct {
			entry
			Weight *chat.Weight `json:"weight"`
		}
		strict := json.NewDecoder(bytes.NewReader(raw))
		strict.DisallowUnknownFields()
		isPlainName := json.Unmarshal(raw, &e.Name) == nil
		if !isPlainName && strict.Decode(&e) != nil {
			return wrongValue("voters", "")
		}
		if e.Weight != nil && *e.Weight == 0 {
			return wrongValue("voters", "")
		}
		if e.Weight == nil {
			e.Weight = new(chat.Weight)
		}
		*list = append(*list, chat.RollEntry{
			Name:    e.Name,
			Weight:  *e.Weight,
			Person:  chat.Person{ID: e.Person},
			Present: e.Present,
			Proxy:   e.Proxy,
		})
	}
	return nil
}
