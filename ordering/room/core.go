// Package room is the state machine of one replica of a room. A [Core] has no goroutine, clock or I/O, and is
// not safe for concurrent use. As with etcd's raft, its caller passes in events (a local write, a received
// run, a peer connecting, a tick), takes a [Ready], and then must:
//
//   - persist the fields before Send in a single commit;
//   - perform the requests in the fields from Send onward;
//   - call Advance;
//   - show the newly durable state to users.
//
// This order ensures that nothing is sent or shown that a crash could undo. If the commit fails, the caller
// discards the Core and rebuilds it from disk.
//
// Core dispatches each input to one of four components:
//
//   - [peers] tracks connections and the reported state of each replica (peers.go), and relays messages to
//     members that are not connected (relay.go). The rules for large rooms are in large.go.
//   - [exchange] replicates every entry to every member (exchange.go, fork.go, holders.go).
//   - [statusExchange] sends each peer our progress and our record of the peer's progress, which lets a replica
//     detect that its disk was rolled back (status.go, hardstate.go).
//   - [finality] puts entries in their final order (finality.go), with a leader (election.go, leader.go,
//     planning.go) or without one (lamport.go, viewchange.go). It also updates replicas that lack the control
//     log, directly (catchup.go), through mailboxes (attestations.go) or through other members (carry.go).
//
// Say or Receive adds a message to the graph, where it has a tentative position at once, and exchange pushes
// it to peers. In an epoch with a leader, the message becomes final when the leader's proposal commits in the
// control log. In a Lamport epoch, it becomes final when every member of the view has acknowledged it.
//
// Rule numbers such as L6, P2 and B4 refer to docs/protocol.md.
package room

import (
	"cmp"
	"crypto/ed25519"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/dag"
	"tertulia/ordering/linear"
	"tertulia/ordering/mutant"
)

// Config holds a replica's identity and settings.
type Config struct {
	Room     ordering.RoomID
	Self     ordering.Origin
	Key      ed25519.PrivateKey // private key of Self.Device
	Priority int32              // election priority, compared before the name; NoSeat never votes
	Seed     uint64             // seeds the election jitter; must differ between replicas
	Waits    Waits              // zero fields mean the defaults
	Keep     Keep               // zero fields mean the defaults
	Small    int                // overrides SmallRoom in tests; zero means SmallRoom
	Mutant   mutant.Mutant      // None except in tests

	// Predecessor is set on a disk that was copied or restored. It is the earlier instance of this device. If that has
	// the only vote, Self inherits it (P14).
	Predecessor ordering.Origin

	Verify func(ordering.Run) (ordering.Verified, error) // optional faster replacement for ordering.VerifyRun
}

// NoSeat is the priority of a replica that opts out of being a voter or learner.
const NoSeat = math.MinInt32

// Waits holds a replica's timeouts, with the defaults in parentheses. Safety does not depend on them.
type Waits struct {
	Stable  time.Duration // uptime before a member may become a voter (10 s)
	Hold    time.Duration // delay before a higher-ranking voter takes over as leader (10 s)
	Evict   time.Duration // time that a member is suspected before it leaves the view (1 s)
	Readmit time.Duration // uptime before rejoining the view (5 s); doubles per eviction
	Replace time.Duration // downtime before a voter is replaced (10 min)
}

func (w Waits) withDefaults() Waits {
	w.Stable = cmp.Or(w.Stable, 10*time.Second)
	w.Hold = cmp.Or(w.Hold, 10*time.Second)
	w.Evict = cmp.Or(w.Evict, time.Second)
	w.Readmit = min(cmp.Or(w.Readmit, 5*time.Second), w.Stable)
	w.Replace = cmp.Or(w.Replace, 10*time.Minute)
	return w
}

// Keep controls compaction of the control log. The defaults are in parentheses.
type Keep struct {
	Records int    // record count that triggers compaction (4096)
	Bytes   int    // log size that triggers compaction (8 MiB)
	Behind  uint64 // applied records retained for lagging replicas (512)
}

func (k Keep) withDefaults() Keep {
	k.Records = cmp.Or(k.Records, 4096)
	k.Bytes = cmp.Or(k.Bytes, 8<<20)
	k.Behind = cmp.Or(k.Behind, 512)
	return k
}

// Core is the state machine of a room. Use New, then Restore and Resume.
type Core struct {
	*shared
	peers    *peers
	exchange *exchange
	statuses *statusExchange
	finality *finality // nil until the genesis entry arrives
	disk     *stored   // state loaded from disk; nil once finality is created
	taken    bool      // a Ready was taken, and Advance not called yet
}

// shared is the state common to all components of a Core.
type shared struct {
	cfg        Config
	now        time.Time      // time of the last input
	graph      *dag.Graph     // all stored entries
	status     control.Status // latest control log status; zero until the log is opened
	rolledBack bool           // this replica was rolled back and must stop sending
	opened     bool           // an epoch was opened since the last Ready
	ready      Ready          // the next Ready, which all components add to
}

func (s *shared) send(to ordering.DeviceKey, m ordering.Message) {
	s.ready.Send = append(s.ready.Send, Envelope{to, m})
}

func (s *shared) addEvent(e Event) { s.ready.Events = append(s.ready.Events, e) }

// markRolledBack stops this replica from sending and emits a RolledBack event, upon which the caller restarts it as a
// new instance.
func (s *shared) markRolledBack() { s.startOver(Event{Kind: RolledBack}) }

// markReplaced is like markRolledBack, for a replica whose order a recovery has replaced (P11).
func (s *shared) markReplaced() { s.startOver(Event{Kind: RolledBack, ByRecovery: true, Intact: true}) }

func (s *shared) startOver(cause Event) {
	if !s.rolledBack {
		s.rolledBack = true
		s.addEvent(cause)
	}
}

// earliest returns the earliest nonzero time, or zero if there is none.
func earliest(moments ...time.Time) (first time.Time) {
	for _, t := range moments {
		if !t.IsZero() && (first.IsZero() || t.Before(first)) {
			first = t
		}
	}
	return first
}

// latest returns the latest of the given times.
func latest(moments ...time.Time) time.Time { return slices.MaxFunc(moments, time.Time.Compare) }

// Saved is a room's persisted state, apart from the entries.
type Saved struct {
	Control control.Saved
	Mark    []byte
	Emitted []ordering.Ref
	Recent  []linear.Recent
	Kept    []ordering.Checkpoint
	Seen    []ordering.Seen
	Seal    []byte

	Attestations []byte
}

// stored is the state loaded from disk that is needed to create finality.
type stored struct {
	Saved
	mode    ordering.Mode   // the room's initial mode; 0 until the genesis is seen
	emitted ordering.Vector // Saved.Emitted as a vector
	entries []storedEntry   // entries that are not final
}

type storedEntry struct {
	*ordering.Entry
	run        int  // length of the run that this entry ends, or 0
	sideBranch bool // the entry is on a side branch of a fork
}

// New returns a Core with an empty graph. Next, call Restore for every entry on disk, then Resume. If there
// were no entries, pass the genesis to Receive.
func New(cfg Config, saved Saved) *Core {
	cfg.Waits, cfg.Keep = cfg.Waits.withDefaults(), cfg.Keep.withDefaults()
	cfg.Small = cmp.Or(cfg.Small, SmallRoom)
	if cfg.Verify == nil {
		cfg.Verify = ordering.VerifyRun
	}
	s := &shared{cfg: cfg, graph: dag.New(cfg.Room, cfg.Mutant)}
	ps := newPeers(s)
	x := newExchange(ps)
	disk := &stored{Saved: saved, emitted: make(ordering.Vector)}
	for _, e := range saved.Emitted {
		disk.emitted[e.Origin] = e.Seq
	}
	return &Core{
		shared:   s,
		peers:    ps,
		exchange: x,
		statuses: &statusExchange{shared: s, peers: ps, exchange: x},
		disk:     disk,
	}
}

// Found creates the genesis entry of a new room. The entry's hash is the room's id.
func Found(self ordering.Origin, key ed25519.PrivateKey, g ordering.Genesis, wall time.Time) ordering.Verified {
	return ordering.SignRun(key, ordering.Seal(ordering.Entry{
		Origin: self,
		Seq:    1,
		TS:     1,
		WallMS: wall.UnixMilli(),
		Kind:   ordering.KindGenesis,
		Body:   g.Encode(),
	}))
}

// Restore adds an entry loaded from disk. Call it in order of acceptance. run is the length of the run that e
// ends, or 0, and beside marks an entry on a side branch of a fork.
func (c *Core) Restore(e *ordering.Entry, run int, beside bool) {
	branch := c.graph.Restore(e, beside)
	c.exchange.holders.noteDeps(e)
	c.disk.learnMode(e)
	if e.Seq > c.disk.emitted[e.Origin] {
		c.disk.entries = append(c.disk.entries, storedEntry{e.Bare(), run, branch != ordering.Hash{}})
	}
}

// RestoreOutline is like Restore for final entries stored as a [dag.Outline]. It calls restored for each
// entry that the outline contains in full.
func (c *Core) RestoreOutline(outline []byte, restored func(*ordering.Entry)) error {
	c.graph.Reserve(c.disk.emitted)
	return c.graph.RestoreOutline(outline, func(e *ordering.Entry) {
		c.Restore(e, 0, false)
		restored(e)
	})
}

// RestoreRecent adds one of the last linear.Window entries of the final list, in any order. The caller must
// supply all of them, either this way or in Saved.Recent.
func (c *Core) RestoreRecent(r linear.Recent) { c.disk.Recent = append(c.disk.Recent, r) }

// learnMode records the room's initial mode if e is the genesis.
func (d *stored) learnMode(e *ordering.Entry) {
	if e.Kind != ordering.KindGenesis {
		return
	}
	if g, err := ordering.DecodeGenesis(e.Body); err == nil {
		d.mode = g.Mode
	}
}

// Resume starts the Core once all entries have been restored. An error means that the saved state is corrupt.
func (c *Core) Resume(now time.Time) error {
	c.now = now
	slices.SortFunc(c.disk.Recent, func(a, b linear.Recent) int { return cmp.Compare(a.Index, b.Index) })
	for _, seen := range c.disk.Seen {
		c.peers.knownOf(seen.Origin).seen = seen
	}
	return c.begin()
}

// begin creates c.finality if the genesis entry is available.
func (c *Core) begin() (err error) {
	if c.disk.mode == 0 {
		return nil
	}
	c.finality, err = newFinality(c.exchange, c.disk)
	if err != nil {
		return err
	}
	c.statuses.finality, c.disk = c.finality, nil
	c.statuses.review()
	return nil
}

// Graph returns the room's entry graph. The caller must not modify it.
func (c *Core) Graph() *dag.Graph { return c.graph }

// Draft is an entry to be written. If Body is encrypted, Plain is its plaintext.
type Draft struct {
	Kind   ordering.Kind
	Client *ordering.Stamp
	Body   []byte
	Plain  *ordering.Payload
	WallMS int64 // when it was written, for display; 0 = now
}

// Errors of Say.
var (
	ErrNotMember = errors.New("room: this device is not a member")
	ErrTooMuch   = errors.New("room: more than an entry or one run holds")
	ErrSetBack   = errors.New("room: this replica was set back to an older disk")
)

// NextSeq returns the seq of the next local entry. The caller needs it to encrypt the body.
func (c *Core) NextSeq() uint64 { return c.graph.Have()[c.cfg.Self] + 1 }

// Say writes the drafts as one run (L1), limited by MaxRunEntries and MaxRunBytes, and returns their refs in
// the same order. The caller must have verified the stamps. Say never waits for the network. The entries are
// durable once the next Ready is persisted.
func (c *Core) Say(now time.Time, wall time.Time, drafts ...Draft) ([]ordering.Ref, error) {
	c.now = now
	refs, accepted, err := c.exchange.write(wall, drafts...)
	if err == nil {
		c.enqueue(accepted)
	}
	return refs, err
}

// Receive handles a run that was pushed by a peer or written locally (L2). An error is an *ordering.Refusal
// and concerns only this run.
func (c *Core) Receive(now time.Time, from ordering.DeviceKey, run ordering.Verified) error {
	return c.accept(now, from, run, true)
}

// Salvage handles a run from a copy of the room that was set aside. That copy had accepted the run, so this replica does
// too, even if its author was removed and nothing links to it (H6).
func (c *Core) Salvage(now time.Time, run ordering.Verified) error {
	err := c.accept(now, c.cfg.Self.Device, run, true)
	if c.finality != nil {
		c.finality.acceptNamed([]ordering.Ref{run.Run().Last().Ref()})
	}
	return err
}

// Admitted passes the heads of the member that admitted this device. The replica accepts the entries up to them, even if
// their authors were removed and nothing links to them (H6). Call it again after a restart, until the join is complete.
func (c *Core) Admitted(now time.Time, heads ordering.Vector) {
	c.now = now
	accepted := c.graph.AcceptAdmitted(heads)
	c.exchange.accepted(accepted, false)
	c.enqueue(accepted)
}

// Pulled handles a run received in response to a Fetch.
func (c *Core) Pulled(now time.Time, from ordering.DeviceKey, run ordering.Verified) error {
	return c.accept(now, from, run, false)
}

func (c *Core) accept(now time.Time, from ordering.DeviceKey, run ordering.Verified, pushed bool) error {
	c.now = now
	accepted, err := c.exchange.accept(from, run, pushed)
	if err == nil {
		c.enqueue(accepted)
	}
	return err
}

// enqueue passes accepted runs to c.finality, creating it when the genesis arrives.
func (c *Core) enqueue(accepted []dag.Accepted) {
	if c.finality == nil && len(accepted) > 0 {
		c.disk.learnMode(accepted[0].Entries()[0])
		if err := c.begin(); err != nil { // there is no saved state to be corrupt, so this is a bug
			panic(fmt.Sprintf("room: begin the final order: %v", err))
		}
	}
	if c.finality != nil {
		c.finality.add(accepted)
	}
}

// Connect records that a member has connected for this room.
func (c *Core) Connect(now time.Time, d ordering.DeviceKey) {
	c.now = now
	if d != c.cfg.Self.Device {
		c.statuses.send(c.peers.connect(d), false)
		if c.finality != nil {
			c.finality.forgetAcksOnMeeting(d)
		}
		c.wake()
	}
}

// Disconnect records that a member has disconnected or no longer shares the room.
func (c *Core) Disconnect(now time.Time, d ordering.DeviceKey) {
	c.now = now
	c.peers.disconnect(d)
	c.exchange.disconnected(d)
	c.statuses.changedAt = now
	if v, ok := c.peers.live[d]; ok && c.status.Role == control.Leader {
		c.finality.log.Unreachable(v) // Raft must be notified of lost peers (P13)
	}
	c.wake()
}

// Connected returns the members that are currently connected for this room.
func (c *Core) Connected() []ordering.DeviceKey {
	list := make([]ordering.DeviceKey, 0, len(c.peers.connected))
	for _, p := range c.peers.all() {
		list = append(list, p.device)
	}
	return list
}

// Observe updates the failure detector's report on a connected member.
func (c *Core) Observe(now time.Time, d ordering.DeviceKey, v PeerHealth) {
	c.now = now
	p := c.peers.connected[d]
	if p == nil {
		return
	}
	onlyLag := v.differsOnlyInLag(p.health)
	opensPath := c.peers.opensPath(p, v)
	c.peers.observe(p, v)
	if onlyLag && c.finality != nil {
		c.finality.updateReplyLag() // a varying round trip must not keep an idle room awake
		return
	}
	if opensPath {
		c.statuses.changedAt = now
	}
	if c.finality != nil {
		c.finality.reevaluate()
	}
}

// Health records whether the local disk is writable and whether this replica is shutting down (B2, B9).
func (c *Core) Health(now time.Time, diskOK, draining bool) {
	c.now = now
	c.peers.own.DiskOK, c.peers.own.Draining = diskOK, draining
	c.wake()
}

// ShowRemoval reports an entry that removes the local device but cannot be added to the graph, because peers
// no longer serve us its dependencies. The caller must have checked that its author was authorized. The
// replica then acts as a former member and gives up leadership (B13), until the graph has the entry and takes
// precedence. The zero Ref withdraws the report.
func (c *Core) ShowRemoval(now time.Time, removal ordering.Ref) {
	c.now = now
	if !c.cfg.mutantIgnoreRemoval() {
		c.peers.removal = removal
		c.wake()
	}
}

// wake schedules a re-evaluation of the election, the seats and the view.
func (c *Core) wake() {
	if c.finality != nil {
		c.finality.wake()
	}
}

// Woke records that the process has resumed from system sleep (B10).
func (c *Core) Woke(now time.Time) {
	c.now = now
	if f := c.finality; f != nil {
		f.bully.Woke(now)
		f.leader.wokeAt = now
		f.wake()
	}
}

// Hear handles a message from a connected member. A Push must instead be verified and passed to Receive. An
// error is an *ordering.Refusal, intended for metrics.
func (c *Core) Hear(now time.Time, d ordering.DeviceKey, m ordering.Message) error {
	c.now = now
	p := c.peers.connected[d]
	if p == nil {
		// A busy caller may report a disconnection before the peer's last messages. An attestation is valid however
		// late it is, and a signer that has stopped cannot repeat it (M14). A device that has left gets only
		// one last attestation, just before the members disconnect it (P15).
		_, hasLeft := c.graph.Departure(c.cfg.Self.Device)
		if a, ok := m.(*ordering.Attestation); ok && (hasLeft || c.graph.IsMailbox(c.cfg.Self.Device)) {
			return c.handleSignal(d, a, true)
		}
		return nil
	}
	switch m := m.(type) {
	case *ordering.Digest:
		c.exchange.handleDigest(p, m)
	case *ordering.Have:
		c.exchange.handleVector(p, m)
	case ordering.Signal:
		return c.handleSignal(d, m, true)
	case *ordering.Relay:
		s, err := c.peers.handleRelay(d, m)
		if s == nil {
			return err
		}
		return c.handleSignal(m.From, s, false)
	case *ordering.Ephemeral, *ordering.Notice: // handled by the caller
	case *ordering.Push: // unverified; passing it here is a bug in the caller
		panic("room: a push goes through Receive")
	}
	return nil
}

// handleSignal handles a direct or relayed signal from d.
func (c *Core) handleSignal(d ordering.DeviceKey, s ordering.Signal, direct bool) error {
	if !direct && !c.peers.mayOrder(d) {
		return ordering.Refuse(ordering.NotMember, ordering.EntryID{})
	}
	if s, ok := s.(*ordering.ReplicaStatus); ok {
		return c.statuses.handle(d, s, direct)
	}
	p := c.peers.connected[d]
	inHandshake := p != nil && !p.handshakeDone
	if inHandshake || c.finality == nil || c.rolledBack {
		return nil // wait for the status handshake, which detects rollbacks
	}
	return c.finality.handle(d, s)
}

// Fetched records that a fetch has ended. All its runs must already have been passed to Pulled.
func (c *Core) Fetched(now time.Time, from ordering.DeviceKey, err error) {
	c.now = now
	c.exchange.fetched(from, err)
	if c.finality != nil {
		c.finality.install.wake()
	}
}

// FetchesFrom reports whether a fetch from d is in progress. The caller should cancel a fetch once this is
// false, because another has replaced it.
func (c *Core) FetchesFrom(d ordering.DeviceKey) bool { return c.exchange.fetch.of(d) != nil }

// Fetching reports whether a fetch is scheduled or in progress, ignoring fetches that have become slow.
func (c *Core) Fetching() bool {
	return c.exchange.fetch.wants || c.now.Before(c.exchange.fetch.slowAt())
}

// CatchUp reports whether this replica holds every entry that a connected peer held at some moment after since. If
// the peer has not sent its vector since then, CatchUp asks for it, and the caller calls again later. Entries of former
// members do not count, because they may be refused for good.
func (c *Core) CatchUp(now time.Time, d ordering.DeviceKey, since time.Time) bool {
	c.now = now
	p := c.peers.connected[d]
	if p == nil || !p.handshakeDone {
		return false
	}
	if p.vectorAt.Before(since) {
		c.exchange.sendVector(p, true)
		return false
	}
	wants, _ := c.exchange.lacking(c.graph.Reach(), p.holds)
	return !slices.ContainsFunc(wants, func(w ordering.Want) bool { return !c.peers.former(w.Origin.Device) })
}

// Loaded supplies the runs that Ready.Load requested from disk, in order of acceptance.
func (c *Core) Loaded(now time.Time, runs []ordering.Run) {
	c.now = now
	if c.finality != nil {
		c.finality.loaded(runs)
	}
}

// FinalsPulled supplies a part of a peer's final list, starting at index first, in response to FetchFinals.
func (c *Core) FinalsPulled(now time.Time, from ordering.DeviceKey, first uint64, part []ordering.Listed) {
	c.now = now
	if c.finality != nil {
		c.finality.install.pulled(from, first, part)
	}
}

// FinalsEnded records that a FetchFinals request has ended.
func (c *Core) FinalsEnded(now time.Time, from ordering.DeviceKey, err error) {
	c.now = now
	if c.finality != nil {
		c.finality.install.ended(from, err)
	}
}

// Tick advances the time and runs expired timers. The caller calls it at Deadline, or more often.
func (c *Core) Tick(now time.Time) {
	c.now = now
	c.exchange.tick()
	if c.finality != nil {
		c.finality.tick()
	}
}

// Deadline returns when Tick should next be called. The zero time means never.
func (c *Core) Deadline() time.Time {
	due := earliest(c.exchange.deadline(), c.statuses.due, c.peers.succession.deadline())
	if c.finality != nil {
		due = earliest(due, c.finality.deadline())
	}
	return due
}

// Ready returns the work accumulated since the previous call. Advance must be called before the next Ready.
func (c *Core) Ready() Ready {
	if c.taken {
		panic("room: Ready before the last one was advanced")
	}
	if c.finality != nil {
		c.finality.makeReady()
	}
	c.exchange.followSuccession()
	c.peers.markCalm()
	c.statuses.tick()
	c.noteFinalHolders()
	c.thawHolders()
	if c.finality != nil {
		c.finality.attestations.makeReady()
	}
	r := c.ready
	storesData := len(r.Persist) > 0 || r.Install != nil
	storesPromises := r.Seal != nil || len(r.Seen) > 0 || r.Attestations != nil
	needsSync := storesData || storesPromises || !r.Control.Follows()
	r.Follows = !c.opened && !needsSync
	c.mutateReady(&r)
	c.ready = Ready{}
	c.opened = false
	c.taken = true
	return r
}

// Advance reports that the last Ready has been persisted and its messages sent.
func (c *Core) Advance(now time.Time) {
	c.now, c.taken = now, false
	if c.finality != nil {
		c.finality.persisted()
	}
}
