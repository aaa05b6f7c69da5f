package markup

import "strings"

// Fact is a labelled line in a list of details. The zero Fact separates groups.
type Fact struct {
	Label, Value string
	Jump         string // ID of the message that the value links to, or ""
}

// FactsText formats an introduction and a list of facts as plain text, for sharing.
func FactsText(introduction string, facts []Fact) string {
	var b strings.Builder
	b.WriteString(introduction)
	b.WriteString("\n\n")
	for _, f := range facts {
		switch {
		case f == Fact{}: // an empty line
		case f.Label == "":
			b.WriteString("  " + f.Value)
		default:
			b.WriteString(f.Label + ": " + f.Value)
		}
		b.WriteString("\n")
	}
	return b.String()
}
