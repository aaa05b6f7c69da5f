package minutes

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/ordering"
)

// nameBook decides how minutes name each person. Anybody can choose any name, so a name that several people use is
// printed with the digits of the person's key.
type nameBook struct {
	latest map[ordering.PersonKey]string // the name under which each person last wrote
	owners map[string]ordering.PersonKey // owner of each folded name; zero if it is shared
	onRoll map[string]string             // by person ID, the name on the roll of the official votes; only since version 3
}

func newNameBook() nameBook {
	return nameBook{
		latest: map[ordering.PersonKey]string{},
		owners: map[string]ordering.PersonKey{},
		onRoll: map[string]string{},
	}
}

// record records a person's name, and whether someone else uses the same name.
func (b nameBook) record(v card.Voter) {
	if v.Name == "" {
		return
	}
	b.latest[v.Key] = v.Name
	if other, taken := b.owners[folded(v.Name)]; taken && other != v.Key {
		v.Key = ordering.PersonKey{}
	}
	b.owners[folded(v.Name)] = v.Key
}

// recordRolls records the names on the rolls of the official votes. Anybody else who writes under such a name is marked
// as sharing it.
func (b nameBook) recordRolls(cards []chat.Card) {
	for _, c := range cards {
		if c.Roll == nil || c.Unofficial {
			continue
		}
		for _, e := range c.Roll.Entries {
			if e.Person.ID == "" {
				continue
			}
			b.onRoll[e.Person.ID] = e.Name
			if key, taken := b.owners[folded(e.Name)]; taken && hex.EncodeToString(key[:]) != e.Person.ID {
				b.owners[folded(e.Name)] = ordering.PersonKey{}
			}
		}
	}
}

// display returns v's name on the roll, or else their chat name.
func (b nameBook) display(v card.Voter) string {
	return cmp.Or(b.onRoll[personOf(v).ID], b.inChat(v))
}

// withoutDigits is like display, but appends no digits.
func (b nameBook) withoutDigits(v card.Voter) string {
	return cmp.Or(b.onRoll[personOf(v).ID], v.Name, "?")
}

// inChat returns the name under which v wrote. The key's digits are appended if the name is empty or not unique.
func (b nameBook) inChat(v card.Voter) string {
	if v.Name != "" && b.owners[folded(v.Name)] == v.Key {
		return v.Name
	}
	return cmp.Or(v.Name, "?") + " (" + Digits(v.Key) + ")"
}

// isShared reports whether somebody else in the minutes has a person's name.
func (b nameBook) isShared(v card.Voter) bool {
	owner, known := b.owners[folded(v.Name)]
	return known && owner != v.Key
}

// digitsIfShared returns the digits of v's key if somebody else has the same name, and otherwise "".
func (b nameBook) digitsIfShared(v card.Voter) string { return when(b.isShared(v), Digits(v.Key)) }

// list returns the people's display names, sorted and separated by commas.
func (b nameBook) list(people ...chat.Person) string {
	voters := make([]card.Voter, len(people))
	for i, p := range people {
		voters[i].Name = p.Name
		_, _ = hex.Decode(voters[i].Key[:], []byte(p.ID)) // personOf produced valid hex
	}
	slices.SortFunc(voters, byName)
	names := make([]string, len(voters))
	for i, v := range voters {
		names[i] = b.display(v)
	}
	return strings.Join(names, ", ")
}

func personOf(v card.Voter) chat.Person {
	return chat.Person{Name: v.Name, ID: hex.EncodeToString(v.Key[:])}
}

// Digits returns the first 8 bytes of key as grouped hex digits, for people to compare.
func Digits(key ordering.PersonKey) string {
	return fmt.Sprintf("%x %x %x %x", key[:2], key[2:4], key[4:6], key[6:8])
}

func byName(a, b card.Voter) int {
	return cmp.Or(strings.Compare(sortKey(a.Name), sortKey(b.Name)), slices.Compare(a.Key[:], b.Key[:]))
}

// sortKey lowercases name and strips Latin-1 accents. Like folded, it avoids the Unicode tables.
func sortKey(name string) string {
	const plain = "aaaaaaaceeeeiiiidnoooooxouuuuyts" + "aaaaaaaceeeeiiiidnooooo/ouuuuyty" // from À to ÿ
	return strings.Map(func(r rune) rune {
		switch {
		case r >= 'A' && r <= 'Z':
			return r + 'a' - 'A'
		case r >= 'À' && r <= 'ÿ':
			return rune(plain[r-'À'])
		}
		return r
	}, name)
}

// unaccented extends sortKey to Latin Extended-A, combining accents, and Greek and Cyrillic capitals, and folds the result.
func unaccented(name string) string {
	const plain = "aaaaaaccccccccddddeeeeeeeeeegggggggghhhhiiiiiiiiiiiijjkkkllllllllll" +
		"nnnnnnnnnoooooooorrrrrrssssssssttttttuuuuuuuuuuuuwwyyyzzzzzzs" // from Ā to ſ
	return strings.Map(func(r rune) rune {
		switch {
		case r >= 'Ā' && r <= 'ſ':
			return rune(plain[r-'Ā'])
		case r >= 0x300 && r <= 0x36F:
			return -1
		case r >= 0x391 && r <= 0x3A9, r >= 0x410 && r <= 0x42F:
			return r + 'a' - 'A'
		}
		return r
	}, folded(sortKey(name)))
}

// folded normalizes a name for collision detection. It avoids the Unicode tables, because they change between
// releases.
func folded(name string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r >= 'A' && r <= 'Z':
			return r + 'a' - 'A'
		case r <= ' ', r == 0xA0, r == 0xAD, r >= 0x2000 && r <= 0x200F, r >= 0x2060 && r <= 0x206F, r == 0xFEFF:
			return -1
		}
		return r
	}, name)
}
