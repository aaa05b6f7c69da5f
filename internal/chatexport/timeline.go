package chatexport

import (
	"slices"
	"strings"
	"time"

	"tertulia/chat"
)

// maxJump is how far a change of the time zone can put a message of WhatsApp out of order.
const maxJump = 24 * time.Hour

// datedLine is a line of WhatsApp's export.
type datedLine struct {
	number             int
	text, rest, sender string    // rest follows the stamp
	wall               time.Time // zero unless the line begins a message
}

// datedLines calls each for every line. A message can have lines that look like messages, such as
// an agenda. They come from nobody who has written before, and the time jumps there and back.
// So lines are held from such a jump on, until a later stamp decides.
func (w *whatsApp) datedLines(order Order, each func(datedLine) error) error {
	var (
		held    []datedLine
		size    int       // of held, in bytes
		last    time.Time // of the message before held; zero after a system line
		senders = map[string]bool{}
	)
	release := func() error {
		dropJumps(last, held)
		for _, l := range held {
			if !l.wall.IsZero() {
				if last = l.wall; l.sender == "" {
					last = time.Time{}
				} else if len(senders) < maxSenders && !senders[l.sender] {
					senders[strings.Clone(l.sender)] = true
				}
			}
			if err := each(l); err != nil {
				return err
			}
		}
		held, size = held[:0], 0
		return nil
	}
	err := w.lines(func(number int, line string, at *stamp, rest string) error {
		l, wait := datedLine{number: number, text: line, rest: rest}, len(held) > 0
		if at != nil {
			l.sender, _ = cutSender(rest)
			if l.wall = at.wall(order); l.wall.IsZero() {
				w.source.report.Undated++
			} else if l.wall.Before(last) && w.isPasted(l) {
				l.wall = time.Time{}
			} else {
				wait = !last.IsZero() && !senders[l.sender] && l.wall.Sub(last).Abs() > maxJump
			}
		}
		if held, size = append(held, l), size+len(line)+1; wait && size <= chat.MaxTextBytes {
			return nil
		}
		return release()
	})
	if err != nil {
		return err
	}
	return release()
}

// isPasted reports whether a line that goes back in time belongs to the message before it:
// its sender has no other line, and it has neither a file nor WhatsApp's own words.
func (w *whatsApp) isPasted(l datedLine) bool {
	if w.written[l.sender] != 1 || len(w.written) == maxSenders {
		return false
	}
	_, text := cutSender(l.rest)
	file, _ := w.cutFile(text)
	return file == "" && !isMarked(text) && !isOmitted(l.text, text)
}

// dropJumps takes the time from the lines that lie far ahead of the next message, and from system lines far before the last.
func dropJumps(last time.Time, lines []datedLine) {
	var next time.Time
	for i, l := range slices.Backward(lines) {
		switch {
		case l.wall.IsZero():
		case !next.IsZero() && (l.wall.Sub(next) > maxJump || l.sender == "" && last.Sub(l.wall) > maxJump):
			lines[i].wall = time.Time{}
		case !l.wall.Before(last):
			next = l.wall
		}
	}
}
