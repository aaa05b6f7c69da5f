package rolltext

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
)

// Changes is what a table changes in an existing roll.
type Changes struct {
	Enrol  []chat.RollEntry // the new and the changed entries, for a move with chat.Move.Replace
	Strike []string         // the entries that an exported roll no longer has
}

// ChangesTo returns the changes that make current, the entries of an existing roll, agree with the table. A column
// that the table lacks changes nothing.
func (r *Reading) ChangesTo(current []chat.RollEntry) (Changes, error) {
	var changes Changes
	kept := current
	if r.IsExport {
		kept = nil
		for _, e := range current {
			if indexOf(r.Entries, e.Name) < 0 {
				changes.Strike = append(changes.Strike, e.Name)
			}
		}
	}
	for _, e := range r.Entries {
		if e.Proxy != "" {
			holders := slices.Concat(kept, r.Entries)
			i := indexOf(holders, e.Proxy)
			if i < 0 {
				return Changes{}, chat.Errorf(chat.CodeNotFound, "%q is not on the voter roll.", e.Proxy)
			}
			e.Proxy = holders[i].Name
			if stored := indexOf(current, e.Proxy); stored >= 0 { // keep the spelling on the roll
				e.Proxy = current[stored].Name
			}
		}
		i := indexOf(current, e.Name)
		if i < 0 {
			changes.Enrol = append(changes.Enrol, e)
			continue
		}
		was := current[i]
		e = r.fillMissingColumns(e, was)
		attendanceChanged := e.Present != was.Present || e.Proxy != was.Proxy
		weightChanged := e.Weight != 0 && e.Weight != was.Weight
		if attendanceChanged || weightChanged {
			changes.Enrol = append(changes.Enrol, e)
		}
	}
	if err := r.checkAccents(kept, changes.Enrol); err != nil {
		return Changes{}, err
	}
	return changes, nil
}

// fillMissingColumns returns e with the attendance and the proxy of the existing entry was, where the table has no
// column for them. A value is not taken over if the voter would then be both present and represented.
func (r *Reading) fillMissingColumns(e, was chat.RollEntry) chat.RollEntry {
	hasPresentColumn := r.Columns.Present != None
	if !hasPresentColumn {
		e.Present = was.Present && e.Proxy == ""
	}
	isMarkedPresent := hasPresentColumn && e.Present
	if r.Columns.Proxy == None && !isMarkedPresent {
		e.Proxy = was.Proxy
	}
	return e
}

// Moves returns the moves that make the changes. The additions come first, so that nothing is lost if they are
// refused.
func (c Changes) Moves() (moves []chat.Move) {
	if len(c.Enrol) > 0 {
		moves = append(moves, chat.Move{Do: chat.DoEnrol, Roll: c.Enrol, Replace: true})
	}
	for _, name := range c.Strike {
		moves = append(moves, chat.Move{Do: chat.DoStrike, Item: name})
	}
	return moves
}

// checkAccents refuses the new entries of a table if one differs only in its accents from an entry that the table
// leaves out. The two may be one person, who would then have two votes.
func (r *Reading) checkAccents(kept, enrolled []chat.RollEntry) error {
	omitted := make(map[string]string)
	for _, e := range kept {
		if indexOf(r.Entries, e.Name) < 0 {
			omitted[card.NameKey(e.Name)] = e.Name
		}
	}
	for _, e := range enrolled {
		similar, found := omitted[card.NameKey(e.Name)]
		if found && indexOf(kept, e.Name) < 0 {
			return chat.Errorf(chat.CodeInvalid,
				"%q may be the same person as %q, who is already on the voter roll.", e.Name, similar).
				WithHint("Spell the name exactly as on the voter roll. If they are different people, list both.")
		}
	}
	return nil
}

// indexOf finds an entry by name, as card.IsSameName compares names.
func indexOf(entries []chat.RollEntry, name string) int {
	return slices.IndexFunc(entries, func(e chat.RollEntry) bool { return card.IsSameName(e.Name, name) })
}
