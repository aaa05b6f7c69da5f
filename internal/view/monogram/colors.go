package monogram

// Notes stands in the place of an id for the face of the notes.
const Notes = "notes/"

// Seating has the places in the palette of the people of one room. It may be nil.
type Seating map[string]int

// Seat gives different colours to the first Colors of some ids. Each gets its usual colour, or the next that is free.
// So no id changes the colour of an earlier one.
func Seat(ids []string) Seating {
	s, taken := Seating{}, [Colors]bool{}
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

// Color returns the place of an id in the palette. An id without a seat has its usual colour.
func (s Seating) Color(id string) int {
	if c, seated := s[id]; seated {
		return c
	}
	return Color(id)
}
