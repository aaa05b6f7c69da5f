package present

import "tertulia/internal/view/monogram"

// Seating returns the colours of the people of the open room. Members come first, in their order, and then the other
// people who write there. In a direct conversation everybody has the usual colour.
func (s *Snapshot) Seating() monogram.Seating {
	if room, _ := s.OpenedRoom(); room.Private() {
		return nil
	}
	var first, others []string
	for i := range s.Members[:min(len(s.Members), monogram.Colors)] {
		m := &s.Members[i]
		first = append(first, FaceKey(m))
		for _, p := range m.People[:min(len(m.People), monogram.Colors)] {
			others = append(others, p.ID)
		}
	}
	return monogram.Seat(append(first, others...))
}
