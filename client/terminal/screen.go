package terminal

import (
	"fmt"
	"slices"
	"strings"

	"tertulia/client/terminal/internal/lineedit"
)

// maxBlocks is how many blocks above the line being typed can be drawn again.
const maxBlocks = 300

// eraseDown erases the cursor's row and all rows below it. It erases from the second column, after a space, because
// tmux copies the screen to its history when an erasure starts in the top left corner.
const eraseDown = "\r \x1b[J\r"

// screen draws an input line at the bottom of a terminal, and blocks of text above it. A block can be redrawn
// until it scrolls off screen.
type screen struct {
	out     *Printer
	columns int
	rows    int
	prompt  string
	editor  lineedit.Editor
	blocks  []*block // newest last, at most maxBlocks
	above   int      // rows of the line being typed above the cursor
}

type block struct {
	text func(width int) []string // its rows, none wider than width
	rows int                      // how many were drawn
}

// show draws a new block.
func (s *screen) show(text func(width int) []string) *block {
	b := &block{text: text}
	s.blocks = append(s.blocks, b)
	s.blocks = s.blocks[max(0, len(s.blocks)-maxBlocks):]
	s.draw(len(s.blocks) - 1)
	return b
}

// update draws a block that has changed, if it is still in sight.
func (s *screen) update(b *block) {
	if from := s.find(b); from >= 0 {
		s.draw(from)
	}
}

// lower moves a block that is in sight below all others.
func (s *screen) lower(b *block) {
	if from := s.find(b); from >= 0 {
		s.blocks = append(slices.Delete(s.blocks, from, from+1), b)
		s.draw(from)
	}
}

// find returns the place of b in blocks, or -1 when its first row is out of sight.
func (s *screen) find(b *block) int {
	lines, _, _ := s.layout()
	free := s.rows - len(lines)
	for i := len(s.blocks) - 1; i >= 0 && free >= s.blocks[i].rows; i-- {
		if s.blocks[i] == b {
			return i
		}
		free -= s.blocks[i].rows
	}
	return -1
}

// resize records a new terminal size. A change of width redraws everything, because the terminal may have
// reflowed its rows.
func (s *screen) resize(columns, rows int) {
	s.rows = max(rows, 1)
	columns = max(columns, minWidth)
	if columns != s.columns {
		s.columns = columns
		s.redraw()
	}
}

// redraw clears the terminal and draws as many blocks as fit.
func (s *screen) redraw() {
	lines, _, _ := s.layout()
	free := s.rows - len(lines)
	from := len(s.blocks)
	for from > 0 {
		rows := len(s.blocks[from-1].text(s.columns))
		if rows > free {
			break
		}
		free -= rows
		from--
	}
	for _, b := range s.blocks {
		b.rows = 0
	}
	s.above = 0
	s.out.write("\x1b[H\x1b[2J")
	s.draw(from)
}

// draw redraws blocks[from:] and the input line.
func (s *screen) draw(from int) {
	up := s.above
	for _, b := range s.blocks[from:] {
		up += b.rows
	}
	var out strings.Builder
	out.WriteString(upwards(up) + eraseDown)
	for _, b := range s.blocks[from:] {
		rows := b.text(s.columns)
		b.rows = len(rows)
		for _, row := range rows {
			out.WriteString(row + "\r\n")
		}
	}
	lines, cursor, before := s.layout()
	out.WriteString(strings.Join(lines, "\r\n"))
	// Terminals disagree about character widths, so position the cursor by rewriting the text before it.
	out.WriteString(upwards(len(lines)-1-cursor) + "\r" + before)
	s.above = cursor
	s.out.write(out.String())
}

// upwards returns the escape sequence that moves the cursor up by rows.
func upwards(rows int) string {
	if rows == 0 {
		return ""
	}
	return fmt.Sprintf("\x1b[%dA", rows)
}

// layout wraps the input line and returns the rows around the cursor, up to half the terminal's height.
// cursor is the index of the cursor's row, and before is the text to its left.
func (s *screen) layout() (lines []string, cursor int, before string) {
	const spare = 1 // column reserved for the cursor after the last character
	e := &s.editor
	row, used := s.prompt, columns(s.prompt)
	for i, char := range e.Text {
		text := Escape(strings.ReplaceAll(char, "\t", tab))
		if char != "\n" && used > 0 && used+columns(text) > s.columns-spare {
			lines = append(lines, row)
			row = ""
			used = 0
		}
		if i == e.At {
			cursor, before = len(lines), row
		}
		if char == "\n" {
			lines = append(lines, row)
			row = ""
			used = 0
			continue
		}
		row += text
		used += columns(text)
	}
	if e.At == len(e.Text) {
		cursor, before = len(lines), row
	}
	lines = append(lines, row)
	most := max(1, s.rows/2)
	first := max(0, cursor-most+1)
	return lines[first:min(len(lines), first+most)], cursor - first, before
}
