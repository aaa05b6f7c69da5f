package rowview

import (
	"math"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/text/markup"
)

// RenamesIn returns the renames that the loaded messages reveal. newer means that the room has later messages that are
// not loaded. An author whose last loaded name is not the current one must have been renamed in those later messages.
func (b NameBook) RenamesIn(messages []chat.Message, newer bool) (renames markup.Renames) {
	for i := range messages {
		renames.Note(&messages[i])
	}
	if !newer {
		return renames
	}
	seen := map[string]bool{}
	for i := len(messages) - 1; i >= 0; i-- {
		m := &messages[i]
		if m.Sender == "" || seen[m.SenderID] {
			continue
		}
		if !m.Kind.Said() && !IsJoin(m) && m.Kind != chat.KindRenamed {
			continue
		}
		seen[m.SenderID] = true
		if now := b[m.SenderID].Name; now != "" && now != m.Sender {
			renames = append(renames, markup.Rename{Person: m.SenderID, Old: m.Sender, Arrival: math.MaxUint64})
		}
	}
	return renames
}

// HasAtSign reports whether text may contain a mention.
func HasAtSign(text string) bool { return strings.Contains(text, "@") || strings.Contains(text, "＠") }

// mentionsIn returns the @-mentions in m. renamed lists, one per line, the ids of the people whom m mentions by a former name.
func (l MessageRange) mentionsIn(m *chat.Message) (named markup.Mentions, renamed string) {
	then, since := l.Renames.NamesIn(m, &chat.Person{ID: l.ReaderID, Name: l.ReaderName})
	names := slices.AppendSeq([]string{l.ReaderName}, l.Names.All)
	later := slices.Collect(l.Renames.After(m))
	for _, r := range later {
		names = append(names, r.Old)
	}
	unheard := slices.Collect(l.Renames.Unheard(m, slices.Values(names)))
	for _, r := range unheard {
		names = append(names, r.Old)
	}
	for from, to := range markup.Addressed(m.Text, names) {
		named.Names += markup.NameIn(m.Text[from:to]) + "\n"
	}
	for _, r := range slices.Concat(later, unheard) {
		if named.Has(r.Old) {
			renamed += r.Person + "\n"
		}
	}
	for _, r := range unheard {
		if r.Person == l.ReaderID && named.Has(r.Old) {
			named.Me = r.Old
		}
	}
	if named.Has(then) { // leaving Me empty otherwise lets all readers share the row
		named.Me = then
	} else if named.Has(since) {
		named.Me = since
	}
	return named, renamed
}
