package terminal

import (
	"fmt"
	"hash/fnv"
	"io"
	"strings"

	"tertulia/chat"
	"tertulia/chat/jsonline"
)

const minWidth = 24 // columns; a narrower terminal breaks rows itself

// Printer prints a room's messages and events, as JSON lines or readable text. It is not safe for concurrent
// use.
type Printer struct {
	Out    io.Writer
	JSON   bool
	Colour bool
	Width  int                 // columns of the terminal; 0 = not a terminal
	Err    error               // first write error
	Advice func(string) string // if set, adapts the commands suggested in a text to this invocation
	Query  string              // search query whose matches are underlined, if Colour is set
	Days   bool                // Message writes a line before the first message of each day
	day    string              // of the last such line
	last   *chat.Message       // the last line that Message has written, or nil
	pane   *pane               // if set, text goes to this pane instead of straight to Out
}

func (p *Printer) json(event any) {
	if err := jsonline.Write(p.Out, event); err != nil && p.Err == nil {
		p.Err = err
	}
}

func (p *Printer) write(text string) {
	if _, err := io.WriteString(p.Out, text); err != nil && p.Err == nil {
		p.Err = err
	}
}

// show prints the rows that text returns for the terminal's width, where 0 means unlimited.
func (p *Printer) show(text func(width int) []string) {
	if p.pane != nil {
		p.pane.screen.show(text)
		return
	}
	width := 0
	if p.Width > 0 {
		width = max(p.Width, minWidth)
	}
	p.write(strings.Join(text(width), "\n") + "\n")
}

// status prints a status line with the prefix "-- ", which no message line can start with.
func (p *Printer) status(text string) {
	if p.Advice != nil {
		text = p.Advice(text)
	}
	const mark = "-- "
	p.show(func(width int) []string {
		rows := wrap(Escape(text), max(0, width-len(mark)))
		for i, row := range rows {
			rows[i] = p.dim(mark + row)
		}
		return rows
	})
}

func (p *Printer) dim(s string) string { return p.styled("2", s) }

func (p *Printer) reversed(s string) string { return p.styled("7", s) }

// personName formats a name in bold. Other people's names also get a stable colour derived from their id.
func (p *Printer) personName(name, personID string, own bool) string {
	if own {
		return p.styled("1", name)
	}
	hash := fnv.New32a()
	hash.Write([]byte(personID))
	return p.styled(fmt.Sprintf("1;3%d", 1+hash.Sum32()%6), name)
}

// styled shows s with the attributes of an SGR sequence.
func (p *Printer) styled(attributes, s string) string {
	if !p.Colour {
		return s
	}
	return "\x1b[" + attributes + "m" + s + "\x1b[0m"
}
