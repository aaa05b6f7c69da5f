package chatexport

import (
	"cmp"
	"regexp"
	"strings"
	"time"

	"tertulia/chat"
)

// maxJump is the largest jump in timestamps that a change of time zone can explain.
const maxJump = 24 * time.Hour

// datedLine is a line of WhatsApp's export.
type datedLine struct {
	number     int
	text, rest string    // the whole line, and the part after the timestamp
	wall       time.Time // zero unless the line begins a message
}

// timeline decides which lines of WhatsApp's export begin a message, and at what time.
//
// The export does not mark the end of a message, so a line with a stamp can also be text that somebody typed or
// pasted. Joining a real message to the one before it would put words into another person's mouth. So a line with a
// stamp in the file's style begins a message whatever its date is, except in an agenda (see [timeline.mayBeAgenda]).
// Every line with a stamp that stays text is counted in the report.
type timeline struct {
	*whatsApp
	each func(datedLine) error

	order    Order     // date order at the current position in the file
	previous stamp     // timestamp of the previous message
	last     time.Time // time of the previous message
	spoken   bool      // the last message is a person's, not a system line

	held      []datedLine // dated lines that may be part of a message, buffered until the next message
	heldBytes int
}

// datedLines calls each for every line of the export, in order.
func (w *whatsApp) datedLines(order Order, each func(datedLine) error) error {
	t := &timeline{whatsApp: w, each: each, order: order, previous: w.dates.first}
	t.last, _ = t.read(&w.dates.first)
	if err := w.lines(t.add); err != nil {
		return err
	}
	return t.release(time.Time{})
}

// add processes the next line. at is nil unless the line begins with a timestamp.
func (t *timeline) add(number int, line string, at *stamp, rest string) error {
	l := datedLine{number: number, text: line, rest: rest}
	if at == nil {
		return t.keep(l)
	}
	sender, text := cutSender(rest)
	wall, order := t.read(at)
	agenda := t.mayBeAgenda(at, sender, text)
	switch {
	case t.isPasted(at, sender, wall), agenda && wall.IsZero():
		t.source.report.Pasted++
		return t.keep(l)
	case agenda && wall.Sub(t.last).Abs() > maxJump:
		l.wall = wall
		return t.hold(l)
	case wall.IsZero():
		t.source.report.Undated++
	}
	l.wall = cmp.Or(wall, t.last)
	if err := t.release(l.wall); err != nil {
		return err
	}
	t.order, t.previous, t.last, t.spoken = order, *at, l.wall, sender != ""
	return t.each(l)
}

// read returns the time of a timestamp and its date order, or the zero time if the date is invalid. The order
// can change in a file concatenated from several exports, which shows as a different format or as a date that
// is invalid in the current order. In that case read picks the interpretation closest to the previous
// message.
func (t *timeline) read(at *stamp) (time.Time, Order) {
	wall, order := at.wall(t.order), t.order
	respelled := at.style != t.previous.style || at.fullYear != t.previous.fullYear
	doubted := at.style != t.previous.style || respelled && (wall.Before(t.last) || t.dates.fewestInvalid() > 0)
	if !wall.IsZero() && !doubted {
		return wall, order
	}
	for _, o := range Orders() {
		other := at.wall(o)
		if other.IsZero() || o == YearFirst && !respelled && !at.fullYear { // 31/02/23 is invalid, not a date in 2031
			continue
		}
		if wall.IsZero() || other.Sub(t.last).Abs() < wall.Sub(t.last).Abs() {
			wall, order = other, o
		}
	}
	return wall, order
}

// isPasted reports whether a line whose timestamp style differs from the file's was pasted into a message.
// Pasted lines are older than the message that contains them, whereas an appended export has later times and
// the same senders. A style that is more frequent than the file's first style never counts as pasted.
func (t *timeline) isPasted(at *stamp, sender string, wall time.Time) bool {
	if at.style == t.style || at.style == t.previous.style || t.styles[at.style] > t.styles[t.style] {
		return false
	}
	return t.written[sender] < 2 || !wall.Truncate(time.Minute).After(t.last)
}

// phoneNumber matches how WhatsApp names people who are not among the contacts.
var phoneNumber = regexp.MustCompile(`\+\d[\d ()-]{6}`)

// mayBeAgenda reports whether a timestamped line could be an agenda item inside a person's message, such as
// "20/11/2023, 18:00 - General meeting". Its time must be a multiple of 15 minutes and, unlike a system
// notice, it must contain no WhatsApp keyword or participant name. An item with a colon, such as "Dinner:
// pizza", qualifies only if it is not the first item and no other line has the same apparent sender.
func (t *timeline) mayBeAgenda(at *stamp, sender, text string) bool {
	if !t.spoken || at.clock[1]%15 != 0 || at.clock[2] != 0 || isMarked(text) {
		return false
	}
	if sender != "" {
		file, _ := t.cutFile(text)
		return len(t.held) > 0 && t.written[sender] == 1 && file == "" && !isOmitted("", text)
	}
	text = plainName(text)
	for name := range t.written {
		if strings.Contains(text, name) && chat.Mentions("@"+text, name) {
			return false
		}
	}
	return !noticeWords.MatchString(text) && !phoneNumber.MatchString(text)
}

// keep emits a continuation line, or buffers it if a possible agenda is pending.
func (t *timeline) keep(l datedLine) error {
	if len(t.held) > 0 {
		return t.hold(l)
	}
	return t.each(l)
}

// hold buffers a line of a possible agenda. If the buffer exceeds the maximum message size, its lines are
// released as ordinary messages.
func (t *timeline) hold(l datedLine) error {
	t.held, t.heldBytes = append(t.held, l), t.heldBytes+len(l.text)+1
	if t.heldBytes > chat.MaxTextBytes {
		return t.release(time.Time{})
	}
	return nil
}

// release emits the buffered lines. next is the time of the following message, or zero if unknown. The lines
// are treated as agenda text for as long as their times fall outside the interval between the surrounding
// messages.
func (t *timeline) release(next time.Time) error {
	agenda := !next.IsZero() && !next.Before(t.last)
	for _, l := range t.held {
		if !l.wall.IsZero() {
			agenda = agenda && (l.wall.Before(t.last) || l.wall.Sub(next) > maxJump)
			if agenda {
				l.wall = time.Time{}
				t.source.report.Pasted++
			}
		}
		if err := t.each(l); err != nil {
			return err
		}
	}
	t.held, t.heldBytes = t.held[:0], 0
	return nil
}
