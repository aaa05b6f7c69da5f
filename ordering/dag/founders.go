package dag

import (
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// IsFounder reports whether a device may have begun the control log anew (P11): that of the creator, and each
// one that has removed such a device with its consent or has taken the votes back (M5). Once true, it stays so.
func (g *Graph) IsFounder(d ordering.DeviceKey) bool {
	return slices.Contains(g.members.founders(), d) || g.members.tookBack(d)
}

// Founder returns the one device that may do so now: the first such member, else that of the creator.
func (g *Graph) Founder() ordering.DeviceKey {
	founders := g.members.founders()
	for _, m := range g.Known() {
		if !m.Former && slices.Contains(founders, m.Device) {
			return m.Device
		}
	}
	return founders[0]
}

func (m *membership) founders() []ordering.DeviceKey {
	list := []ordering.DeviceKey{m.creator.Device}
	for i := 0; i < len(list) && m.mutant != mutant.NoHeir; i++ {
		for _, f := range m.of(m.all, list[i]) {
			if f.agreed && !slices.Contains(list, f.author) {
				list = append(list, f.author)
			}
		}
	}
	return list
}
