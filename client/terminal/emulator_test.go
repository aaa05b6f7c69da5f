package terminal_test

import (
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
	"unicode"
	"unicode/utf8"

	"tertulia/internal/async/wake"
)

const patience = 30 * time.Second // for what should happen at once

// emulator is a terminal as a person sees it. It knows exactly the sequences
// that the conversation may write, and fails the test at any other.
type emulator struct {
	t             *testing.T
	mu            sync.Mutex
	columns, rows int
	lines         [][]string // those in sight; each cell has a character or, behind a wide one, ""
	x, y          int
	bells         int
	highlights    int
	changed       wake.Signal
}

func newEmulator(t *testing.T, columns, rows int) *emulator {
	e := &emulator{t: t, columns: columns, rows: rows, changed: wake.New()}
	e.lines = make([][]string, rows)
	return e
}

// Write takes what a program sends; characters and sequences are never cut.
func (e *emulator) Write(b []byte) (int, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for text := string(b); text != ""; {
		r, size := utf8.DecodeRuneInString(text)
		switch {
		case r == 0x1b:
			size = e.sequence(text)
		case r == '\r':
			e.x = 0
		case r == '\n':
			e.down()
		case r == '\a':
			e.bells++
		case r < 0x20 || r == 0x7f:
			e.t.Errorf("the control %q was sent to the terminal", r)
		default:
			e.put(r)
		}
		text = text[size:]
	}
	e.changed.Wake()
	return len(b), nil
}

func (e *emulator) down() {
	if e.y < e.rows-1 {
		e.y++
		return
	}
	e.lines = append(e.lines[1:], nil)
}

func (e *emulator) put(r rune) {
	width := 1
	switch {
	case unicode.In(r, unicode.Mn, unicode.Me, unicode.Cf):
		width = 0
	case r >= 0x2e80:
		width = 2
	}
	line := e.lines[e.y]
	if width == 0 {
		if e.x > 0 && e.x <= len(line) {
			line[e.x-1] += string(r)
		}
		return
	}
	if e.x+width > e.columns { // the terminal breaks the line itself
		e.x = 0
		e.down()
		line = e.lines[e.y]
	}
	for len(line) < e.x+width {
		line = append(line, " ")
	}
	line[e.x] = string(r)
	if width == 2 {
		line[e.x+1] = ""
	}
	e.lines[e.y] = line
	e.x += width
}

// sequence does what text begins with and returns how long that is.
func (e *emulator) sequence(text string) int {
	end := strings.IndexFunc(text, unicode.IsLetter) + 1
	number, err := strconv.Atoi(strings.TrimPrefix(text[:max(1, end-1)], "\x1b["))
	if err != nil {
		number = 0
	}
	switch what := text[end-1 : end]; {
	case text[:end] == "\x1b[7m":
		e.highlights++
	case what == "m", text[:end] == "\x1b[?2004h", text[:end] == "\x1b[?2004l":
	case what == "A":
		if e.y < number {
			e.t.Errorf("the cursor was sent %d rows up from row %d", number, e.y)
		}
		e.y = max(0, e.y-number)
	case what == "H":
		e.x, e.y = 0, 0
	case what == "J" && number == 2:
		clear(e.lines)
	case what == "J":
		e.lines[e.y] = e.lines[e.y][:min(e.x, len(e.lines[e.y]))]
		clear(e.lines[e.y+1:])
	default:
		e.t.Errorf("the terminal does not know %q", text[:end])
	}
	return end
}

// sight returns the lines in sight, and with a ▮ the cursor.
func (e *emulator) sight() string {
	e.mu.Lock()
	defer e.mu.Unlock()
	var b strings.Builder
	for y, line := range e.lines {
		for x := range max(len(line), e.x+1) {
			if y == e.y && x == e.x {
				b.WriteString("▮")
			}
			if x < len(line) {
				b.WriteString(line[x])
			} else if y == e.y && x < e.x {
				b.WriteString(" ")
			}
		}
		b.WriteString("\n")
	}
	return strings.TrimRight(b.String(), "\n") + "\n"
}

// until waits until the terminal shows text.
func (e *emulator) until(text string) {
	e.t.Helper()
	limit := time.After(patience)
	for !strings.Contains(e.sight(), text) {
		select {
		case <-e.changed:
		case <-limit:
			e.t.Fatalf("it never showed %q but\n%s", text, e.sight())
		}
	}
}

// called returns how often the bell rang, and whether anything was highlighted.
func (e *emulator) called() (bells int, highlighted bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.bells, e.highlights > 0
}

func (e *emulator) resize(columns, rows int) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.columns, e.rows = columns, rows
	for len(e.lines) < rows {
		e.lines = append(e.lines, nil)
	}
	e.lines = e.lines[len(e.lines)-rows:]
	e.y = min(e.y, rows-1)
}
