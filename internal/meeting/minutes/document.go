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
	"tertulia/internal/meeting/card"
	"tertulia/ordering"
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

func (m *Minutes) document() []part {
	w := m.words()
	if m.version() >= 3 {
		return append(m.meetingParts(w), m.meetingClosingParts(w)...)
	}
	return append(m.firstParts(w), m.closingParts(w)...)
}

// firstParts returns the parts that precede the signatures in versions 1 and 2.
func (m *Minutes) firstParts(w *words) []part {
	end := m.To.Format(minute)
	end = strings.TrimPrefix(end, m.From.Format("2006-01-02 "))
	head := []block{
		{shape: title, label: w.minutes, text: m.Opening.Title},
		{shape: fact, label: w.room, text: m.Opening.Stretch.Room},
		{shape: fact, label: w.when, text: m.From.Format(minute) + " – " + end + m.From.Format(" (UTC-07:00)")},
		{shape: fact, label: w.author, text: m.Author.Name, note: when(m.isShared(m.Author), Digits(m.Author.Key))},
	}
	head = append(head, m.warnings()...)
	names := m.participants(nil)
	present := []block{{shape: section, text: fmt.Sprintf("%s (%d)", w.present, len(names))}, {
		shape: roll,
		text:  cmp.Or(strings.Join(names, ", "), w.nobody),
	}}
	return []part{
		{"heading", head}, {"present", present},
		{"decisions", m.results(w, func(c *chat.Card) bool { return c.Majority != "" && !c.Unofficial }, block{shape: section, text: w.decisions})},
		{"others", m.results(w, isOther, block{shape: section, text: m.addedWords().others}, block{
			shape: paragraph,
			text:  m.addedWords().othersAre,
		})},
		{"results", m.results(w, func(c *chat.Card) bool { return c.Majority == "" }, block{shape: section, text: w.results})},
		{"conversation", m.conversation(w)},
	}
}

// closingParts returns the signatures, the keys, and the explanation of the evidence in versions 1 and 2.
func (m *Minutes) closingParts(w *words) []part {
	signed := []block{{shape: section, text: w.signatures}}
	for _, v := range m.Signers {
		signed = append(signed, block{
			shape: person,
			label: v.Name,
			text:  Digits(v.Key),
			note:  notes(v.Time.Format(minute), when(!v.Present, w.absent)),
		})
	}
	if len(m.Signers) == 0 {
		signed = append(signed, block{shape: verdict, text: w.unsigned})
	}
	proof := []block{{shape: section, text: w.proof}}
	for _, text := range m.proves(w) {
		proof = append(proof, block{shape: paragraph, text: text})
	}
	proof = append(append(proof, m.authorsKey()), m.rangeFacts(w)...)
	proof = append(proof, block{shape: fact, label: w.digest, text: m.Digest})
	return []part{{"signatures", signed}, {"keys", m.keys(w)}, {"proof", proof}}
}

func (m *Minutes) keys(w *words) []block {
	list := []block{{shape: section, text: w.keys}}
	for _, v := range m.Present {
		list = append(list, block{shape: person, label: m.nameOf(v), text: Digits(v.Key)})
	}
	return list
}

// rangeFacts identifies the range of the room's order that the minutes cover.
func (m *Minutes) rangeFacts(w *words) []block {
	s := m.Opening.Stretch
	return []block{
		{shape: fact, label: w.roomID, text: m.Room.String()},
		{shape: fact, label: w.places, text: fmt.Sprintf("%d – %d", s.First, s.Last)},
		{shape: fact, label: w.order, text: s.Order},
	}
}

// proves returns the paragraphs that explain what a page of version 1 or 2 proves.
func (m *Minutes) proves(w *words) []string {
	if m.version() == 1 {
		return w.proves
	}
	return append(slices.Clip(w.proves), m.addedWords().administrators)
}

// isOther reports whether c is a decision, a motion or an election that no administrator opened.
func isOther(c *chat.Card) bool { return (c.Majority != "" || c.Tally != nil) && c.Unofficial }

// warnings returns the warnings about polls and votes that have no result in these minutes. Version 1 has
// none.
func (m *Minutes) warnings() (list []block) {
	if m.version() < 2 {
		return nil
	}
	for _, c := range m.Cards {
		if c.Type.IsVote() && !c.Closed {
			list = append(list, block{shape: warning, text: fmt.Sprintf(m.addedWords().stillOpen, c.Title)})
		}
	}
	if m.strays > 0 {
		list = append(list, block{shape: warning, text: fmt.Sprintf(m.addedWords().strays, m.strays)})
	}
	return list
}

func (m *Minutes) authorsKey() block {
	return block{shape: fact, label: m.words().authorsKey, text: Digits(m.Author.Key)}
}

func (m *Minutes) conversation(w *words) []block {
	list := []block{{shape: section, text: w.conversation}}
	day, earlier, told := m.From.Format(time.DateOnly), map[ordering.EntryID]*recordedMessage{}, map[*recordedMessage]bool{}
	for _, s := range m.messages {
		p, at := &s.payload, m.timeOf(s.Exhibit)
		var of *recordedMessage
		if p.ReplyTo != nil {
			of = earlier[*p.ReplyTo]
		}
		earlier[s.Entry.ID()] = s
		if of != nil && !told[of] && m.isResultOf(s, of) {
			told[of] = true
			continue
		}
		if at.Format(time.DateOnly) != day {
			day = at.Format(time.DateOnly)
			list = append(list, block{shape: subject, text: day, index: s.Index})
		}
		b := block{
			shape:     message,
			index:     s.Index,
			lead:      fmt.Sprintf("%d · %s", s.Index, at.Format("15:04")),
			label:     m.writer(s),
			text:      p.Text,
			formatted: m.version() >= 2,
			note: notes(
				when(s.Gone, w.deleted), when(s.deleted && !s.Gone, w.later), when(s.Unread && !s.deleted, w.unread), when(p.Bot, w.bot),
				when(p.From != "", fmt.Sprintf(w.forwarded, p.From)), when(s.edited, w.edited)),
		}
		if of != nil {
			b.note = notes(fmt.Sprintf(w.answer, m.writer(of), m.timeOf(of.Exhibit).Format("15:04"), of.Index), b.note)
		}
		if p.File != nil {
			b.note = notes(fmt.Sprintf(w.file, p.File.Name), b.note)
		}
		if s.board != nil && p.Text == s.board.Opening().Text() { // the results section shows the full card
			b.text, b.note = "", notes(fmt.Sprintf(w.opened, m.Cards[s.card].Title), b.note)
		}
		list = append(list, b)
	}
	if m.Unshown > 0 {
		list = append(list, block{shape: paragraph, text: fmt.Sprintf(w.unshown, m.Unshown)})
	}
	return list
}

func (m *Minutes) writer(s *recordedMessage) string {
	key := s.Entry.Client.Key
	return m.displayName(card.Voter{Key: key, Name: cmp.Or(s.payload.Name, m.names[key])})
}

// isResultOf reports whether s is exactly the result message that a node posts after closing the card in the
// message of.
func (m *Minutes) isResultOf(s, of *recordedMessage) bool {
	if of.board == nil || s.board != nil || s.edited || s.payload.File != nil || s.payload.From != "" {
		return false
	}
	c := &m.Cards[of.card]
	return c.Closed && c.Index < s.Index && s.Entry.Origin.Device == of.closer && s.payload.Text == card.Result(c)
}

// results returns a section with the heading and the results of the matching cards, or nil if no card
// matches.
func (m *Minutes) results(w *words, match func(*chat.Card) bool, heading ...block) (list []block) {
	for _, s := range m.messages {
		if s.board == nil || !match(&m.Cards[s.card]) {
			continue
		}
		if list == nil {
			list = heading
		}
		list = append(list, m.record(w, s, &m.Cards[s.card])...)
	}
	return list
}

// record returns the blocks for the card c in the message s.
func (m *Minutes) record(w *words, s *recordedMessage, c *chat.Card) []block {
	list := m.result(w, s, c)
	for i := range list {
		list[i].index = s.Index
	}
	return list
}

// latecomers lists the eligible voters who voted after a poll was closed.
type latecomers struct {
	uncounted []chat.Person
	changed   []chat.Person // people whose earlier vote still counts
}

func lateOn(s *recordedMessage) (late latecomers) {
	seen := map[ordering.PersonKey]bool{}
	for _, v := range s.late {
		if seen[v.Key] {
			continue
		}
		seen[v.Key] = true
		switch c, _ := s.board.Show(card.Reader{Key: v.Key}); {
		case c.Barred:
		case slices.ContainsFunc(c.Items, func(i chat.CardItem) bool { return i.Chosen }):
			late.changed = append(late.changed, personOf(v))
		default:
			late.uncounted = append(late.uncounted, personOf(v))
		}
	}
	return late
}

func (m *Minutes) result(w *words, s *recordedMessage, c *chat.Card) []block {
	state := w.open
	switch {
	case !c.Closed:
	case !c.Until.IsZero() && !s.closed.Before(c.Until):
		state = fmt.Sprintf(w.until, m.local(c.Until.UnixMilli()).Format("15:04"))
	default:
		state = fmt.Sprintf(w.closed, m.displayNames(c.ClosedBy))
	}
	if m.version() >= 2 {
		state = fmt.Sprintf(m.addedWords().openedBy, m.displayNames(c.Author)) + " " + state
	}
	ended := when(m.version() >= 3 && !s.closed.IsZero(), fmt.Sprintf(m.meetingWords().closedAt, s.closed.Format("15:04")))
	if c.Tally != nil {
		return m.ballot(w, s, c, sentences(when(c.Unofficial || !c.Closed || !c.Until.IsZero(), state), ended)) // the chair's routine goes without saying
	}
	if c.Type == chat.CardPoll {
		return m.poll(w, c, sentences(state, ended), lateOn(s))
	}
	heading, lines := card.Types[c.Type].Record(c, card.In(w.language), m.displayNames)
	list := []block{{shape: subject, label: heading, text: c.Title}}
	for _, l := range lines {
		list = append(list, block{shape: count, label: l.Label, text: l.Value, note: notes(l.Notes...)})
	}
	if len(c.Items) == 0 {
		state = w.nobody + " " + state
	}
	return append(list, block{shape: paragraph, text: state})
}

func (m *Minutes) poll(w *words, c *chat.Card, state string, late latecomers) []block {
	list, counted := []block{{shape: subject, label: cmp.Or(when(c.Quiz, w.quiz), w.poll), text: c.Title}}, c.Closed || !c.HideCounts
	for i, item := range c.Items {
		if c.Majority != "" {
			item.Text = w.choices[i]
		}
		list = append(list, block{
			shape: count,
			label: item.Text,
			text:  when(counted, strconv.Itoa(item.Count)),
			note:  notes(when(slices.Contains(c.Answer, i+1), w.right), m.displayNames(item.People...)),
		})
	}
	if n := len(late.uncounted); n > 0 {
		list = append(list, block{
			shape: count,
			label: w.late,
			text:  strconv.Itoa(n),
			note:  when(!c.HideNames, m.displayNames(late.uncounted...)),
		})
	}
	facts := fmt.Sprintf(w.voted, c.Voted) + when(c.Several, " "+w.several)
	if c.Majority != "" {
		list[0].label = cmp.Or(when(c.Unofficial, m.addedWords().vote), w.decision)
		missing := slices.DeleteFunc(slices.Clone(c.Missing), func(p chat.Person) bool {
			return slices.ContainsFunc(late.uncounted, func(l chat.Person) bool { return l.ID == p.ID })
		})
		list = append(list, block{
			shape: count,
			label: w.missing,
			text:  strconv.Itoa(len(missing)),
			note:  m.displayNames(missing...),
		})
		facts = fmt.Sprintf(w.listed, c.Voted, c.Listed) + when(c.Quorum > 0, " "+fmt.Sprintf(w.quorum, c.Quorum)) + " " + fmt.Sprintf(w.needs, w.majorities[c.Majority])
	}
	if n := len(late.changed); n > 0 {
		state += " " + fmt.Sprintf(w.changed, cmp.Or(when(!c.HideNames, m.displayNames(late.changed...)), strconv.Itoa(n)))
	}
	list = append(list, block{shape: paragraph, text: facts + " " + state + when(!counted, " "+w.hidden)})
	if c.Verdict != "" && !c.Unofficial {
		list = append(list, block{shape: verdict, text: w.verdicts[c.Verdict]})
	}
	return list
}

// Digits returns the first 8 bytes of key as grouped hex digits, for people to compare.
func Digits(key ordering.PersonKey) string {
	return fmt.Sprintf("%x %x %x %x", key[:2], key[2:4], key[4:6], key[6:8])
}

// displayName returns v's name on the roll, or else their chat name.
func (m *Minutes) displayName(v card.Voter) string {
	return cmp.Or(m.rollNames[personOf(v).ID], m.chatName(v))
}

// nameOf is like displayName, but appends no digits.
func (m *Minutes) nameOf(v card.Voter) string {
	return cmp.Or(m.rollNames[personOf(v).ID], v.Name, "?")
}

// chatName returns the name under which v wrote. The key's digits are appended if the name is empty or not unique.
func (m *Minutes) chatName(v card.Voter) string {
	if v.Name != "" && m.nameOwners[folded(v.Name)] == v.Key {
		return v.Name
	}
	return cmp.Or(v.Name, "?") + " (" + Digits(v.Key) + ")"
}

// isShared reports whether somebody else in the minutes has a person's name.
func (m *Minutes) isShared(v card.Voter) bool {
	bearer, known := m.nameOwners[folded(v.Name)]
	return known && bearer != v.Key
}

// displayNames returns the people's display names, sorted and separated by commas.
func (m *Minutes) displayNames(people ...chat.Person) string {
	voters, names := make([]card.Voter, len(people)), make([]string, len(people))
	for i, p := range people {
		voters[i].Name = p.Name
		_, _ = hex.Decode(voters[i].Key[:], []byte(p.ID)) // personOf produced valid hex
	}
	slices.SortFunc(voters, byName)
	for i, v := range voters {
		names[i] = m.displayName(v)
	}
	return strings.Join(names, ", ")
}

func byName(a, b card.Voter) int {
	return cmp.Or(strings.Compare(sortKey(a.Name), sortKey(b.Name)), slices.Compare(a.Key[:], b.Key[:]))
}

// sortKey lowercases name and strips Latin-1 accents. Like folded, it avoids the Unicode tables.
func sortKey(name string) string {
	const plain = "aaaaaaaceeeeiiiidnoooooxouuuuyts" + "aaaaaaaceeeeiiiidnooooo/ouuuuyty" // from À to ÿ
	return strings.Map(func(r rune) rune {
		switch {
		case r >= 'A' && r <= 'Z':
			return r + 'a' - 'A'
		case r >= 'À' && r <= 'ÿ':
			return rune(plain[r-'À'])
		}
		return r
	}, name)
}

// unaccented extends sortKey to Latin Extended-A, combining accents, and Greek and Cyrillic capitals, and folds the result.
func unaccented(name string) string {
	const plain = "aaaaaaccccccccddddeeeeeeeeeegggggggghhhhiiiiiiiiiiiijjkkkllllllllll" +
		"nnnnnnnnnoooooooorrrrrrssssssssttttttuuuuuuuuuuuuwwyyyzzzzzzs" // from Ā to ſ
	return strings.Map(func(r rune) rune {
		switch {
		case r >= 'Ā' && r <= 'ſ':
			return rune(plain[r-'Ā'])
		case r >= 0x300 && r <= 0x36F:
			return -1
		case r >= 0x391 && r <= 0x3A9, r >= 0x410 && r <= 0x42F:
			return r + 'a' - 'A'
		}
		return r
	}, folded(sortKey(name)))
}

// folded normalizes a name for collision detection. It avoids the Unicode tables, because they change between
// releases.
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
