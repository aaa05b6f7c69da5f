package dag

import (
	"slices"

	"tertulia/ordering"
)

// Era is a period during which no member or mailbox of a room went or returned.
type Era struct {
	Departure ordering.Key         // the latest leave or removal of a member before the era; zero if there is none
	Former    []ordering.DeviceKey // the former members and mailboxes, sorted
	End       ordering.Key         // the entry that ended the era
}

// PastEras returns up to limit eras that have ended, roughly the newest first. Each is described as the author of its
// End saw it.
func (g *Graph) PastEras(limit int) (eras []Era) {
	m := &g.members
	for i := len(m.list) - 1; i >= 0 && len(eras) < limit; i-- {
		if f := &m.list[i]; g.endsEra(f) {
			eras = append(eras, g.eraEndedBy(f))
		}
	}
	return eras
}

func (g *Graph) isDeparture(f *fact) bool {
	isEffectiveDecision := f.action == ordering.Expel && g.Decided(f.ref())
	return f.kind == ordering.KindLeave || f.kind == ordering.KindRemove || isEffectiveDecision
}

func (g *Graph) endsEra(f *fact) bool {
	m := &g.members
	switch {
	case f.kind == ordering.KindAdmit:
		admits, isKnown := m.admits(f.past, f.device)
		return isKnown && len(admits) == 0
	case f.action == ordering.Mailbox:
		wasRemoved := func(b Mailbox) bool { return b.Device == f.device && b.Former }
		return !f.on || slices.ContainsFunc(m.roles(f.past).mailboxes, wasRemoved)
	}
	return g.isDeparture(f)
}

func (g *Graph) eraEndedBy(end *fact) Era {
	m := &g.members
	era := Era{End: end.at}
	for _, f := range m.where(end.past, g.isDeparture) {
		if f.at.Compare(era.Departure) > 0 {
			era.Departure = f.at
		}
		if admits, _ := m.admits(end.past, f.device); len(admits) == 0 {
			era.Former = append(era.Former, f.device)
		}
	}
	for _, mailbox := range m.roles(end.past).mailboxes {
		if mailbox.Former {
			era.Former = append(era.Former, mailbox.Device)
		}
	}
	slices.SortFunc(era.Former, ordering.DeviceKey.Compare)
	era.Former = slices.Compact(era.Former)
	return era
}
