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
	now     *turn  // current speaker, or nil
	done    []turn // the latest finished turns, oldest first
	seconds int    // time limit per speaker; 0 means none
}

// turn records a speaker and when they were given the floor.
type turn struct {
	Voter
	since time.Time
}

func newSpeakers(_ *Opening, j *undoLog) (rules, error) { return &speakers{journal: j}, nil }

func (s *speakers) play(m *Played) error {
	isAboutSender := m.Item == "" || m.Item == m.By.ID()
	chairActions := []chat.Action{chat.DoLower, chat.DoNext, chat.DoUp, chat.DoTime}
	switch {
	case m.Do == chat.DoHand:
		return s.raise(m.By)
	case m.Do == chat.DoLower && isAboutSender:
		return s.lower(func(v Voter) bool { return v.Key == m.By.Key })
	case !slices.Contains(chairActions, m.Do):
		return errNoSuchMove
	case !m.chair:
		return errNotChair
	}
	return s.playAsChair(m)
}

// playAsChair applies one of the moves that only the chair may make. Move.Item is the id of a person.
func (s *speakers) playAsChair(m *Played) error {
	isNamed := func(v Voter) bool { return v.ID() == m.Item }
	i := slices.IndexFunc(s.waiting, isNamed)
	switch {
	case m.Do == chat.DoTime:
		return s.setTimeLimit(m.Seconds)
	case m.Do == chat.DoLower:
		return s.lower(isNamed)
	case m.Do == chat.DoNext && m.Item == "":
		s.call(0, m.Time)
	case i < 0:
		return errNoSuchItem
	case m.Do == chat.DoNext:
		s.call(i, m.Time)
	case m.Do == chat.DoUp && i > 0:
		waiting := slices.Clone(s.waiting)
		waiting[i-1], waiting[i] = waiting[i], waiting[i-1]
		set(s.journal, &s.waiting, waiting)
	}
	return nil
}

func (s *speakers) setTimeLimit(seconds int) error {
	if seconds < 0 || seconds > int(chat.MaxSpeakTime.Seconds()) {
		return chat.Errorf(chat.CodeInvalid,
			"The speaking time can be at most %d minutes.", int(chat.MaxSpeakTime.Minutes()))
	}
	set(s.journal, &s.seconds, seconds)
	return nil
}

// raise appends a person to the queue. A person who is already waiting keeps their place.
func (s *speakers) raise(by Voter) error {
	if slices.ContainsFunc(s.waiting, func(v Voter) bool { return v.Key == by.Key }) {
		return nil
	}
	if len(s.waiting) >= chat.MaxCardItems {
		return errFull
	}
	set(s.journal, &s.waiting, append(s.waiting, by))
	return nil
}

// lower removes the matching person from the queue. If that person is not waiting but speaking, it ends their turn.
func (s *speakers) lower(matches func(Voter) bool) error {
	i := slices.IndexFunc(s.waiting, matches)
	switch {
	case i >= 0:
		set(s.journal, &s.waiting, slices.Concat(s.waiting[:i], s.waiting[i+1:]))
	case s.now != nil && matches(s.now.Voter):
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
		set(s.journal, &s.now, &turn{Voter: s.waiting[i], since: at})
		set(s.journal, &s.waiting, slices.Concat(s.waiting[:i], s.waiting[i+1:]))
	}
}

// endTurn moves the current speaker, if any, to the finished turns. It keeps the latest chat.MaxCardItems of them.
func (s *speakers) endTurn() {
	if s.now == nil {
		return
	}
	excess := max(0, len(s.done)+1-chat.MaxCardItems)
	set(s.journal, &s.done, append(s.done[excess:], *s.now))
	set(s.journal, &s.now, nil)
}

// show lists the current speaker, then those waiting, then those who have spoken. Closing the card ends the current
// speaker's turn.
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
		var state string
		switch {
		case s.Done:
			state = lang.Tr(phrase.TableHasSpoken)
		case s.Now:
			state = lang.Tr(phrase.TableSpeaking)
		default:
			state = lang.Tr(phrase.TableWaiting)
		}
		rows = append(rows, []string{c.Title, s.By.Called(), timeCell(s.Time), state})
	}
	return rows
}

// speakersRecord implements Type.Record. It lists those who have spoken before the others.
func speakersRecord(c *chat.Card, language string, called func(...chat.Person) string) (string, []Line) {
	w := wordsOf(language)
	var done, others []Line
	for _, s := range c.Items {
		line := Line{Label: called(s.By), Notes: []string{w.notCalled}}
		if s.Done || s.Now {
			line.Value = s.Time.Format("15:04")
			line.Notes = []string{w.spoke}
		}
		if s.Done {
			done = append(done, line)
		} else {
			others = append(others, line)
		}
	}
	return w.speakers, append(done, others...)
}
