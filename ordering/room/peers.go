package room

import (
	"maps"
	"slices"
	"time"

	"tertulia/election"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/ordering/mutant"
)

// Vital is what the failure detector (B1) knows of a connected peer.
type Vital struct {
	Suspected bool
	DiskOK    bool
	Draining  bool // about to leave
	RTT       time.Duration
	Hears     []ordering.DeviceKey // the members that it hears
}

// healthy reports whether a replica can write and is not about to leave.
func (v Vital) healthy() bool { return v.DiskOK && !v.Draining }

// peers knows who is connected, and what each replica said of itself. The other parts ask it which
// replicas they can count on, and send signals through it (relay.go).
type peers struct {
	*shared
	own       Vital        // of this replica: DiskOK and Draining
	removal   ordering.Ref // of this device, as it was shown; it counts until the graph holds it
	connected map[ordering.DeviceKey]*peer
	sorted    []*peer                                // connected, by device; nil: to be sorted anew
	known     map[ordering.Origin]*known             // connected or not
	live      map[ordering.DeviceKey]ordering.Origin // the instance under which each device runs, as it said
	heard     map[ordering.Origin]time.Time          // when each last sent a message of the control log
	relays    relays
	liars     map[ordering.Origin]*ordering.Votes // the proofs of those that voted twice in a term
}

// peer is a connected member.
type peer struct {
	device   ordering.DeviceKey
	vital    Vital
	hears    map[ordering.DeviceKey]bool // vital.Hears
	since    time.Time                   // up and unsuspected without a break
	down     time.Time                   // suspected since then; zero: it is not
	calm     bool                        // it need not know soon how far this replica is (large.go)
	lacks    uint64                      // our clock when it connected, until its own has reached that; then 0
	ahead    uint64                      // its clock when it first told it
	farAhead bool                        // by a long history, and it was not asked for its Ack since (L12)

	// For standings.
	met      bool // it told what it remembers of us; until then it hears nothing but our standing
	told     told // our standing, as it knows it
	asked    bool // it wants our standing
	regained bool // it is heard again: messages of both sides may be lost

	// It said that we wrote an entry which our disk lacks.
	doubted     bool          // it said so since it connected; later claims are ignored
	claim       ordering.Seen // until the entry comes, or proofWait is over
	claimed     time.Time
	claimSought bool // the entry was asked for

	// For exchange.
	holds   ordering.Vector // the entries that it holds or was sent
	digest  time.Time       // when it was last sent a digest, or connected
	differs bool            // since then, it sent a digest that was not ours
	owed    bool            // it asked for our vector before it was met
	failed  time.Time       // no fetch from it before then

	vectorAt time.Time // when its last vector arrived
	fetched  time.Time // when the last fetch from it began
	failures int       // fetches in a row that failed or brought nothing

	// For attestations.
	attested  attested
	forwarded forwarded
}

// known is what a replica said of itself, and what we remember of it on disk.
type known struct {
	standing *ordering.Standing // the newest; nil: none since this process started
	at       time.Time          // when it was last known to be up
	gone     bool               // its connection ended, and it could not be reached again at once
	direct   bool               // the standing came without a relay
	seated   bool               // it may have a seat
	seen     ordering.Seen      // on disk
	dirty    bool               // seen is newer than the disk
	fed      uint64             // up to where it was sent the control log (P5)
	fedAt    time.Time
	had      uint64    // its commit, when it was last fed
	hadAt    time.Time // since when records after that one are on their way
	installs bool      // it was sent a snapshot last, and can take no records before it has installed that
	shown    uint64    // the term in which it was last shown who voted for this replica
}

func newPeers(s *shared) *peers {
	return &peers{
		shared: s, own: Vital{DiskOK: true}, connected: make(map[ordering.DeviceKey]*peer),
		known: make(map[ordering.Origin]*known), live: make(map[ordering.DeviceKey]ordering.Origin),
		heard: make(map[ordering.Origin]time.Time), liars: make(map[ordering.Origin]*ordering.Votes), relays: relays{seen: make(map[relayID]bool), flooded: make(map[ordering.DeviceKey]time.Time)},
	}
}

func (ps *peers) connect(d ordering.DeviceKey) *peer {
	p := &peer{
		device: d, vital: Vital{DiskOK: true}, since: ps.now, hears: make(map[ordering.DeviceKey]bool),
		holds: make(ordering.Vector), digest: ps.now, lacks: ps.graph.Clock(),
	}
	ps.connected[d], ps.sorted = p, nil
	return p
}

func (ps *peers) disconnect(d ordering.DeviceKey) {
	v := ps.live[d]
	if p, k := ps.connected[d], ps.known[v]; p != nil && k != nil {
		k.at, k.gone = ps.now, true
		if !p.down.IsZero() {
			k.at = p.down
		}
	}
	delete(ps.connected, d)
	delete(ps.heard, v)
	ps.sorted = nil
}

// observe takes what the failure detector says of a connected member.
func (ps *peers) observe(p *peer, v Vital) {
	switch {
	case v.Suspected && !p.vital.Suspected:
		p.down = ps.now
		delete(ps.heard, ps.live[p.device]) // only a message from now on is a sign of life
	case !v.Suspected && p.vital.Suspected:
		p.since, p.down, p.regained = ps.now, time.Time{}, true
	}
	p.vital = v
	clear(p.hears)
	for _, d := range v.Hears {
		p.hears[d] = true
	}
}

// all returns the connected members, by device.
func (ps *peers) all() []*peer {
	if ps.sorted == nil {
		ps.sorted = slices.SortedFunc(maps.Values(ps.connected), func(a, b *peer) int { return a.device.Compare(b.device) })
	}
	return ps.sorted
}

// instances returns the origins of the connected members, by device.
func (ps *peers) instances() []ordering.Origin {
	list := make([]ordering.Origin, 0, len(ps.connected))
	for _, p := range ps.all() {
		if v, ok := ps.live[p.device]; ok {
			list = append(list, v)
		}
	}
	return list
}

// knownOf returns what is known of a replica. Beyond MaxOrigins it is not kept.
func (ps *peers) knownOf(v ordering.Origin) *known {
	k := ps.known[v]
	if k == nil {
		k = &known{seen: ordering.Seen{Origin: v}}
		if len(ps.known) < ordering.MaxOrigins {
			ps.known[v] = k
		}
	}
	return k
}

// standing returns the newest standing of a replica, nil if none came.
func (ps *peers) standing(v ordering.Origin) *ordering.Standing {
	if k := ps.known[v]; k != nil {
		return k.standing
	}
	return nil
}

// hears reports whether a replica is heard now, without a relay.
func (ps *peers) hears(v ordering.Origin) bool {
	p := ps.connected[v.Device]
	return p != nil && p.met && !p.vital.Suspected && ps.live[v.Device] == v
}

// catchingUp reports whether a connected replica still fetches what was here when it came (L11).
func (ps *peers) catchingUp(d ordering.DeviceKey) bool {
	p := ps.connected[d]
	return p != nil && p.lacks > 0 && ps.cfg.Mutant != mutant.SeatWithoutHistory
}

// apart reports whether this replica or a connected one still catches up with the other. Their link is
// needed for that, and neither can use the news of the other yet.
func (ps *peers) apart(d ordering.DeviceKey) bool {
	p := ps.connected[d]
	return p != nil && p.lacks > 0 || ps.ahead(d)
}

// ahead reports whether this replica still catches up with a connected one.
func (ps *peers) ahead(d ordering.DeviceKey) bool {
	p := ps.connected[d]
	return p != nil && ps.graph.Clock() < p.ahead
}

// former reports whether a device is known to have left or to be removed. A device whose Admit is not
// here yet is neither a member nor a former one.
func (ps *peers) former(d ordering.DeviceKey) bool {
	if d == ps.cfg.Self.Device && ps.removal != (ordering.Ref{}) && !ps.graph.HoldsRef(ps.removal) {
		return true
	}
	return slices.ContainsFunc(ps.graph.Known(), func(m dag.Member) bool { return m.Former && m.Device == d }) && !ps.graph.IsMailbox(d) ||
		ps.wasMailbox(d) && !ps.graph.IsMailbox(d)
}

// departs reports whether this replica is about to stop, or is a former member (B9).
func (ps *peers) departs() bool { return ps.own.Draining || ps.former(ps.cfg.Self.Device) }

// trusted reports whether a replica may have a seat and be in the view.
func (ps *peers) trusted(v ordering.Origin) bool {
	return ps.keeps(v.Device) && !ps.graph.Forked(v) && ps.liars[v] == nil
}

// mayTakePart reports whether the rules of the room let a device be in the view. In a class, that is
// for administrators (H5), and for devices that settle the order.
func (ps *peers) mayTakePart(d ordering.DeviceKey) bool {
	return !ps.graph.HasRule(ordering.Class) || ps.graph.IsAdmin(d) || slices.Contains(ps.graph.Settlers(), d) ||
		ps.cfg.Mutant == mutant.SelfRank && ps.priority(ps.live[d]) > 0
}

// suits reports whether a replica may help this one to lead, or take its place. In a class, only
// administrators help an administrator.
func (ps *peers) suits(v ordering.Origin) bool {
	return ps.trusted(v) && (ps.mayTakePart(v.Device) || !ps.mayTakePart(ps.cfg.Self.Device))
}

// available reports whether a replica may take part in ordering, and is able to.
func (ps *peers) available(v ordering.Origin) bool {
	return ps.hears(v) && ps.connected[v.Device].vital.healthy() && ps.trusted(v)
}

// lastUp returns when a replica that is down was last up: now, if nothing is known of it.
func (ps *peers) lastUp(v ordering.Origin) time.Time {
	k := ps.knownOf(v)
	if p := ps.connected[v.Device]; p != nil && p.down.After(k.at) {
		k.at = p.down
	}
	if k.at.IsZero() {
		k.at = ps.now
	}
	return k.at
}

// priority returns what a replica claims for itself.
func (ps *peers) priority(v ordering.Origin) int32 {
	if v == ps.cfg.Self {
		return ps.cfg.Priority
	}
	if s := ps.standing(v); s != nil {
		return s.Priority
	}
	return 0
}

// rank returns a place in the order in which replicas are to lead.
func (ps *peers) rank(v ordering.Origin) election.Rank {
	r := election.Rank{Tie: v.Device, Priority: ps.priority(v)}
	if !ps.entitled(v.Device) {
		r.Priority = NoSeat
	}
	for _, m := range ps.graph.Known() {
		if m.Device == v.Device {
			r.Name = m.Name
		}
	}
	for _, b := range ps.graph.Mailboxes() {
		if b.Device == v.Device {
			r.Name = b.Name
		}
	}
	return r
}

// leader returns who leads, zero if nobody does. A replica without a seat believes those with one.
func (ps *peers) leader() ordering.Origin {
	if ps.status.Leader != (ordering.Origin{}) || ps.status.Conf.Seats(ps.cfg.Self) {
		return ps.status.Leader
	}
	var best ordering.Origin
	var term uint64
	for _, p := range ps.all() {
		if k := ps.known[ps.live[p.device]]; k != nil && k.seated && k.standing.Term > term && k.standing.Leader != (ordering.Origin{}) {
			best, term = k.standing.Leader, k.standing.Term
		}
	}
	return best
}

// hasSeat reports whether an instance of a device has a seat of the control log.
func (ps *peers) hasSeat(d ordering.DeviceKey) bool {
	conf, is := &ps.status.Conf, func(v ordering.Origin) bool { return v.Device == d }
	return slices.ContainsFunc(conf.Voters, is) || slices.ContainsFunc(conf.Outgoing, is) || slices.ContainsFunc(conf.Learners, is)
}

// mayOrder reports whether a device takes part in ordering: as a member or mailbox, or by a seat it still has.
func (ps *peers) mayOrder(d ordering.DeviceKey) bool { return ps.keeps(d) || ps.hasSeat(d) }
