package markup

import "strings"

// Flat flattens passages into one list of spans, for HTML or terminal output. Line breaks and quote and list
// markers become plain text, and each named link is followed by its URL.
func Flat(passages []Passage) (spans []Span) {
	for i, p := range passages {
		prefix := ""
		if i > 0 {
			prefix = "\n"
		}
		if p.Quoted {
			prefix += string(FormatQuote)
		} else if p.Item.Text != "" {
			prefix += p.Item.Text + " "
		}
		spans = append(spans, Span{Text: prefix})
		for j, s := range p.Spans {
			spans = append(spans, s)
			if !s.Named {
				continue
			}
			// A name with mixed emphasis has several spans. The URL follows the last one.
			endsLink := j+1 == len(p.Spans) || p.Spans[j+1].Link != s.Link
			if endsLink {
				spans = append(spans, Span{Text: " (" + s.Link + ")", Emphasis: s.Emphasis & Spoiler})
			}
		}
	}
	return spans
}

// Preview returns text on one line, without markup and with spoilers masked.
func Preview(text string) string {
	var b strings.Builder
	for _, s := range Flat(Cover(Parse(text))) {
		b.WriteString(s.Text)
	}
	return strings.Join(strings.Fields(b.String()), " ")
}

// Styled is a range of text with the terminal escape sequences that turn its style on and off.
type Styled struct {
	From, To int // byte offsets
	On, Off  string
}

// attributes holds the SGR parameters that start and end each emphasis. A spoiler is grey on grey, so
// selecting it reveals it.
var attributes = map[Emphasis]struct{ on, off string }{
	Bold:    {on: "1", off: "22"},
	Italic:  {on: "3", off: "23"},
	Struck:  {on: "9", off: "29"},
	Spoiler: {on: "90;100", off: "39;49"},
}

// ForTerminal returns text without markup, and the ranges to style. Code keeps its backticks.
func ForTerminal(text string) (plain string, styled []Styled) {
	var b strings.Builder
	for _, s := range Flat(Parse(text)) {
		st := Styled{From: b.Len()}
		switch s.Manner {
		case MannerCode:
			b.WriteString("`" + s.Text + "`")
		case MannerBlock:
			b.WriteString(fence + "\n" + s.Text + "\n" + fence)
		case MannerPlain, MannerLink:
			b.WriteString(s.Text)
		}
		for _, e := range emphases {
			if s.Emphasis&e != 0 {
				st.On += "\x1b[" + attributes[e].on + "m"
				st.Off += "\x1b[" + attributes[e].off + "m"
			}
		}
		st.To = b.Len()
		if st.On != "" {
			styled = append(styled, st)
		}
	}
	return b.String(), styled
}
