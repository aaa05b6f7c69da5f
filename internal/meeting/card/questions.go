package card

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strconv"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/ordering"
)

func init() {
	Types[chat.CardQuestions] = Type{
		emoji:   "❓",
		open:    newQuestions,
		table:   questionsTable,
		Unnamed: true,
		Since:   1,
		Record:  questionsRecord,
		Moves: map[chat.Action]Fields{
			chat.DoAsk:    {Needs: "text", anybody: true},
			chat.DoUpvote: {Needs: "item", counted: true},
			chat.DoUnvote: {Needs: "item", counted: true},
			chat.DoAnswer: {Needs: "item"},
			chat.DoReopen: {Needs: "item"},
			chat.DoRemove: {Needs: "item"},
		},
	}
}

// questions is the state of a Q&A card: the questions asked and their upvotes.
type questions struct {
	journal *undoLog
	unnamed bool
	list    []*question // in room order
	asked   map[ordering.PersonKey]int
}

type question struct {
	id, text string
	by       Voter
	at       time.Time
	votes    map[ordering.PersonKey]bool
	count    int
	answered bool
}

func newQuestions(o *Opening, j *undoLog) (rules, error) {
	return &questions{journal: j, unnamed: o.HideNames, asked: map[ordering.PersonKey]int{}}, nil
}

func (qs *questions) play(m *Played) error {
	i := slices.IndexFunc(qs.list, func(q *question) bool { return q.id == m.Item })
	switch {
	case m.Do == chat.DoAsk:
		return qs.ask(m)
	case !slices.Contains([]chat.Action{chat.DoUpvote, chat.DoUnvote, chat.DoAnswer, chat.DoReopen, chat.DoRemove}, m.Do):
		return errNoSuchMove
	case i < 0:
		return errNoSuchItem
	}
	switch q := qs.list[i]; {
	case m.Do == chat.DoUpvote && !q.votes[m.By.Key]:
		put(qs.journal, q.votes, m.By.Key, true)
		set(qs.journal, &q.count, q.count+1)
	case m.Do == chat.DoUnvote && q.votes[m.By.Key]:
		put(qs.journal, q.votes, m.By.Key, false)
		set(qs.journal, &q.count, q.count-1)
	case m.Do == chat.DoUpvote || m.Do == chat.DoUnvote:
	case m.Do == chat.DoRemove && (m.chair || q.by.Key == m.By.Key):
		set(qs.journal, &qs.list, slices.Concat(qs.list[:i], qs.list[i+1:]))
	case !m.chair:
		return errNotChair
	default:
		set(qs.journal, &q.answered, m.Do == chat.DoAnswer)
	}
	return nil
}

// ask adds a question. Its id is a hash of author and text, so the id is the same whichever node submitted
// it.
func (qs *questions) ask(m *Played) error {
	if err := checkText(m.Text, chat.MaxCardText); err != nil {
		return err
	}
	sum := sha256.Sum256(append(m.By.Key[:], m.Text...))
	id := hex.EncodeToString(sum[:8])
	switch {
	case slices.ContainsFunc(qs.list, func(q *question) bool { return q.id == id }):
		return chat.Errorf(chat.CodeInvalid, "You have already asked this question.")
	case qs.asked[m.By.Key] >= chat.MaxAsked:
		return chat.Errorf(chat.CodeInvalid, "Each person can ask at most %d questions.", chat.MaxAsked)
	case len(qs.list) >= chat.MaxCardItems:
		return errFull
	}
	put(qs.journal, qs.asked, m.By.Key, qs.asked[m.By.Key]+1)
	set(qs.journal, &qs.list, append(qs.list, &question{
		id:    id,
		text:  m.Text,
		by:    m.By,
		at:    m.Time,
		votes: map[ordering.PersonKey]bool{},
	}))
	return nil
}

func (qs *questions) show(c *chat.Card, to *Reader) {
	var answered []chat.CardItem
	for _, q := range qs.list {
		item := chat.CardItem{
			ID:     q.id,
			Text:   q.text,
			Time:   q.at,
			Count:  q.count,
			Chosen: q.votes[to.Key],
			Own:    q.by.Key == to.Key,
			Done:   q.answered,
		}
		if !qs.unnamed {
			item.By = to.Person(q.by)
		}
		if q.answered {
			answered = append(answered, item)
		} else {
			c.Items = append(c.Items, item)
		}
	}
	for _, part := range [][]chat.CardItem{c.Items, answered} {
		slices.SortStableFunc(part, func(a, b chat.CardItem) int { return cmp.Compare(b.Count, a.Count) })
	}
	c.Items = append(c.Items, answered...)
}

func questionsTable(c *chat.Card, lang locale.Language) [][]string {
	rows := [][]string{{
		lang.Tr(phrase.TableTitle),
		lang.Tr(phrase.TableQuestion),
		lang.Tr(phrase.TableVotes),
		lang.Tr(phrase.TableName),
		lang.Tr(phrase.TableTime),
		lang.Tr(phrase.TableState),
	}}
	for _, q := range c.Items {
		state := pick(q.Done, lang.Tr(phrase.TableAnswered), lang.Tr(phrase.TableOpen))
		rows = append(rows, []string{c.Title, q.Text, strconv.Itoa(q.Count), q.By.Called(), timeCell(q.Time), state})
	}
	return rows
}

func questionsRecord(c *chat.Card, language string, called func(...chat.Person) string) (heading string, lines []Line) {
	w := wordsOf(language)
	for _, q := range c.Items {
		votes := pick(q.Count == 0, "", strconv.Itoa(q.Count)+w.vote+pick(q.Count == 1, "", "s"))
		lines = append(lines, Line{q.Text, "", []string{pick(c.HideNames, "", called(q.By)), votes, pick(q.Done, w.answered, "")}})
	}
	return w.questions, lines
}
