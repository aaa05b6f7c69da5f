package room

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// Limits and timeouts of the entry exchange.
const (
	DigestInterval    = 10 * time.Second      // interval between digests to each peer
	calmInterval      = time.Minute           // digest interval for low-priority peers and idle rooms
	agreedInterval    = time.Hour             // digest interval once both sides know that they hold the same entries
	FetchDelay        = 20 * time.Millisecond // delay before a fetch, in case pushes in flight fill the gap
	FetchRetry        = 2 * time.Second       // retry delay after a failed or empty fetch
	fetchPatience     = 8                     // failed fetches from a peer after which the retries become rare
	maxFetch          = 10_000                // cap on a peer's entry count when choosing where to fetch
	slowFetch         = 2 * time.Second       // age at which a fetch stops blocking other fetches
	racePause         = time.Minute           // how long to avoid parallel fetches after two returned the same run
	fetchStallTimeout = 5 * time.Second       // time without new entries after which a fetch is stalled
	maxFetches        = 2                     // concurrent fetches; a new one replaces the oldest
)

// exchange replicates every entry to every member (docs/protocol/entries.md#exchange). It adds runs to the graph,
// pushes them to peers and fetches missing entries.
type exchange struct {
	*shared
	peers          *peers
	holders        holders
	fetch          fetch
	tips           map[tipOf]bool     // missing entries on fork branches
	proofs         []ordering.EntryID // fork points that sendProofs has yet to broadcast
	lastAcceptedAt time.Time          // when the graph last accepted a run
	unspread       unspread           // what the leader of a large room holds back (spread.go)
}

// fetch schedules the fetches of missing entries. They run one at a time unless the current one is slow.
type fetch struct {
	active         []*activeFetch // fetches in progress, oldest first; at most one per peer
	wants          bool           // entries may be missing
	due            time.Time      // earliest time of the next fetch
	turn           int            // index of the next peer to ask for fork branches
	branchRetryAt  time.Time      // earliest time of the next fetch of fork branches
	branchRounds   int            // how often all peers were asked for branchesSought in vain
	branchesSought []ordering.Want
	exclusiveUntil time.Time // until then, only a stalled fetch allows a parallel one
}

// activeFetch is a fetch in progress.
type activeFetch struct {
	from       ordering.DeviceKey
	began      time.Time
	replyLag   time.Duration // added to slowFetch and fetchStallTimeout
	progressAt time.Time     // when the last new run arrived
	got        bool          // at least one new run has arrived
	branches   bool          // requests specific fork branch entries only
}

func (a *activeFetch) slowAt() time.Time { return a.began.Add(slowFetch + a.replyLag) }

func (a *activeFetch) stalledAt() time.Time { return a.progressAt.Add(fetchStallTimeout + a.replyLag) }

// of returns the fetch in progress from d, or nil.
func (f *fetch) of(d ordering.DeviceKey) *activeFetch {
	if i := slices.IndexFunc(f.active, func(a *activeFetch) bool { return a.from == d }); i >= 0 {
		return f.active[i]
	}
	return nil
}

func (f *fetch) end(a *activeFetch) {
	f.active = slices.DeleteFunc(f.active, func(b *activeFetch) bool { return a == b })
}

// slowAt returns when the newest fetch starts to count as slow, or zero if no fetch is in progress.
func (f *fetch) slowAt() time.Time {
	if len(f.active) == 0 {
		return time.Time{}
	}
	return f.active[len(f.active)-1].slowAt()
}

// freeAt returns when the fetches in progress allow another to start. The zero time means now.
func (f *fetch) freeAt() time.Time {
	free := f.slowAt()
	if len(f.active) == 0 || !f.exclusiveUntil.After(free) {
		return free
	}
	if until := earliest(f.exclusiveUntil, f.active[0].stalledAt()); until.After(free) {
		return until
	}
	return free
}

func newExchange(ps *peers) *exchange {
	return &exchange{
		shared: ps.shared,
		peers:  ps,
		tips:   make(map[tipOf]bool),
		holders: holders{
			self:   ps.cfg.Self.Device,
			by:     make(map[ordering.DeviceKey]ordering.Vector),
			frozen: make(map[ordering.DeviceKey]ordering.Vector),
		},
	}
}

// write signs drafts as one run, and puts it into the graph.
func (x *exchange) write(wall time.Time, drafts ...Draft) ([]ordering.Ref, []dag.Accepted, error) {
	switch {
	case x.rolledBack:
		return nil, nil, ErrSetBack
	case !x.graph.IsMember(x.cfg.Self.Device):
		return nil, nil, ErrNotMember
	}
	next := x.graph.Next(x.cfg.Self)
	var entries []*ordering.Entry
	var refs []ordering.Ref
	size := 0
	for _, d := range drafts {
		next.WallMS = cmp.Or(d.WallMS, wall.UnixMilli())
		next.Kind = d.Kind
		next.Client = d.Client
		next.Body = d.Body
		// Encode and decode the entry, so that we never write what peers would reject.
		e, err := ordering.DecodeEntry(ordering.Seal(next).Bytes())
		if err != nil {
			return nil, nil, fmt.Errorf("%w: %w", ErrTooMuch, err)
		}
		entries = append(entries, e)
		refs = append(refs, e.Ref())
		size += len(e.Bytes()) + 4

		// The next entry depends only on this one.
		next.Seq = e.Seq + 1
		next.Prev = e.Hash()
		next.TS = e.TS + 1
		next.Deps = nil
	}
	if len(entries) == 0 || len(entries) > ordering.MaxRunEntries || size+128 > ordering.MaxRunBytes {
		return nil, nil, ErrTooMuch
	}
	run := ordering.SignRun(x.cfg.Key, entries...)
	for i, d := range drafts {
		run.Plain[i] = d.Plain
	}
	accepted, err := x.accept(x.cfg.Self.Device, run, true)
	return refs, accepted, err
}

// accept adds a run to the graph (L2). It returns the run and any parked runs that it unblocked, or nothing
// if the run has missing dependencies.
func (x *exchange) accept(from ordering.DeviceKey, run ordering.Verified, pushed bool) ([]dag.Accepted, error) {
	if from != x.cfg.Self.Device && x.provesRollback(run.Run()) {
		x.markRolledBack()
	}
	accepted, err := x.graph.Accept(from, run)
	p, last := x.peers.connected[from], run.Run().Last()
	if refusal := refusalOf(err); p != nil && (refusal == "" || refusal == ordering.Duplicate) {
		p.holdsUpTo(last.Origin, last.Seq)
		x.holders.upTo(from, last.Origin, last.Seq)
		for _, dep := range last.Deps {
			x.holders.upTo(from, dep.Origin, dep.Seq)
		}
	}
	if a := x.fetch.of(from); !pushed && a != nil {
		x.pulled(a, err)
	}
	if err != nil {
		return nil, err
	}
	x.accepted(accepted, pushed)
	if len(accepted) == 0 {
		if p != nil { // the sender must have the run's dependencies
			for o, seq := range x.graph.Missing(run) {
				p.holdsUpTo(o, seq)
			}
		}
		x.scheduleFetch()
	}
	return accepted, nil
}

// pulled updates fetch a with the result of accepting one of its runs. A slow fetch that delivers a duplicate
// is ended if another fetch is running, since both may share one slow link, or if its peer has nothing else
// that we lack.
func (x *exchange) pulled(a *activeFetch, err error) {
	f := &x.fetch
	p := x.peers.connected[a.from]
	switch {
	case err == nil:
		a.got, a.progressAt = true, x.now
	case refusalOf(err) != ordering.Duplicate || a.branches: // not a duplicate on a main branch
	case p == nil || x.now.Before(a.slowAt()): // the peer is gone, or the fetch is not slow yet
	case len(f.active) > 1:
		f.exclusiveUntil = x.now.Add(racePause)
		x.fetched(a.from, nil)
	default:
		if _, n := x.lacking(x.graph.Reach(), p.holds); n == 0 {
			x.fetched(a.from, nil)
		}
	}
}

// provesRollback reports whether run was signed by this replica but is missing from its disk, which proves a rollback
// (docs/protocol/entries.md#set-back).
func (x *exchange) provesRollback(run ordering.Run) bool {
	last := run.Last()
	if last.Origin != x.cfg.Self {
		return false
	}
	inThisRoom := last.Room == x.cfg.Room || last.Hash() == ordering.Hash(x.cfg.Room) // the genesis names no room
	return inThisRoom && !x.graph.HoldsRef(last.Ref())
}

// accepted adds accepted runs to the next commit. It forwards them to peers if they were pushed to us or
// reveal a fork.
func (x *exchange) accepted(runs []dag.Accepted, pushed bool) {
	for _, a := range runs {
		x.ready.Persist, x.lastAcceptedAt = append(x.ready.Persist, a), x.now
		x.holders.noteDeps(a.Run.Run().First())
		x.peers.noteReceiptOwed(a.Run.Run())
		if a.Branch != (ordering.Hash{}) {
			x.foundFork(a)
		}
		if pushed || provesFork(a) {
			x.push(a)
		}
	}
}

func refusalOf(err error) ordering.Reason {
	if r, ok := errors.AsType[*ordering.Refusal](err); ok {
		return r.Reason
	}
	return ""
}

// holdsUpTo records that p has o's chain up to seq.
func (p *peer) holdsUpTo(o ordering.Origin, seq uint64) {
	if held, ok := p.holds[o]; ok || len(p.holds) < ordering.MaxOrigins {
		p.holds[o] = max(held, seq)
	}
}

// push sends a run to the peers that would not otherwise receive it, the leader first (P3). A local run is
// also published by gossip if some member is not connected, unless the leader forwards it.
func (x *exchange) push(a dag.Accepted) {
	run := a.Run.Run()
	last := run.Last()
	members := x.graph.MemberCount()
	all := x.peers.all()
	// Do not gossip before a peer has confirmed that we were not rolled back (docs/protocol/entries.md#set-back).
	met := slices.ContainsFunc(all, func(p *peer) bool { return p.handshakeDone })
	isOwn := last.Origin.Device == x.cfg.Self.Device
	needsGossip := !x.peers.reliesOnLeader() && len(all)-x.peers.mailboxes() < members-1
	if met && isOwn && needsGossip {
		x.ready.Publish = append(x.ready.Publish, run)
	}
	received := receivedRun{Run: run, from: a.From}
	isBranch := a.Branch != ordering.Hash{}
	spreads := x.peers.spreads()
	if spreads && !isBranch {
		x.unspread.hold(x.now, received)
	}
	needs := func(p *peer) bool {
		if isBranch {
			return x.mayPush(p, received)
		}
		isHeldBack := spreads && !x.peers.hasSeat(p.device)
		return !isHeldBack && x.lacks(p, received, spreads)
	}
	leader := x.peers.leader().Device
	for _, first := range []bool{true, false} {
		for _, p := range all {
			if (p.device == leader) == first && needs(p) {
				x.pushTo(p, run)
			}
		}
	}
}

func (x *exchange) pushTo(p *peer, run ordering.Run) {
	p.holdsUpTo(run.Origin(), run.Last().Seq)
	x.send(p.device, &ordering.Push{Run: run})
}

// mayPush reports whether p may be sent a run, and is neither its author nor its sender. A former member is sent only
// removals.
func (x *exchange) mayPush(p *peer, run receivedRun) bool {
	if !p.handshakeDone || p.device == run.Origin().Device || p.device == run.from {
		return false
	}
	_, removes := run.Last().Excludes()
	return removes || x.isReplica(p.device)
}

// lacks reports whether p lacks a run and will not get it from the author, from our sender or from the leader
// of a large room. spreads is true if this replica is that leader.
func (x *exchange) lacks(p *peer, run receivedRun, spreads bool) bool {
	last := run.Last()
	author, sender := last.Origin.Device, x.peers.connected[run.from]
	switch {
	case !x.mayPush(p, run) || p.holds[last.Origin] >= last.Seq:
		return false
	case author == x.cfg.Self.Device:
		return true
	case spreads:
		return !p.reaches[author] && !x.cfg.mutantNoSpreading()
	}
	if p.calm || p.reaches[author] {
		return false
	}
	return sender == nil || !sender.reaches[p.device]
}

// compare starts comparing stored entries with p. The side with the higher key sends its vector, and the
// other a digest.
func (x *exchange) compare(p *peer, answer bool) {
	if x.opens(p) || p.vectorDeferred {
		x.sendVector(p, answer)
	} else {
		x.sendDigest(p)
	}
}

func (x *exchange) opens(p *peer) bool { return x.cfg.Self.Device.Compare(p.device) > 0 }

func (x *exchange) sendDigest(p *peer) {
	have := x.graph.Sync()
	x.send(p.device, &ordering.Digest{Hash: have.Hash(), Count: have.Count()})
}

// sendVector sends p our version vector. It is deferred until the status handshake completes: if our disk was
// rolled back, the peer would fetch entries that fork our chain.
func (x *exchange) sendVector(p *peer, answer bool) {
	p.vectorDeferred = !p.handshakeDone && !x.cfg.mutantEarlyVector()
	if p.vectorDeferred {
		return
	}
	x.send(p.device, &ordering.Have{Vector: x.graph.Sync().Clone(), Answer: answer})
}

func (x *exchange) handleDigest(p *peer, m *ordering.Digest) {
	p.differs = m.Hash != x.graph.Sync().Hash()
	if !p.differs {
		isRepeat := x.now.Sub(p.agreedAt) < 2*calmInterval && p.digest.Before(p.agreedAt)
		p.agreedAt, p.missedDigest = x.now, isRepeat
		x.holders.ownUpTo(p.device, x.graph.Sync())
		return
	}
	p.agreedAt = time.Time{}
	isExplained := m.Hash == p.holds.Hash() && x.differsOnlyInFormer(p.holds)
	p.differs = !isExplained
	digests := [2]ordering.Hash{m.Hash, x.graph.Sync().Hash()}
	isKnown := digests == p.differing && (isExplained || !x.areMembers(p))
	p.differing = digests
	if x.opens(p) && !isKnown {
		x.sendVector(p, true)
	}
}

// differsOnlyInFormer reports whether a peer's vector equals ours, except in the chains of former members. That may last,
// because a mailbox cannot link to the entries that it got from a removed device (H6).
func (x *exchange) differsOnlyInFormer(theirs ordering.Vector) bool {
	ours := x.graph.Sync()
	differs := func(o ordering.Origin) bool { return ours[o] != theirs[o] && !x.peers.former(o.Device) }
	return !slices.ContainsFunc(ours.Origins(), differs) && !slices.ContainsFunc(theirs.Origins(), differs)
}

// areMembers reports whether neither p nor this device is a former member. A former member is served no entries, so its
// digest may differ for good.
func (x *exchange) areMembers(p *peer) bool {
	return !x.peers.former(p.device) && !x.peers.former(x.cfg.Self.Device)
}

func (x *exchange) handleVector(p *peer, m *ordering.Have) {
	p.vectorAt = x.now
	if !maps.Equal(p.holds, m.Vector) { // the new entries may be the missing ones, or admit this device again
		x.fetch.hurryBranches(x.now)
		if soon := x.now.Add(fetchPause(fetchPatience)); p.failed.After(soon) {
			p.failed = soon
		}
	}
	clear(p.holds)
	p.holds.Merge(m.Vector)
	x.holders.replace(p.device, m.Vector)
	x.holders.freezeIfAhead(p.device, m.Vector, x.graph.Sync())
	if p.catchUpClock > 0 && x.lacksOnlyFormer(m.Vector) && !x.cfg.mutantApartForEver() {
		p.catchUpClock = 0
	}
	if m.Answer {
		x.sendVector(p, false)
	}
	x.scheduleFetch()
}

// lacksOnlyFormer reports whether a peer lacks entries and all of them are by former members. The peer will
// not fetch those, so it counts as caught up even though its clock may stay behind (L11).
func (x *exchange) lacksOnlyFormer(theirs ordering.Vector) (lacks bool) {
	for o, seq := range x.graph.Have() {
		if theirs[o] < seq {
			lacks = x.peers.former(o.Device)
			if !lacks {
				break
			}
		}
	}
	return lacks
}

// handleTips records d's reported tips of the view members' chains, and schedules a fetch if d has entries
// that we lack.
func (x *exchange) handleTips(d ordering.DeviceKey, view []ordering.Origin, tips []ordering.Tip) {
	p := x.peers.connected[d]
	if p == nil || len(tips) != len(view) {
		return
	}
	reach := x.graph.Reach()
	for i, t := range tips {
		if t.Seq == 0 {
			continue
		}
		p.holdsUpTo(view[i], t.Seq)
		// The sides of a split can have different views with the same epoch number, so a tip may be that of another chain.
		_, held := x.graph.Resolve(view[i], t)
		if held || !x.holders.isOwn(view[i]) {
			x.holders.upTo(d, view[i], t.Seq)
		}
		if t.Seq > reach[view[i]] {
			x.scheduleFetch()
		} else if !held {
			x.seekTip(view[i], t)
		}
	}
}

// scheduleFetch starts a fetch after FetchDelay, if something is missing by then.
func (x *exchange) scheduleFetch() {
	delay := FetchDelay
	if _, spreads := x.peers.forwarder(); spreads && !x.peers.hasSeat(x.cfg.Self.Device) {
		delay = calmFetchDelay
	}
	if due := x.now.Add(delay); !x.fetch.wants || due.Before(x.fetch.due) {
		x.fetch.wants, x.fetch.due = true, due
	}
}

// tick sends the digests that are due, and starts the next fetch.
func (x *exchange) tick() {
	for _, p := range x.peers.all() {
		if p.handshakeDone && !x.now.Before(x.digestDue(p)) {
			p.digest = x.now
			p.differs = false
			p.missedDigest = false
			x.sendDigest(p)
		}
	}
	if x.fetch.wants && !x.now.Before(x.fetch.due) && !x.now.Before(x.fetch.freeAt()) {
		x.fetch.wants = false
		if !x.fetchProof() && !x.fetchBranches() {
			x.fetchChains()
		}
	}
}

// digestDue returns when to send p the next digest. Low-frequency digests are aligned to one per-device
// instant across all peers and rooms, so that they share packets and an idle node rarely wakes.
func (x *exchange) digestDue(p *peer) time.Time {
	isActive := !p.calm && p.digest.Before(x.lastAcceptedAt.Add(calmInterval))
	if p.differs && x.areMembers(p) || isActive {
		return p.digest.Add(DigestInterval)
	}
	interval := calmInterval
	if x.agrees(p) {
		interval = agreedInterval
	}
	phase := calmInterval * time.Duration(x.cfg.Self.Device[0]) / 256
	soonest := p.digest.Add(DigestInterval)
	next := soonest.Add(-phase).Truncate(interval).Add(phase + interval)
	return soonest.Add(next.Sub(soonest)) // restore the monotonic clock reading that Truncate dropped
}

// agrees reports whether more digests would tell p nothing: each side has sent one since we last accepted a run, and they
// matched. A side that accepts another run sends digests again, and a mismatch makes the other side answer.
func (x *exchange) agrees(p *peer) bool {
	if p.calm || x.peers.eitherCatchingUp(p.device) {
		return false // reports of progress wait for a digest
	}
	exchanged := p.agreedAt.After(x.lastAcceptedAt) && p.digest.After(x.lastAcceptedAt)
	return exchanged && !p.missedDigest
}

// deadline returns when tick next has work to do.
func (x *exchange) deadline() (due time.Time) {
	for _, p := range x.peers.connected {
		if p.handshakeDone {
			due = earliest(due, x.digestDue(p))
		}
	}
	return earliest(due, x.fetchDue())
}

// fetchDue returns when the next fetch may begin; zero if nothing is missing.
func (x *exchange) fetchDue() time.Time {
	f := &x.fetch
	if free := f.freeAt(); f.wants && free.After(f.due) {
		return free
	} else if f.wants {
		return f.due
	}
	return time.Time{}
}

// fetchProof requests an entry that a peer claims we wrote but that we lack. It reports whether it started a
// fetch.
func (x *exchange) fetchProof() bool {
	for _, p := range x.peers.all() {
		if c := p.claim; c.Seq > 0 && !p.claimSought && x.fetch.of(p.device) == nil {
			p.claimSought = true
			want := ordering.Want{Origin: x.cfg.Self, After: c.Seq - 1, Tip: ordering.TipOf(c.Seq, c.Hash)}
			x.startFetch(Fetch{From: p.device, Wants: []ordering.Want{want}}, true)
			return true
		}
	}
	return false
}

// fetchChains fetches from the peer that has the most missing entries, skipping peers that failed recently.
// While another fetch is slow, it picks peers round-robin instead, because a malicious member may have
// invited accomplices that also overstate what they have.
func (x *exchange) fetchChains() {
	var best *peer
	var missing []ordering.Want
	var most uint64
	var again time.Time
	beatsBest := func(p *peer, count uint64) bool {
		if len(x.fetch.active) > 0 {
			return p.fetched.Before(best.fetched)
		}
		return count > most
	}
	reach := x.graph.Reach()
	for _, p := range x.peers.all() {
		wants, n := x.lacking(reach, p.holds)
		switch {
		case n == 0 || x.fetch.of(p.device) != nil:
		case x.now.Before(p.failed):
			again = earliest(again, p.failed)
		case best == nil || beatsBest(p, n):
			best = p
			missing, most = wants, n
		}
	}
	if best != nil {
		x.startFetch(Fetch{From: best.device, Wants: missing}, false)
		return
	}
	if len(x.branchWants()) > 0 {
		again = earliest(again, x.fetch.branchRetryAt)
	}
	if !again.IsZero() {
		x.fetch.wants, x.fetch.due = true, again
	}
}

func (x *exchange) startFetch(f Fetch, branches bool) {
	if len(x.fetch.active) == maxFetches {
		x.fetch.end(x.fetch.active[0])
	}
	x.fetch.active = append(x.fetch.active, &activeFetch{
		from:     f.From,
		began:    x.now,
		replyLag: x.peers.replyLagOf(f.From),
		branches: branches,
	})
	x.peers.connected[f.From].fetched = x.now
	x.ready.Fetch = &f
}

// lacking returns requests for the entries in v beyond reach, and their number. The number is capped at
// maxFetch, so that a peer gains nothing by claiming more.
func (x *exchange) lacking(reach, v ordering.Vector) (wants []ordering.Want, n uint64) {
	have := x.graph.Sync()
	for _, o := range v.Origins() {
		if v[o] > reach[o] {
			wants = append(wants, ordering.Want{Origin: o, After: have[o]})
			n += min(v[o]-reach[o], maxFetch)
		}
	}
	return wants, min(n, maxFetch)
}

// fetched ends a fetch. If it delivered new entries, they are advertised to the other peers.
func (x *exchange) fetched(from ordering.DeviceKey, err error) {
	f := &x.fetch
	a := f.of(from)
	if a == nil {
		return // already replaced by another fetch
	}
	f.end(a)
	f.wants, f.due = true, x.now
	if p := x.peers.connected[from]; p != nil && !a.branches {
		if err != nil || !a.got {
			p.failed = x.now.Add(fetchPause(p.failures))
			p.failures++
		} else {
			p.failures = 0
		}
	}
	if !a.got {
		return
	}
	if a.branches {
		f.turn = max(0, f.turn-1) // ask the same peer again: it also has the branch's earlier entries
	}
	for _, p := range x.peers.all() {
		needsUpdate := !p.calm || x.status.Leading
		if p.device != from && p.handshakeDone && needsUpdate {
			x.compare(p, false)
		}
	}
}

// fetchPause returns how long to leave a peer alone after a failed fetch, given the failures before that one. The pause
// is 8 s at most for a minute, and then grows to about half an hour, because a former member is served nothing.
func fetchPause(failures int) time.Duration {
	doublings := min(failures, 2) + 2*max(failures-fetchPatience, 0)
	return FetchRetry << min(doublings, 10)
}

// disconnected ends a fetch from a peer that is gone, and schedules another.
func (x *exchange) disconnected(d ordering.DeviceKey) {
	if a := x.fetch.of(d); a != nil {
		x.fetch.end(a)
		x.scheduleFetch()
	}
}
