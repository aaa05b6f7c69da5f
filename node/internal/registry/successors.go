package registry

import (
	"context"
	"maps"
	"slices"

	"tertulia/chat"
	"tertulia/internal/earlier"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// Predecessors returns the rooms that r continues on this node, newest first. A user who has left r and returned has them
// as rooms that were left, until they are deleted.
func (g *Registry) Predecessors(r *replica.Room) (rooms []*replica.Room) {
	for p := g.Predecessor(r.ID); p != nil; p = g.Predecessor(p.ID) {
		isLeftTogether := p.View().IsLeft() && r.View().IsLeft()
		if isLeftTogether || p == r || slices.Contains(rooms, p) || len(rooms) == earlier.MaxRooms {
			break
		}
		rooms = append(rooms, p)
	}
	return rooms
}

// Predecessor returns the room from which the user has followed to a successor, or nil.
func (g *Registry) Predecessor(successor ordering.RoomID) *replica.Room {
	for _, r := range g.All() {
		if slices.Contains(r.View().Followed, successor) {
			return r
		}
	}
	return nil
}

// IsOffered reports whether a member of another room has offered a room as its successor.
func (g *Registry) IsOffered(successor ordering.RoomID) bool {
	return slices.ContainsFunc(g.All(), func(r *replica.Room) bool {
		return r.View().OfferOf(successor, ordering.DeviceKey{}) != nil
	})
}

// LostSinceMS returns the time of loss in Unix milliseconds, if the offer of a successor has left this device behind.
func (g *Registry) LostSinceMS(successor *roomview.View) (wallMS int64, wasLost bool) {
	for _, r := range g.All() {
		offer := r.View().OfferOf(successor.Meta.ID, successor.Creator())
		if offer != nil && slices.Contains(offer.Without, g.Host.Device) {
			return offer.LostMS, true
		}
	}
	return 0, false
}

// MissedByOffer returns the other members of a successor that its offer has included, although they had been removed or unlinked
// in the room that it continues. A member that was removed from the successor and invited again does not count.
func (g *Registry) MissedByOffer(successor *roomview.View) (devices []ordering.DeviceKey) {
	predecessor := g.Predecessor(successor.Meta.ID)
	if predecessor == nil {
		return nil
	}
	old := predecessor.View()
	offer := old.OfferOf(successor.Meta.ID, successor.Creator())
	if offer == nil {
		return nil
	}
	for _, d := range offer.Kept {
		isExempt := d == offer.By || d == g.Host.Device || slices.Contains(successor.RemovalIDs, dag.RemovalID{Device: d})
		inLegacy, _ := old.Legacy.Member(d)
		if successor.Member[d] && !isExempt && inLegacy.Removed {
			devices = append(devices, d)
		}
	}
	return devices
}

// Newest returns the last room in the chain of successors to which the user has followed from r, or r if there is none.
func (g *Registry) Newest(r *replica.Room) *replica.Room {
	for range earlier.MaxRooms {
		followed := r.View().Followed
		if len(followed) == 0 || g.Room(followed[len(followed)-1]) == nil {
			break
		}
		r = g.Room(followed[len(followed)-1])
	}
	return r
}

// ExcludedLater returns the other members of the room of v that its successors have removed or left behind since, and that have
// not been invited again. Each value is the date of that removal or loss, in Unix milliseconds.
func (g *Registry) ExcludedLater(v *roomview.View) map[ordering.DeviceKey]int64 {
	excluded := make(map[ordering.DeviceKey]int64)
	var successors []*roomview.View
	for _, id := range v.Followed {
		if r := g.Room(id); r != nil {
			successors = append(successors, r.View())
			maps.Copy(excluded, r.View().RemovedAtMS)
			maps.Copy(excluded, r.View().LeftBehind)
		}
	}
	maps.DeleteFunc(excluded, func(d ordering.DeviceKey, _ int64) bool {
		takesPart := func(s *roomview.View) bool { return s.Member[d] && !s.HasLeftBehind(d) }
		isKnown := v.Member[d] || v.Former(d)
		return !isKnown || d == g.Host.Device || slices.ContainsFunc(successors, takesPart)
	})
	return excluded
}

// JoinedLater returns the members of the room of v that take part in one of its successors, although the offer of that successor did
// not include them. The newest room of that chain counts too, because a device may only have a copy of the rooms in between.
func (g *Registry) JoinedLater(v *roomview.View) (devices []ordering.DeviceKey) {
	for _, id := range v.Followed {
		offer, r := v.OfferOf(id, ordering.DeviceKey{}), g.Room(id)
		if offer == nil || r == nil {
			continue
		}
		successors := []*roomview.View{r.View(), g.Newest(r).View()}
		for _, m := range v.Members {
			takesPart := func(s *roomview.View) bool { return s.Inside() && s.Member[m.Device] && !s.Bars(m.Device) }
			if slices.ContainsFunc(successors, takesPart) && !slices.Contains(offer.Kept, m.Device) {
				devices = append(devices, m.Device)
			}
		}
	}
	return devices
}

// DemotedLater returns the administrators of the room of v that are ordinary members of its newest successor.
func (g *Registry) DemotedLater(v *roomview.View) (devices []ordering.DeviceKey) {
	if !v.IsContinued() {
		return nil
	}
	successor := g.Room(v.Followed[len(v.Followed)-1])
	if successor == nil {
		return nil
	}
	newest := g.Newest(successor).View()
	if !newest.Inside() {
		return nil
	}
	for _, m := range v.Members {
		isOrdinaryMember := newest.Member[m.Device] && !newest.IsAdmin(m.Device)
		if m.Admin > 0 && isOrdinaryMember {
			devices = append(devices, m.Device)
		}
	}
	return devices
}

// LeftEarlier returns the members of a successor that have left the room that it continues, and have never written in the successor.
func (g *Registry) LeftEarlier(successor *roomview.View) (devices []ordering.DeviceKey) {
	predecessor := g.Predecessor(successor.Meta.ID)
	if predecessor == nil {
		return nil
	}
	for _, m := range predecessor.View().Members {
		hasLeft := m.Former && !m.Removed
		hasNeverWritten := successor.Member[m.Device] && successor.Chains[m.Device] == 0
		if hasLeft && hasNeverWritten && m.Device != g.Host.Device {
			devices = append(devices, m.Device)
		}
	}
	return devices
}

// RemoverOf names the member that has removed d from the room of v, or returns "" if d is not removed. If the room has only
// repeated a removal from the room that it continues, the result names the author of that removal.
func (g *Registry) RemoverOf(v *roomview.View, d ordering.DeviceKey) string {
	for range earlier.MaxRooms {
		old := g.Predecessor(v.Meta.ID)
		isRepeated := old != nil && v.Removers[d] == v.Creator() && v.Chains[d] == 0 && old.View().Legacy.HasRemoved(d)
		if !isRepeated {
			break
		}
		v = old.View()
	}
	remover, isRemoved := v.Removers[d]
	if !isRemoved {
		return ""
	}
	return v.TitleOf(remover)
}

// personCalled is like [roomview.View.PersonCalled]. In a successor, it also finds the members of the earlier room who have yet to
// follow, or whom the offer has missed.
func (g *Registry) personCalled(r *replica.Room, ref string) (ordering.PersonKey, string, error) {
	key, name, err := r.View().PersonCalled(ref)
	predecessors := g.Predecessors(r)
	if chat.CodeOf(err) != chat.CodeNotFound || len(predecessors) == 0 || predecessors[0].View().IsLeft() {
		return key, name, err
	}
	old := predecessors[0].View()
	earlierKey, earlierName, earlierErr := old.PersonCalled(ref)
	mayStillFollow := func(d ordering.DeviceKey) bool { return !old.Bars(d) && !r.View().Former(d) }
	if earlierErr == nil && slices.ContainsFunc(old.MembersOf(earlierKey), mayStillFollow) {
		return earlierKey, earlierName, nil
	}
	return key, name, err
}

// findPredecessor returns the room with the id or id prefix ref that a readable room continues, or nil.
func (g *Registry) findPredecessor(ctx context.Context, ref string) *replica.Room {
	if len(ref) < shortestPrefix {
		return nil
	}
	for _, successor := range g.Readable(ctx) {
		for _, r := range g.Predecessors(successor) {
			if hasIDPrefix(r, ref) {
				return r
			}
		}
	}
	return nil
}

// LeftBehindIn returns the devices in the room of v that another group has left behind since a time in Unix milliseconds, and has
// not invited again. The other person's devices count as being in a direct conversation until they are unlinked.
// The result includes the later devices of the same owners that are not in that group, because a finder may have linked them.
func (g *Registry) LeftBehindIn(v *roomview.View, sinceMS int64) (devices []ordering.DeviceKey) {
	for _, r := range g.All() {
		old := r.View()
		for _, id := range old.Followed {
			offer, successor := old.OfferOf(id, ordering.DeviceKey{}), g.Room(id)
			if offer == nil || offer.WallMS < sinceMS || successor == nil || id == v.Meta.ID {
				continue
			}
			newest := g.Newest(successor).View()
			for _, lost := range offer.Without {
				owner, _ := old.OwnerOf(lost)
				mayJoin := !v.Former(lost) && !g.Host.Unlinked.Has(lost)
				isOfPartner := v.Pair.Kind == chat.Direct && owner.Person == v.Pair.Other && mayJoin
				suspects := linkedSince(v, owner.Person, offer.LostMS)
				if v.Member[lost] || isOfPartner {
					suspects = append(suspects, lost)
				}
				for _, d := range suspects {
					isBack := newest.Inside() && newest.Member[d]
					if !isBack && !slices.Contains(devices, d) {
						devices = append(devices, d)
					}
				}
			}
		}
	}
	return devices
}

// linkedSince returns the other devices of a person that have joined the room of v after a time in Unix milliseconds, sorted.
func linkedSince(v *roomview.View, p ordering.PersonKey, sinceMS int64) []ordering.DeviceKey {
	isEarlier := func(d ordering.DeviceKey) bool { return d == v.Origin.Device || v.AdmittedAtMS[d] <= sinceMS }
	return slices.SortedFunc(slices.Values(slices.DeleteFunc(v.MembersOf(p), isEarlier)), ordering.DeviceKey.Compare)
}

// Current returns the newest successor of r if this device takes part in it, and otherwise r.
func (g *Registry) Current(r *replica.Room) *replica.Room {
	if newest := g.Newest(r); newest.View().Inside() && !newest.View().IsLeft() {
		return newest
	}
	return r
}
