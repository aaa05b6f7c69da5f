package phones

import (
	"bytes"
	"encoding/hex"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p"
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
	rm.reported = list
	rm.reportDue = false
	rm.reportAfter = now.Add(reportEvery)
	return time.Time{}
}

// presenceMap lists the members at which each person's page is open.
type presenceMap map[ordering.PersonPrefix][]ordering.DeviceKey

// of reports whether a person's page is open at the device own, and whether it is open at another one.
func (m presenceMap) of(p ordering.PersonKey, own ordering.DeviceKey) (here, elsewhere bool) {
	at := m[prefixOf(p)]
	return slices.Contains(at, own), slices.ContainsFunc(at, func(d ordering.DeviceKey) bool { return d != own })
}

// MarkPresence sets Here, Elsewhere and Away for the people on phones among a room's members. A person is listed
// under every member through which they have written, but is marked as present only under those that serve them
// now. If the person has not written through any of these yet, the first listing gets the mark.
func (s *Service) MarkPresence(v *roomview.View, members []chat.Member) {
	if len(v.Phones.List) == 0 {
		return
	}
	s.table.mu.Lock()
	present := s.table.presenceIn(v, s.host.Device, s.host.Now())
	reporting := s.table.reportingIn(v)
	s.table.mu.Unlock()
	unreported := func(d ordering.DeviceKey) bool { return d != s.host.Device && !reporting[d] && v.IsOnline(d) }
	type listing struct {
		*chat.Person
		under string // the member's peer id
	}
	listings := make(map[string][]listing, len(v.Phones.List))
	for _, m := range members {
		for i := range m.People {
			if p := &m.People[i]; p.Phone {
				listings[p.ID] = append(listings[p.ID], listing{p, m.PeerID})
			}
		}
	}
	peerIDs := make(map[ordering.DeviceKey]string) // a cache, because a hall of phones shares a few members
	for _, phone := range v.Phones.List {
		all := listings[hex.EncodeToString(phone.Person[:8])]
		if len(all) == 0 {
			continue
		}
		servedBy := present[prefixOf(phone.Person)]
		for _, l := range all {
			l.Away = len(servedBy) == 0 && !slices.ContainsFunc(phone.Devices, unreported)
		}
		for _, d := range servedBy {
			if peerIDs[d] == "" {
				peerIDs[d] = p2p.PeerIDOf(d)
			}
			i := slices.IndexFunc(all, func(l listing) bool { return l.under == peerIDs[d] })
			marked := all[max(0, i)]
			if d == s.host.Device {
				marked.Here = true
			} else {
				marked.Elsewhere = true
			}
		}
	}
}

// presenceIn returns who is present at this node, whose device is own, and at the other members that are online.
// The caller must hold t.mu.
func (t *roomTable) presenceIn(v *roomview.View, own ordering.DeviceKey, now time.Time) presenceMap {
	rm := t.served[v.Meta.ID]
	if rm == nil {
		return nil
	}
	present := make(presenceMap, len(rm.here))
	for p := range rm.here {
		present[prefixOf(p)] = []ordering.DeviceKey{own}
	}
	servers, _ := rm.servers(v, now)
	for _, x := range servers {
		for _, p := range rm.notices[x.device].Present {
			present[p] = append(present[p], x.device)
		}
	}
	return present
}

// reportingIn returns the members whose notices report presence at all. The caller must hold t.mu.
func (t *roomTable) reportingIn(v *roomview.View) map[ordering.DeviceKey]bool {
	reporting := make(map[ordering.DeviceKey]bool)
	if rm := t.served[v.Meta.ID]; rm != nil {
		for d, n := range rm.notices {
			reporting[d] = n.HasPresent
		}
	}
	return reporting
}
