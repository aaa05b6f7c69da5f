package card

import (
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

func init() {
	Types[chat.CardSpeakers] = Type{
		emoji:  "✋",
		open:   newSpeakers,
		table:  speakersTable,
		Since:  1,
		Record: speakersRecord,
		Moves: map[chat.Action]Fields{
			chat.DoHand:  {counted: true},
			chat.DoLower: {Takes: "item"},
			chat.DoNext:  {Takes: "item"},
			chat.DoUp:    {Needs: "item"},
			chat.DoTime:  {Needs: "seconds"},
		},
	}
}

// speakers is the state of a speaker list. Raised hands queue in room order, and the chair can reorder them.
type speakers struct {
	journal *undoLog
	waiting []Voter
	now     *turn // current speaker, or nil
	done    []turn
	seconds int
}

// turn records a speaker and when they were given the floor.
type turn struct {
	Voter
	since time.Time
}

func newSpeakers(_ *Opening, j *undoLog) (rules, error) { return &speakers{journal: j}, nil }

func (s *speakers) play(m *Played) error {
	own := m.Item == "" || m.Item == m.By.ID()
	switch {
	case m.Do == chat.DoHand:
		return s.raise(m.By)
	case m.Do == chat.DoLower && own:
		return s.lower(func(v Voter) bool { return v.Key == m.By.Key })
	case m.Do != chat.DoLower && m.Do != chat.DoNext && m.Do != chat.DoUp && m.Do != chat.DoTime:
		return errNoSuchMove
	case !m.chair:
		return errNotChair
	}
	named := func(v Voter) bool { return v.ID() == m.Item }
	switch i := slices.IndexFunc(s.waiting, named); {
	case m.Do == chat.DoTime:
		if m.Seconds < 0 || m.Seconds > int(chat.MaxSpeakTime.Seconds()) {
			return chat.Errorf(chat.CodeInvalid,
				"The speaking time can be at most %d minutes.", int(chat.MaxSpeakTime.Minutes()))
		}
		set(s.journal, &s.seconds, m.Seconds)
	case m.Do == chat.DoLower:
		return s.lower(named)
	case m.Do == chat.DoNext && (i >= 0 || m.Item == ""):
		s.call(max(i, 0), m.Time)
	case i < 0:
		return errNoSuchItem
	case i > 0:
		waiting := slices.Clone(s.waiting)
		waiting[i-1], waiting[i] = waiting[i], waiting[i-1]
		set(s.journal, &s.waiting, waiting)
	}
	return nil
}

// raise appends a person to the queue. A person who is already waiting keeps their place.
func (s *speakers) raise(by Voter) error {
	switch {
	case slices.ContainsFunc(s.waiting, func(v Voter) bool { return v.Key == by.Key }):
	case len(s.waiting) >= chat.MaxCardItems:
		return errFull
	default:
		set(s.journal, &s.waiting, append(s.waiting, by))
	}
	return nil
}

func (s *speakers) lower(is func(Voter) bool) error {
	switch i := slices.IndexFunc(s.waiting, is); {
	case i >= 0:
		set(s.journal, &s.waiting, slices.Concat(s.waiting[:i], s.waiting[i+1:]))
	case s.now != nil && is(s.now.Voter):
		s.endTurn()
	default:
		return errNoSuchItem
	}
	return nil
}

// call ends the current turn and gives the floor to waiting[i], if it exists.
func (s *speakers) call(i int, at time.Time) {
	s.endTurn()
	if i < len(s.waiting) {
		set(s.journal, &s.now, &turn{s.waiting[i], at})
		set(s.journal, &s.waiting, slices.Concat(s.waiting[:i], s.waiting[i+1:]))
	}
}

func (s *speakers) endTurn() {
	if s.now != nil {
		set(s.journal, &s.done, append(s.done[max(0, len(s.done)+1-chat.MaxCardItems):], *s.now))
		set(s.journal, &s.now, nil)
	}
}

func (s *speakers) show(c *chat.Card, to *Reader) {
	add := func(t turn, now, done bool) {
		c.Items = append(c.Items, chat.CardItem{
			ID:   t.ID(),
			By:   to.Person(t.Voter),
			Time: t.since,
			Own:  t.Key == to.Key,
			Now:  now,
			Done: done,
		})
	}
	c.Seconds = s.seconds
	if s.now != nil && !c.Closed {
		add(*s.now, true, false)
	}
	for _, v := range s.waiting {
		add(turn{Voter: v}, false, false)
	}
	for _, t := range s.done {
		add(t, false, true)
	}
	if s.now != nil && c.Closed {
		add(*s.now, false, true)
	}
}

func speakersTable(c *chat.Card, lang locale.Language) [][]string {
	rows := [][]string{{
		lang.Tr(phrase.TableTitle),
		lang.Tr(phrase.TableName),
		lang.Tr(phrase.TableTime),
		lang.Tr(phrase.TableState),
	}}
	for _, s := range c.Items {
		state := pick(s.Done, lang.Tr(phrase.TableHasSpoken), pick(s.Now, lang.Tr(phrase.TableSpeaking), lang.Tr(phrase.TableWaiting)))
		rows = append(rows, []string{c.Title, s.By.Called(), timeCell(s.Time), state})
	}
	return rows
}

func speakersRecord(c *chat.Card, language string, called func(...chat.Person) string) (string, []Line) {
	w := wordsOf(language)
	var done, others []Line
	for _, s := range c.Items {
		line := Line{called(s.By), "", []string{w.notCalled}}
		if s.Done || s.Now {
			line.Value, line.Notes = s.Time.Format("15:04"), []string{w.spoke}
		}
		if s.Done {
			done = append(done, line)
		} else {
			others = append(others, line)
		}
	}
	return w.speakers, append(done, others...)
}
