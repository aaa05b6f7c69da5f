package markup

import (
	"iter"
	"slices"
	"time"

	"tertulia/chat"
)

// maxRenames limits the renames that are remembered. The oldest are dropped first.
const maxRenames = 256

// oldNameGrace is how long a former name still mentions its person, unless somebody else has taken it. The author of a
// message may not have heard of the rename yet.
const oldNameGrace = 30 * 24 * time.Hour

// Rename records that a person had the name Old until the line with the given [chat.Message.Arrival].
type Rename struct {
	Person  string // person id
	Old     string // "" if the person was not in the room yet
	Arrival uint64
	TimeMS  int64 // when the line was written, in Unix milliseconds; 0 if unknown
}

// Renames lists changes of names. A mention is plain text, so it must be matched against the names that people had
// when it was written. Arrival numbers decide which came first, because they respect causality and never change.
type Renames []Rename

// Note adds the rename that m announces, and reports whether it was new. A join counts as a rename if the newcomer
// takes a name that somebody else has given up. Note never writes to the old slice, so copies of rs stay valid.
func (rs *Renames) Note(m *chat.Message) bool {
	if m.Unreadable {
		return false
	}
	if m.Kind != chat.KindRenamed && !rs.joinsUnderOldName(m) {
		return false
	}
	r := Rename{Person: m.SenderID, Old: m.Change.Old, Arrival: m.Arrival, TimeMS: m.Time.UnixMilli()}
	if slices.Contains(*rs, r) {
		return false
	}
	excess := max(len(*rs)+1-maxRenames, 0)
	kept := slices.Clip((*rs)[excess:]) // without spare capacity, append must copy
	*rs = append(kept, r)               //nolint:gocritic // earlier copies of the slice must not change
	return true
}

// joinsUnderOldName reports whether m announces a newcomer whose name somebody else had before.
func (rs Renames) joinsUnderOldName(m *chat.Message) bool {
	if m.Kind != chat.KindJoined || m.Change.OwnDevice {
		return false
	}
	return slices.ContainsFunc(rs, func(r Rename) bool { return r.Old == m.Sender && r.Person != m.SenderID })
}

// After yields the renames that followed m. There are none if m has not been sent yet.
func (rs Renames) After(m *chat.Message) iter.Seq[Rename] {
	return func(yield func(Rename) bool) {
		for _, r := range rs {
			isLater := m.Arrival > 0 && r.Arrival > m.Arrival
			if isLater && !yield(r) {
				return
			}
		}
	}
}

// Unheard yields the earlier renames of which the author of m may not have heard, and whose old names none of people has.
func (rs Renames) Unheard(m *chat.Message, people iter.Seq[string]) iter.Seq[Rename] {
	return func(yield func(Rename) bool) {
		for _, r := range rs {
			isRecent := m.Time.Sub(time.UnixMilli(r.TimeMS)) < oldNameGrace
			isCandidate := r.Old != "" && r.Arrival < m.Arrival && isRecent
			if isCandidate && !includes(people, r.Old) && !yield(r) {
				return
			}
		}
	}
}

func includes(names iter.Seq[string], wanted string) bool {
	for name := range names {
		if name == wanted {
			return true
		}
	}
	return false
}

// NamesIn returns the names by which m can mention the person who, whose Name must be the current one.
//
// original is the name that the person had when m was written. current is the current name, which an edit may have
// added. It is "" unless m was edited, the name has changed, and nobody else has given that name up since m was
// written.
func (rs Renames) NamesIn(m *chat.Message, who *chat.Person) (original, current string) {
	original = who.Name
	var earliest uint64  // arrival of the person's first rename after m
	usedByOther := false // somebody else has had the current name since m was written
	for r := range rs.After(m) {
		if r.Person != who.ID {
			usedByOther = usedByOther || r.Old == who.Name
		} else if earliest == 0 || r.Arrival < earliest {
			original = r.Old
			earliest = r.Arrival
		}
	}
	if m.Edited && !usedByOther && original != who.Name {
		current = who.Name
	}
	return original, current
}

// Mentioned is like the function [Mentioned] for the text of m. who and people have the current names.
func (rs Renames) Mentioned(m *chat.Message, who *chat.Person, people iter.Seq[string]) bool {
	if len(rs) == 0 {
		return Mentioned(m.Text, who.Name, people)
	}
	oldAndCurrentNames := func(yield func(string) bool) {
		for r := range rs.After(m) {
			if !yield(r.Old) {
				return
			}
		}
		people(yield)
	}
	for r := range rs.Unheard(m, oldAndCurrentNames) {
		if r.Person == who.ID && Mentioned(m.Text, r.Old, oldAndCurrentNames) {
			return true
		}
	}
	original, current := rs.NamesIn(m, who)
	if Mentioned(m.Text, original, oldAndCurrentNames) {
		return true
	}
	return current != "" && Mentioned(m.Text, current, oldAndCurrentNames)
}
