package minutes

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// From version 3 on, the opening of minutes states what the range cannot prove: the place, the chair, the secretary, the
// attendance and the agenda. Earlier versions ignore these terms.

// HasConversation reports whether the minutes that o opens include the messages.
func HasConversation(o *card.Opening) bool { return o.Stretch.Version < 3 || o.Terms.Conversation }

// checkTerms returns a *Fault if the terms are malformed. The rules of cards accept any terms in minutes, because earlier
// versions do.
func (m *Minutes) checkTerms() error {
	opening, t := &Exhibit{Role: Opening}, &m.Opening.Terms
	var decoding error
	if len(m.evidence) > 0 && m.evidence[0].Role == Opening {
		type strictTerms card.Terms // lacks the lenient decoder
		var move struct {
			Card struct {
				Terms strictTerms `json:"terms"`
			} `json:"card"`
		}
		opening = &m.evidence[0]
		p, _, _ := moveIn(opening)
		decoding = json.Unmarshal([]byte(p.Text), &move)
	}
	roll, err := card.SummaryOf(t.Roll, t.Quorum)
	badItem := func(item card.AgendaItem) bool {
		topic := card.Opening{Terms: card.Terms{Topic: item.Topic}}
		return topic.Topic() == "" || item.BeganMS < 0 || len(item.Note) > chat.MaxNoteText
	}
	switch {
	case decoding != nil:
		return opening.fault("Its terms cannot be read.")
	case err != nil:
		return opening.fault("Its roll or its quorum is malformed.")
	case max(len(t.Place), len(t.Chair), len(t.Secretary)) > chat.MaxOptionText:
		return opening.fault("Its place, chair or secretary is too long.")
	case t.EndedMS < 0 || len(t.Agenda) > chat.MaxAgendaItems || slices.ContainsFunc(t.Agenda, badItem):
		return opening.fault("Its agenda is malformed.")
	case m.version() >= 4 && !areWellFormed(&t.Added):
		return opening.fault("Its list of replaced minutes is malformed.")
	}
	if len(t.Roll) > 0 {
		roll.Entries = new(card.Reader{Person: personOf}).Shown(t.Roll)
		m.Roll = &roll
	}
	return nil
}

// digestTerms writes what version 3 adds to the digest. It names each field, so that a new field of card.Terms cannot
// change the digest of saved minutes.
func (m *Minutes) digestTerms(h io.Writer) {
	t := &m.Opening.Terms
	fmt.Fprintf(h, "terms %x %x %x %x %t %d\n", t.Place, t.Chair, t.Secretary, t.Quorum, t.Conversation, t.EndedMS)
	for _, e := range t.Roll {
		fmt.Fprintf(h, "entry %x %d %x %t %x\n", e.Name, int64(e.Weight), e.Key[:], e.Present, e.Proxy)
	}
	for _, item := range t.Agenda {
		fmt.Fprintf(h, "item %x %d %x\n", item.Topic, item.BeganMS, item.Note)
	}
	for _, v := range t.Writers {
		fmt.Fprintf(h, "writer %x %x\n", v.Key[:], v.Name)
	}
	for _, c := range m.Cards {
		if c.Tally == nil {
			continue
		}
		fmt.Fprintf(h, "tally %s %d %d %d %x\n", c.ID, int64(c.Tally.Cast), c.Tally.Elected, c.Tally.Tied, c.Tally.VoidReason)
		fmt.Fprintf(h, "%x %x %x %t %d\n", c.Tally.Mover, c.Tally.Seconder, c.Tally.Original, c.ByHands, c.Tally.ByChair)
		for _, item := range c.Items {
			fmt.Fprintf(h, "%d\n", int64(item.Weight))
		}
	}
}

// nameWriters records the names of those who only wrote messages, which minutes without the conversation cannot read.
func (m *Minutes) nameWriters() {
	for _, v := range append(slices.Clip(m.Opening.Terms.Writers), m.Author) {
		if m.names[v.Key] == "" {
			m.recordName(v)
		}
	}
}
