// Package cardview says how a card looks to one reader, in one language. The window and the page draw a View
// without knowing its type. All its texts are plain, and safe to show.
package cardview

import (
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

// View is a card as it is drawn, from top to bottom. Nobody changes it later.
type View struct {
	ID      string        `json:"id"`
	Type    chat.CardType `json:"type"`
	Kind    string        `json:"kind"` // what it is, in small letters above the title
	Title   string        `json:"title"`
	Items   []Item        `json:"items,omitempty"`
	Verdict string        `json:"verdict,omitempty"` // of a decision
	Carried bool          `json:"carried,omitempty"`
	Status  string        `json:"status"`            // how far it is; also what a bar above the conversation says
	Warning string        `json:"warning,omitempty"` // to the reader
	Notes   []string      `json:"notes,omitempty"`   // small print
	Actions []Action      `json:"actions,omitempty"` // buttons
	More    []Action      `json:"more,omitempty"`    // a menu

	Closed bool `json:"closed,omitempty"`
	Final  bool `json:"final,omitempty"`
	Docked bool `json:"docked,omitempty"` // it stays within reach above the conversation
	Due    bool `json:"due,omitempty"`    // it waits for the reader
	Late   bool `json:"late,omitempty"`   // it is certain that the reader's last vote does not count, as Warning says

	ClosesMS int64 `json:"closes,omitempty"` // the Unix time at which it closes by itself
}

// Countdown is for how long before a card closes a clock counts down to that. The page has the same time.
const Countdown = 10 * time.Minute

// Mark is the control before an item.
type Mark string

// The marks.
const (
	MarkRadio  Mark = "radio"  // Tap chooses it
	MarkCheck  Mark = "check"  // the front end keeps what is ticked, for an action that NeedsChoices
	MarkUpvote Mark = "upvote" // a button with Count in it, which does Tap
)

// Grade says of an option of a closed quiz whether it is right. A right one has a tick in place of its mark, and a
// wrong one that was chosen a cross.
type Grade string

// The grades.
const (
	Right Grade = "right"
	Wrong Grade = "wrong"
)

// Item is an option, a speaker, a question or a signature.
type Item struct {
	ID      string   `json:"id"`
	Heading string   `json:"heading,omitempty"` // stands above it
	Mark    Mark     `json:"mark,omitempty"`
	Chosen  bool     `json:"chosen,omitempty"`
	Grade   Grade    `json:"grade,omitempty"`
	Text    string   `json:"text"`
	Detail  string   `json:"detail,omitempty"` // small, below the text
	Count   string   `json:"count,omitempty"`  // at its end
	Share   string   `json:"share,omitempty"`  // small, beside the count
	Bar     bool     `json:"bar,omitempty"`
	Percent int      `json:"percent,omitempty"` // the length of the bar
	Strong  bool     `json:"strong,omitempty"`  // it has won, is right, or speaks now
	Faint   bool     `json:"faint,omitempty"`
	EndsMS  int64    `json:"ends,omitempty"` // the Unix time to which a clock beside it counts down
	Tap     *Action  `json:"tap,omitempty"`
	More    []Action `json:"more,omitempty"` // a menu
}

// Needs says what a front end does for an action, beyond making its move.
type Needs string

// What an action may need. The last three make no move.
const (
	NeedsChoices Needs = "choices" // the ticked items, from 1
	NeedsText    Needs = "text"    // it asks for one
	NeedsSeconds Needs = "seconds" // it asks for a time
	NeedsReading Needs = "reading" // it shows the minutes as text first, and then offers the move if there is one
	NeedsNames   Needs = "names"   // it shows Whole
	NeedsCSV     Needs = "csv"     // it saves the result
	NeedsPage    Needs = "page"    // it saves the minutes
)

// Action is something that the reader can do: a move on the card, as a chat.Move has it.
type Action struct {
	Label   string      `json:"label"`
	Do      chat.Action `json:"do,omitempty"`
	Choices []int       `json:"choices,omitempty"`
	Item    string      `json:"item,omitempty"`
	Needs   Needs       `json:"needs,omitempty"`
	Submit  string      `json:"submit,omitempty"` // the label of the button that makes the move after a reading
	Sure    string      `json:"sure,omitempty"`   // a question to be answered first
	Primary bool        `json:"primary,omitempty"`
}

// Draft returns the draft of the action's move.
func (a *Action) Draft(room, card string) chat.Draft {
	return chat.Draft{Room: room, Kind: chat.KindMove, ReplyTo: card, Move: &chat.Move{Do: a.Do, Choices: a.Choices, Item: a.Item}}
}

// Reader is who looks at a card.
type Reader struct {
	Lang  locale.Language
	Now   time.Time
	Plays bool // may write in the room
	whole bool
}

// Of returns how a card looks, or nil for a type of a later version.
func Of(c *chat.Card, r Reader) *View {
	draw := Looks[c.Type].draw
	if draw == nil {
		return nil
	}
	v := &View{ID: c.ID, Type: c.Type, Title: markup.VisibleLine(c.Title), Closed: c.Closed, Final: c.State == chat.Final, Docked: c.State != chat.Final}
	open := r.Plays && !c.Closed
	draw(v, c, r, open)
	switch {
	case c.Abandoned && c.Type != chat.CardMinutes: // minutes need no close
		drawAbandoned(v, c, r)
	case c.Overdue:
		drawOverdue(v, c, r)
	case c.Closed && c.Type != chat.CardPoll:
		v.Status = r.tr(phrase.CardClosed)
	case !c.Closed && !c.Until.IsZero():
		v.Status = join(v.Status, r.tr(phrase.CardCloses, locale.Args{"When": r.Lang.Time(c.Until, r.Now)}))
		v.ClosesMS = c.Until.UnixMilli()
	}
	if open && c.Chair && c.Type != chat.CardPoll {
		v.More = append(v.More, Action{Label: r.tr(phrase.CardEnd), Do: chat.DoClose, Sure: r.tr(phrase.CardEndSure)})
	}
	return v
}

// Whole returns how a card looks that was read with chat.CardQuery.Names: it names everybody, and offers nothing.
func Whole(c *chat.Card, r Reader) *View {
	r.whole, r.Plays = true, false
	v := Of(c, r)
	if v != nil {
		v.Actions, v.More = nil, nil
	}
	return v
}

func (r Reader) tr(text string, blanks ...locale.Args) string { return r.Lang.Tr(text, blanks...) }

func (r Reader) number(n int) string { return r.Lang.Number(uint64(max(n, 0))) }

func (r Reader) count(plural string, n int) string {
	return r.Lang.Plural(plural, n, locale.Args{"Count": r.number(n)})
}

// maxNames is how many people a line names, unless the card is whole.
const maxNames = 12

// names names the first of some people, who are all in all.
func (r Reader) names(people []chat.Person, all int) string {
	if !r.whole {
		people = people[:min(len(people), maxNames)]
	}
	names := markup.VisibleLine(strings.Join(chat.NamesOf(people), ", "))
	if all > len(people) {
		return r.tr(phrase.MoreNames, locale.Args{"Names": names, "Count": r.number(all - len(people))})
	}
	return names
}

func nameOf(p *chat.Person) string { return markup.VisibleLine(p.Called()) }

// join puts the parts of a line together that are not empty.
func join(parts ...string) string {
	var line []string
	for _, p := range parts {
		if p != "" {
			line = append(line, p)
		}
	}
	return strings.Join(line, " · ")
}
