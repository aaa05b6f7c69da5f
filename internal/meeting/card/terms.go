package card

import (
	"encoding/base64"
	"encoding/json"
	"errors"

	"tertulia/chat"
	"tertulia/ordering"
)

// The fields that the cards of a meeting need are nested in one field of an opening and one of a move. Both are decoded
// leniently, because the earlier card types ignore unknown fields: a malformed value must not invalidate a poll.

// Terms holds the settings of an Opening that were added for formal meetings.
type Terms struct {
	// Topic is the agenda item that was current at the opening. Any type of card may have it.
	Topic string `json:"topic,omitempty"`

	Roll   []Entry  `json:"roll,omitempty"`   // a roll's first entries, or a copy of the roll for a vote or minutes
	Quorum string   `json:"quorum,omitempty"` // see [ParseQuorum]
	Items  []string `json:"items,omitempty"`  // the first items of an agenda, or the candidates of an election

	Majority   chat.Majority `json:"majority,omitempty"`
	Text       string        `json:"text,omitempty"`  // the wording of a motion, after its title
	Draft      string        `json:"draft,omitempty"` // the id of the vote's draft on the agenda
	Amends     string        `json:"amends,omitempty"`
	Amended    []string      `json:"amended,omitempty"`
	Original   string        `json:"original,omitempty"` // see chat.Tally
	Seats      int           `json:"seats,omitempty"`
	HideCounts bool          `json:"hide_counts,omitempty"`
	Tellers    []Voter       `json:"tellers,omitempty"` // if set, the vote is counted on paper
	ByHands    bool          `json:"by_hands,omitempty"`
	Recorder   Key           `json:"recorder,omitzero"` // enters the ballots of attendees without a device
	Mover      string        `json:"mover,omitempty"`
	Seconder   string        `json:"seconder,omitempty"`

	Added AddedTerms `json:"added,omitzero"`

	// The following fields are those of minutes.
	Place        string       `json:"place,omitempty"`
	Chair        string       `json:"chair,omitempty"`
	Secretary    string       `json:"secretary,omitempty"`
	Conversation bool         `json:"conversation,omitempty"`
	Agenda       []AgendaItem `json:"agenda,omitempty"`
	EndedMS      int64        `json:"ended,omitempty"`   // when the chair ended the meeting, or 0
	Writers      []Voter      `json:"writers,omitempty"` // people who only wrote messages, unless Conversation is set
}

// AddedTerms holds the terms that only revised votes and minutes of version 4 have. Released versions ignore them, so a
// malformed value must not affect the other terms.
type AddedTerms struct {
	Majority chat.Majority     `json:"majority,omitempty"` // what a candidate needs
	Excluded []string          `json:"excluded,omitempty"` // the names of the entries that have no ballot
	Replaces []ReplacedMinutes `json:"replaces,omitempty"`

	Malformed bool `json:"-"`
}

// ReplacedMinutes identifies minutes that newer ones correct.
type ReplacedMinutes struct {
	Digest  string `json:"digest"`
	DrawnMS int64  `json:"drawn"`
}

// UnmarshalJSON implements json.Unmarshaler.
func (a *AddedTerms) UnmarshalJSON(text []byte) error {
	type plain AddedTerms
	if json.Unmarshal(text, (*plain)(a)) != nil {
		*a = AddedTerms{Malformed: true}
	}
	return nil
}

// isEntered reports whether the chair enters the totals of a vote, which then takes no ballots.
func (t *Terms) isEntered() bool { return t.ByHands || len(t.Tellers) > 0 }

// AgendaItem is an item of the agenda as minutes record it.
type AgendaItem struct {
	Topic   string `json:"topic"`           // as in Terms.Topic
	BeganMS int64  `json:"began,omitempty"` // 0 if the meeting never reached the item
	Note    string `json:"note,omitempty"`
}

// UnmarshalJSON implements json.Unmarshaler. Malformed terms are empty, which no vote accepts.
func (t *Terms) UnmarshalJSON(text []byte) error {
	type plain Terms
	if json.Unmarshal(text, (*plain)(t)) != nil {
		*t = Terms{}
	}
	return nil
}

// Details holds the arguments of a Move that were added for formal meetings.
type Details struct {
	For     string        `json:"for,omitempty"` // the entry for which a proxy votes
	Abstain bool          `json:"abstain,omitempty"`
	ID      string        `json:"id,omitempty"` // of a new item, motion or amendment
	Roll    []Entry       `json:"roll,omitempty"`
	Totals  []chat.Weight `json:"totals,omitempty"`
	Cast    chat.Weight   `json:"cast,omitempty"`
	Void    bool          `json:"void,omitempty"` // a closing move also voids the vote, for the reason Move.Text

	Mover    string        `json:"mover,omitempty"`
	Seconder string        `json:"seconder,omitempty"`
	Majority chat.Majority `json:"majority,omitempty"`
	Seats    int           `json:"seats,omitempty"`

	malformed bool // the JSON could not be decoded, and all other fields are empty
}

// UnmarshalJSON implements json.Unmarshaler. A move with malformed details has no effect on the cards of a meeting.
func (d *Details) UnmarshalJSON(text []byte) error {
	type plain Details
	if json.Unmarshal(text, (*plain)(d)) != nil {
		*d = Details{malformed: true}
	}
	return nil
}

// Entry is the stored form of a chat.RollEntry. Its field names are short, so that a whole roll fits into one move.
type Entry struct {
	Name    string      `json:"n"`
	Weight  chat.Weight `json:"w"`
	Key     Key         `json:"k,omitzero"` // zero if the entry has no device
	Present bool        `json:"p,omitempty"`
	Proxy   string      `json:"x,omitempty"`
}

// Key is a person's key that is stored in base64.
type Key ordering.PersonKey

// MarshalText implements encoding.TextMarshaler.
func (k Key) MarshalText() ([]byte, error) { return base64.RawURLEncoding.AppendEncode(nil, k[:]), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (k *Key) UnmarshalText(text []byte) error {
	key, err := base64.RawURLEncoding.AppendDecode(nil, text)
	if err != nil || len(key) != len(k) {
		return errors.New("card: malformed key")
	}
	*k = Key(key)
	return nil
}
