package linear

import "tertulia/ordering"

// members is the membership at the current end of the final order (H6). Entries by non-members are void and
// get no index. (The graph, by contrast, uses the membership in each entry's causal past.) Only the creator's
// removals count here, because older versions recognize no others.
type members struct {
	creator  ordering.DeviceKey
	admitted map[ordering.DeviceKey]bool // admitted and not removed since
	removed  map[ordering.DeviceKey]bool // removed and not readmitted since
	encoded  []byte                      // cached result of encode; nil after a change
}

func newMembers() members {
	return members{admitted: make(map[ordering.DeviceKey]bool), removed: make(map[ordering.DeviceKey]bool)}
}

// full reports whether there is no room for another device.
func (m *members) full() bool { return len(m.admitted)+len(m.removed) >= maxDevices }

// apply updates the membership for e, which is either not void or an Admit. The graph has validated its body.
// A Leave is ignored, because leaving does not void entries.
func (m *members) apply(e *ordering.Entry, cfg Config) {
	switch e.Kind {
	case ordering.KindAdmit:
		a, err := ordering.DecodeAdmit(e.Body)
		if err != nil {
			return
		}
		allowed := !m.full()
		if m.removed[a.Device] {
			allowed = m.readmits(e, cfg)
		}
		if allowed {
			delete(m.removed, a.Device)
			m.admitted[a.Device] = true
			m.encoded = nil
		}
	case ordering.KindRemove:
		r, err := ordering.DecodeRemove(e.Body)
		valid := err == nil && e.Origin.Device == m.creator
		if valid && (m.admitted[r.Device] || !m.full()) {
			delete(m.admitted, r.Device)
			m.removed[r.Device] = true
			m.encoded = nil
		}
	case ordering.KindGenesis, ordering.KindInvite, ordering.KindRevoke,
		ordering.KindLeave, ordering.KindKey, ordering.KindNull:
	}
}

// readmits reports whether an Admit may readmit a removed device. That requires an administrator who has seen
// the removal: the creator, who wrote it, or another administrator as confirmed by the graph.
func (m *members) readmits(admit *ordering.Entry, cfg Config) bool {
	may := admit.Origin.Device == m.creator || cfg.decided(admit)
	return (may || cfg.mutantStaleAdmission()) && !cfg.mutantNoReturn()
}
