package monogram

// Notes is the pseudo-id that selects the avatar of the notes-to-self room.
const Notes = "notes/"

// ColorMap maps the ids of the people in one room to palette indexes. It may be nil.
type ColorMap map[string]int

// AssignColors assigns distinct colours to the first [Colors] different ids. Each id gets its default colour or the
// next free one, so appending an id never changes the colour of an earlier id.
func AssignColors(ids []string) ColorMap {
	s, taken := ColorMap{}, [Colors]bool{}
	for _, id := range ids {
		if _, seated := s[id]; seated || len(s) == Colors {
			continue
		}
		c := Color(id)
		for taken[c] {
			c = (c + 1) % Colors
		}
		s[id], taken[c] = c, true
	}
	return s
}

// Color returns the palette index assigned to id, or the id's default colour if none is assigned.
func (s ColorMap) Color(id string) int {
	if c, seated := s[id]; seated {
		return c
	}
	return Color(id)
}
