package phones

import (
	"context"
	"net/netip"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// server is another member that currently serves the room's web page.
type server struct {
	device ordering.DeviceKey
	page   ordering.Page
}

// servers returns the other online members that serve the room's page, and the next time that another
// member's address expires.
func (rm *room) servers(v *roomview.View, now time.Time) (list []server, next time.Time) {
	for d, n := range rm.notices {
		if d == v.Origin.Device || !n.serves(v, now) {
			continue
		}
		for _, a := range n.Addresses {
			if isOpen(a, now) {
				next = earlier(next, endOf(a))
			}
		}
		if v.IsOnline(d) {
			list = append(list, server{d, n.Page})
		}
	}
	slices.SortFunc(list, func(a, b server) int { return a.device.Compare(b.device) })
	return list, next
}

// Servers returns the other online members that serve a room's web page. If the room has a mailbox with a web
// address, the list begins with the routes through it, to this node and to the others, and ends with the routes
// to members that are offline.
func (s *Service) Servers(ctx context.Context, ref string) (list []chat.PageServer) {
	r, err := s.rooms.Find(ctx, ref)
	if err != nil {
		return nil
	}
	var servers, absent []server
	s.table.mu.Lock()
	v := r.View()
	if rm := s.table.served[r.ID]; rm != nil {
		servers, _ = rm.servers(v, s.host.Now())
		absent = rm.absentServers(v, s.host.Now())
	}
	origins, _ := s.tunnels.originsOf(r.ID)
	s.table.mu.Unlock()
	for _, origin := range origins {
		list = append(list, chat.PageServer{
			Origin:  origin,
			Key:     encodeKeyName(s.keyName),
			Host:    v.TitleOf(s.host.Device),
			Mailbox: true,
		})
		list = append(list, mailboxRoutes(v, origin, servers)...)
	}
	list = append(list, s.directRoutes(v, servers)...)
	for _, origin := range origins {
		list = append(list, mailboxRoutes(v, origin, absent)...)
	}
	return list
}

// OfflineServers returns the last known direct routes to the members that serve a room's web page, but are offline.
func (s *Service) OfflineServers(ctx context.Context, ref string) []chat.PageServer {
	r, err := s.rooms.Find(ctx, ref)
	if err != nil {
		return nil
	}
	var absent []server
	s.table.mu.Lock()
	v := r.View()
	if rm := s.table.served[r.ID]; rm != nil {
		absent = rm.absentServers(v, s.host.Now())
	}
	s.table.mu.Unlock()
	return s.directRoutes(v, absent)
}

// mailboxRoutes returns a route to each server through the mailbox at origin.
func mailboxRoutes(v *roomview.View, origin string, servers []server) (list []chat.PageServer) {
	for _, x := range servers {
		list = append(list, chat.PageServer{
			Origin:  origin,
			Key:     encodeKeyName(x.page.Key),
			Host:    v.TitleOf(x.device),
			Mailbox: true,
		})
	}
	return list
}

// directRoutes returns a route to each server that has a URL, or an address on a local network.
func (s *Service) directRoutes(v *roomview.View, servers []server) (list []chat.PageServer) {
	for _, x := range servers {
		origin := strings.TrimRight(x.page.URL, "/")
		if origin == "" {
			ip := s.host.Net.NearIP(x.device)
			if !ip.IsValid() {
				continue
			}
			origin = schemeOf(x.page.TLS) + "://" + netip.AddrPortFrom(ip, x.page.Port).String()
		}
		list = append(list, chat.PageServer{Origin: origin, Key: encodeKeyName(x.page.Key), Host: v.TitleOf(x.device)})
	}
	return list
}

// absentServers returns the members that have a valid address but are offline. A page can reach them later, even if they
// are never online together with this node.
func (rm *room) absentServers(v *roomview.View, now time.Time) (list []server) {
	for d, n := range rm.notices {
		if d != v.Origin.Device && n.serves(v, now) && !v.IsOnline(d) {
			list = append(list, server{d, n.Page})
		}
	}
	slices.SortFunc(list, func(a, b server) int { return a.device.Compare(b.device) })
	return list
}
