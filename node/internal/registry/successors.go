package registry

import (
	"context"
	"slices"

	"tertulia/internal/earlier"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// Predecessors returns the rooms that r continues on this node, newest first. Rooms that the user has left are omitted.
func (g *Registry) Predecessors(r *replica.Room) (rooms []*replica.Room) {
	for p := g.Predecessor(r.ID); p != nil && !p.View().IsLeft(); p = g.Predecessor(p.ID) {
		if p == r || slices.Contains(rooms, p) || len(rooms) == earlier.MaxRooms {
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

// ReachesLeftBehind reports whether the other person of a direct conversation has a device that a group has left behind, and that
// has been neither unlinked nor invited to that group since.
func (g *Registry) ReachesLeftBehind(direct *roomview.View) bool {
	for _, r := range g.All() {
		v := r.View()
		for d := range v.LeftBehind {
			hasDevice := func(id ordering.RoomID) bool {
				successor := g.Room(id)
				return successor != nil && successor.View().Inside() && successor.View().Member[d]
			}
			owner, _ := v.OwnerOf(d)
			if owner.Person == direct.Pair.Other && !direct.Former(d) && !slices.ContainsFunc(v.Followed, hasDevice) {
				return true
			}
		}
	}
	return false
}
