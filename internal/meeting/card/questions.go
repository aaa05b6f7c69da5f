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
	journal   *undoLog
	hideNames bool
	list      []*question                // in room order
	asked     map[ordering.PersonKey]int // questions per person, including removed ones
}

type question struct {
	id, text string
	by       Voter
	at       time.Time
	votes    map[ordering.PersonKey]bool
	count    int // number of true values in votes
	answered bool
}

func newQuestions(o *Opening, j *undoLog) (rules, error) {
	return &questions{journal: j, hideNames: o.HideNames, asked: map[ordering.PersonKey]int{}}, nil
}

func (qs *questions) play(m *Played) error {
	if m.Do == chat.DoAsk {
		return qs.ask(m)
	}
	actionsOnQuestion := []chat.Action{chat.DoUpvote, chat.DoUnvote, chat.DoAnswer, chat.DoReopen, chat.DoRemove}
	if !slices.Contains(actionsOnQuestion, m.Do) {
		return errNoSuchMove
	}
	i := slices.IndexFunc(qs.list, func(q *question) bool { return q.id == m.Item })
	if i < 0 {
		return errNoSuchItem
	}

	q := qs.list[i]
	mayRemove := m.chair || q.by.Key == m.By.Key
	switch {
	case m.Do == chat.DoUpvote || m.Do == chat.DoUnvote:
		qs.setUpvote(q, m.By.Key, m.Do == chat.DoUpvote)
	case m.Do == chat.DoRemove && mayRemove:
		set(qs.journal, &qs.list, slices.Concat(qs.list[:i], qs.list[i+1:]))
	case !m.chair:
		return errNotChair
	default: // chat.DoAnswer or chat.DoReopen
		set(qs.journal, &q.answered, m.Do == chat.DoAnswer)
	}
	return nil
}

// setUpvote adds or retracts a person's upvote. It is idempotent.
func (qs *questions) setUpvote(q *question, by ordering.PersonKey, upvoted bool) {
	if q.votes[by] == upvoted {
		return
	}
	put(qs.journal, q.votes, by, upvoted)
	set(qs.journal, &q.count, q.count+pick(upvoted, 1, -1))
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

// show lists the open questions before the answered ones, and the most upvoted first within each group.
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
		if !qs.hideNames {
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

// questionsRecord implements Type.Record. It returns a line for each question.
func questionsRecord(c *chat.Card, language string, called func(...chat.Person) string) (heading string, lines []Line) {
	w := wordsOf(language)
	for _, q := range c.Items {
		asker := pick(c.HideNames, "", called(q.By))
		votes := ""
		if q.Count != 0 {
			plural := pick(q.Count == 1, "", "s")
			votes = strconv.Itoa(q.Count) + w.vote + plural
		}
		answered := pick(q.Done, w.answered, "")
		lines = append(lines, Line{Label: q.Text, Notes: []string{asker, votes, answered}})
	}
	return w.questions, lines
}
