package minutes

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/card"
	"tertulia/ordering"
)

// shape says how a block is laid out. It is also the block's class in a page.
type shape string

const (
	title     shape = "title"
	section   shape = "section"
	subject   shape = "subject"
	paragraph shape = "text"
	verdict   shape = "verdict"
	fact      shape = "fact"    // label: text
	person    shape = "person"  // label is a name, and text a key
	count     shape = "count"   // label is an option, text its votes, and note the voters
	message   shape = "message" // with a lead
)

// block is one line of a page, and one paragraph of a text.
type block struct {
	shape                   shape
	lead, label, text, note string
	index                   uint64 // of the message that it is about
}

// part is a section with its name for a Fault.
type part struct {
	name   string
	blocks []block
}

func (m *Minutes) document() []part {
	w, s := m.words(), m.Opening.Stretch
	const minute = "2006-01-02 15:04"
	end := m.To.Format(minute)
	end = strings.TrimPrefix(end, m.From.Format("2006-01-02 "))
	head := []block{
		{shape: title, label: w.minutes, text: m.Opening.Title},
		{shape: fact, label: w.room, text: s.Room},
		{shape: fact, label: w.when, text: m.From.Format(minute) + " – " + end + m.From.Format(" (UTC-07:00)")},
		{shape: fact, label: w.author, text: m.Author.Name, note: Digits(m.Author.Key)},
	}
	present := []block{{shape: section, text: fmt.Sprintf("%s (%d)", w.present, len(m.Present))}}
	for _, v := range m.Present {
		present = append(present, block{shape: person, label: cmp.Or(v.Name, "?"), text: Digits(v.Key)})
	}
	signed := []block{{shape: section, text: w.signatures}}
	for _, v := range m.Signers {
		signed = append(signed, block{shape: person, label: v.Name, text: Digits(v.Key), note: notes(v.Time.Format(minute), when(!v.Present, w.absent))})
	}
	if len(m.Signers) == 0 {
		signed = append(signed, block{shape: verdict, text: w.unsigned})
	}
	proof := []block{{shape: section, text: w.proof}}
	for _, text := range w.proves {
		proof = append(proof, block{shape: paragraph, text: text})
	}
	proof = append(proof,
		block{shape: fact, label: w.roomID, text: m.Room.String()}, block{shape: fact, label: w.places, text: fmt.Sprintf("%d – %d", s.First, s.Last)},
		block{shape: fact, label: w.order, text: s.Order}, block{shape: fact, label: w.digest, text: m.Digest})
	return []part{{"heading", head}, {"present", present}, {"results", m.results(w)}, {"conversation", m.conversation(w)}, {"signatures", signed}, {"proof", proof}}
}

func (m *Minutes) conversation(w *words) []block {
	list := []block{{shape: section, text: w.conversation}}
	day, indexes := m.From.Format(time.DateOnly), map[ordering.EntryID]uint64{}
	for _, s := range m.said {
		p, at, key := &s.payload, m.timeOf(s.Exhibit), s.Entry.Client.Key
		if at.Format(time.DateOnly) != day {
			day = at.Format(time.DateOnly)
			list = append(list, block{shape: subject, text: day, index: s.Index})
		}
		var answers uint64
		if indexes[s.Entry.ID()] = s.Index; p.ReplyTo != nil {
			answers = indexes[*p.ReplyTo]
		}
		b := block{
			shape: message, index: s.Index, lead: fmt.Sprintf("%d · %s", s.Index, at.Format("15:04")),
			label: m.called(card.Voter{Key: key, Name: cmp.Or(p.Name, m.names[key])}), text: p.Text,
			note: notes(
				when(s.Gone, w.deleted), when(s.deleted && !s.Gone, w.later), when(s.Unread && !s.deleted, w.unread), when(p.Bot, w.bot),
				when(answers > 0, fmt.Sprintf(w.answer, answers)), when(p.From != "", fmt.Sprintf(w.forwarded, p.From)), when(s.edited, w.edited)),
		}
		if p.File != nil {
			b.note = notes(fmt.Sprintf(w.file, p.File.Name), b.note)
		}
		list = append(list, b)
	}
	if m.Unshown > 0 {
		list = append(list, block{shape: paragraph, text: fmt.Sprintf(w.unshown, m.Unshown)})
	}
	return list
}

func (m *Minutes) results(w *words) (list []block) {
	for _, s := range m.said {
		if s.board == nil {
			continue
		}
		if list == nil {
			list = []block{{shape: section, text: w.results}}
		}
		for _, b := range m.result(w, &m.Cards[s.card]) {
			b.index = s.Index
			list = append(list, b)
		}
	}
	return list
}

func (m *Minutes) result(w *words, c *chat.Card) []block {
	state := w.open
	if c.Closed {
		state = fmt.Sprintf(w.closed, m.calledAll(c.ClosedBy))
	}
	if c.Type == chat.CardPoll {
		return m.poll(w, c, state)
	}
	heading, lines := card.Types[c.Type].Record(c, card.In(w.language), m.calledAll)
	list := []block{{shape: subject, label: heading, text: c.Title}}
	for _, l := range lines {
		list = append(list, block{shape: count, label: l.Label, text: l.Value, note: notes(l.Notes...)})
	}
	if len(c.Items) == 0 {
		state = w.nobody + " " + state
	}
	return append(list, block{shape: paragraph, text: state})
}

func (m *Minutes) poll(w *words, c *chat.Card, state string) []block {
	list, counted := []block{{shape: subject, label: w.poll, text: c.Title}}, c.Closed || !c.HideCounts
	for i, item := range c.Items {
		if c.Majority != "" {
			item.Text = w.choices[i]
		}
		list = append(list, block{
			shape: count, label: item.Text, text: when(counted, strconv.Itoa(item.Count)),
			note: notes(when(slices.Contains(c.Answer, i+1), w.right), m.calledAll(item.People...)),
		})
	}
	facts := fmt.Sprintf(w.voted, c.Voted)
	if c.Majority != "" {
		list[0].label = w.decision
		list = append(list, block{shape: count, label: w.missing, text: strconv.Itoa(len(c.Missing)), note: m.calledAll(c.Missing...)})
		facts = fmt.Sprintf(w.listed+" "+w.quorum+" "+w.needs, c.Voted, c.Listed, c.Quorum, w.majorities[c.Majority])
	}
	list = append(list, block{shape: paragraph, text: facts + " " + state + when(!counted, " "+w.hidden)})
	if c.Verdict != "" {
		list = append(list, block{shape: verdict, text: w.verdicts[c.Verdict]})
	}
	return list
}

// Digits returns the beginning of a key as people compare it.
func Digits(key ordering.PersonKey) string {
	return fmt.Sprintf("%x %x %x %x", key[:2], key[2:4], key[4:6], key[6:8])
}

// called returns a name, with the digits of the key unless only this person has it.
func (m *Minutes) called(v card.Voter) string {
	if v.Name != "" && m.bearers[folded(v.Name)] == v.Key {
		return v.Name
	}
	return cmp.Or(v.Name, "?") + " (" + Digits(v.Key) + ")"
}

func (m *Minutes) calledAll(people ...chat.Person) string {
	names := make([]string, len(people))
	for i, p := range people {
		v := card.Voter{Name: p.Name}
		_, _ = hex.Decode(v.Key[:], []byte(p.ID)) // showCards wrote it
		names[i] = m.called(v)
	}
	return strings.Join(names, ", ")
}

// folded returns what is equal in names that collide. It uses no table of Unicode, since those change.
func folded(name string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r >= 'A' && r <= 'Z':
			return r + 'a' - 'A'
		case r <= ' ', r == 0xA0, r == 0xAD, r >= 0x2000 && r <= 0x200F, r >= 0x2060 && r <= 0x206F, r == 0xFEFF:
			return -1
		}
		return r
	}, name)
}

func when(so bool, text string) string {
	if so {
		return text
	}
	return ""
}

func notes(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " · ")
}
