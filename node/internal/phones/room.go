package phones

import (
	"context"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// room is the state of one room's phone users that is not part of the room's history.
type room struct {
	id       ordering.RoomID
	here     map[ordering.PersonKey]int    // number of active sessions per person
	leftAt   map[ordering.PersonKey]uint64 // the final index when each person's last session ended
	removed  int                           // count of removed people when sessions were last checked
	signOuts int                           // likewise, of sign-outs
	proofs   map[ordering.PersonKey]proof  // with which each person who was signed out has last entered

	notices     map[ordering.DeviceKey]*notice
	noticePeers map[ordering.DeviceKey]*noticePeer
	missed      map[ordering.DeviceKey]membershipStamp // peers to ask for their notices again once membership changes
	quiet       time.Time                              // no notices are sent before this time
	shown       []server                               // servers as last reported to front ends

	reported    []ordering.PersonPrefix // who is present according to this device's notice, sorted
	reportAfter time.Time               // until then, reported does not change
	reportDue   bool                    // here has changed since the last report

	push        []byte               // see Service.SharePush
	online      []ordering.DeviceKey // see noteConnections
	connectedAt time.Time

	requests      map[ordering.PersonKey]*request
	answers       []answer // oldest first
	newcomers     []newcomer
	pendingEvents []chat.Event // events about newcomers and claims that are not yet emitted

	claims       map[ordering.Claim]*claim // of the browsers that this node serves
	claimAnswers []claimAnswer             // oldest first
	listedClaims []chat.Claim              // as last reported to an administrator
}

// roomTable holds the state of all rooms. Its lock also guards the addresses and the visits, because an arriving
// person is checked against all three at once.
type roomTable struct {
	mu     sync.Mutex
	served map[ordering.RoomID]*room
}

// roomOf returns a room's state, creating it if needed. The caller must hold t.mu.
func (t *roomTable) roomOf(id ordering.RoomID) *room {
	if t.served[id] == nil {
		t.served[id] = &room{
			id:          id,
			here:        make(map[ordering.PersonKey]int),
			requests:    make(map[ordering.PersonKey]*request),
			claims:      make(map[ordering.Claim]*claim),
			proofs:      make(map[ordering.PersonKey]proof),
			leftAt:      make(map[ordering.PersonKey]uint64),
			notices:     make(map[ordering.DeviceKey]*notice),
			noticePeers: make(map[ordering.DeviceKey]*noticePeer),
			missed:      make(map[ordering.DeviceKey]membershipStamp),
		}
	}
	return t.served[id]
}

// reconcile brings sessions, tunnels, requests, claims and notices in line with the current addresses and rooms. It
// returns the time at which it must run again, or zero.
func (s *Service) reconcile() (next time.Time) {
	s.table.mu.Lock()
	defer s.table.mu.Unlock()
	now := s.host.Now()
	s.endVisits(now)
	s.tunnels.reconcileTunnels(s.addresses)
	s.closeUnauthorized()
	for _, a := range s.addresses {
		if !a.Mine {
			s.table.roomOf(a.Room)
		}
	}
	for id, rm := range s.table.served {
		switch r := s.rooms.Room(id); {
		case r != nil && r.View().Inside():
			next = earlier(next, s.reconcileRoom(rm, r.View(), now))
		case r == nil || r.View().Room.State != chat.Joining:
			s.dropNotices(rm, func(ordering.DeviceKey) bool { return true })
			if len(rm.here) == 0 {
				delete(s.table.served, id)
			}
		}
	}
	return next
}

// reconcileRoom does the work of [Service.reconcile] for one joined room. The caller must hold s.table.mu.
func (s *Service) reconcileRoom(rm *room, v *roomview.View, now time.Time) time.Time {
	if rm.removed != v.Phones.Removed || rm.signOuts != v.SignOuts.Count {
		rm.removed = v.Phones.Removed
		rm.signOuts = v.SignOuts.Count
		s.endRemoved(v)
	}
	s.dropNotices(rm, func(d ordering.DeviceKey) bool { return !v.Member[d] })
	if len(rm.requests) > 0 && !s.hasAddressOf(rm.id, now) {
		rm.dropClosedRequests() // their pages cannot come back
	}
	verdicts := rm.verdicts(v)
	lapses, decided := rm.decide(v, verdicts, now)
	newcomers := s.newcomersOf(rm, v, verdicts, now)
	servers, expires := rm.servers(v, now)
	lapses = earlier(lapses, rm.settleClaims(v, now))
	claimsChanged := rm.listClaims(v, now)
	listsChanged := !slices.Equal(newcomers, rm.newcomers) || !slices.Equal(servers, rm.shown)
	if claimsChanged || decided || listsChanged {
		rm.newcomers = newcomers
		rm.shown = servers
		s.host.Notify(chat.Changes{Node: true, Rooms: map[string]string{v.Room.ID: ""}})
	}
	for _, e := range rm.pendingEvents {
		s.host.Emit(e)
	}
	rm.pendingEvents = nil
	next := earlier(earlier(lapses, expires), rm.reportPresence(now))
	return earlier(next, s.sendNotices(rm, v, now))
}

// HasServed reports whether a phone user was connected to this node while a room had the line with a final index, or is
// connected now. index is 0 for a tentative line. It knows only the visits since the node started.
func (s *Service) HasServed(id ordering.RoomID, person ordering.PersonKey, index uint64) bool {
	s.table.mu.Lock()
	defer s.table.mu.Unlock()
	rm := s.table.served[id]
	if rm == nil {
		return false
	}
	leftAfterLine := index > 0 && rm.leftAt[person] >= index
	return rm.here[person] > 0 || leftAfterLine
}

// Complete adds the phone data that the room's view lacks to c: the number of users present and, for
// administrators, the join requests and claims.
func (s *Service) Complete(ctx context.Context, id ordering.RoomID, c *chat.Room) {
	s.table.mu.Lock()
	defer s.table.mu.Unlock()
	rm := s.table.served[id]
	if rm == nil {
		return
	}
	c.PhonesHere = len(rm.here)
	c.Phones = max(c.Phones, c.PhonesHere) // a user may have joined through a member that has since left
	if !c.Admin || host.PhoneOf(ctx) != nil {
		return
	}
	c.Claims = slices.Clone(rm.listedClaims)
	c.Newcomers, c.Refused = slices.Clip(c.Newcomers), slices.Clip(c.Refused) // append must not write to the view's slices
	for _, x := range rm.newcomers {
		if x.RefusedBy == "" {
			c.Newcomers = append(c.Newcomers, x.Newcomer)
		} else {
			c.Refused = append(c.Refused, x.Newcomer)
		}
	}
}
