package status

import (
	"context"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p"
)

// unreachedAfter is how long a mailbox may be out of reach without a warning. A restart takes less.
const unreachedAfter = time.Minute

// Outages measures how long each mailbox and voter has been unreachable, for rooms with mailboxes or
// designated voters. The zero value is ready to use.
type Outages struct {
	mu    sync.Mutex
	since map[ordering.DeviceKey]time.Time
}

// Check updates the set of unreachable devices. It is called periodically.
func (o *Outages) Check(now time.Time, h *host.Host, rooms []*replica.Room) {
	o.mu.Lock()
	defer o.mu.Unlock()
	old := o.since
	o.since = nil
	note := func(d ordering.DeviceKey) {
		if d == h.Device || h.Connections.SeemsOnline(d) || h.Net.Offline() {
			return
		}
		if o.since == nil {
			o.since = make(map[ordering.DeviceKey]time.Time)
		}
		o.since[d] = old[d]
		if o.since[d].IsZero() {
			o.since[d] = now
		}
	}
	for _, r := range rooms {
		v := r.View()
		if len(v.Mailboxes)+len(v.Settlers) == 0 || !v.Inside() {
			continue
		}
		for _, b := range v.Mailboxes {
			note(b.Device)
		}
		for _, voter := range v.Order.Voters {
			note(voter.Device)
		}
	}
}

// Reset resets the outage timers. Call it after the machine has slept, since no connection was attempted
// then.
func (o *Outages) Reset() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.since = nil
}

// length returns for how long a device has been out of reach, or 0.
func (o *Outages) length(d ordering.DeviceKey, now time.Time) time.Duration {
	o.mu.Lock()
	defer o.mu.Unlock()
	if since, away := o.since[d]; away {
		return now.Sub(since)
	}
	return 0
}

// UnreachedMailboxes warns of each mailbox that has been out of reach for a while, unless one of the given warnings
// is about it.
func (rp *Reporter) UnreachedMailboxes(ctx context.Context, given []chat.Warning, now time.Time) (all []chat.Warning) {
	for _, r := range rp.rooms.All() {
		v := r.View()
		if !v.Inside() || v.Over() || !v.ShownTo(ctx) {
			continue
		}
		for _, b := range v.Mailboxes {
			length := rp.Outages.length(b.Device, now)
			if b.Former || length < unreachedAfter {
				continue
			}
			if _, isKeepers := rp.rooms.KeeperOf(b.Device); isKeepers { // the user has no link of it, and nothing to repair
				continue
			}
			id := p2p.PeerIDOf(b.Device)
			isAboutMailbox := func(w chat.Warning) bool { return w.PeerID == id }
			if slices.ContainsFunc(given, isAboutMailbox) || slices.ContainsFunc(all, isAboutMailbox) {
				continue
			}
			all = append(all, chat.Warning{
				Kind:    chat.WarnMailboxUnreached,
				Room:    v.Room.Name,
				RoomID:  v.Room.ID,
				Members: []string{v.TitleOf(b.Device)},
				PeerID:  id,
				Time:    length,
				DNSName: rp.dnsNameOf(b.Device),
			})
		}
	}
	return all
}

// dnsNameOf returns the DNS name under which this node dials a device, or "".
func (rp *Reporter) dnsNameOf(d ordering.DeviceKey) string {
	return p2p.DNSNameIn(rp.host.Net.AddrsOf(d))
}
