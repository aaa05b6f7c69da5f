// Package cardview turns a card (such as a vote, a list of speakers or an agenda) into a [View] for one
// reader, in that reader's language. The desktop window and the web page can draw a View without knowing the
// card's type. All strings in a View are plain text and safe to display.
package cardview

import (
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/earlier"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/text/markup"
)

// View is a card prepared for drawing, with its fields in top-to-bottom order. It is immutable once returned.
type View struct {
	ID      string        `json:"id"`
	Type    chat.CardType `json:"type"`
	Kind    string        `json:"kind"`            // small label above the title that names the card's type
	Topic   string        `json:"topic,omitempty"` // the agenda item that the card belongs to
	Title   string        `json:"title"`
	Text    string        `json:"text,omitempty"`    // wording, with its line breaks
	Read    *Action       `json:"read,omitempty"`    // button that shows what the view leaves out
	Ballots []Ballot      `json:"ballots,omitempty"` // set only if the reader holds a proxy
	Items   []Item        `json:"items,omitempty"`
	Verdict string        `json:"verdict,omitempty"` // outcome of a vote; may have several lines
	Carried bool          `json:"carried,omitempty"`
	Status  string        `json:"status"` // progress summary, also shown in the docked bar
	Warning string        `json:"warning,omitempty"`
	Notes   []string      `json:"notes,omitempty"`   // small print
	Actions []Action      `json:"actions,omitempty"` // buttons
	More    []Action      `json:"more,omitempty"`    // overflow menu

	// MainNotes is the number of Notes that a small screen shows before it folds the others away. If it is 0, none are folded.
	MainNotes int `json:"mainNotes,omitempty"`

	Unofficial bool `json:"unofficial,omitempty"` // no administrator opened the card
	Closed     bool `json:"closed,omitempty"`
	Final      bool `json:"final,omitempty"`
	Docked     bool `json:"docked,omitempty"` // pinned in a bar above the conversation
	Due        bool `json:"due,omitempty"`    // the reader is expected to act
	Late       bool `json:"late,omitempty"`   // the reader's last vote definitely came too late; see Warning

	// Seats is the most items that one ballot of an election may tick. Such ticks are sent only with the button, so that
	// an unfinished ballot never counts.
	Seats int `json:"seats,omitempty"`
	// Current and Alert stay in sight while the card is docked, whichever card the bar shows.
	Current string `json:"current,omitempty"` // the current item of an agenda
	Alert   string `json:"alert,omitempty"`   // a call that the reader must not miss

	ClosesMS int64 `json:"closes,omitempty"` // automatic closing time, in Unix milliseconds
}

// Countdown is how long before a card's closing time a countdown appears. The web page uses the same value.
const Countdown = 10 * time.Minute

const day = 24 * time.Hour

// ClosingTimes are the choices of how long a vote stays open. 0 means until it is closed by hand. The web page offers the
// same choices.
var ClosingTimes = []time.Duration{
	0, 30 * time.Second, time.Minute, 2 * time.Minute, 5 * time.Minute, 15 * time.Minute, 30 * time.Minute, time.Hour,
	day, 3 * day, 7 * day, 14 * day, 30 * day,
}

// Mark is the kind of control that is drawn in front of an item.
type Mark string

// The kinds of control.
const (
	MarkRadio  Mark = "radio"  // radio button that triggers Item.Tap
	MarkCheck  Mark = "check"  // checkbox; the front end collects the ticks for NeedsChoices
	MarkUpvote Mark = "upvote" // button that shows Item.Count and triggers Item.Tap
)

// Grade marks an option of a closed quiz as right or wrong. A right option is drawn with a tick in place of
// its [Mark], and a wrong option that the reader chose with a cross.
type Grade string

// The grades.
const (
	Right Grade = "right"
	Wrong Grade = "wrong"
)

// Item is an option, a speaker, a question or a signature.
type Item struct {
	ID      string   `json:"id"`
	Heading string   `json:"heading,omitempty"` // section heading above the item
	Indent  int      `json:"indent,omitempty"`  // nesting depth
	Mark    Mark     `json:"mark,omitempty"`
	Chosen  bool     `json:"chosen,omitempty"`
	Grade   Grade    `json:"grade,omitempty"`
	Text    string   `json:"text"`
	Detail  string   `json:"detail,omitempty"` // small print below Text
	Count   string   `json:"count,omitempty"`  // shown at the end of the row
	Share   string   `json:"share,omitempty"`  // percentage, in small print beside Count
	Bar     bool     `json:"bar,omitempty"`
	Percent int      `json:"percent,omitempty"` // the length of the bar
	Strong  bool     `json:"strong,omitempty"`  // emphasized: winner, right answer or current speaker
	Faint   bool     `json:"faint,omitempty"`
	EndsMS  int64    `json:"ends,omitempty"` // end of the item's countdown, in Unix milliseconds
	Tap     *Action  `json:"tap,omitempty"`
	More    []Action `json:"more,omitempty"` // overflow menu
}

// Needs is the extra step that a front end performs for an action, such as prompting for input.
type Needs string

// The extra steps. Actions with one of the last four send no move.
const (
	NeedsChoices Needs = "choices" // collect the ticked items, numbered from 1
	NeedsText    Needs = "text"    // prompt for text
	NeedsSeconds Needs = "seconds" // prompt for a duration
	NeedsReading Needs = "reading" // show the minutes as text, then offer the move, if any
	NeedsNames   Needs = "names"   // show the view that [WithAllNames] returns
	NeedsCSV     Needs = "csv"     // save the result as CSV
	NeedsPage    Needs = "page"    // save the minutes as a web page
	NeedsDialog  Needs = "dialog"  // open Action.Path of the card's menu in package action
)

// Action is a button or menu entry of a card. The fields from Do to Cast describe the [chat.Move] that it sends.
type Action struct {
	Label   string        `json:"label"`
	Do      chat.Action   `json:"do,omitempty"`
	Choices []int         `json:"choices,omitempty"`
	Item    string        `json:"item,omitempty"`
	Abstain bool          `json:"abstain,omitempty"`
	Totals  []chat.Weight `json:"totals,omitempty"`
	Cast    chat.Weight   `json:"cast,omitempty"`
	Path    []string      `json:"path,omitempty"` // with NeedsDialog; empty for the menu itself
	Needs   Needs         `json:"needs,omitempty"`
	Submit  string        `json:"submit,omitempty"` // with NeedsReading, label of the button that sends the move
	Sure    string        `json:"sure,omitempty"`   // confirmation question to ask first, if any
	Primary bool          `json:"primary,omitempty"`
}

// Draft returns the draft of the action's move.
func (a *Action) Draft(room, card string) chat.Draft {
	move := &chat.Move{Do: a.Do, Choices: a.Choices, Item: a.Item, Abstain: a.Abstain, Totals: a.Totals, Cast: a.Cast}
	return chat.Draft{Room: room, Kind: chat.KindMove, ReplyTo: card, Move: move}
}

// Reader describes the person for whom a view is built.
type Reader struct {
	Lang     locale.Language
	Now      time.Time
	Plays    bool // the reader may write in the room
	Owner    bool // the reader is the node's owner, whose front end has the dialogs of package action
	allNames bool
}

// chairs reports whether the reader is offered the chair's dialogs for c.
func (r Reader) chairs(c *chat.Card) bool { return r.Owner && r.Plays && c.Chair }

// Of returns the view of c for r, or nil if this version does not support the card's type.
func Of(c *chat.Card, r Reader) *View {
	draw := TypeSpecs[c.Type].draw
	if draw == nil {
		return nil
	}
	v := &View{
		ID:     c.ID,
		Type:   c.Type,
		Title:  markup.VisibleLine(c.Title),
		Closed: c.Closed,
		Final:  c.State == chat.Final,
		Docked: !c.Closed || awaitsResult(c, r.Now),
	}
	// The topic is the agenda item under which a card was opened. It is not shown for cards that cover the whole
	// meeting, or for an open list that nobody has used yet.
	spansMeeting := c.Type == chat.CardMinutes || c.Type == chat.CardRoll || c.Type == chat.CardAgenda
	isEmptyList := !c.Closed && len(c.Items) == 0
	if c.Topic != "" && !spansMeeting && !isEmptyList {
		v.Topic = markup.VisibleLine(c.Topic)
	}
	isFrozen := earlier.Is(c.ID)
	r.Plays = r.Plays && !isFrozen
	open := r.Plays && !c.Closed
	draw(v, c, r, open)
	if v.Kind == v.Title { // such as an agenda that is called "Agenda"
		v.Kind = ""
	}
	if isFrozen || c.Author.Blocked {
		v.Docked, v.Due = false, false
	}
	switch {
	case isFrozen && !c.Closed && c.Type != chat.CardMinutes:
		v.Notes = []string{r.tr(phrase.CardEarlier)}
	case c.Abandoned && c.Type != chat.CardMinutes: // minutes do not have to be closed
		drawAbandoned(v, c, r)
	case c.Overdue:
		drawOverdue(v, c, r)
	case c.Closed && c.Type == chat.CardAgenda && card.HasBegun(c):
		v.Status = r.tr(phrase.AgendaEnded)
	case c.Closed && !c.Type.IsVote():
		v.Status = r.tr(phrase.CardClosed)
	case !c.Closed && !c.Until.IsZero():
		v.Status = join(v.Status, r.tr(phrase.CardCloses, locale.Args{"When": r.Lang.Time(c.Until, r.Now)}))
		v.ClosesMS = c.Until.UnixMilli()
	}
	if c.ReplacedBy != "" {
		v.Status = join(r.tr(phrase.MinutesReplaced), v.Status)
	}
	mayClose := open && c.Chair && c.ReplacedBy == ""
	endsInDialog := c.Type == chat.CardAgenda && r.Owner && !c.Unofficial // the owner ends a meeting in a dialog
	if mayClose && !c.Type.IsVote() && !endsInDialog {
		v.More = append(v.More, Action{Label: r.tr(phrase.CardEnd), Do: chat.DoClose, Sure: r.tr(phrase.CardEndSure)})
	}
	return v
}

// provisionalTime is how long a closed informal poll stays docked while its result is provisional.
const provisionalTime = day

// awaitsResult reports whether people are waiting for the final result of the closed card c. A room may lack a majority
// for weeks, and only a formal vote is worth a bar for that long.
func awaitsResult(c *chat.Card, now time.Time) bool {
	if !c.Type.IsVote() || c.State == chat.Final {
		return false
	}
	isFormal := c.Type != chat.CardPoll || c.Majority != ""
	return isFormal || now.Sub(c.ClosedAt) < provisionalTime
}

// WithAllNames returns a view of c that lists all names and has no actions. The card must have been queried with
// [chat.CardQuery.Names].
func WithAllNames(c *chat.Card, r Reader) *View {
	r.allNames, r.Plays = true, false
	v := Of(c, r)
	if v != nil {
		v.Actions = nil
		v.More = nil
		v.Ballots = nil
	}
	return v
}

func (r Reader) tr(text string, blanks ...locale.Args) string { return r.Lang.Tr(text, blanks...) }

func (r Reader) number(n int) string { return r.Lang.Number(uint64(max(n, 0))) }

func (r Reader) count(plural string, n int) string {
	return r.Lang.Plural(plural, n, locale.Args{"Count": r.number(n)})
}

// maxNames is the maximum number of names in one line. It does not apply to [WithAllNames].
const maxNames = 12

// names formats a possibly truncated list of people. all is the total number, from which the count of omitted
// names is computed.
func (r Reader) names(people []chat.Person, all int) string {
	if !r.allNames {
		people = people[:min(len(people), maxNames)]
	}
	names := markup.VisibleLine(strings.Join(chat.NamesOf(people), ", "))
	if all > len(people) {
		return r.tr(phrase.MoreNames, locale.Args{"Names": names, "Count": r.number(all - len(people))})
	}
	return names
}

func nameOf(p *chat.Person) string { return markup.VisibleLine(p.Called()) }

// join joins the non-empty parts with middle dots.
func join(parts ...string) string {
	var line []string
	for _, p := range parts {
		if p != "" {
			line = append(line, p)
		}
	}
	return strings.Join(line, " · ")
}
