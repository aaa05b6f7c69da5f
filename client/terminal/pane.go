package terminal

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/chat/emoji"
	"tertulia/chat/jsonline"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/rowview"
)

// lastNumber is the highest on-screen message number. Numbering then wraps to 1.
const lastNumber = 999

// progress is the delivery status of one of the user's messages.
type progress int

const (
	notOwn      progress = iota // another person wrote it
	ownStored                   // not yet sent, or stored only on this node
	ownReceived                 // another member has it, or a mailbox
	ownRead                     // somebody has read it
	ownRefused                  // it was not sent
)

// ticks are the delivery marks printed after a message.
var ticks = map[progress]string{ownStored: " …", ownReceived: " ✓", ownRead: " ✓✓", ownRefused: " ✗"}

// pane holds the messages shown on an interactive terminal.
type pane struct {
	screen *screen
	print  *Printer
	name   string                      // the user's name
	people []string                    // names of the people who were in the room when it was opened
	items  []*item                     // in the order of the screen, at most lastNumber
	number int                         // last message number assigned
	ids    [lastNumber + 1]chat.Source // by on-screen number, including messages of earlier rooms
	room   string                      // room id; message ids are unique only within a room
	day    string                      // of the newest message

	welcomed bool // the room's banner has been printed
}

// item is a message on the screen.
type item struct {
	chat.Message
	number   int
	answers  int // number of the message that it answers; 0 = not on the screen
	progress progress
	toMe     bool   // see pane.toMe
	query    string // search query to highlight
	block    *block
}

// add shows a message below all others. If it was shown before, it keeps its number.
func (p *pane) add(m chat.Message) {
	if n := len(p.items); n > 0 && rowview.RepeatsDecision(&p.items[n-1].Message, &m) {
		return
	}
	p.newDay(m.Time)
	i := p.withID(m.ID)
	if i == nil {
		i = &item{progress: p.progressOf(m, nil)}
		if m.Kind.Said() {
			i.number = p.numberOf(m.ID)
		}
	}
	p.items = append(slices.DeleteFunc(p.items, func(o *item) bool { return o == i }), i)
	p.items = p.items[max(0, len(p.items)-lastNumber):]
	i.Message, i.query = m, p.print.Query
	if to := p.withID(m.ReplyTo); to != nil {
		i.answers = to.number
	}
	i.toMe = p.toMe(m)
	i.block = p.screen.show(func(width int) []string { return p.rows(i, width) })
	p.print.warnOfName(m)
}

// lower moves a message below all others, and gives it the next number.
func (p *pane) lower(i *item) {
	p.newDay(i.Time)
	p.items = append(slices.DeleteFunc(p.items, func(o *item) bool { return o == i }), i)
	p.assign(i.number, "")
	i.number = p.numberOf("")
	p.assign(i.number, i.ID)
	p.screen.lower(i.block)
}

// toMe reports whether another person's message mentions the user or replies to one of the user's messages.
func (p *pane) toMe(m chat.Message) bool {
	isOwn := m.Mine && m.Sender == p.name
	if !m.Kind.Said() || m.Blocked || isOwn {
		return false
	}
	to := p.withID(m.ReplyTo)
	return markup.Mentioned(m.Text, p.name, p.names) || to != nil && to.progress != notOwn
}

// names yields the names of the room's people, and then those of the senders on the screen, who may have come later.
func (p *pane) names(yield func(string) bool) {
	for _, name := range p.people {
		if !yield(name) {
			return
		}
	}
	for _, i := range slices.Backward(p.items) {
		if !yield(i.Sender) {
			return
		}
	}
}

// numberOf returns a message's on-screen number, assigning one if needed.
func (p *pane) numberOf(id string) int {
	if id != "" {
		if number := slices.Index(p.ids[:], chat.Source{Room: p.room, ID: id}); number > 0 {
			return number
		}
	}
	p.number = p.number%lastNumber + 1
	p.assign(p.number, id)
	return p.number
}

func (p *pane) assign(number int, id string) { p.ids[number] = chat.Source{Room: p.room, ID: id} }

const dayLayout = "Monday, 2 January 2006"

// newDay prints the date of t if it differs from that of the previous message.
func (p *pane) newDay(t time.Time) {
	if t.IsZero() {
		return
	}
	if p.day == "" {
		p.day = zone.Now().Format(dayLayout)
	}
	if day := zone.Local(t).Format(dayLayout); day != p.day {
		p.day = day
		p.print.status(day)
	}
}

// update applies a message from the stream to its item on the screen. If there is no such item, it adds one,
// unless known shows that the message was delivered before.
func (p *pane) update(m chat.Message, known bool) {
	if silent(&m) {
		return
	}
	if m.Kind.Changes() {
		p.change(m, known)
		return
	}
	i := p.withID(m.ID)
	if i == nil && m.Mine && m.Kind.Said() { // on the screen since it was typed, without an id
		i = p.typed(m.ClientID)
	}
	if i == nil {
		if !known && !silent(&m) {
			p.add(m)
		}
		return
	}
	if i.Unreadable && !m.Unreadable {
		defer p.screen.update(i.block)
	}
	i.Message = m
	p.assign(i.number, m.ID)
}

// change applies an edit, deletion, reaction or pin to its target message. If the target is off screen, it
// prints a status line.
func (p *pane) change(m chat.Message, known bool) {
	i := p.withID(m.ReplyTo)
	if i != nil {
		i.Take(&m)
		p.screen.update(i.block)
	}
	for _, result := range p.items {
		// Deleting a card also deletes its posted result.
		if m.Kind == chat.KindDeleted && result.Result != nil && result.ReplyTo == m.ReplyTo {
			result.Take(&m)
			p.screen.update(result.block)
		}
	}
	if known || i != nil && p.screen.find(i.block) >= 0 {
		return
	}
	message := "an earlier message"
	if i != nil && i.number > 0 {
		message = fmt.Sprintf("message %d", i.number)
	}
	words := jsonline.ChangeWordsOf(&m, message)
	if m.Kind == chat.KindDeleted && i != nil {
		words += "; your terminal may still have it further up"
	}
	p.print.status(words)
}

// reacted reports whether the user has already reacted to message id with the typed emoji.
func (p *pane) reacted(id, typed string) bool {
	i := p.withID(id)
	isUser := func(by chat.Person) bool { return by.Name == p.name }
	return i != nil && slices.ContainsFunc(i.Reactions, func(r chat.Reaction) bool {
		return r.Emoji == emoji.Qualified(typed) && slices.ContainsFunc(r.By, isUser)
	})
}

// last returns the newest item that matches, or nil.
func (p *pane) last(match func(*item) bool) *item {
	for _, i := range slices.Backward(p.items) {
		if match(i) {
			return i
		}
	}
	return nil
}

func (p *pane) withID(id string) *item {
	if id == "" {
		return nil
	}
	return p.last(func(i *item) bool { return i.ID == id })
}

// typed returns the message that the person typed here under a client id.
func (p *pane) typed(clientID string) *item {
	return p.last(func(i *item) bool { return i.ClientID == clientID && i.Sender == p.name && i.Kind.Said() })
}

// sent handles the node's answer for a message that was typed here.
func (p *pane) sent(clientID string, o chat.Outcome) {
	i := p.typed(clientID)
	switch {
	case i == nil:
	case o.Err != nil:
		p.setProgress(i, ownRefused)
	default:
		i.ID = o.ID
		p.assign(i.number, o.ID)
	}
}

// clear forgets the messages of a room that was left. Those that are not sent yet stay:
// they belong to the next room.
func (p *pane) clear() {
	p.items = slices.DeleteFunc(p.items, func(i *item) bool { return i.ID != "" || i.progress != ownStored })
	p.day, p.welcomed = "", false
}

// refresh brings the ticks up to date.
func (p *pane) refresh(newest []chat.Message, readers []chat.Reader) {
	for _, m := range newest {
		if i := p.withID(m.ID); i != nil {
			p.setProgress(i, p.progressOf(m, readers))
		}
	}
}

func (p *pane) setProgress(i *item, now progress) {
	if i.progress < now {
		i.progress = now
		p.screen.update(i.block)
	}
}

// unsettled reports whether any delivery ticks on the screen can still change.
func (p *pane) unsettled() bool {
	i := p.last(func(i *item) bool { return i.progress == ownStored || i.progress == ownReceived })
	return i != nil && p.screen.find(i.block) >= 0
}

func (p *pane) progressOf(m chat.Message, readers []chat.Reader) progress {
	switch {
	case !m.Mine || m.Sender != p.name || !m.Kind.Said():
		return notOwn
	case m.File != nil && m.File.Unfetched, m.EditUndelivered:
		return ownStored
	case m.EditOnlyMailed:
		return ownReceived
	case len(m.EarlierReaders) > 0, slices.ContainsFunc(readers, func(r chat.Reader) bool { return m.WasReadBy(&r) }):
		return ownRead
	case m.Received > 1 || m.Mailed:
		return ownReceived
	}
	return ownStored
}

// idOf returns the id of the message with the given on-screen number, or of the newest sent message if
// number is empty.
func (p *pane) idOf(number string) (string, *chat.Error) {
	n, err := strconv.Atoi(number)
	i := p.last(func(i *item) bool {
		if number == "" {
			return i.ID != ""
		}
		return err == nil && i.number == n
	})
	switch {
	case i == nil && number == "":
		return "", chat.Errorf(chat.CodeNotFound, "There is no message yet.")
	case i == nil && err != nil:
		return "", chat.Errorf(chat.CodeNotFound, "%q is not the number of a message.", number).
			WithHint("The number comes first, as in /reply 5 TEXT. It is shown between the time and the sender's name.")
	case i == nil:
		return "", chat.Errorf(chat.CodeNotFound, "No message here has the number %s.", number).
			WithHint("A message's number is shown between the time and the sender's name.")
	case i.ID == "":
		return "", chat.Errorf(chat.CodeBusy, "Message %d has not been sent yet.", n)
	}
	return i.ID, nil
}

// rows returns an item as rows of the screen.
func (p *pane) rows(i *item, width int) []string {
	f := frame{
		lead:        fmt.Sprintf(" %3d", i.number),
		tail:        ticks[i.progress],
		own:         i.progress != notOwn,
		highlighted: i.toMe,
		query:       i.query,
	}
	if i.number == 0 {
		f.lead = strings.Repeat(" ", len(f.lead))
	}
	switch {
	case i.answers > 0:
		f.to = fmt.Sprintf(", to %d", i.answers)
	case i.ReplyTo != "":
		f.to = ", to an earlier message"
	}
	return p.print.rows(i.Message, f, width)
}
