package room

import (
	"slices"
	"time"

	"tertulia/ordering"
)

// Limits of relaying (B12).
const (
	relaysKept    = 4096             // relay ids kept for deduplication
	relayFanout   = 2                // peers to forward to, among those that can reach the recipient
	floodFresh    = 10 * time.Second // flooding is not rate-limited for a recipient seen this recently
	calmNewsDelay = 2 * time.Second  // time that a calm peer may take to report a lost member (B1)
	floodPause    = time.Second      // minimum interval between floods for any other recipient
)

// relays deduplicates and rate-limits the signals that members forward for each other.
type relays struct {
	nonce   uint64 // nonce of the last relay that we originated
	seen    map[relayID]bool
	ring    []relayID // ring buffer of the keys of seen; the oldest is at next
	next    int
	flooded map[ordering.DeviceKey]time.Time // time of the last flood, by recipient
}

type relayID struct {
	from  ordering.DeviceKey
	nonce uint64
}

// remember marks id as seen, evicting the oldest id if the buffer is full.
func (r *relays) remember(id relayID) {
	r.seen[id] = true
	if len(r.ring) < relaysKept {
		r.ring = append(r.ring, id)
		return
	}
	delete(r.seen, r.ring[r.next])
	r.ring[r.next] = id
	r.next = (r.next + 1) % relaysKept
}

// signal sends s to a member, directly if it is connected and otherwise by relay. Until the status handshake
// has ruled out a local rollback, a connected peer is sent only our status (docs/protocol/entries.md#set-back).
func (ps *peers) signal(to ordering.DeviceKey, s ordering.Signal) {
	if to == ps.cfg.Self.Device || ps.rolledBack {
		return
	}
	if p := ps.connected[to]; p != nil {
		if _, isStatus := s.(*ordering.ReplicaStatus); p.handshakeDone || isStatus {
			ps.send(to, s)
		}
		if !p.handshakeDone || !p.health.Suspected { // a suspected peer also gets a relayed copy
			return
		}
	}
	if len(ps.connected) == 0 || !ps.mayOrder(to) {
		return
	}
	if ps.relays.nonce == 0 {
		ps.relays.nonce = uint64(ps.now.UnixNano()) // start above the nonces used before a restart
	}
	routes, flood := ps.routes(to, ps.cfg.Self.Device, ps.cfg.Self.Device)
	if flood && !ps.mayFlood(to) {
		return
	}
	if !flood && len(routes) == 0 {
		return
	}
	ps.relays.nonce++
	ps.forward(ordering.SignRelay(ps.cfg.Key, ps.cfg.Room, to, ps.relays.nonce, s), ps.cfg.Self.Device)
}

// mayFlood reports whether the rate limit allows sending a relay to all peers, for a recipient that none of
// them can reach. If so, it records the flood.
func (ps *peers) mayFlood(to ordering.DeviceKey) bool {
	flooded := ps.relays.flooded
	var heard time.Time
	if v, ok := ps.live[to]; ok {
		heard = ps.known[v].at
		if ps.heard[v].After(heard) {
			heard = ps.heard[v]
		}
	}
	if ps.now.Sub(heard) > floodFresh && ps.now.Sub(flooded[to]) < floodPause {
		return false
	}
	if len(flooded) >= relaysKept {
		clear(flooded)
	}
	flooded[to] = ps.now
	return true
}

// forward sends a relay to the peers that routes selects.
func (ps *peers) forward(r *ordering.Relay, sender ordering.DeviceKey) {
	routes, _ := ps.routes(r.To, r.From, sender)
	for _, d := range routes {
		ps.send(d, r)
	}
}

// routes returns the next hops for a relay: peers that can reach the recipient or, if there are none, all
// peers (flood). Large rooms are never flooded, because every member would do so for a single absent voter.
func (ps *peers) routes(to, from, sender ordering.DeviceKey) (routes []ordering.DeviceKey, flood bool) {
	var near []ordering.DeviceKey
	for _, p := range ps.all() {
		onPath := p.device == sender || p.device == from || p.device == to
		if onPath || p.health.Suspected {
			continue
		}
		routes = append(routes, p.device)
		mayBeStale := p.calm && ps.hasJustGone(to)
		if p.reaches[to] && !mayBeStale {
			near = append(near, p.device)
		}
	}
	if len(near) > 0 || ps.isLarge() {
		return near[:min(len(near), relayFanout)], false
	}
	if ps.isCutOff(to) {
		return nil, false
	}
	return routes, true
}

// opensPath reports whether the failure detector's new report shows that the peer p can now relay to a device with which
// this replica has no connection.
func (ps *peers) opensPath(p *peer, report PeerHealth) bool {
	isNewlyReached := func(d ordering.DeviceKey) bool {
		isDistant := d != ps.cfg.Self.Device && ps.connected[d] == nil
		return isDistant && (p.health.Suspected || !p.reaches[d])
	}
	return !report.Suspected && slices.ContainsFunc(report.Hears, isNewlyReached)
}

// hasJustGone reports whether our connection with a member ended so recently that calm peers may still list it as
// reachable.
func (ps *peers) hasJustGone(d ordering.DeviceKey) bool {
	k := ps.known[ps.live[d]]
	if k == nil || ps.connected[d] != nil {
		return false
	}
	return k.gone && k.direct && ps.now.Sub(k.at) < calmNewsDelay
}

// isCutOff reports whether no path leads to a member: we do not hear it, and our peers hear only replicas of this room
// that we hear too. It is false for other devices, because heartbeats may not list them.
func (ps *peers) isCutOff(d ordering.DeviceKey) bool {
	if ps.hears(d) || !ps.graph.IsMember(d) {
		return false
	}
	for _, p := range ps.all() {
		if p.health.Suspected {
			continue
		}
		for other := range p.reaches { // includes the peer's connections for other rooms
			if ps.mayOrder(other) && !ps.hears(other) && !ps.cfg.mutantNeverFloods() {
				return false
			}
		}
	}
	return true
}

// hears reports whether d is this device, or is connected and not suspected.
func (ps *peers) hears(d ordering.DeviceKey) bool {
	p := ps.connected[d]
	return d == ps.cfg.Self.Device || p != nil && !p.health.Suspected
}

// handleRelay returns the signal in r if r is addressed to this replica, and otherwise forwards r.
func (ps *peers) handleRelay(sender ordering.DeviceKey, r *ordering.Relay) (ordering.Signal, error) {
	id := relayID{r.From, r.Nonce}
	switch {
	case r.Room != ps.cfg.Room || r.From == ps.cfg.Self.Device:
		return nil, nil
	case !ps.mayOrder(r.From) || !ps.mayOrder(r.To):
		return nil, ordering.Refuse(ordering.NotMember, ordering.EntryID{})
	case ps.relays.seen[id]:
		return nil, nil
	case !r.Verify():
		return nil, ordering.Refuse(ordering.BadSignature, ordering.EntryID{})
	}
	ps.relays.remember(id)
	if r.To == ps.cfg.Self.Device {
		s, err := ordering.DecodeSignal(r.Data)
		if err != nil {
			return nil, ordering.Refuse(ordering.Malformed, ordering.EntryID{})
		}
		return s, nil
	}
	if r.Hops == 0 {
		return nil, nil
	}
	on := *r
	on.Hops--
	if p := ps.connected[r.To]; p != nil && !p.health.Suspected {
		ps.send(r.To, &on)
	} else {
		ps.forward(&on, sender)
	}
	return nil, nil
}
