package phones

import (
	"bytes"
	"encoding/hex"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// reportEvery is the shortest time between two reports of who is present. Each report has the whole list, so the
// changes of a crowd are batched.
const reportEvery = 500 * time.Millisecond

func prefixOf(p ordering.PersonKey) ordering.PersonPrefix { return ordering.PersonPrefix(p[:]) }

// reportPresence updates the list of present people for this device's notice. It returns when to try again, or zero.
func (rm *room) reportPresence(now time.Time) time.Time {
	if !rm.reportDue {
		return time.Time{}
	}
	if now.Before(rm.reportAfter) {
		return rm.reportAfter
	}
	list := make([]ordering.PersonPrefix, 0, len(rm.here))
	for p := range rm.here {
		list = append(list, prefixOf(p))
	}
	slices.SortFunc(list, func(a, b ordering.PersonPrefix) int { return bytes.Compare(a[:], b[:]) })
	rm.reported, rm.reportDue, rm.reportAfter = list, false, now.Add(reportEvery)
	return time.Time{}
}

// MarkPresence sets Here, Elsewhere and Away for the people on phones among a room's members.
func (s *Service) MarkPresence(v *roomview.View, members []chat.Member) {
	if len(v.Phones.List) == 0 {
		return
	}
	here, elsewhere, reporting := s.presenceIn(v)
	unreported := func(d ordering.DeviceKey) bool { return d != s.host.Device && !reporting[d] && v.IsOnline(d) }
	byID := make(map[string]*roomview.Phone, len(v.Phones.List))
	for _, phone := range v.Phones.List {
		byID[hex.EncodeToString(phone.Person[:8])] = phone
	}
	for _, m := range members {
		for i := range m.People {
			p := &m.People[i]
			if phone := byID[p.ID]; p.Phone && phone != nil {
				p.Here, p.Elsewhere = here[prefixOf(phone.Person)], elsewhere[prefixOf(phone.Person)]
				p.Away = !p.Here && !p.Elsewhere && !slices.ContainsFunc(phone.Devices, unreported)
			}
		}
	}
}

// presenceIn returns the people who are present at this node, those at other members that are online, and the
// members whose notices report presence at all.
func (s *Service) presenceIn(v *roomview.View) (here, elsewhere map[ordering.PersonPrefix]bool, reporting map[ordering.DeviceKey]bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	rm := s.served[v.Meta.ID]
	if rm == nil {
		return nil, nil, nil
	}
	here, elsewhere, reporting = map[ordering.PersonPrefix]bool{}, map[ordering.PersonPrefix]bool{}, map[ordering.DeviceKey]bool{}
	for p := range rm.here {
		here[prefixOf(p)] = true
	}
	for d, n := range rm.notices {
		reporting[d] = n.HasPresent
	}
	servers, _ := rm.servers(v, time.Now())
	for _, x := range servers {
		for _, p := range rm.notices[x.device].Present {
			elsewhere[p] = true
		}
	}
	return here, elsewhere, reporting
}
