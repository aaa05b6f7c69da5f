package markup

import "strings"

// Flat flattens passages into one list of spans, for HTML or terminal output. Line breaks and quote and list
// markers become plain text, and each named link is followed by its URL.
func Flat(passages []Passage) (spans []Span) {
	for i, p := range passages {
		lead := ""
		if i > 0 {
			lead = "\n"
		}
		if p.Quoted {
			lead += string(FormatQuote)
		} else if p.Item.Text != "" {
			lead += p.Item.Text + " "
		}
		spans = append(spans, Span{Text: lead})
		for j, s := range p.Spans {
			spans = append(spans, s)
			if s.Named && (j+1 == len(p.Spans) || p.Spans[j+1].Link != s.Link) {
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
var attributes = map[Emphasis][2]string{
	Bold:    {"1", "22"},
	Italic:  {"3", "23"},
	Struck:  {"9", "29"},
	Spoiler: {"90;100", "39;49"},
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
				st.On, st.Off = st.On+"\x1b["+attributes[e][0]+"m", st.Off+"\x1b["+attributes[e][1]+"m"
			}
		}
		st.To = b.Len()
		if st.On != "" {
			styled = append(styled, st)
		}
	}
	return b.String(), styled
}
