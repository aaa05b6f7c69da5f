package typeset

import (
	"slices"
	"sort"
	"strings"

	"tertulia/internal/text/markup"
)

// Draft is the line layout of a message being edited. It is styled like the sent message, but also shows the
// markup delimiters. Its methods use offsets in the raw text, whereas its runs use offsets in the visible
// text, in which invisible characters are escaped.
type Draft struct {
	Lines []Line // each run's X includes the line's alignment

	size, room       float32
	written, visible []int        // character boundaries in the raw and the visible text
	starts           []int        // offset of each line in the visible text
	marks            map[int]bool // offsets of markup delimiters in the visible text
}

// Caret is a position in a draft. An offset alone is ambiguous at a line wrap or a change of direction, where
// it has two screen positions.
type Caret struct {
	At     int
	Behind bool // draw the caret next to the character before At
}

// Draft breaks text into lines no wider than room.
func (u *Ruler) Draft(text string, room float32) *Draft {
	d := &Draft{
		size:    u.size,
		room:    room,
		written: append(markup.Characters(text), len(text)),
		visible: []int{0},
		marks:   map[int]bool{},
	}
	var visible strings.Builder
	for i, end := range d.written[1:] {
		visible.WriteString(markup.Visible(text[d.written[i]:end]))
		d.visible = append(d.visible, visible.Len())
	}
	for _, p := range d.passages(visible.String()) {
		lines, _ := u.Flow([]markup.Passage{p}, room)
		for i, l := range lines {
			start := p.At + len(p.Text) // default for an empty line, which follows spaces that did not fit
			for j := range l.Runs {
				start = min(start, l.Runs[j].At)
				if l.Right {
					l.Runs[j].X += room - l.Width
				}
			}
			if i == 0 {
				start = p.At
			}
			d.Lines, d.starts = append(d.Lines, l), append(d.starts, start)
		}
	}
	return d
}

// passages splits text at its line breaks, and includes spans for the markup delimiters.
func (d *Draft) passages(text string) (out []markup.Passage) {
	var spans []markup.Span
	done := 0
	markTo := func(end int) {
		if end > done {
			spans = append(spans, markup.Span{Text: text[done:end], At: done})
		}
		for ; done < end; done++ {
			d.marks[done] = true
		}
	}
	for _, p := range markup.Parse(text) {
		for _, s := range p.Spans {
			markTo(s.At)
			if s.Manner == markup.MannerBlock {
				s.Manner = markup.MannerCode
			}
			spans, done = append(spans, s), s.At+len(s.Text)
		}
	}
	markTo(len(text))
	out = []markup.Passage{{}}
	for _, s := range spans {
		for i, part := range strings.Split(s.Text, "\n") {
			if i > 0 {
				out = append(out, markup.Passage{At: s.At})
			}
			p := &out[len(out)-1]
			s.Text, p.Text = part, text[p.At:s.At+len(part)]
			if part != "" {
				p.Spans = append(p.Spans, s)
			}
			s.At += len(part) + len("\n")
		}
	}
	return out
}

// IsMark reports whether r is markup syntax, which the sent message will not show literally.
func (d *Draft) IsMark(r *Run) bool { return d.marks[r.At] }

// convert maps an offset between the raw and the visible text, rounding up to a character boundary.
func convert(at int, from, to []int) int {
	i, _ := slices.BinarySearch(from, at)
	return to[min(i, len(to)-1)]
}

// Place returns the line of a caret, and its distance from the left edge.
func (d *Draft) Place(c Caret) (line int, x float32) {
	at := convert(c.At, d.written, d.visible)
	line = sort.SearchInts(d.starts, at+1) - 1
	if c.Behind && line > 0 && d.end(line-1) == at {
		line--
	}
	l := &d.Lines[line]
	if l.Right {
		x = d.room
	}
	at = min(at, d.end(line))
	for i := range l.Runs {
		r := &l.Runs[i]
		if n := at - r.At; n >= 0 && n <= len(r.Text) {
			x = r.X + r.Edge(n, d.size)
			followsCharacter := c.Behind && n > 0
			precedesCharacter := !c.Behind && n < len(r.Text)
			if followsCharacter || precedesCharacter {
				break
			}
		}
	}
	return line, x
}

// end returns where the last run of a line ends in the visible text.
func (d *Draft) end(line int) int {
	end := d.starts[line]
	for _, r := range d.Lines[line].Runs {
		end = max(end, r.At+len(r.Text))
	}
	return end
}

// Ends returns the carets at the start and at the end of a line.
func (d *Draft) Ends(line int) (start, end Caret) {
	start = Caret{At: convert(d.starts[line], d.visible, d.written)}
	end = Caret{At: convert(d.end(line), d.visible, d.written), Behind: true}
	return start, end
}

// Hit returns the caret in a line that is nearest to x, attached to the character at x.
func (d *Draft) Hit(line int, x float32) Caret {
	runs := d.Lines[line].Runs
	if len(runs) == 0 {
		start, _ := d.Ends(line)
		return start
	}
	r := &runs[sort.Search(len(runs)-1, func(i int) bool { return x < runs[i].X+runs[i].Width })]
	n := r.Nearest(x-r.X, d.size)
	passed := (x-r.X < r.Edge(n, d.size)) != r.Level.Right()
	return Caret{convert(r.At+n, d.visible, d.written), n == len(r.Text) || n > 0 && passed}
}

// Part returns the x and width of the part of r that falls within the raw text range [from, to).
func (d *Draft) Part(r *Run, from, to int) (left, width float32) {
	return r.Part(convert(from, d.written, d.visible), convert(to, d.written, d.visible), d.size)
}
