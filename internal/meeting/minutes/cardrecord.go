package minutes

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/ordering"
)

// cardRecord lays out the result of one card. Motions and elections are in ballot.go.
type cardRecord struct {
	layout
	message *recordedMessage // the message that opened the card
	card    *chat.Card
}

// blocks returns the record of the card.
func (r cardRecord) blocks() []block {
	c, state := r.card, r.state()
	var list []block
	switch {
	case c.Tally != nil:
		isRoutine := !c.Unofficial && c.Closed && c.Until.IsZero() // the chair opened and closed the vote
		list = r.ballot(sentences(when(!isRoutine, state), r.closingTime()))
	case c.Type == chat.CardPoll:
		list = r.poll(sentences(state, r.closingTime()))
	default:
		list = r.list(state)
	}
	for i := range list {
		list[i].index = r.message.Index
	}
	return list
}

// state says who opened the card, and whether and how it was closed.
func (r cardRecord) state() string {
	c := r.card
	var state string
	switch {
	case !c.Closed:
		state = r.words.open
	case !c.Until.IsZero() && !r.message.closed.Before(c.Until):
		state = fmt.Sprintf(r.words.until, r.local(c.Until.UnixMilli()).Format("15:04"))
	default:
		state = fmt.Sprintf(r.words.closed, r.names.list(c.ClosedBy))
	}
	if r.version() < 2 {
		return state
	}
	return fmt.Sprintf(r.addedWords.openedBy, r.names.list(c.Author)) + " " + state
}

// closingTime says, from version 3 on, when the card was closed.
func (r cardRecord) closingTime() string {
	if r.version() < 3 || r.message.closed.IsZero() {
		return ""
	}
	return fmt.Sprintf(r.meetingWords.closedAt, r.message.closed.Format("15:04"))
}

// list returns the record of a card that is no vote, such as a list of speakers.
func (r cardRecord) list(state string) []block {
	c := r.card
	heading, lines := card.Types[c.Type].Record(c, r.words.language, r.names.list)
	list := []block{{shape: subject, label: heading, text: c.Title}}
	for _, l := range lines {
		list = append(list, block{shape: count, label: l.Label, text: l.Value, note: notes(l.Notes...)})
	}
	if len(c.Items) == 0 {
		state = r.words.nobody + " " + state
	}
	return append(list, block{shape: paragraph, text: state})
}

// poll returns the record of a poll, a quiz, or a decision, which is a poll that needs a majority.
func (r cardRecord) poll(state string) []block {
	w, c, late := r.words, r.card, r.latecomers()
	isDecision := c.Majority != ""
	showsCounts := c.Closed || !c.HideCounts
	list := []block{{shape: subject, label: either(c.Quiz, w.quiz, w.poll), text: c.Title}}
	for i, item := range c.Items {
		if isDecision {
			item.Text = w.choices[i]
		}
		list = append(list, block{
			shape: count,
			label: item.Text,
			text:  when(showsCounts, strconv.Itoa(item.Count)),
			note:  notes(when(slices.Contains(c.Answer, i+1), w.right), r.names.list(item.People...)),
		})
	}
	if n := len(late.uncounted); n > 0 {
		list = append(list, block{
			shape: count,
			label: w.late,
			text:  strconv.Itoa(n),
			note:  when(!c.HideNames, r.names.list(late.uncounted...)),
		})
	}
	facts := fmt.Sprintf(w.voted, c.Voted) + when(c.Several, " "+w.several)
	if isDecision {
		list[0].label = either(c.Unofficial, r.addedWords.vote, w.decision)
		list = append(list, r.missingRow(late))
		facts = sentences(
			fmt.Sprintf(w.listed, c.Voted, c.Listed),
			when(c.Quorum > 0, fmt.Sprintf(w.quorum, c.Quorum)),
			fmt.Sprintf(w.needs, w.majorities[c.Majority]),
		)
	}
	if n := len(late.changed); n > 0 {
		names := when(!c.HideNames, r.names.list(late.changed...))
		state += " " + fmt.Sprintf(w.changed, cmp.Or(names, strconv.Itoa(n)))
	}
	list = append(list, block{shape: paragraph, text: facts + " " + state + when(!showsCounts, " "+w.hidden)})
	if c.Verdict != "" && !c.Unofficial {
		list = append(list, block{shape: verdict, text: w.verdicts[c.Verdict]})
	}
	return list
}

// missingRow returns the row of those who did not vote in a decision, not even late.
func (r cardRecord) missingRow(late latecomers) block {
	votedLate := func(p chat.Person) bool {
		return slices.ContainsFunc(late.uncounted, func(l chat.Person) bool { return l.ID == p.ID })
	}
	missing := slices.DeleteFunc(slices.Clone(r.card.Missing), votedLate)
	return block{
		shape: count,
		label: r.words.missing,
		text:  strconv.Itoa(len(missing)),
		note:  r.names.list(missing...),
	}
}

// lateVote is a vote that came after the close.
type lateVote struct {
	card.Voter        // the sender
	castFor    string // the name on the roll, if the sender voted as a proxy or as the chair
}

// latecomers lists the eligible voters who voted after a poll was closed.
type latecomers struct {
	uncounted []chat.Person
	changed   []chat.Person // people whose earlier vote still counts
}

func (r cardRecord) latecomers() (late latecomers) {
	seen := map[ordering.PersonKey]bool{}
	for _, v := range r.message.late {
		if seen[v.Key] {
			continue
		}
		seen[v.Key] = true
		c, _ := r.message.board.Show(card.Reader{Key: v.Key})
		switch {
		case c.Barred:
		case slices.ContainsFunc(c.Items, func(i chat.CardItem) bool { return i.Chosen }):
			late.changed = append(late.changed, personOf(v.Voter))
		default:
			late.uncounted = append(late.uncounted, personOf(v.Voter))
		}
	}
	return late
}
