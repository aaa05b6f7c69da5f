package phones

import (
	"context"
	"maps"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// This file has the calls with which the owner opens and lists addresses. Their results combine the state of several
// parts of the Service.

// Open implements chat.Phones.OpenPhones.
func (s *Service) Open(ctx context.Context, o chat.PhoneOptions) (chat.PhoneAddress, error) {
	want, err := s.draft(ctx, o)
	if err != nil {
		return chat.PhoneAddress{}, err
	}
	defer s.host.Notify(chat.Changes{Node: true})
	a, err := s.listenFor(ctx, want, o.Expires == 0)
	if err != nil {
		return chat.PhoneAddress{}, err
	}
	if !a.Mine && !a.Projector {
		s.table.mu.Lock()
		s.tunnels.reconcileTunnels(s.addresses)
		s.table.mu.Unlock()
		s.tunnels.awaitTunnels(ctx)
		s.tunnels.probeMailboxes(ctx, a.Room)
	}
	bases := s.addressBook.endpoint.bases()
	s.table.mu.Lock()
	defer s.table.mu.Unlock()
	if a.Local {
		a.tickets = append(a.tickets[max(0, len(a.tickets)+1-maxTickets):], s.host.Now().Add(ticketTTL))
	}
	return s.shown(a, bases), nil
}

// listenFor adds the address want and binds its port. With reuse, it returns a valid address of the same kind instead,
// if there is one.
func (s *Service) listenFor(ctx context.Context, want *address, reuse bool) (*address, error) {
	s.addressBook.changing.Lock()
	defer s.addressBook.changing.Unlock()
	s.refreshAddresses(ctx)
	a := want
	s.table.mu.Lock()
	for _, old := range s.addresses {
		hasSamePurpose := old.Room == want.Room && old.Local == want.Local && old.Projector == want.Projector
		if !reuse || !hasSamePurpose {
			continue
		}
		if !old.Shared && !old.usedUp() {
			a = old
		}
	}
	s.table.mu.Unlock()
	var err error
	if a == want {
		err = s.add(ctx, a)
	} else {
		err = s.addressBook.endpoint.listen(ctx, s.host.Store, s.Listener, s.addresses, false)
	}
	if err != nil {
		s.refreshAddresses(ctx) // release ports bound for the failed address
		return nil, err
	}
	return a, nil
}

// Keep implements chat.LastingPhones.KeepPhones.
func (s *Service) Keep(ctx context.Context, room string) (chat.PhoneAddress, error) {
	o := chat.PhoneOptions{Room: room}
	current, err := s.Open(ctx, o)
	if err == nil {
		err = s.removeExpiry(ctx, current.RoomID)
	}
	if err != nil {
		return chat.PhoneAddress{}, err
	}
	return s.Open(ctx, o)
}

// Addresses implements chat.Phones.PhoneAddresses.
func (s *Service) Addresses(ctx context.Context) (list []chat.PhoneAddress, err error) {
	if !host.IsOwner(ctx) {
		return nil, errGuest
	}
	s.table.mu.Lock()
	valid := slices.DeleteFunc(slices.Clone(s.addresses), func(a *address) bool {
		return a.Shared || s.hasEnded(a, s.host.Now())
	})
	s.table.mu.Unlock()
	if len(valid) == 0 {
		return nil, nil
	}
	bases := s.addressBook.endpoint.bases()
	s.table.mu.Lock()
	defer s.table.mu.Unlock()
	for _, a := range valid {
		list = append(list, s.shown(a, bases))
	}
	return list, nil
}

// shown converts a to its public form, with a URL for each of bases. The caller must hold s.table.mu.
func (s *Service) shown(a *address, bases []string) chat.PhoneAddress {
	c := chat.PhoneAddress{
		ID:         a.ID,
		Mine:       a.Mine,
		Local:      a.Local,
		Projector:  a.Projector,
		Expires:    a.Expires,
		Installers: *s.installerOffer.folder.Load(),
		Full:       a.usedUp(),
	}
	if a.Local {
		bases = []string{s.addressBook.endpoint.urlAt(loopback)}
	}
	for i, base := range bases {
		if url := base + "/#" + encodeKeyName(s.keyName) + a.Secret; i == 0 {
			c.URL = url
		} else {
			c.Others = append(c.Others, url)
		}
	}
	if origins, reachable := s.tunnels.originsOf(a.Room); len(origins) > 0 && !a.Projector {
		c.Anywhere, c.AnywhereDown = origins[0]+"/#"+encodeKeyName(s.keyName)+a.Secret, reachable == 0
	}
	var v *roomview.View
	var present presenceMap
	if r := s.rooms.Room(a.Room); r != nil {
		v = r.View()
		present = s.table.presenceIn(v, s.host.Device, s.host.Now())
		c.Room, c.RoomID = v.Meta.Name, v.Room.ID
		c.Full = c.Full || !a.Projector && !v.Phones.HasCapacity(s.host.Device)
	}
	for _, p := range slices.SortedFunc(maps.Keys(a.visitors), func(p, q ordering.PersonKey) int {
		if order := a.visitors[p].Came.Compare(a.visitors[q].Came); order != 0 {
			return order
		}
		return slices.Compare(p[:], q[:])
	}) {
		x := a.visitors[p]
		one := chat.Visitor{Came: x.Came, Online: x.online > 0}
		if v == nil {
			one.Person = ownBrowser(s.people, p)
		} else if phone := v.Phones.Find(p); phone != nil && !phone.Removed() {
			one.Person = v.PersonOf(p, phone.Name)
			one.Here, one.Elsewhere = present.of(p, s.host.Device)
		} else if q := s.table.roomOf(a.Room).requests[p]; q != nil && q.waiting.Reason != chat.WaitDeclined {
			one.Person = people.PersonOf(p, q.name)
			one.Phone, one.Waiting = true, true
		} else {
			continue
		}
		c.People = append(c.People, one)
	}
	return c
}
