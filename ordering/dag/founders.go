package dag

import (
	"slices"

	"tertulia/ordering"
)

// IsFounder reports whether d is trusted to have recovered the control log after quorum loss (P11). That
// covers the creator's device, any device that removed a founder with its consent, and any that revoked a
// designated voter (M5). Once true, it stays true.
func (g *Graph) IsFounder(d ordering.DeviceKey) bool {
	return slices.Contains(g.members.founders(), d) || g.members.hasRevokedSettler(d)
}

// Founder returns the device that currently has the creator's right to recover the control log: the first
// founder that is still a member, or else the creator's device.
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
	for i := 0; i < len(list) && !m.mutantNoHeir(); i++ {
		for _, f := range m.of(m.all, list[i]) {
			if f.consented && !slices.Contains(list, f.author) {
				list = append(list, f.author)
			}
		}
	}
	return list
}
