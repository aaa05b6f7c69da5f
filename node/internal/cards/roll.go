package cards

import (
	"cmp"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file links the entries of a voter roll to the people in the room. Only a move of the chair makes that link, so
// nobody gets a vote by joining under a name from the roll.

// withCurrentKeys returns a copy of entries whose keys follow merges. An entry loses its key if that person has left the
// room, or now has an earlier entry.
func withCurrentKeys(v *roomview.View, entries []card.Entry) []card.Entry {
	unused := v.Writers(func(ordering.DeviceKey, storage.Author) bool { return true })
	entries = slices.Clone(entries)
	for i := range entries {
		key, _ := v.MergedPeople.Into(ordering.PersonKey(entries[i].Key))
		if _, ok := unused[key]; !ok {
			key = ordering.PersonKey{}
		}
		entries[i].Key = card.Key(key)
		delete(unused, key)
	}
	return entries
}

// entriesOf returns a roll on which each of the voters has one vote.
func entriesOf(voters []card.Voter) (entries []card.Entry) {
	bearers := map[string]int{}
	for _, voter := range voters {
		bearers[voter.Name]++
	}
	for _, voter := range voters {
		name := voter.Name
		if bearers[name] > 1 {
			name = chat.Called(name, roomview.DigitsOf(voter.Key))
		}
		entries = append(entries, card.Entry{Name: name, Weight: chat.OneVote, Key: card.Key(voter.Key)})
	}
	return entries
}

// peopleCalled resolves names or ids. The person by need not have written in the room.
func peopleCalled(v *roomview.View, by card.Voter, refs []string) (people []card.Voter, err error) {
	for _, ref := range refs {
		key, name, err := v.PersonCalled(ref)
		if chat.CodeOf(err) == chat.CodeNotFound && ref == by.Name {
			key, name = by.Key, by.Name
			err = nil
		}
		if err != nil {
			return nil, err
		}
		people = append(people, card.Voter{Key: key, Name: name})
	}
	return people, nil
}

// rollEditor turns the chair's requests into changed entries of a roll.
type rollEditor struct {
	view    *roomview.View
	by      card.Voter
	entries []card.Entry
	changed []int                         // indexes into entries
	free    map[string]ordering.PersonKey // the people without an entry, by their name without case and accents; zero if several share it
}

func newRollEditor(v *roomview.View, by card.Voter, stored []card.Entry) *rollEditor {
	e := &rollEditor{view: v, by: by, entries: withCurrentKeys(v, stored), free: map[string]ordering.PersonKey{}}
	listed := map[card.Key]bool{}
	for i, entry := range e.entries {
		listed[entry.Key] = true
		if entry.Key != stored[i].Key {
			e.changed = append(e.changed, i)
		}
	}
	for _, person := range everybody(v, by) {
		name := card.NameKey(person.Name)
		if _, shared := e.free[name]; shared || listed[card.Key(person.Key)] {
			person.Key = ordering.PersonKey{}
		}
		e.free[name] = person.Key
	}
	return e
}

func (e *rollEditor) find(name string) (int, error) { return findEntry(e.entries, name) }

// findEntry returns the index of the entry with a name, preferring an exact match to another spelling.
func findEntry(entries []card.Entry, name string) (int, error) {
	i := slices.IndexFunc(entries, func(x card.Entry) bool { return x.Name == name })
	if i < 0 {
		i = slices.IndexFunc(entries, func(x card.Entry) bool { return card.IsSameName(x.Name, name) })
	}
	if i < 0 {
		return 0, chat.Errorf(chat.CodeNotFound, "%q is not on the voter roll.", name)
	}
	return i, nil
}

func (e *rollEditor) update(i int, change func(*card.Entry)) {
	was := e.entries[i]
	change(&e.entries[i])
	if e.entries[i] != was && !slices.Contains(e.changed, i) {
		e.changed = append(e.changed, i)
	}
}

// keyOf returns the key of an entry, or else that of the person in the room who has its name.
func (e *rollEditor) keyOf(entry *card.Entry) card.Key {
	return cmp.Or(entry.Key, card.Key(e.free[card.NameKey(entry.Name)]))
}

// link links entry i to the person with the name or id ref. Without ref, it uses keyOf.
func (e *rollEditor) link(i int, ref string) error {
	key := e.keyOf(&e.entries[i])
	if ref != "" {
		found, err := peopleCalled(e.view, e.by, []string{ref})
		if err != nil {
			return err
		}
		key = card.Key(found[0].Key)
	}
	e.update(i, func(entry *card.Entry) { entry.Key = key })
	return nil
}

// enrol adds entries, or updates those that have their names. See chat.Move.Replace for replace.
func (e *rollEditor) enrol(wanted []chat.RollEntry, replace bool) error {
	if len(wanted) > chat.MaxRoll {
		return chat.Errorf(chat.CodeInvalid, "A voter roll can have at most %d entries.", chat.MaxRoll)
	}
	named := map[int]bool{}
	for _, w := range wanted {
		name := strings.TrimSpace(w.Name)
		i, err := e.find(name)
		if err != nil {
			i, e.entries = len(e.entries), append(e.entries, card.Entry{Name: name})
		}
		if named[i] {
			return chat.Errorf(chat.CodeInvalid, "%q is on the voter roll twice.", name)
		}
		named[i] = true
		e.update(i, func(entry *card.Entry) {
			if replace {
				entry.Present, entry.Proxy = false, ""
			}
			entry.Weight, entry.Present = cmp.Or(w.Weight, entry.Weight, chat.OneVote), entry.Present || w.Present
			entry.Proxy = cmp.Or(strings.TrimSpace(w.Proxy), entry.Proxy)
		})
		if err := e.link(i, cmp.Or(w.Person.ID, w.Person.Name)); err != nil {
			return err
		}
	}
	return nil
}

// apply applies a move of the chair. online has the ids of the people who are connected to the room.
func (e *rollEditor) apply(m *chat.Move, online map[string]bool) error {
	switch {
	case m.Do == chat.DoEnrol:
		return e.enrol(m.Roll, m.Replace)
	case m.Item == "" && m.Do != chat.DoProxy:
		for i := range e.entries {
			e.update(i, func(entry *card.Entry) {
				key := e.keyOf(entry)
				voter := card.Voter{Key: ordering.PersonKey(key)}
				if m.Do == chat.DoAbsent {
					entry.Present, entry.Proxy = false, ""
				} else if key != (card.Key{}) && entry.Proxy == "" && online[voter.ID()] {
					entry.Present, entry.Key = true, key
				}
			})
		}
		return nil
	}
	i, err := e.find(m.Item)
	switch text := strings.TrimSpace(m.Text); {
	case err != nil:
		return err
	case m.Do == chat.DoPresent: // somebody who has come votes for themselves
		e.update(i, func(entry *card.Entry) { entry.Present, entry.Proxy = true, "" })
		return e.link(i, text)
	case m.Do == chat.DoAbsent:
		e.update(i, func(entry *card.Entry) { entry.Present = false })
	case text == "":
		e.update(i, func(entry *card.Entry) { entry.Proxy = "" })
	default:
		holder, err := e.find(text)
		if err != nil {
			return err
		}
		e.update(i, func(entry *card.Entry) { entry.Present, entry.Proxy = false, e.entries[holder].Name })
		return e.link(holder, "")
	}
	return nil
}

// move returns the move that stores the changed entries.
func (e *rollEditor) move() card.Move {
	m := card.Move{Do: chat.DoEnrol}
	slices.Sort(e.changed)
	for _, i := range e.changed {
		m.Details.Roll = append(m.Details.Roll, e.entries[i])
	}
	return m
}
