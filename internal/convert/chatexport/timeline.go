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
	emit func(datedLine) error

	order    Order     // date order at the current position in the file
	previous stamp     // timestamp of the previous message
	last     time.Time // time of the previous message
	byPerson bool      // the last message is a person's, not a system line

	held      []datedLine // dated lines that may be part of a message, buffered until the next message
	heldBytes int
}

// datedLines calls emit for every line of the export, in order.
func (w *whatsApp) datedLines(order Order, emit func(datedLine) error) error {
	t := &timeline{whatsApp: w, emit: emit, order: order, previous: w.dates.first}
	t.last, _ = t.timeOf(&w.dates.first)
	if err := w.lines(t.add); err != nil {
		return err
	}
	return t.release(time.Time{})
}

// add processes the next line. at is nil unless the line begins with a timestamp.
func (t *timeline) add(number int, line string, at *stamp, rest string) error {
	l := datedLine{number: number, text: line, rest: rest}
	if at == nil {
		return t.continueMessage(l)
	}
	sender, text := cutSender(rest)
	wall, order := t.timeOf(at)
	agenda := t.mayBeAgenda(at, sender, text)
	switch {
	case t.isPasted(at, sender, wall), agenda && wall.IsZero():
		t.source.report.Pasted++
		return t.continueMessage(l)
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
	t.order = order
	t.previous = *at
	t.last = l.wall
	t.byPerson = sender != ""
	return t.emit(l)
}

// timeOf returns the time of a timestamp and its date order, or the zero time if the date is invalid. The order
// can change in a file concatenated from several exports, which shows as a different format or as a date that
// is invalid in the current order. In that case timeOf picks the interpretation closest to the previous
// message.
func (t *timeline) timeOf(at *stamp) (time.Time, Order) {
	order := t.order
	wall := at.wall(order)
	styleChanged := at.style != t.previous.style
	yearWidthChanged := at.fullYear != t.previous.fullYear
	looksMisordered := wall.Before(t.last) || t.dates.fewestInvalid() > 0
	mayHaveNewOrder := styleChanged || (yearWidthChanged && looksMisordered)
	if !wall.IsZero() && !mayHaveNewOrder {
		return wall, order
	}

	// Without any sign of a new format, 31/02/23 is an invalid date and not a day in 2031.
	mayBeYearFirst := styleChanged || yearWidthChanged || at.fullYear
	for _, o := range Orders() {
		if o == YearFirst && !mayBeYearFirst {
			continue
		}
		other := at.wall(o)
		if other.IsZero() {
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
	if at.style == t.style || at.style == t.previous.style {
		return false
	}
	if t.linesByStyle[at.style] > t.linesByStyle[t.style] {
		return false
	}
	isRegularSender := t.linesBySender[sender] >= 2
	isLater := wall.Truncate(time.Minute).After(t.last)
	return !isRegularSender || !isLater
}

// phoneNumber matches how WhatsApp names people who are not among the contacts.
var phoneNumber = regexp.MustCompile(`\+\d[\d ()-]{6}`)

// mayBeAgenda reports whether a timestamped line could be an agenda item inside a person's message, such as
// "20/11/2023, 18:00 - General meeting". Its time must be a multiple of 15 minutes and, unlike a system
// notice, it must contain no WhatsApp keyword or participant name. An item with a colon, such as "Dinner:
// pizza", qualifies only if it is not the first item and no other line has the same apparent sender.
func (t *timeline) mayBeAgenda(at *stamp, sender, text string) bool {
	onQuarterHour := at.minute%15 == 0 && at.second == 0
	if !t.byPerson || !onQuarterHour || beginsWithMark(text) {
		return false
	}
	if sender != "" {
		isFirstItem := len(t.held) == 0
		if isFirstItem || t.linesBySender[sender] != 1 {
			return false
		}
		file, _ := t.cutFile(text)
		return file == "" && !isOmitted("", text)
	}
	text = plainName(text)
	for name := range t.linesBySender {
		if strings.Contains(text, name) && chat.Mentions("@"+text, name) {
			return false
		}
	}
	return !noticeWords.MatchString(text) && !phoneNumber.MatchString(text)
}

// continueMessage emits a line that begins no message, or buffers it if a possible agenda is pending.
func (t *timeline) continueMessage(l datedLine) error {
	if len(t.held) > 0 {
		return t.hold(l)
	}
	return t.emit(l)
}

// hold buffers a line of a possible agenda. If the buffer exceeds the maximum message size, its lines are
// released as ordinary messages.
func (t *timeline) hold(l datedLine) error {
	t.held = append(t.held, l)
	t.heldBytes += len(l.text) + len("\n")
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
			outOfSequence := l.wall.Before(t.last) || l.wall.Sub(next) > maxJump
			agenda = agenda && outOfSequence
			if agenda {
				l.wall = time.Time{}
				t.source.report.Pasted++
			}
		}
		if err := t.emit(l); err != nil {
			return err
		}
	}
	t.held = t.held[:0]
	t.heldBytes = 0
	return nil
}
