package terminal

import (
	"fmt"
	"hash/fnv"
	"io"
	"strings"

	"tertulia/chat/jsonline"
)

const minWidth = 24 // columns; a narrower terminal breaks rows itself

// Printer writes what happens in a room, as JSON lines or as words. It is for one
// goroutine.
type Printer struct {
	Out    io.Writer
	JSON   bool
	Colour bool
	Width  int                 // columns of the terminal; 0 = not a terminal
	Err    error               // of the first write that failed
	Advice func(string) string // returns a text with the commands in it as they work here; nil = as they are
	Query  string              // with Colour, what it finds in the messages that are written now is underlined
	Days   bool                // Message writes a line before the first message of each day
	day    string              // of the last such line
	pane   *pane               // shows the words instead of Out; nil = there is none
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

// show writes the rows that text returns for the width of the terminal; 0 = no limit.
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

// status writes a line of the program itself. No message line begins with its mark.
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

// personName shows a name in bold, and the names of others in a colour that their
// persons keep.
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
