package markup

import (
	"iter"
	"slices"

	"tertulia/chat"
)

// maxRenames limits the renames that are remembered. The oldest are dropped first.
const maxRenames = 256

// Rename records that a person had the name Old until the line with the given [chat.Message.Arrival].
type Rename struct {
	Person  string // person id
	Old     string // "" if the person was not in the room yet
	Arrival uint64
}

// Renames lists changes of names. A mention is plain text, so it must be matched against the names that people had
// when it was written. Arrival numbers decide which came first, because they respect causality and never change.
type Renames []Rename

// Note adds the rename that m announces, and reports whether it was new. A join counts as a rename if the newcomer takes
// a name that somebody else has given up. Note never writes to the old slice, so copies of rs stay valid.
func (rs *Renames) Note(m *chat.Message) bool {
	joined := m.Kind == chat.KindJoined && !m.Change.OwnDevice &&
		slices.ContainsFunc(*rs, func(r Rename) bool { return r.Old == m.Sender && r.Person != m.SenderID })
	if m.Kind != chat.KindRenamed && !joined || m.Unreadable {
		return false
	}
	r := Rename{m.SenderID, m.Change.Old, m.Arrival}
	if slices.Contains(*rs, r) {
		return false
	}
	*rs = append(slices.Clip((*rs)[max(len(*rs)+1-maxRenames, 0):]), r)
	return true
}

// After yields the renames that followed m. There are none if m has not been sent yet.
func (rs Renames) After(m *chat.Message) iter.Seq[Rename] {
	return func(yield func(Rename) bool) {
		for _, r := range rs {
			if m.Arrival > 0 && r.Arrival > m.Arrival && !yield(r) {
				return
			}
		}
	}
}

// NamesIn returns the names by which m can mention the person who, whose Name must be the current one. The result then
// is the name that the person had when m was written. The result since is the current name, which an edit may have
// added. It is "" unless m was edited, the name has changed, and nobody else has given that name up since m was written.
func (rs Renames) NamesIn(m *chat.Message, who *chat.Person) (then, since string) {
	var first uint64
	then, taken := who.Name, false
	for r := range rs.After(m) {
		if r.Person != who.ID {
			taken = taken || r.Old == who.Name
		} else if first == 0 || r.Arrival < first {
			then, first = r.Old, r.Arrival
		}
	}
	if m.Edited && !taken && then != who.Name {
		since = who.Name
	}
	return then, since
}

// Mentioned is like the function [Mentioned] for the text of m. who and people have the current names.
func (rs Renames) Mentioned(m *chat.Message, who *chat.Person, people iter.Seq[string]) bool {
	if len(rs) == 0 {
		return Mentioned(m.Text, who.Name, people)
	}
	all := func(yield func(string) bool) {
		for r := range rs.After(m) {
			if !yield(r.Old) {
				return
			}
		}
		people(yield)
	}
	then, since := rs.NamesIn(m, who)
	return Mentioned(m.Text, then, all) || since != "" && Mentioned(m.Text, since, all)
}
