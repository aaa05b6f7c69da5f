package markup

import "strings"

// Flat returns the spans of all passages in one row, for a page or a terminal. Line breaks and the marks of quotes
// and lists are plain text, and the name of a link is followed by its address.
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

// Preview returns the words of a text on one line, without its marks and with its spoilers covered.
func Preview(text string) string {
	var b strings.Builder
	for _, s := range Flat(Cover(Parse(text))) {
		b.WriteString(s.Text)
	}
	return strings.Join(strings.Fields(b.String()), " ")
}

// Styled is a stretch of text that a terminal draws between two escape sequences.
type Styled struct {
	From, To int // in bytes
	On, Off  string
}

// attributes are those of SGR that begin and end an emphasis. A spoiler is grey on grey, and shows when it is selected.
var attributes = map[Emphasis][2]string{Bold: {"1", "22"}, Italic: {"3", "23"}, Struck: {"9", "29"}, Spoiler: {"90;100", "39;49"}}

// ForTerminal returns text without its marks, and the stretches that stand out. Code keeps its marks.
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
		if st.To = b.Len(); st.On != "" {
			styled = append(styled, st)
		}
	}
	return b.String(), styled
}
