package jsonline

import (
	"time"

	"tertulia/chat"
)

// Card is the JSON form of a chat.Card. It deliberately has no "index" field, which consumers would take for
// a position in the final order.
type Card struct {
	Event      string `json:"event,omitempty"` // see eventOf
	ID         string `json:"id"`
	Room       string `json:"room"`
	RoomID     string `json:"room_id"`
	Title      string `json:"title"`
	Sender     string `json:"sender"`
	SenderID   string `json:"sender_id"`
	Time       string `json:"time"`
	Until      string `json:"until,omitempty"`
	HideNames  bool   `json:"hide_names,omitempty"`
	Unofficial bool   `json:"unofficial,omitempty"` // no administrator opened it

	Options    []string   `json:"options,omitempty"`
	Counts     []int      `json:"counts,omitempty"` // omitted while the counts are hidden
	Names      [][]string `json:"names,omitempty"`  // the voters for each option
	Voted      *int       `json:"voted,omitempty"`
	Chosen     []int      `json:"chosen,omitempty"` // the viewer's choices
	Several    bool       `json:"several,omitempty"`
	HideCounts bool       `json:"hide_counts,omitempty"`
	Quiz       bool       `json:"quiz,omitempty"`
	Answer     []int      `json:"answer,omitempty"`

	Majority chat.Majority `json:"majority,omitempty"`
	Quorum   int           `json:"quorum,omitempty"`
	Listed   int           `json:"listed,omitempty"`
	Missing  []string      `json:"missing,omitzero"`
	Verdict  chat.Verdict  `json:"verdict,omitempty"`

	meeting

	Items   []cardItem `json:"items,omitzero"` // not set for polls
	Seconds int        `json:"seconds,omitempty"`
	First   string     `json:"first,omitempty"`
	Last    string     `json:"last,omitempty"`

	Overdue          bool     `json:"overdue,omitempty"`
	AwaitedMailboxes []string `json:"awaited_mailboxes,omitempty"`
	AwaitedMembers   []string `json:"awaited_members,omitempty"`
	Abandoned        bool     `json:"abandoned,omitempty"`

	Chair      bool   `json:"chair,omitempty"`
	Barred     bool   `json:"barred,omitempty"`
	Late       bool   `json:"late,omitempty"`
	Closed     bool   `json:"closed"`
	ClosedBy   string `json:"closed_by,omitempty"`
	ClosedAt   string `json:"closed_at,omitempty"`
	CloseIndex uint64 `json:"close_index,omitempty"`
	State      string `json:"state"`
}

type cardItem struct {
	ID     string `json:"id"`
	Text   string `json:"text,omitempty"`
	By     string `json:"by,omitempty"`
	ByID   string `json:"by_id,omitempty"`
	Time   string `json:"time,omitempty"`
	Count  *int   `json:"count,omitempty"`
	Chosen bool   `json:"chosen,omitempty"`
	Own    bool   `json:"own,omitempty"`
	Now    bool   `json:"now,omitempty"`
	Done   bool   `json:"done,omitempty"`

	point
}

// CardOf converts c to its JSON form. room is the name of its room.
func CardOf(c *chat.Card, room string) Card {
	l := Card{
		Event:            eventOf(c.Type),
		ID:               c.ID,
		Room:             room,
		RoomID:           c.RoomID,
		Title:            c.Title,
		Sender:           c.Author.Name,
		SenderID:         c.Author.ID,
		Time:             Time(c.Time),
		Until:            timeOrNone(c.Until),
		HideNames:        c.HideNames,
		Unofficial:       c.Unofficial,
		Seconds:          c.Seconds,
		First:            c.First,
		Last:             c.Last,
		Chair:            c.Chair,
		Barred:           c.Barred,
		Late:             c.Late,
		Closed:           c.Closed,
		ClosedBy:         c.ClosedBy.Name,
		CloseIndex:       c.Index,
		State:            string(c.State),
		Overdue:          c.Overdue,
		AwaitedMailboxes: c.AwaitedMailboxes,
		AwaitedMembers:   c.AwaitedMembers,
		Abandoned:        c.Abandoned,
		ClosedAt:         timeOrNone(c.ClosedAt),
	}
	l.Topic = c.Topic
	l.Shown = c.Shown
	l.ReplacedBy = c.ReplacedBy
	l.Place = c.Place
	l.ChairName = c.ChairName
	l.Secretary = c.Secretary
	l.Conversation = c.Conversation
	switch {
	case c.Type == chat.CardPoll:
		l.poll(c)
		return l
	case c.Roll != nil && c.Tally != nil:
		l.tally(c)
		return l
	case c.Type == chat.CardRoll && c.Roll != nil:
		l.roll(c)
		return l
	}
	l.Items = make([]cardItem, len(c.Items))
	for i, it := range c.Items {
		l.Items[i] = cardItem{
			ID:     it.ID,
			Text:   it.Text,
			By:     it.By.Name,
			ByID:   it.By.ID,
			Time:   timeOrNone(it.Time),
			Chosen: it.Chosen,
			Own:    it.Own,
			Now:    it.Now,
			Done:   it.Done,
		}
		if c.Type == chat.CardAgenda {
			l.Items[i].Text = ""
			l.Items[i].point = pointOf(&it)
		} else if it.Text != "" {
			l.Items[i].Count = new(it.Count)
		}
	}
	return l
}

func (l *Card) poll(c *chat.Card) {
	l.Voted = new(c.Voted)
	l.Several = c.Several
	l.HideCounts = c.HideCounts
	l.Quiz = c.Quiz
	l.Answer = c.Answer
	var names [][]string
	for i, option := range c.Items {
		l.Options = append(l.Options, option.Text)
		names = append(names, namesOf(option.People))
		if c.Closed || !c.HideCounts {
			l.Counts = append(l.Counts, option.Count)
		}
		if option.Chosen {
			l.Chosen = append(l.Chosen, i+1)
		}
	}
	for _, some := range names {
		if len(some) > 0 {
			l.Names = names
		}
	}
	if c.Majority != "" {
		l.Majority = c.Majority
		l.Quorum = c.Quorum
		l.Listed = c.Listed
		l.Missing = namesOf(c.Missing)
		l.Verdict = c.Verdict
	}
}

// namesOf returns the display names of people. The result is never nil.
func namesOf(people []chat.Person) []string { return append([]string{}, chat.NamesOf(people)...) }

func timeOrNone(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return Time(t)
}
