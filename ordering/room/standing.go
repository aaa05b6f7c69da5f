package room

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// Waits of standings.
const (
	StandingInterval = time.Second     // between two to the same peer, unless it asked
	distantInterval  = 5 * time.Second // to voters that are reached only through others
	proofWait        = 5 * time.Second // for the entry of which a peer says that we wrote it
)

// standings exchanges standings: each replica says how far it is in the control log and the final
// list, and what it remembers of the other (docs/protocol.md#set-back).
type standings struct {
	*shared
	peers    *peers
	exchange *exchange
	finality *finality // nil until the genesis is here
	due      time.Time // when one is to be sent, as of the last Ready
	distant  time.Time // when voters that are not connected are told again
}

// told is the standing that a peer was told.
type told struct {
	standing ordering.Standing
	at       time.Time
	owed     bool // it is to be told again though nothing changed
}

// of returns our standing for one replica, with what we remember of it.
func (st *standings) of(to ordering.Origin) ordering.Standing {
	s := ordering.Standing{
		Origin: st.cfg.Self, Priority: st.cfg.Priority, Clock: st.graph.Clock(), Seen: st.seen(to, st.peers.knownOf(to)),
		Leader: st.status.Leader, Term: st.status.Term, Commit: st.status.Commit, LastTerm: st.status.LastTerm, LastIndex: st.status.LastIndex,
	}
	if st.finality != nil {
		list := st.finality.list
		s.Applied, s.Epoch = list.Applied(), list.Epoch().N
		s.FinalIndex, s.OrderHash = list.Index(), list.OrderHash()
		s.CheckIndex = s.FinalIndex - s.FinalIndex%ordering.CheckpointEvery
		s.CheckHash, _ = list.HashAt(s.CheckIndex)
		s.Diverged, s.Seat = st.finality.frozen(), st.finality.log.Proof()
	}
	return s
}

// seen returns what we remember of a replica. The end of its chain is as of now.
func (st *standings) seen(v ordering.Origin, k *known) ordering.Seen {
	s := k.seen
	s.Origin, s.Seq = v, st.graph.Have()[v]
	s.Hash, _ = st.graph.HashOf(ordering.EntryID{Origin: v, Seq: s.Seq})
	return s
}

// send tells a connected peer our standing. It asks for the peer's own if that is missing or old.
func (st *standings) send(p *peer, ask bool) {
	to, ok := st.peers.live[p.device]
	if !ok {
		to = st.newestOrigin(p.device)
	}
	s := st.of(to)
	s.Ask = ask || !p.met
	p.told = told{standing: s, at: st.now}
	st.shared.send(p.device, st.pledged(s, p.met))
}

// pledged returns a standing with all that this replica has promised, if it has met a member. Before that, its
// disk may be set back: then the pledge could contradict one that the member keeps, and pass for a lie.
func (st *standings) pledged(s ordering.Standing, met bool) *ordering.Standing {
	if st.finality != nil && (met || st.cfg.Mutant == mutant.EarlyPledge) {
		s.Pledge = st.finality.fullPledge()
	}
	return &s
}

// newestOrigin guesses under which instance a device runs: the one whose chain ends latest.
func (st *standings) newestOrigin(d ordering.DeviceKey) ordering.Origin {
	best := ordering.Origin{Device: d}
	var clock uint64
	for _, o := range st.graph.Have().Origins() {
		if ts := st.graph.ClockOf(o); o.Device == d && ts > clock {
			best, clock = o, ts
		}
	}
	return best
}

// handle takes the standing of a replica.
func (st *standings) handle(d ordering.DeviceKey, s *ordering.Standing, direct bool) error {
	if s.Origin.Device != d {
		return ordering.Refuse(ordering.Malformed, ordering.EntryID{})
	}
	if !direct && st.peers.hears(st.peers.live[d]) && st.cfg.Mutant != mutant.StaleStanding {
		return nil // B12: it may be older than the one that came directly
	}
	first, ok := st.peers.learn(s, direct)
	if !ok {
		return ordering.Refuse(ordering.TooMany, ordering.EntryID{})
	}
	p := st.peers.connected[d]
	met := p != nil && p.met
	caughtUp := p != nil && p.lacks > 0 && s.Clock >= p.lacks
	if caughtUp {
		p.lacks = 0
	}
	if p != nil && p.ahead == 0 {
		p.ahead, p.farAhead = s.Clock, s.Clock > st.graph.Clock()+longHistory
	}
	if s.Seen.Origin == st.cfg.Self {
		st.exchange.holders.upTo(d, st.cfg.Self, s.Seen.Seq)
		switch {
		case st.cfg.Mutant == mutant.BelieveClaim && !st.wrote(s.Seen), st.brokePromise(s), st.finality != nil && st.finality.lostRecords(s):
			st.fallSilent()
			return nil
		case !direct:
		case !st.wrote(s.Seen) && !p.doubted:
			p.doubted, p.claim, p.claimed = true, s.Seen, st.now
			st.exchange.scheduleFetch()
		case !met && p.claim.Seq == 0:
			st.meet(p)
		}
	}
	if direct && (s.Ask || p.told.standing.Seen.Origin != s.Origin) {
		// It did not hear our standing, or we had guessed another instance. At first that comes
		// before all else; later it waits for the next Ready.
		if p.asked = met; !met {
			st.send(p, false)
		}
	}
	if st.finality != nil {
		st.finality.remember(s.Origin, s.Pledge)
		st.finality.handleStanding(s, first || !direct || caughtUp)
	}
	return nil
}

// meet is called when a peer has told what it remembers of us: from now on it hears everything.
func (st *standings) meet(p *peer) {
	p.met = true
	st.exchange.compare(p, true)
	if st.finality != nil {
		st.peers.knownOf(st.peers.live[p.device]).shown = 0
		st.finality.accuse(p)
		if m, ok := st.finality.log.Ack(); ok && m.To.Device == p.device {
			st.finality.sendRaft(m)
		}
		st.finality.wake()
	}
}

// wrote reports whether this disk has what a peer remembers of our chain. If not, it was set back,
// or the peer lies. So the peer is asked for that entry, which has our signature (exchange.accept).
func (st *standings) wrote(seen ordering.Seen) bool {
	own, held := st.graph.HashOf(ordering.EntryID{Origin: st.cfg.Self, Seq: seen.Seq})
	return seen.Seq == 0 || held && own == seen.Hash
}

// brokePromise reports whether a peer has a pledge of this replica that its disk does not keep.
func (st *standings) brokePromise(s *ordering.Standing) bool {
	return st.finality != nil && s.Seen.Origin == st.cfg.Self && st.finality.forgot(s.Seen.Pledge)
}

// review looks again at standings that came before the genesis. A replica that has just begun has
// promised nothing, unless its disk was lost.
func (st *standings) review() {
	for _, k := range st.peers.known {
		if s := k.standing; s != nil {
			st.finality.learnSeat(s)
			if st.brokePromise(s) {
				st.fallSilent()
			}
		}
	}
}

// giveUp drops a claim for which no proof came in time.
func (st *standings) giveUp(p *peer) {
	if p.claim.Seq == 0 {
		return
	}
	if due := p.claimed.Add(proofWait); st.now.Before(due) {
		st.due = earliest(st.due, due)
		return
	}
	p.claim = ordering.Seen{}
	if !p.met {
		st.meet(p)
	}
}

// tick sends the standings that are due. To a commit it adds what was learnt of other replicas.
func (st *standings) tick() {
	st.due = time.Time{}
	for _, p := range st.peers.all() {
		st.giveUp(p)
		due := st.dueAt(p)
		if p.regained || p.asked || !due.IsZero() && !st.now.Before(due) {
			st.send(p, p.regained)
			p.regained, p.asked = false, false
			due = st.dueAt(p)
		}
		st.due = earliest(st.due, due)
	}
	st.due = earliest(st.due, st.tellDistant())
	if !st.ready.Durable() {
		return
	}
	for v, k := range st.peers.known {
		if k.dirty {
			k.dirty = false
			st.ready.Seen = append(st.ready.Seen, st.seen(v, k))
		}
	}
	slices.SortFunc(st.ready.Seen, func(a, b ordering.Seen) int { return a.Origin.Compare(b.Origin) })
}

// dueAt returns when a peer is to be told our standing: it changed, or that of the peer did not
// come, or the peer has committed records that nobody feeds us. A peer that is calm or apart
// is told of mere progress together with a digest.
func (st *standings) dueAt(p *peer) time.Time {
	last := p.told.standing
	last.Ask = false
	if p.told.owed || !p.met {
		return p.told.at.Add(StandingInterval)
	}
	now := st.of(last.Seen.Origin)
	if (p.calm || st.peers.apart(p.device)) && !p.digest.Equal(st.now) {
		now, last = withoutProgress(now), withoutProgress(last)
	}
	if now != last {
		return p.told.at.Add(StandingInterval)
	}
	s := st.peers.standing(st.peers.live[p.device])
	if st.finality != nil && !p.calm && s != nil && s.Commit > st.status.Commit && !st.status.Conf.Seats(st.cfg.Self) {
		return p.told.at.Add(feedRetry)
	}
	return time.Time{}
}

// tellDistant tells our standing to voters that are not connected, so that they feed us (P5). It
// returns when that is due again.
func (st *standings) tellDistant() time.Time {
	voters := slices.DeleteFunc(slices.Clone(st.status.Conf.Voters), func(v ordering.Origin) bool {
		return v.Device == st.cfg.Self.Device || st.peers.connected[v.Device] != nil
	})
	if len(voters) == 0 || len(st.peers.connected) == 0 {
		return time.Time{}
	}
	if !st.now.Before(st.distant) {
		st.distant = st.now.Add(distantInterval)
		for _, v := range voters {
			st.peers.signal(v.Device, st.pledged(st.of(v), st.peers.metAny()))
		}
	}
	return st.distant
}

// learn keeps the standing of a replica. First: it is the first since this process started. Not ok:
// too many replicas are known.
func (ps *peers) learn(s *ordering.Standing, direct bool) (first, ok bool) {
	k := ps.knownOf(s.Origin)
	if ps.known[s.Origin] != k {
		return false, false
	}
	first = k.standing == nil
	k.standing, k.at, k.direct = s, ps.now, direct
	old := ps.live[s.Origin.Device]
	ps.live[s.Origin.Device] = s.Origin
	if k := ps.known[old]; old != s.Origin && k != nil && k.seen == (ordering.Seen{Origin: old}) && !ps.status.Conf.Seats(old) {
		delete(ps.known, old) // an instance that left nothing to remember
	}
	return first, true
}

// handleStanding compares the final list of another replica with ours, and feeds the replica.
func (f *finality) handleStanding(s *ordering.Standing, news bool) {
	seated := f.learnSeat(s) && !f.log.Outdated()
	for _, at := range []ordering.Checkpoint{{Index: s.FinalIndex, Hash: s.OrderHash}, {Index: s.CheckIndex, Hash: s.CheckHash}} {
		if own, kept := f.list.HashAt(at.Index); seated && at.Index > 0 && kept && own != at.Hash {
			f.diverged(at.Index) // an alarm alone: either may be wrong
		}
	}
	if s.FinalIndex >= f.install.state.Index && !s.Diverged {
		f.install.wake()
	}
	if f.status.Unseated(s) && f.cfg.Mutant != mutant.FollowsUnseated {
		f.log.ForgetLeader()
		f.refresh()
	}
	f.feedDue = true
	if news || f.bully.Suspects() {
		f.wake()
	}
}

// learnSeat takes the proof of a seat from a standing, and reports whether the sender may have one.
func (l *ledger) learnSeat(s *ordering.Standing) bool {
	l.log.Learn(s.Origin, s.Seat)
	k := l.peers.knownOf(s.Origin)
	k.seated = l.log.MayHaveSeat(s.Origin.Device)
	return k.seated
}
