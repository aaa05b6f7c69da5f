package card

import (
	"slices"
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
	journal *undoLog
	stretch *MinutesRange
	terms   *Terms
	signed  map[ordering.PersonKey]bool
	list    []*Played
}

func newMinutes(o *Opening, j *undoLog) (rules, error) {
	s := o.Stretch
	noHash := func(h string) bool { return len(h) != 2*ordering.HashSize || strings.Trim(h, "0123456789abcdef") != "" }
	if s == nil || s.Version < 1 || s.First == 0 || s.Last < s.First || s.Last-s.First >= chat.MaxMinutes || s.Zone < -maxZone || s.Zone > maxZone ||
		len(s.Room) > ordering.MaxName || slices.ContainsFunc([]string{s.Before, s.Order, s.Digest}, noHash) {
		return nil, errNoSuchMove
	}
	return &minutes{journal: j, stretch: s, terms: &o.Terms, signed: map[ordering.PersonKey]bool{}}, nil
}

func (ms *minutes) play(m *Played) error {
	switch {
	case !ms.stretch.SignedBy(&m.Move):
		return errNoSuchMove
	case ms.signed[m.By.Key]:
		return chat.Errorf(chat.CodeInvalid, "You have signed these minutes already.")
	case len(ms.list) >= chat.MaxBallots:
		return errFull
	}
	put(ms.journal, ms.signed, m.By.Key, true)
	set(ms.journal, &ms.list, append(ms.list, m))
	return nil
}

func (ms *minutes) show(c *chat.Card, to *Reader) {
	if t := ms.terms; max(len(t.Place), len(t.Chair), len(t.Secretary)) <= chat.MaxOptionText { // the rules accept any terms
		c.Place, c.ChairName, c.Secretary, c.Conversation = t.Place, t.Chair, t.Secretary, t.Conversation || ms.stretch.Version < 3
	}
	for _, m := range ms.list {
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
		rows = append(rows, []string{c.Title, s.By.Called(), "#" + s.By.ID, timeCell(s.Time)}) // "#" keeps spreadsheets from parsing the id as a number
	}
	return rows
}
