package election

import (
	"container/heap"
	"flag"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"tertulia/internal/testing/testenv"
	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

var (
	oneSeed = flag.Uint64("seed", 0, "play only the world of this seed")
	worlds  = flag.Int("worlds", 150, "how many worlds to play")
)

// names has the node ids of a cluster, lowest rank first.
var names = [5]string{"node2", "node9", "node10", "node33", "node100"}

const majority = len(names)/2 + 1

func origin(i int) ordering.Origin { return ordering.Origin{Device: ordering.DeviceKey{byte(i) + 1}} }

func index(o ordering.Origin) int { return int(o.Device[0]) - 1 }

// kind is the kind of a message. These tests have a small model of Raft with what
// matters to an election: terms, pre-votes, leases, up-to-date logs, the quorum check
// and transfers. Of the log it only has the end.
type kind uint8

const (
	beat kind = iota
	preVote
	preVoteReply
	vote
	voteReply
	appendTo
	appended
	timeoutNow
	bully
)

type message struct {
	kind                      kind
	from                      int
	term, lastTerm, lastIndex uint64
	granted, transfer         bool
	hears                     [len(names)]bool
	draining                  bool
	said                      *ordering.Bully
}

type node struct {
	*Bully
	id, life  int
	up, sleep bool
	draining  bool

	term, lastTerm, lastIndex uint64
	role                      Role
	vote, leader              int // -1: none
	votes                     map[int]bool
	leadHeard                 time.Time
	match                     [len(names)]uint64
	active                    [len(names)]bool // answered since ticks was 0
	ticks                     int
	first                     uint64 // index of the term's first entry
	leading, byTransfer       bool
	transferee                int // -1: none
	transferSince             time.Time

	detectors   [len(names)]*Detector
	othersHear  [len(names)][len(names)]bool // by their heartbeats
	othersDrain [len(names)]bool
	plannedAt   time.Time
}

type event struct {
	at  time.Time
	n   int
	run func()
}

type queue []event

func (q queue) Len() int { return len(q) }
func (q queue) Less(i, j int) bool {
	return q[i].at.Before(q[j].at) || q[i].at.Equal(q[j].at) && q[i].n < q[j].n
}
func (q queue) Swap(i, j int) { q[i], q[j] = q[j], q[i] }
func (q *queue) Push(x any)   { *q = append(*q, x.(event)) }
func (q *queue) Pop() any {
	x := (*q)[len(*q)-1]
	*q = (*q)[:len(*q)-1]
	return x
}

type world struct {
	*rand.Rand
	mutant  mutant.Mutant
	hold    time.Duration
	now     time.Time
	events  queue
	counted int
	nodes   [len(names)]*node
	cut     [len(names)][len(names)]bool // from, to
	loss    float64
	delay   time.Duration // at most
	load    bool

	leaders    map[uint64]int // by term
	takeovers  [len(names)]int
	elections  int
	violations []string
}

func newWorld(seed uint64, hold time.Duration, m mutant.Mutant) *world {
	w := &world{
		Rand: rand.New(rand.NewPCG(seed, 1)), mutant: m, hold: hold,
		now: time.Unix(1000, 0), delay: 2 * time.Millisecond, leaders: make(map[uint64]int),
	}
	for i := range names {
		w.nodes[i] = &node{id: i, term: 1, lastTerm: 1, lastIndex: 1, vote: -1}
		w.start(w.nodes[i])
	}
	return w
}

func (w *world) failf(format string, args ...any) {
	w.violations = append(w.violations, fmt.Sprintf("%v: ", w.now.Sub(time.Unix(1000, 0)))+fmt.Sprintf(format, args...))
}

func (w *world) at(d time.Duration, run func()) {
	w.counted++
	heap.Push(&w.events, event{w.now.Add(d), w.counted, run})
}

func (w *world) run(d time.Duration) {
	end := w.now.Add(d)
	const most = 5000 // events in 10 ms
	window, n := w.now, 0
	for len(w.events) > 0 && !w.events[0].at.After(end) && len(w.violations) == 0 {
		e := heap.Pop(&w.events).(event)
		if w.now = e.at; w.now.Sub(window) > 10*time.Millisecond {
			window, n = w.now, 0
		}
		if n++; n > most {
			w.failf("more than %d events in 10 ms", most)
		}
		e.run()
	}
	w.now = end
}

func (w *world) start(n *node) {
	n.life++
	n.up, n.sleep = true, false
	n.Bully = New(Config{Self: origin(n.id), Hold: w.hold, Seed: w.Uint64(), Mutant: w.mutant})
	n.role, n.leader, n.transferee, n.leading, n.plannedAt = Follower, -1, -1, false, time.Time{}
	n.detectors = [len(names)]*Detector{}
	w.every(n, Interval, func() {
		for i := range names {
			if i != n.id {
				w.send(n.id, i, message{kind: beat, hears: n.hears(w.now), draining: n.draining})
			}
		}
		if n.role == Leader {
			w.tick(n)
		}
	})
	w.every(n, 50*time.Millisecond, func() {
		if w.load && n.role == Leader && n.transferee < 0 && n.leading {
			n.lastIndex++
			w.replicate(n)
		}
		w.drive(n, nil)
	})
}

// every calls run at this interval until the node's process ends.
func (w *world) every(n *node, d time.Duration, run func()) {
	life := n.life
	var again func()
	again = func() {
		if n.life != life {
			return
		}
		if n.up && !n.sleep {
			run()
		}
		w.at(d, again)
	}
	w.at(time.Duration(w.Int64N(int64(d))), again)
}

func (w *world) kill(n *node) { n.up = false; n.life++ }

func (n *node) hears(now time.Time) (h [len(names)]bool) {
	for i, d := range n.detectors {
		h[i] = i == n.id || d != nil && !d.Suspects(now)
	}
	return h
}

// send delivers a message, through one relay if the direct way is cut (B12).
// Heartbeats are not relayed.
func (w *world) send(from, to int, m message) {
	m.from = from
	hops := time.Duration(1)
	if w.cut[from][to] {
		if m.kind == beat {
			return
		}
		hops = 0
		for k := range names {
			if n := w.nodes[k]; k != from && k != to && n.up && !n.sleep && !w.cut[from][k] && !w.cut[k][to] {
				hops = 2
			}
		}
	}
	copies := 1
	if w.loss > 0 && w.Float64() < w.loss {
		copies = w.IntN(2) * 2 // lost or doubled
	}
	n := w.nodes[to]
	for range copies * int(min(hops, 1)) {
		life := n.life
		w.at(time.Duration(int64(hops)*(int64(100*time.Microsecond)+w.Int64N(int64(w.delay)))), func() {
			if n.life == life && n.up && !n.sleep {
				w.receive(n, m)
			}
		})
	}
}

func (w *world) receive(n *node, m message) {
	if m.kind == beat {
		if n.detectors[m.from] == nil {
			n.detectors[m.from] = NewDetector(w.now)
		}
		n.detectors[m.from].Said(w.now) // keeps the fast rate
		n.detectors[m.from].Beat(w.now)
		n.othersHear[m.from], n.othersDrain[m.from] = m.hears, m.draining
		return
	}
	if m.kind == bully {
		w.drive(n, &m)
		return
	}
	leased := n.leader >= 0
	if (m.kind == preVote || m.kind == vote) && m.term > n.term && leased && !m.transfer {
		return
	}
	switch {
	case m.kind == preVote || m.kind == preVoteReply && m.granted:
	case m.term > n.term:
		w.follow(n, m.term, -1)
	case m.term < n.term:
		if m.kind == appendTo {
			w.send(n.id, m.from, message{kind: appended, term: n.term})
		}
		return
	}
	upToDate := m.lastTerm > n.lastTerm || m.lastTerm == n.lastTerm && m.lastIndex >= n.lastIndex
	switch m.kind {
	case preVote:
		granted := m.term > n.term && upToDate
		term := n.term
		if granted {
			term = m.term
		}
		w.send(n.id, m.from, message{kind: preVoteReply, term: term, granted: granted})
	case vote:
		granted := upToDate && (n.vote < 0 && n.leader < 0 || n.vote == m.from)
		if granted {
			n.vote = m.from
		}
		w.send(n.id, m.from, message{kind: voteReply, term: n.term, granted: granted})
	case preVoteReply:
		if n.role == PreCandidate && (!m.granted || m.term == n.term+1) {
			w.count(n, m)
		}
	case voteReply:
		if n.role == Candidate {
			w.count(n, m)
		}
	case appendTo:
		w.follow(n, m.term, m.from)
		n.lastTerm, n.lastIndex, n.leadHeard = m.lastTerm, m.lastIndex, w.now
		w.send(n.id, m.from, message{kind: appended, term: n.term, lastIndex: n.lastIndex})
	case appended:
		if n.role == Leader {
			n.match[m.from], n.active[m.from] = max(n.match[m.from], m.lastIndex), true
			w.commit(n)
		}
	case timeoutNow:
		if n.role == Follower {
			w.campaign(n, true)
		}
	}
	w.drive(n, nil)
}

func (w *world) follow(n *node, term uint64, lead int) {
	if term > n.term {
		n.term, n.vote = term, -1
	}
	n.role, n.leader, n.leading, n.transferee = Follower, lead, false, -1
}

func (w *world) campaign(n *node, transfer bool) {
	if n.role == Leader {
		return
	}
	n.leader, n.votes, n.byTransfer = -1, map[int]bool{n.id: true}, transfer
	m := message{kind: preVote, term: n.term + 1, lastTerm: n.lastTerm, lastIndex: n.lastIndex, transfer: transfer}
	if n.role = PreCandidate; transfer {
		n.becomeCandidate()
		m.kind = vote
	}
	for i := range names {
		if i != n.id {
			w.send(n.id, i, m)
		}
	}
}

func (n *node) becomeCandidate() {
	n.role, n.term, n.vote, n.votes = Candidate, n.term+1, n.id, map[int]bool{n.id: true}
}

func (w *world) count(n *node, m message) {
	n.votes[m.from] = m.granted
	yes := 0
	for _, v := range n.votes {
		if v {
			yes++
		}
	}
	switch {
	case yes >= majority && n.role == PreCandidate:
		n.becomeCandidate()
		for i := range names {
			if i != n.id {
				w.send(n.id, i, message{kind: vote, term: n.term, lastTerm: n.lastTerm, lastIndex: n.lastIndex})
			}
		}
	case yes >= majority:
		if other, ok := w.leaders[n.term]; ok {
			w.failf("P-1: nodes %d and %d lead in term %d", other, n.id, n.term)
		}
		w.leaders[n.term] = n.id
		if n.byTransfer {
			w.takeovers[n.id]++
		} else {
			w.elections++
		}
		n.role, n.leader, n.ticks, n.active = Leader, n.id, 0, [len(names)]bool{}
		n.lastTerm, n.lastIndex, n.first = n.term, n.lastIndex+1, n.lastIndex+1
		for i := range names {
			n.match[i] = 0
		}
		w.replicate(n)
	case len(n.votes)-yes >= majority:
		n.role = Follower
	}
}

func (w *world) replicate(n *node) {
	for i := range names {
		if i != n.id {
			w.send(n.id, i, message{kind: appendTo, term: n.term, lastTerm: n.lastTerm, lastIndex: n.lastIndex})
		}
	}
}

func (w *world) commit(n *node) {
	have := 1
	for i := range names {
		if i != n.id && n.match[i] >= n.first {
			have++
		}
	}
	n.leading = n.leading || have >= majority
	if t := n.transferee; t >= 0 && n.match[t] == n.lastIndex {
		w.send(n.id, t, message{kind: timeoutNow, term: n.term})
	}
}

func (w *world) tick(n *node) {
	if n.transferee >= 0 && w.now.Sub(n.transferSince) >= time.Second {
		n.transferee = -1
	}
	if n.ticks++; n.ticks >= 10 { // B11
		heard := 1
		for i := range names {
			if n.active[i] {
				heard++
			}
		}
		n.ticks, n.active = 0, [len(names)]bool{}
		if heard < majority {
			w.follow(n, n.term, -1)
			return
		}
	}
	w.replicate(n)
}

func (w *world) scene(n *node) Input {
	hears := n.hears(w.now)
	s := Input{
		Now: w.now, Role: n.role, Term: n.term, LastTerm: n.lastTerm, LastIndex: n.lastIndex,
		LeaderHeard: n.leadHeard, Leading: n.leading, Busy: n.transferee >= 0, Draining: n.draining,
	}
	if n.leader >= 0 {
		s.Leader = origin(n.leader)
	}
	for i := range names {
		sees := n.othersHear[i]
		if i == n.id {
			sees = hears
		}
		heard := 0
		for _, h := range sees {
			if h {
				heard++
			}
		}
		s.Voters = append(s.Voters, Voter{
			Origin: origin(i), Rank: Rank{Name: names[i]}, Heard: hears[i],
			Eligible: heard >= majority && !n.othersDrain[i] && (i != n.id || !n.draining),
			CaughtUp: n.role == Leader && n.match[i] == n.lastIndex, RTT: 2 * w.delay,
		})
	}
	return s
}

// drive calls Hear, or Update without a message, and does the actions until there are
// no more.
func (w *world) drive(n *node, m *message) {
	for turn := 0; ; turn++ {
		s := w.scene(n)
		if m != nil {
			n.Hear(s, origin(m.from), m.said)
			m = nil
		} else {
			n.Update(s)
		}
		actions := n.Actions()
		if len(actions) == 0 {
			break
		}
		if turn == 10 {
			w.failf("node %d has ever more actions: %v", n.id, actions)
			break
		}
		for _, a := range actions {
			switch a := a.(type) {
			case Send:
				w.send(n.id, index(a.To), message{kind: bully, said: a.Msg})
			case Forget:
				if l := n.leader; l >= 0 && w.nodes[l].role == Leader && w.nodes[l].term == n.term && n.hears(w.now)[l] {
					w.failf("P-8: node %d forgets node %d, which leads and is heard", n.id, l)
				}
				if n.role == Follower {
					n.leader = -1
				}
			case Campaign:
				w.campaign(n, false)
			case Transfer:
				to := index(a.To)
				if !n.draining && n.match[to] != n.lastIndex {
					w.failf("P-6: node %d hands over to %d, which lacks entries", n.id, to)
				}
				if n.role == Leader && n.transferee < 0 && to != n.id {
					n.transferee, n.transferSince = to, w.now
					w.commit(n)
				}
			}
		}
	}
	if d := n.Deadline(); !d.IsZero() && (n.plannedAt.Before(w.now) || d.Before(n.plannedAt)) {
		n.plannedAt = d
		life := n.life
		w.at(max(0, d.Sub(w.now)), func() {
			if n.life == life && n.up && !n.sleep {
				w.drive(n, nil)
			}
		})
	}
}

// leader returns the leader if all nodes agree on it, or else -1.
func (w *world) leader() int {
	l := w.nodes[0].leader
	for _, n := range w.nodes {
		if n.leader != l || l >= 0 && n.term != w.nodes[l].term {
			return -1
		}
	}
	if l >= 0 && !w.nodes[l].leading {
		return -1
	}
	return l
}

func (w *world) sleep(n *node, d time.Duration) {
	n.sleep = true
	life := n.life
	w.at(d, func() {
		if n.life == life {
			n.sleep = false
			n.Woke(w.now)
			w.drive(n, nil)
		}
	})
}

func (w *world) heal() {
	w.cut = [len(names)][len(names)]bool{}
	w.loss = 0
	for _, n := range w.nodes {
		n.draining = false
		if !n.up {
			w.start(n)
		}
	}
}

func (w *world) isolate(i int, cut bool) {
	for j := range names {
		w.cut[i][j], w.cut[j][i] = cut && i != j, cut && i != j
	}
}

// chaos begins or ends a random fault.
func (w *world) chaos() {
	i, j := w.IntN(len(names)), w.IntN(len(names))
	switch n := w.nodes[i]; w.IntN(9) {
	case 0:
		w.kill(n)
	case 1, 2:
		if !n.up {
			w.start(n)
		}
	case 3:
		w.cut[i][j] = i != j
	case 4:
		w.isolate(i, true)
	case 5, 6:
		w.isolate(i, false)
	case 7:
		w.loss = w.Float64() * 0.3
	case 8:
		if n.up && !n.sleep {
			w.sleep(n, time.Duration(w.Int64N(int64(3*time.Second))))
		}
	}
}

// play runs one world: random faults for a while, then none. The highest-ranking voter
// must then lead in bounded time.
func play(seed uint64, m mutant.Mutant) *world {
	w := newWorld(seed, time.Second, m)
	w.load = w.IntN(2) == 0
	w.delay = time.Duration(1+w.IntN(20)) * time.Millisecond
	for range w.IntN(16) {
		w.run(time.Duration(w.Int64N(int64(800 * time.Millisecond))))
		w.chaos()
	}
	w.heal()
	// The last sleeper wakes after 3 s and then waits for wakePause.
	w.run(3*time.Second + wakePause)
	w.run(5 * time.Second)
	l := w.leader()
	if l < 0 {
		w.failf("P-7: no leader after 5 s: %s", w)
		return w
	}
	top := len(names) - 1
	if l != top {
		w.run(w.nodes[l].holdOf(origin(top), w.now) + time.Second)
		if l = w.leader(); l != top {
			w.failf("P-7: %d leads, not the highest: %s", l, w)
		}
	}
	return w
}

func (w *world) String() string {
	s := ""
	for _, n := range w.nodes {
		s += fmt.Sprintf("\n  node %d: role %d term %d lead %d phase %d target %d log %d/%d", n.id, n.role, n.term, n.leader, n.phase, index(n.target), n.lastTerm, n.lastIndex)
	}
	return s
}

func TestTheHighestVoterLeadsAfterAnyFaults(t *testing.T) {
	first, last := uint64(1), testenv.Rounds(uint64(*worlds))
	if *oneSeed != 0 {
		first, last = *oneSeed, *oneSeed
	}
	for seed := first; seed <= last; seed++ {
		for _, v := range play(seed, mutant.None).violations {
			t.Errorf("world %d: %s\nreplay: go test ./election -run %s -seed=%d", seed, v, t.Name(), seed)
		}
		if t.Failed() {
			return
		}
	}
}

// Suspicion and election should take about 400 ms. Nodes here call Update about every
// 50 ms.
func TestALeaderThatFallsSilentIsReplacedWithin550ms(t *testing.T) {
	var worst time.Duration
	for seed := range uint64(50) {
		w := newWorld(seed, time.Second, mutant.None)
		w.run(3 * time.Second)
		if l := w.leader(); l != 4 {
			t.Fatalf("world %d: %d leads at the beginning", seed, l)
		}
		w.kill(w.nodes[4])
		began := w.now
		for w.nodes[3].role != Leader && w.now.Sub(began) < 2*time.Second {
			w.run(time.Millisecond)
		}
		worst = max(worst, w.now.Sub(began))
	}
	if worst > 550*time.Millisecond {
		t.Errorf("the slowest fail-over took %v", worst)
	}
	t.Logf("the slowest of 50 fail-overs took %v", worst)
}

// flap cuts and restores the links of the highest voter for 10 minutes (scene 17) and
// returns how often it took over.
func flap(every time.Duration, m mutant.Mutant) int {
	w := newWorld(7, time.Second, m)
	w.run(5 * time.Second)
	before := w.takeovers[4]
	for d, cut := time.Duration(0), true; d < 10*time.Minute; d, cut = d+every, !cut {
		w.isolate(4, cut)
		w.run(every)
	}
	return w.takeovers[4] - before
}

func TestAFlappingVoterTakesOverAtMostThreeTimes(t *testing.T) {
	for _, every := range []time.Duration{2 * time.Second, 8 * time.Second, 30 * time.Second, time.Minute} {
		if n := flap(every, mutant.None); n > 3 {
			t.Errorf("cut or restored every %v: %d takeovers in 10 minutes", every, n)
		} else {
			t.Logf("cut or restored every %v: %d takeovers in 10 minutes", every, n)
		}
	}
}

func TestALeaderThatLeavesHandsOverWithoutAnElection(t *testing.T) {
	w := newWorld(1, time.Second, mutant.None)
	w.run(3 * time.Second)
	elections := w.elections
	w.nodes[4].draining = true
	w.run(time.Second)
	if l := w.leader(); l != 3 || w.elections != elections {
		t.Errorf("%d leads after %d elections", l, w.elections-elections)
	}
}

func TestLeaderThatReceivesNoMessagesIsReplaced(t *testing.T) {
	w := newWorld(1, time.Second, mutant.None)
	w.run(3 * time.Second)
	for i := range 4 {
		w.cut[i][4] = true
	}
	w.run(3 * time.Second)
	if w.nodes[4].role == Leader || w.nodes[3].role != Leader {
		t.Errorf("the leader was not replaced: %s", w)
	}
}

func TestBrokenLinkToLeaderCausesNoElectionWhenMessagesAreRelayed(t *testing.T) {
	w := newWorld(1, time.Second, mutant.None)
	w.run(3 * time.Second)
	elections := w.elections
	w.cut[4][0], w.cut[0][4] = true, true
	w.run(20 * time.Second)
	if w.elections != elections || w.leader() != 4 {
		t.Errorf("%d elections, %d leads", w.elections-elections, w.leader())
	}
}

func TestNoElectionAfterAllVotersSleepTogether(t *testing.T) {
	w := newWorld(1, time.Second, mutant.None)
	for _, d := range []time.Duration{20 * time.Second, time.Hour} {
		if n := w.sleepTogether(d); n != 0 || w.leader() != 4 {
			t.Errorf("%d elections after all slept for %v, %d leads", n, d, w.leader())
		}
	}
}

// sleepTogether lets all nodes sleep and wake, the leader last, and returns how many
// elections follow.
func (w *world) sleepTogether(d time.Duration) int {
	w.run(3 * time.Second)
	elections := w.elections
	for i, n := range w.nodes {
		w.sleep(n, d+time.Duration(i/4)*time.Second)
	}
	w.run(d + 10*time.Second)
	return w.elections - elections
}

func TestSimulationDetectsEachElectionMutant(t *testing.T) {
	random := func(m mutant.Mutant) func() bool {
		return func() bool {
			for seed := uint64(1); seed <= 400; seed++ {
				if v := play(seed, m).violations; len(v) > 0 {
					t.Logf("%s: world %d: %.90s", m, seed, v[0])
					return true
				}
			}
			return false
		}
	}
	for m, found := range map[mutant.Mutant]func() bool{
		mutant.NamesAsStrings:      random(mutant.NamesAsStrings),
		mutant.CoordinatorBelieved: random(mutant.CoordinatorBelieved),
		mutant.ElectsDespiteLeader: random(mutant.ElectsDespiteLeader),
		mutant.TakesOverAtOnce:     func() bool { return flap(8*time.Second, mutant.TakesOverAtOnce) > 3 },
		mutant.TakesOverBehind:     random(mutant.TakesOverBehind),
		mutant.AsksOnce:            random(mutant.AsksOnce),
		mutant.StandsForever:       random(mutant.StandsForever),
		mutant.WakesBlind: func() bool {
			w := newWorld(1, time.Second, mutant.WakesBlind)
			return w.sleepTogether(20*time.Second) > 0
		},
	} {
		t.Run(string(m), func(t *testing.T) {
			if !found() {
				t.Errorf("%q survives", m)
			}
		})
	}
}
