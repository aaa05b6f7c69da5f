package card

import (
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/ordering"
)

func init() {
	Types[chat.CardMinutes] = Type{
		emoji: "📝",
		open:  newMinutes,
		table: minutesTable,
		Moves: map[chat.Action]Fields{chat.DoSign: {anybody: true}},
	}
}

// maxZone is the largest offset of a time zone, in seconds.
const maxZone = 24 * 60 * 60

// MinutesRange identifies the range of the final order that minutes cover. Its hashes are in hex.
type MinutesRange struct {
	Version int    `json:"version"` // version of the format in package minutes
	Room    string `json:"room"`    // room name when the minutes were created
	First   uint64 `json:"first"`
	Last    uint64 `json:"last"`
	Before  string `json:"before"` // the order hash before First
	Order   string `json:"order"`  // the order hash at Last
	Zone    int    `json:"zone"`   // seconds east of UTC
	Digest  string `json:"digest"` // hash of the minutes' content
}

// Corrects reports whether minutes with the range s take the place of earlier ones: they cover all that the
// earlier ones do.
func (s *MinutesRange) Corrects(earlier *MinutesRange) bool {
	return s.First <= earlier.First && s.Last >= earlier.Last
}

// Signature returns the move that signs the minutes.
func (s *MinutesRange) Signature() Move {
	return Move{Do: chat.DoSign, Digest: s.Digest, Order: s.Order}
}

// SignedBy reports whether a move signs these minutes.
func (s *MinutesRange) SignedBy(m *Move) bool {
	return m.Do == chat.DoSign && m.Digest == s.Digest && m.Order == s.Order
}

// minutes is the state of a minutes card. It records each person's first signature.
type minutes struct {
	journal    *undoLog
	covered    *MinutesRange
	terms      *Terms
	signed     map[ordering.PersonKey]bool
	signatures []*Played // in room order
}

func newMinutes(o *Opening, j *undoLog) (rules, error) {
	if o.Stretch == nil || !o.Stretch.isValid() {
		return nil, errNoSuchMove
	}
	return &minutes{
		journal: j,
		covered: o.Stretch,
		terms:   &o.Terms,
		signed:  map[ordering.PersonKey]bool{},
	}, nil
}

// isValid reports whether the fields of s are well-formed and within their limits.
func (s *MinutesRange) isValid() bool {
	switch {
	case s.Version < 1:
		return false
	case s.First == 0 || s.Last < s.First:
		return false
	case s.Last-s.First >= chat.MaxMinutes:
		return false
	case s.Zone < -maxZone || s.Zone > maxZone:
		return false
	case len(s.Room) > ordering.MaxName:
		return false
	}
	return isHexHash(s.Before) && isHexHash(s.Order) && isHexHash(s.Digest)
}

// isHexHash reports whether text is a hash in lower-case hex.
func isHexHash(text string) bool {
	return len(text) == 2*ordering.HashSize && strings.Trim(text, "0123456789abcdef") == ""
}

func (ms *minutes) play(m *Played) error {
	switch {
	case !ms.covered.SignedBy(&m.Move):
		return errNoSuchMove
	case ms.signed[m.By.Key]:
		return chat.Errorf(chat.CodeInvalid, "You have signed these minutes already.")
	case len(ms.signatures) >= chat.MaxBallots:
		return errFull
	}
	put(ms.journal, ms.signed, m.By.Key, true)
	set(ms.journal, &ms.signatures, append(ms.signatures, m))
	return nil
}

func (ms *minutes) show(c *chat.Card, to *Reader) {
	// newMinutes accepts any terms, so terms with an overlong text are left out here.
	t := ms.terms
	longest := max(len(t.Place), len(t.Chair), len(t.Secretary))
	if longest <= chat.MaxOptionText {
		c.Place = t.Place
		c.ChairName = t.Chair
		c.Secretary = t.Secretary
		c.Conversation = t.Conversation || ms.covered.Version < 3 // earlier formats always include the messages
	}
	for _, m := range ms.signatures {
		c.Items = append(c.Items, chat.CardItem{
			ID:   m.By.ID(),
			By:   to.Person(m.By),
			Time: m.Time,
			Own:  m.By.Key == to.Key,
		})
	}
}

func minutesTable(c *chat.Card, lang locale.Language) [][]string {
	rows := [][]string{{
		lang.Tr(phrase.TableTitle),
		lang.Tr(phrase.TableName),
		lang.Tr(phrase.TableKey),
		lang.Tr(phrase.TableTime),
	}}
	for _, s := range c.Items {
		id := "#" + s.By.ID // "#" keeps spreadsheets from parsing the id as a number
		rows = append(rows, []string{c.Title, s.By.Called(), id, timeCell(s.Time)})
	}
	return rows
}
