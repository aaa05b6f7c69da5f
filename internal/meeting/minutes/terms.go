package minutes

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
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
func (r *reading) checkTerms() error {
	opening, t := &Exhibit{Role: Opening}, &r.Opening.Terms
	var decoding error
	if len(r.evidence) > 0 && r.evidence[0].Role == Opening {
		type strictTerms card.Terms // lacks the lenient decoder
		var move struct {
			Card struct {
				Terms strictTerms `json:"terms"`
			} `json:"card"`
		}
		opening = &r.evidence[0]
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
		return opening.fault("The meeting details cannot be read.")
	case err != nil:
		return opening.fault("The voter roll or the quorum is malformed.")
	case max(len(t.Place), len(t.Chair), len(t.Secretary)) > chat.MaxOptionText:
		return opening.fault("The name of the place, chair or secretary is too long.")
	case t.EndedMS < 0 || len(t.Agenda) > chat.MaxAgendaItems || slices.ContainsFunc(t.Agenda, badItem):
		return opening.fault("The agenda is malformed.")
	case r.version() >= 4 && !areWellFormed(&t.Added):
		return opening.fault("The list of replaced minutes is malformed.")
	}
	if len(t.Roll) > 0 {
		roll.Entries = new(card.Reader{Person: personOf}).Shown(t.Roll)
		r.Roll = &roll
	}
	return nil
}

// maxReplaced limits the earlier minutes that one page names.
const maxReplaced = 50

func areWellFormed(t *card.AddedTerms) bool {
	isMalformed := func(earlier card.ReplacedMinutes) bool {
		digest, err := hex.DecodeString(earlier.Digest)
		return err != nil || len(digest) != sha256.Size
	}
	return !t.Malformed && len(t.Replaces) <= maxReplaced && !slices.ContainsFunc(t.Replaces, isMalformed)
}
