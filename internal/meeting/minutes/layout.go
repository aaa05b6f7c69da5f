package minutes

import (
	"fmt"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// shape selects the layout of a block. It is also the block's CSS class.
type shape string

const (
	title     shape = "title"
	section   shape = "section"
	subject   shape = "subject"
	paragraph shape = "text"
	roll      shape = "roll" // list of names; indented in plain text so it cannot fake a verdict
	verdict   shape = "verdict"
	warning   shape = "warning"
	fact      shape = "fact"      // rendered as "label: text"
	person    shape = "person"    // label is a name, and text a key
	count     shape = "count"     // label is an option, text its votes, and note the voters
	message   shape = "message"   // lead holds the message's index and time
	group     shape = "group"     // label names a group of people, and text lists them
	wording   shape = "wording"   // the text of a motion, with its line breaks
	remark    shape = "remark"    // a paragraph that must not be overlooked
	account   shape = "account"   // the note on an agenda item, with its line breaks
	autograph shape = "autograph" // a line for a handwritten signature; label is an office, and text a name
)

// block is the unit of the document: one line of the HTML source, or one paragraph of the plain text.
type block struct {
	shape                   shape
	lead, label, text, note string
	index                   uint64 // index of the related message
	formatted               bool   // render the markup in text
}

// part is a section of the document. Its name is reported in a [Fault].
type part struct {
	name   string
	blocks []block
}

// minute is the layout of a date with its time.
const minute = "2006-01-02 15:04"

// withoutEmpty removes the blocks that have no text.
func withoutEmpty(blocks ...block) []block {
	return slices.DeleteFunc(blocks, func(b block) bool { return b.text == "" })
}

// layout arranges minutes as parts and blocks, in their language. It does not modify the Minutes.
type layout struct {
	*Minutes
	words          *words
	addedWords     *addedWords     // since version 2
	meetingWords   *meetingWords   // since version 3
	revisedWords   *revisedWords   // since version 4
	clarifiedWords *clarifiedWords // since version 5
}

// parts returns the whole document.
func (l layout) parts() []part {
	if l.version() >= 3 {
		return append(l.meetingParts(), l.meetingClosingParts()...)
	}
	return append(l.chatParts(), l.chatClosingParts()...)
}

// warnings returns the warnings about polls and votes that have no result in these minutes. Version 1 has
// none.
func (l layout) warnings() (list []block) {
	if l.version() < 2 {
		return nil
	}
	for _, c := range l.Cards {
		if c.Type.IsVote() && !c.Closed {
			list = append(list, block{shape: warning, text: fmt.Sprintf(l.addedWords.stillOpen, c.Title)})
		}
	}
	if l.strays > 0 {
		list = append(list, block{shape: warning, text: fmt.Sprintf(l.addedWords.strays, l.strays)})
	}
	return list
}

// results returns a section with the heading and the results of the matching cards, or nil if no card
// matches.
func (l layout) results(match func(*chat.Card) bool, heading ...block) (list []block) {
	for _, s := range l.messages {
		if s.board == nil || !match(&l.Cards[s.card]) {
			continue
		}
		if list == nil {
			list = heading
		}
		list = append(list, cardRecord{l, s, &l.Cards[s.card]}.blocks()...)
	}
	return list
}

// unofficialResults returns the section on the decisions, motions and elections that no administrator opened.
func (l layout) unofficialResults(heading, explanation string) []block {
	return l.results(isUnofficialVote, block{shape: section, text: heading}, block{shape: paragraph, text: explanation})
}

// isUnofficialVote reports whether c is a decision, a motion or an election that no administrator opened.
func isUnofficialVote(c *chat.Card) bool { return (c.Majority != "" || c.Tally != nil) && c.Unofficial }

// keys lists all who signed an entry of the covered range, with the digits of their keys.
func (l layout) keys() []block {
	heading := either(l.version() >= 5, l.clarifiedWords.keys, l.words.keys)
	list := []block{{shape: section, text: heading}}
	for _, v := range l.Present {
		list = append(list, block{shape: person, label: l.names.withoutDigits(v), text: Digits(v.Key)})
	}
	return list
}

func (l layout) authorsKey() block {
	return block{shape: fact, label: l.words.authorsKey, text: Digits(l.Author.Key)}
}

// rangeFacts identifies the range of the room's order that the minutes cover.
func (l layout) rangeFacts() []block {
	s := l.Opening.Stretch
	return []block{
		{shape: fact, label: l.words.roomID, text: l.Room.String()},
		{shape: fact, label: l.words.places, text: fmt.Sprintf("%d – %d", s.First, s.Last)},
		{shape: fact, label: l.words.order, text: s.Order},
	}
}

func (l layout) weight(w chat.Weight) string { return card.WeightIn(w, l.Opening.Language) }

// quorum returns the quorum of a roll. With fractional weights, a rule such as ">50%" gives a number such as 6.750001, which
// reads better as "more than 6.75".
func (l layout) quorum(r *chat.Roll) string {
	if strings.HasPrefix(r.QuorumRule, ">") && r.Quorum%chat.OneVote != 0 {
		return fmt.Sprintf(l.meetingWords.moreThan, l.weight(r.Quorum-1))
	}
	return l.weight(r.Quorum)
}
