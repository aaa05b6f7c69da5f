package present

import (
	"tertulia/internal/view/monogram"
	"tertulia/internal/view/roster"
)

// AvatarColors assigns avatar colours to the people in the open room: first the members, in order, and then the
// other people who post through them. It returns nil for private rooms, which use the default colours.
func (s *Snapshot) AvatarColors() monogram.ColorMap {
	if room, _ := s.OpenedRoom(); room.Private() {
		return nil
	}
	var first, others []string
	for i := range s.Members[:min(len(s.Members), monogram.Colors)] {
		m := &s.Members[i]
		first = append(first, roster.AvatarKey(m))
		for _, p := range m.People[:min(len(m.People), monogram.Colors)] {
			others = append(others, p.ID)
		}
	}
	return monogram.AssignColors(append(first, others...))
}
