package card

import (
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"tertulia/chat"
	"tertulia/ordering"
)

// doOpen is the action that turns a message into a card. Only the message's author may use it.
const doOpen chat.Action = "open"

// Move is an action on a card, stored as JSON in the text of an entry. The person's signature covers the move
// and the card's id.
type Move struct {
	Do chat.Action `json:"do"`
	// Counter orders one person's moves on the same item, even if they were sent through different nodes. A
	// move with a lower counter than an earlier one has no effect.
	Counter int64    `json:"n,omitempty"`
	Choices []int    `json:"choices,omitempty"`
	Item    string   `json:"item,omitempty"`
	Text    string   `json:"text,omitempty"`
	Seconds int      `json:"seconds,omitempty"`
	Card    *Opening `json:"card,omitempty"`
	Digest  string   `json:"digest,omitempty"` // for signing minutes; see [MinutesRange]
	Order   string   `json:"order,omitempty"`
	Details Details  `json:"details,omitzero"`
}

// Opening is the stored form of a [chat.CardSpec].
type Opening struct {
	Type       chat.CardType `json:"type"`
	Title      string        `json:"title"`
	UntilMS    int64         `json:"until,omitempty"`
	Language   string        `json:"language,omitempty"`
	HideNames  bool          `json:"hide_names,omitempty"`
	Options    []string      `json:"options,omitempty"`
	Several    bool          `json:"several,omitempty"`
	HideCounts bool          `json:"hide_counts,omitempty"`
	Answer     []int         `json:"answer,omitempty"`
	Majority   chat.Majority `json:"majority,omitempty"`
	Voters     []Voter       `json:"voters,omitempty"`
	Quorum     int           `json:"quorum,omitempty"`
	Stretch    *MinutesRange `json:"stretch,omitempty"`
	Terms      Terms         `json:"terms,omitzero"`

	// Revised marks a motion or an election that follows the rules C15 to C17. It is stored as a suffix of the
	// type, so that released versions see no card, and cannot count another result.
	Revised bool `json:"-"`
}

// revisedSuffix follows the stored type of a revised vote.
const revisedSuffix = "/2"

// Voter is a person who has made a move or is eligible to vote.
type Voter struct {
	Key  ordering.PersonKey
	Name string
}

// Limits of the fields of a move. maxMS keeps times within the four-digit years that JSON encoding supports,
// and keeps counters from overflowing.
const (
	maxMS       = 253402214400000
	maxLanguage = 35 // bytes
)

// MoveOf converts a [chat.Move] to its stored form, leaving Counter and the entries of a roll unset.
func MoveOf(m *chat.Move) Move {
	move := Move{
		Do:      m.Do,
		Choices: m.Choices,
		Item:    m.Item,
		Text:    strings.TrimSpace(m.Text),
		Seconds: m.Seconds,
	}
	move.Details = Details{
		For:      m.For,
		Abstain:  m.Abstain,
		Totals:   m.Totals,
		Cast:     m.Cast,
		Majority: m.Majority,
		Seats:    m.Seats,
		Mover:    strings.TrimSpace(m.Mover),
		Seconder: strings.TrimSpace(m.Seconder),
	}
	if m.Do == chat.DoVote || m.Do == chat.DoHand {
		move.Item = ""
	}
	return move
}

// OpeningOf converts s to its stored form, leaving all lists of people unset.
func OpeningOf(s *chat.CardSpec) *Opening {
	o := &Opening{
		Type:       s.Type,
		Title:      strings.TrimSpace(s.Title),
		Language:   s.Language,
		HideNames:  s.HideNames,
		Several:    s.Several,
		HideCounts: s.HideCounts,
		Answer:     s.Answer,
		Majority:   s.Majority,
		Quorum:     s.Quorum,
	}
	for _, option := range s.Options {
		o.Options = append(o.Options, strings.TrimSpace(option))
	}
	if Types[s.Type].meeting {
		o.Terms = Terms{
			Quorum:     s.QuorumRule,
			Items:      o.Options,
			Majority:   s.Majority,
			Text:       strings.TrimSpace(s.Text),
			Seats:      s.Seats,
			HideCounts: s.HideCounts,
			ByHands:    s.ByHands,
		}
		if s.Quorum != 0 {
			o.Terms.Quorum = strconv.Itoa(s.Quorum)
		}
		if s.Type == chat.CardElection {
			o.Terms.Majority = ""
			o.Terms.Added.Majority = s.Majority
		}
		// These settings are now in Terms. Only a poll may have them in the Opening itself.
		o.Options = nil
		o.Majority = ""
		o.HideCounts = false
		o.Quorum = 0
	}
	if !s.Until.IsZero() {
		o.UntilMS = s.Until.UnixMilli()
	}
	return o
}

// Move validates o and returns the move that opens the card.
func (o *Opening) Move() (Move, error) {
	m := Move{Do: doOpen, Card: o}
	if _, err := o.rules(new(undoLog)); err != nil {
		return m, err
	}
	if len(m.Encode()) > ordering.MaxText {
		return m, chat.Errorf(chat.CodeInvalid, "The list of voters is too long.").WithHint("Choose fewer voters.")
	}
	return m, nil
}

// rules validates o and returns the initial state of its card, which records its changes in j.
func (o *Opening) rules(j *undoLog) (rules, error) {
	t, known := Types[o.Type]
	untilInRange := o.UntilMS >= 0 && o.UntilMS <= maxMS
	switch {
	case !known:
		return nil, chat.Errorf(chat.CodeInvalid, "%q is not a valid card type.", o.Type)
	case !untilInRange || len(o.Language) > maxLanguage:
		return nil, chat.Errorf(chat.CodeInvalid, "The closing time or the language is invalid.")
	case o.Type != chat.CardPoll && o.hasPollSettings():
		return nil, chat.Errorf(chat.CodeInvalid, "Options, voters and counting settings can only be set for a poll.")
	}
	if err := checkText(o.Title, chat.MaxCardText); err != nil {
		return nil, err
	}
	takesBallots := o.Type.IsVote() && !o.Terms.isEntered()
	mayHaveClosingTime := !t.meeting || takesBallots
	if o.UntilMS > 0 && !mayHaveClosingTime {
		return nil, chat.Errorf(chat.CodeInvalid,
			"You cannot set a closing time for a voter roll, an agenda, a paper ballot or a show of hands.")
	}
	return t.open(o, j)
}

// IsFormal reports whether o opens a card of a formal meeting: a roll, an agenda, a motion or an election.
func (o *Opening) IsFormal() bool { return Types[o.Type].meeting }

// hasPollSettings reports whether o sets any field that only a poll may set.
func (o *Opening) hasPollSettings() bool {
	hasOptions := len(o.Options) > 0 || len(o.Answer) > 0
	hasCountingSettings := o.Several || o.HideCounts
	hasDecisionSettings := len(o.Voters) > 0 || o.Majority != "" || o.Quorum != 0
	return hasOptions || hasCountingSettings || hasDecisionSettings
}

// maxTopic limits the name of an agenda item with its number, in bytes.
const maxTopic = chat.MaxOptionText + len("200. ")

// Topic returns the agenda item that the card belongs to, or "". An overlong topic is ignored rather than rejected,
// because versions that do not know Terms accept the card, and all versions must agree.
func (o *Opening) Topic() string { return pick(len(o.Terms.Topic) <= maxTopic, o.Terms.Topic, "") }

// checkText returns an error if s is blank, is not UTF-8, or is longer than limit bytes.
func checkText(s string, limit int) error {
	switch {
	case strings.Trim(s, " \t\r\n") == "":
		return chat.Errorf(chat.CodeInvalid, "A title, option or question must not be empty.")
	case !utf8.ValidString(s):
		return chat.Errorf(chat.CodeInvalid, "The message is not UTF-8 text.").WithHint("Convert it to UTF-8.")
	case len(s) > limit:
		return chat.Errorf(chat.CodeInvalid,
			"The text is %d bytes long; at most %d are allowed here.", len(s), limit).WithHint("Shorten the text.")
	}
	return nil
}

// Encode returns the text of the move's entry.
func (m *Move) Encode() string {
	stored := *m
	if m.Card != nil && m.Card.Revised {
		stored.Card = new(*m.Card)
		stored.Card.Type += revisedSuffix
	}
	var text strings.Builder
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	_ = e.Encode(&stored) // all fields can be encoded
	return strings.TrimSuffix(text.String(), "\n")
}

// Decode parses the text of a move's entry. For malformed text it returns the zero Move, which has no effect.
func Decode(text string) (m Move) {
	if err := json.Unmarshal([]byte(text), &m); err != nil {
		return Move{}
	}
	if m.Counter < 0 || m.Counter > maxMS {
		return Move{}
	}
	if m.Do == chat.DoVote || m.Do == chat.DoHand {
		m.Item = "" // these actions take no item, and one would give the move a separate counter
	}
	if o := m.Card; o != nil {
		isRevised := o.Type == chat.CardMotion+revisedSuffix || o.Type == chat.CardElection+revisedSuffix
		if isRevised {
			o.Type = o.Type[:len(o.Type)-len(revisedSuffix)]
			o.Revised = true
		}
	}
	return m
}

// Opens returns the type of card that m opens, or "" if m is not a valid opening. It does not check the
// author.
func (m *Move) Opens() chat.CardType {
	if m.Do != doOpen || m.Card == nil {
		return ""
	}
	if _, err := m.Card.rules(new(undoLog)); err != nil {
		return ""
	}
	return m.Card.Type
}

// OpensIn is like Opens for minutes of a format version. The versions before 3 do not know the cards of a meeting, and
// those before 4 do not know revised votes.
func (m *Move) OpensIn(version int) chat.CardType {
	t := m.Opens()
	switch {
	case t == "":
		return ""
	case version < 3 && Types[t].meeting:
		return ""
	case version < 4 && m.Card.Revised:
		return ""
	}
	return t
}

// AddedTerms returns the added terms that apply to a vote. There are none unless the vote is revised.
func (o *Opening) AddedTerms() AddedTerms {
	if !o.Revised {
		return AddedTerms{}
	}
	return o.Terms.Added
}

// OpeningPrefix returns the beginning of the text of the moves with which a node opens cards of a type.
func OpeningPrefix(t chat.CardType) string { return `{"do":"open","card":{"type":"` + string(t) + `"` }

// OpensOrCloses reports whether m is one of the moves that determine which cards are open or void. They include the
// count of a paper ballot, which cannot close before its tellers have confirmed it.
func (m *Move) OpensOrCloses() bool {
	endsCard := m.Do == chat.DoClose || m.Do == chat.DoVoid
	countsPaper := m.Do == chat.DoTally || m.Do == chat.DoAttest
	return m.Do == doOpen || endsCard || countsPaper
}

// DependsOnAdmin reports whether the effect of the move may depend on Played.Admin.
func (m *Move) DependsOnAdmin() bool {
	if m.Do == doOpen || m.Do == "" {
		return false
	}
	return !m.counted() && !m.fields().anybody
}

// counted reports whether Move.Counter orders m among its sender's moves.
func (m *Move) counted() bool {
	lowersOwnHand := m.Do == chat.DoLower && m.Item == ""
	return m.fields().counted || lowersOwnHand
}

// fields returns the description of m's action, or the zero Fields if no card type has that action.
func (m *Move) fields() Fields {
	for _, t := range Types {
		if f, has := t.Moves[m.Do]; has {
			return f
		}
	}
	return Fields{}
}

// ID returns the person's chat.Person.ID.
func (v Voter) ID() string { return hex.EncodeToString(v.Key[:8]) }

// Person converts v to a [chat.Person] with only a name and an id.
func (v Voter) Person() chat.Person { return chat.Person{Name: v.Name, ID: v.ID()} }

// MarshalText writes the key in base64, a space and the name.
func (v Voter) MarshalText() ([]byte, error) {
	return fmt.Appendf(nil, "%s %s", base64.RawURLEncoding.EncodeToString(v.Key[:]), v.Name), nil
}

// UnmarshalText reads what MarshalText writes.
func (v *Voter) UnmarshalText(text []byte) error {
	digits, name, _ := strings.Cut(string(text), " ")
	key, err := base64.RawURLEncoding.DecodeString(digits)
	validKey := err == nil && len(key) == len(v.Key)
	validName := name != "" && len(name) <= ordering.MaxName
	if !validKey || !validName {
		return errors.New("card: malformed voter")
	}
	v.Key = ordering.PersonKey(key)
	v.Name = name
	return nil
}
