package room

import (
	"maps"
	"slices"
	"time"

	"tertulia/election"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// PeerHealth is the failure detector's report on a connected peer (B1).
type PeerHealth struct {
	Suspected bool
	DiskOK    bool
	Draining  bool // shutting down
	RTT       time.Duration
	Hears     []ordering.DeviceKey // the members that the peer can reach
}

// healthy reports whether a replica has a writable disk and is not shutting down.
func (v PeerHealth) healthy() bool { return v.DiskOK && !v.Draining }

// peers tracks the connected peers and each replica's reported status. Other components use it to find
// available replicas and to send signals (relay.go).
type peers struct {
	*shared
	own          PeerHealth   // local health; only DiskOK and Draining are used
	removal      ordering.Ref // set by ShowRemoval; applies until the graph has the entry
	connected    map[ordering.DeviceKey]*peer
	sorted       []*peer                                // cache of connected, sorted by device; nil if stale
	known        map[ordering.Origin]*replicaInfo       // all known replicas, connected or not
	live         map[ordering.DeviceKey]ordering.Origin // each device's current instance, as it reported
	heard        map[ordering.Origin]time.Time          // time of each replica's last Raft message
	relays       relays
	succession   succession
	doubleVoters map[ordering.Origin]*ordering.Votes // proofs against replicas that voted twice in a term
}

// peer is a connected member.
type peer struct {
	device       ordering.DeviceKey
	health       PeerHealth
	reaches      map[ordering.DeviceKey]bool // the members that the peer can reach, as a set
	since        time.Time                   // start of the peer's current uninterrupted uptime
	down         time.Time                   // when the peer became suspected; zero if it is not
	calm         bool                        // needs only infrequent progress updates (large.go)
	catchUpClock uint64                      // our Lamport clock at connect time; 0 once the peer reaches it
	ahead        uint64                      // the first Lamport clock that the peer reported
	farAhead     bool                        // was over longHistory ahead; its Ack is yet to be requested (L12)

	// State of the status exchange.
	// handshakeDone is set once the peer has sent its record of our progress and that showed no rollback. Until then we
	// send the peer only our status.
	handshakeDone bool
	lastSent      sentStatus // the last status that we sent to the peer
	asked         bool       // the peer has requested our status
	awaitsReceipt bool       // since our last status, we have accepted an entry of the peer that is not empty
	commitAt      time.Time  // when the peer connected, or last reported a new commit index
	regained      bool       // reachable again; messages may have been lost in both directions

	// State for checking the peer's claim that we wrote an entry that our disk lacks.
	doubted     bool          // a claim was made on this connection; later ones are ignored
	claim       ordering.Seen // pending until the entry arrives or proofWait expires
	claimed     time.Time
	claimSought bool // the entry has been requested

	// State of the entry exchange.
	holds          ordering.Vector  // entries that the peer has or that we sent it
	digest         time.Time        // when we last sent a digest, or the connect time
	differs        bool             // the peer has sent a mismatching digest since our last digest
	differing      [2]ordering.Hash // the digests of the peer and of this replica when they last differed
	agreedAt       time.Time        // when the peer's last digest matched ours; zero if it did not
	missedDigest   bool             // the peer repeats a matching digest, so it has not received ours
	vectorDeferred bool             // our vector is deferred until the status handshake completes
	failed         time.Time        // end of the backoff after a failed fetch

	vectorRequested bool // an heir has asked for its vector (P14)

	vectorAt time.Time // when its last vector arrived
	fetched  time.Time // when the last fetch from it began
	failures int       // consecutive failed or empty fetches

	// For attestations.
	attested      attested
	hadSeat       bool // the device has had a seat since that attestation
	shownRecovery bool // the last attestation was sent to it across a split (P11)
	forwarded     forwarded
}

// replicaInfo is the state kept for a replica across connections: its last status and our persisted record of its
// progress.
type replicaInfo struct {
	status        *ordering.ReplicaStatus // latest status; nil if none arrived since startup
	at            time.Time               // when the replica was last known to be up
	gone          bool                    // disconnected, and an immediate reconnect failed
	direct        bool                    // the latest status was not relayed
	seated        bool                    // the replica has a seat, according to our log or its certificate
	seen          ordering.Seen           // persisted record of the replica's progress
	dirty         bool                    // seen has unsaved changes
	fed           uint64                  // index of the last control log record sent (P5)
	fedAt         time.Time
	lastCommit    uint64    // the replica's commit index when we last sent records
	lastCommitAt  time.Time // when we began sending the records after that index
	refusals      int       // how often we have begun to send records since the replica is on the other side of a split
	refusedTerm   uint64    // our term at that time; a recovery begins a new one
	installs      bool      // a snapshot was sent; no records follow until it is installed
	electsAt      time.Time // when its last ELECTION or PROBE arrived
	statusAt      time.Time // when its latest status arrived
	urgedAt       time.Time // when a status last followed the previous one closely, as during a recovery
	votesSentTerm uint64    // last term in which we sent the votes that elected us
}

func newPeers(s *shared) *peers {
	return &peers{
		shared:       s,
		own:          PeerHealth{DiskOK: true},
		connected:    make(map[ordering.DeviceKey]*peer),
		known:        make(map[ordering.Origin]*replicaInfo),
		live:         make(map[ordering.DeviceKey]ordering.Origin),
		heard:        make(map[ordering.Origin]time.Time),
		doubleVoters: make(map[ordering.Origin]*ordering.Votes),
		relays:       relays{seen: make(map[relayID]bool), flooded: make(map[ordering.DeviceKey]time.Time)},
	}
}

func (ps *peers) connect(d ordering.DeviceKey) *peer {
	p := &peer{
		device:       d,
		health:       PeerHealth{DiskOK: true},
		since:        ps.now,
		commitAt:     ps.now,
		reaches:      make(map[ordering.DeviceKey]bool),
		holds:        make(ordering.Vector),
		digest:       ps.now,
		catchUpClock: ps.graph.Clock(),
	}
	ps.connected[d], ps.sorted = p, nil
	return p
}

func (ps *peers) disconnect(d ordering.DeviceKey) {
	v := ps.live[d]
	p := ps.connected[d]
	k := ps.known[v]
	if p != nil && k != nil {
		k.at, k.gone = ps.now, true
		if !p.down.IsZero() {
			k.at = p.down
		}
	}
	delete(ps.connected, d)
	delete(ps.heard, v)
	ps.sorted = nil
}

// observe applies the failure detector's report on p.
func (ps *peers) observe(p *peer, v PeerHealth) {
	switch {
	case v.Suspected && !p.health.Suspected:
		p.down = ps.now
		delete(ps.heard, ps.live[p.device]) // only newer messages count as signs of life
	case !v.Suspected && p.health.Suspected:
		p.since = ps.now
		p.down = time.Time{}
		p.regained = true
	}
	p.health = v
	clear(p.reaches)
	for _, d := range v.Hears {
		p.reaches[d] = true
	}
}

// all returns the connected peers, sorted by device.
func (ps *peers) all() []*peer {
	if ps.sorted == nil {
		ps.sorted = slices.SortedFunc(maps.Values(ps.connected), func(a, b *peer) int {
			return a.device.Compare(b.device)
		})
	}
	return ps.sorted
}

// instances returns the origins of the connected peers, sorted by device.
func (ps *peers) instances() []ordering.Origin {
	list := make([]ordering.Origin, 0, len(ps.connected))
	for _, p := range ps.all() {
		if v, ok := ps.live[p.device]; ok {
			list = append(list, v)
		}
	}
	return list
}

// knownOf returns the record for v, creating it if needed. Beyond MaxOrigins records, a new one is not
// retained.
func (ps *peers) knownOf(v ordering.Origin) *replicaInfo {
	k := ps.known[v]
	if k == nil {
		k = &replicaInfo{seen: ordering.Seen{Origin: v}}
		if len(ps.known) < ordering.MaxOrigins {
			ps.known[v] = k
		}
	}
	return k
}

// statusOf returns the latest status received from v, or nil.
func (ps *peers) statusOf(v ordering.Origin) *ordering.ReplicaStatus {
	if k := ps.known[v]; k != nil {
		return k.status
	}
	return nil
}

// reachable reports whether v is directly connected, past the status handshake and not suspected.
func (ps *peers) reachable(v ordering.Origin) bool {
	p := ps.connected[v.Device]
	deviceIsUp := p != nil && p.handshakeDone && !p.health.Suspected
	return deviceIsUp && ps.live[v.Device] == v
}

// catchingUp reports whether a peer is still fetching the entries that we had when it connected (L11).
func (ps *peers) catchingUp(d ordering.DeviceKey) bool {
	p := ps.connected[d]
	return p != nil && p.catchUpClock > 0 && !ps.cfg.mutantSeatWithoutHistory()
}

// eitherCatchingUp reports whether either we or d is still downloading the other's history. Progress updates are useless
// until that ends, and would compete for the link.
func (ps *peers) eitherCatchingUp(d ordering.DeviceKey) bool {
	p := ps.connected[d]
	return p != nil && p.catchUpClock > 0 || ps.ahead(d)
}

// ahead reports whether we are still catching up with the connected peer d.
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
	wasMember := slices.ContainsFunc(ps.graph.Known(), func(m dag.Member) bool { return m.Former && m.Device == d })
	return (wasMember || ps.wasMailbox(d)) && !ps.graph.IsMailbox(d)
}

// hasGone reports whether v is a former member, by the graph or by its own status. A replica that was only shown its own
// removal lacks the removals of others too (B13).
func (ps *peers) hasGone(v ordering.Origin) bool {
	s := ps.statusOf(v)
	return ps.former(v.Device) || s != nil && s.Former
}

// departs reports whether this replica is about to stop, or is a former member (B9).
func (ps *peers) departs() bool { return ps.own.Draining || ps.former(ps.cfg.Self.Device) }

// trusted reports whether a replica may have a seat and be in the view.
func (ps *peers) trusted(v ordering.Origin) bool {
	return ps.isReplica(v.Device) && !ps.graph.Forked(v) && ps.doubleVoters[v] == nil
}

// mayTakePart reports whether the room's rules allow d in the view. The Class rule allows only administrators
// (H5) and designated voters.
func (ps *peers) mayTakePart(d ordering.DeviceKey) bool {
	if !ps.graph.HasRule(ordering.Class) {
		return true
	}
	if ps.graph.IsAdmin(d) || slices.Contains(ps.graph.Settlers(), d) {
		return true
	}
	return ps.cfg.mutantSelfRank() && ps.priority(ps.live[d]) > 0
}

// eligibleForView reports whether this replica, as leader, may rely on v. v must be trusted and, if the Class rule
// allows the local device in the view, be allowed too.
func (ps *peers) eligibleForView(v ordering.Origin) bool {
	return ps.trusted(v) && (ps.mayTakePart(v.Device) || !ps.mayTakePart(ps.cfg.Self.Device))
}

// available reports whether v is reachable, healthy and trusted.
func (ps *peers) available(v ordering.Origin) bool {
	return ps.reachable(v) && ps.connected[v.Device].health.healthy() && ps.trusted(v)
}

// lastUp returns when an unreachable replica was last up. If that is unknown, it records and returns the
// current time.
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

// priority returns v's self-reported election priority.
func (ps *peers) priority(v ordering.Origin) int32 {
	if v == ps.cfg.Self {
		return ps.cfg.Priority
	}
	if s := ps.statusOf(v); s != nil {
		return s.Priority
	}
	return 0
}

// rank returns v's election rank.
func (ps *peers) rank(v ordering.Origin) election.Rank {
	r := election.Rank{Tie: v.Device, Priority: ps.priority(v)}
	if !ps.mayVote(v.Device) {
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

// leader returns the current leader, or zero if there is none. A replica without a seat relies on the
// statuses of seat holders.
func (ps *peers) leader() ordering.Origin {
	if ps.status.Leader != (ordering.Origin{}) || ps.status.Conf.Seats(ps.cfg.Self) {
		return ps.status.Leader
	}
	var best ordering.Origin
	var term uint64
	if ps.isLarge() && ps.status.LastTerm > 0 {
		term = ps.status.LastTerm - 1 // the rare status of a calm follower may name the leader of an earlier term
	}
	for _, p := range ps.all() {
		k := ps.known[ps.live[p.device]]
		if k == nil || k.status == nil {
			continue
		}
		// The records that give the peer its seat may have arrived after its last status.
		if !k.seated && !ps.status.Conf.Seats(k.status.Origin) {
			continue
		}
		if k.status.Term > term && k.status.Leader != (ordering.Origin{}) {
			best, term = k.status.Leader, k.status.Term
		}
	}
	return best
}

// hasSeat reports whether an instance of a device has a seat of the control log.
func (ps *peers) hasSeat(d ordering.DeviceKey) bool {
	conf := &ps.status.Conf
	isInstance := func(v ordering.Origin) bool { return v.Device == d }
	return slices.ContainsFunc(conf.Voters, isInstance) ||
		slices.ContainsFunc(conf.Outgoing, isInstance) ||
		slices.ContainsFunc(conf.Learners, isInstance)
}

// mayOrder reports whether a device takes part in ordering: as a member or mailbox, or by a seat it still has.
func (ps *peers) mayOrder(d ordering.DeviceKey) bool { return ps.isReplica(d) || ps.hasSeat(d) }
