// Package room is the pure core of one room at one replica. Its owner hands a Core what happened
// (somebody wrote, a run arrived, a peer came or went, time passed) and then takes a Ready, as with
// etcd's raft:
//
//  1. Make the fields before Send durable, in one commit.
//  2. Carry out the fields from Send on.
//  3. Call Advance.
//  4. Show people what is durable now.
//
// So nothing is sent that could be forgotten, and nothing is shown that could vanish. If step 1
// fails, the owner throws the Core away and makes another from its disk. A Core has no goroutine,
// clock or I/O.
//
// Core takes every input and hands it to the part that it concerns:
//
//	peers      knows who is connected and what replicas said of themselves (peers.go), and
//	           reaches members that are not connected (relay.go); large.go has the rules of large rooms
//	exchange   brings every entry to every member (exchange.go, fork.go, holders.go)
//	standings  tells other replicas how far this one is and what it remembers of them, so that
//	           a replica that was set back to an older disk learns of it (standing.go, pledge.go)
//	finality   puts entries in their final order (finality.go), with a leader (election.go,
//	           leader.go, planning.go) or without (lamport.go, viewchange.go), and helps
//	           replicas that lack the control log (catchup.go), also through mailboxes (attestations.go)
//
// A message's way: Say or Receive puts it into the graph, where it is tentative at once, and
// exchange pushes it on. In an epoch with a leader, the leader proposes it to the control log, and
// the final list follows the log. In a Lamport epoch, the list takes the entry when all members of
// the view have acknowledged it.
//
// The rules that comments name (L6, P2, B4) are those of docs/protocol.md.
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

// Config says who this replica is.
type Config struct {
	Room     ordering.RoomID
	Self     ordering.Origin
	Key      ed25519.PrivateKey // of Self.Device
	Priority int32              // counts before the name in the rank by which leaders are chosen; NoSeat: it never votes
	Seed     uint64             // of the jitter in elections; differs between replicas
	Waits    Waits              // zero fields mean the defaults
	Keep     Keep               // zero fields mean the defaults
	Small    int                // members up to which the room is small; zero means SmallRoom. Only tests set it
	Mutant   mutant.Mutant      // None but in tests

	Verify func(ordering.Run) (ordering.Verified, error) // a faster ordering.VerifyRun; nil means that one
}

// NoSeat is the priority of a replica that wants no seat of the control log.
const NoSeat = math.MinInt32

// Waits say how patient a replica is. Safety does not depend on them.
type Waits struct {
	Stable  time.Duration // a member may vote after being up for so long (10 s)
	Hold    time.Duration // before a higher rank takes over the lead (10 s)
	Evict   time.Duration // the view goes on without a member that is suspected for so long (1 s)
	Readmit time.Duration // it returns after being up for so long (5 s), doubled with each loss
	Replace time.Duration // a voter that is down for so long is replaced (10 min)
}

func (w Waits) withDefaults() Waits {
	w.Stable = cmp.Or(w.Stable, 10*time.Second)
	w.Hold = cmp.Or(w.Hold, 10*time.Second)
	w.Evict = cmp.Or(w.Evict, time.Second)
	w.Readmit = min(cmp.Or(w.Readmit, 5*time.Second), w.Stable)
	w.Replace = cmp.Or(w.Replace, 10*time.Minute)
	return w
}

// Keep says how much of the control log is kept after it was applied.
type Keep struct {
	Records int    // the log is compacted when it has more records (4096)
	Bytes   int    // or more bytes (8 MiB)
	Behind  uint64 // records that stay for replicas that lag a little (512)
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
	peers     *peers
	exchange  *exchange
	standings *standings
	finality  *finality // nil until the genesis is here
	disk      *stored   // until finality takes it over
	taken     bool      // a Ready was taken, and Advance not called yet
}

// shared is what the parts of a Core have in common.
type shared struct {
	cfg    Config
	now    time.Time      // of the last input
	graph  *dag.Graph     // the entries that are held
	status control.Status // of the control log after its last step; zero while there is none
	silent bool           // this replica was set back: it says nothing more
	opened bool           // an epoch was opened since the last Ready
	ready  Ready          // what is to be done; every part adds to it
}

func (s *shared) send(to ordering.DeviceKey, m ordering.Message) {
	s.ready.Send = append(s.ready.Send, Envelope{to, m})
}

func (s *shared) tellPeople(e Event) { s.ready.Events = append(s.ready.Events, e) }

// fallSilent ends all messages of this replica. Its owner goes on under a new instance.
func (s *shared) fallSilent() {
	if !s.silent {
		s.silent = true
		s.tellPeople(Event{Kind: SetBack})
	}
}

// earliest returns the first of some moments. The zero time means never.
func earliest(moments ...time.Time) (first time.Time) {
	for _, t := range moments {
		if !t.IsZero() && (first.IsZero() || t.Before(first)) {
			first = t
		}
	}
	return first
}

// Saved is what the disk gives back, besides the entries.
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

// stored is everything that finality goes on from.
type stored struct {
	Saved
	mode    ordering.Mode   // with which the room began; 0: the genesis is not here
	emitted ordering.Vector // Saved.Emitted
	entries []storedEntry   // not emitted
}

type storedEntry struct {
	*ordering.Entry
	run    int  // length of the run that ends with it, or 0
	beside bool // it is of another branch than the one that was held first
}

// New returns the core of a room whose graph is empty. Go on with Restore of every entry on disk
// and Resume, then Receive of the genesis if nothing was restored.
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
	return &Core{shared: s, peers: ps, exchange: x, standings: &standings{shared: s, peers: ps, exchange: x}, disk: disk}
}

// Found makes the genesis entry of a new room. Its id is the entry's hash.
func Found(self ordering.Origin, key ed25519.PrivateKey, g ordering.Genesis, wall time.Time) ordering.Verified {
	return ordering.SignRun(key, ordering.Seal(ordering.Entry{
		Origin: self, Seq: 1, TS: 1, WallMS: wall.UnixMilli(), Kind: ordering.KindGenesis, Body: g.Encode(),
	}))
}

// Restore adds an entry read back from the own disk, in acceptance order. Run is the length of the
// run that ends with it, or 0; beside says that another entry stands in its place of the chain.
func (c *Core) Restore(e *ordering.Entry, run int, beside bool) {
	branch := c.graph.Restore(e, beside)
	c.exchange.holders.noteDeps(e)
	c.disk.learnMode(e)
	if e.Seq > c.disk.emitted[e.Origin] {
		c.disk.entries = append(c.disk.entries, storedEntry{e.Bare(), run, branch != ordering.Hash{}})
	}
}

// RestoreOutline is Restore for emitted entries of which the disk has a dag.Outline. It calls restored with
// those that are whole there.
func (c *Core) RestoreOutline(outline []byte, restored func(*ordering.Entry)) error {
	c.graph.Reserve(c.disk.emitted)
	return c.graph.RestoreOutline(outline, func(e *ordering.Entry) {
		c.Restore(e, 0, false)
		restored(e)
	})
}

// RestoreRecent adds one of the newest linear.Window entries of the final list, in any order. The
// owner has given them all to New or calls it for all.
func (c *Core) RestoreRecent(r linear.Recent) { c.disk.Recent = append(c.disk.Recent, r) }

// learnMode learns the room's mode if the entry is the genesis.
func (d *stored) learnMode(e *ordering.Entry) {
	if e.Kind != ordering.KindGenesis {
		return
	}
	if g, err := ordering.DecodeGenesis(e.Body); err == nil {
		d.mode = g.Mode
	}
}

// Resume goes on from the disk after all entries were restored. The error says that the disk holds
// what this program did not write.
func (c *Core) Resume(now time.Time) error {
	c.now = now
	slices.SortFunc(c.disk.Recent, func(a, b linear.Recent) int { return cmp.Compare(a.Index, b.Index) })
	for _, seen := range c.disk.Seen {
		c.peers.knownOf(seen.Origin).seen = seen
	}
	return c.begin()
}

// begin starts finality, if the genesis is here.
func (c *Core) begin() (err error) {
	if c.disk.mode == 0 {
		return nil
	}
	if c.finality, err = newFinality(c.exchange, c.disk); err != nil {
		return err
	}
	c.standings.finality, c.disk = c.finality, nil
	c.standings.review()
	return nil
}

// Graph gives read access to the entries that are held.
func (c *Core) Graph() *dag.Graph { return c.graph }

// Draft is an entry to be written. Plain is the readable payload of a sealed kind.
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

// NextSeq returns the seq of the next entry that is written here. A sealed body is bound to it.
func (c *Core) NextSeq() uint64 { return c.graph.Have()[c.cfg.Self] + 1 }

// Say writes entries as one run (L1): at most MaxRunEntries and MaxRunBytes. It never waits for the
// network. The caller has checked the stamps. The refs are in the order of the drafts; the entries
// are durable once their Ready is.
func (c *Core) Say(now time.Time, wall time.Time, drafts ...Draft) ([]ordering.Ref, error) {
	c.now = now
	refs, accepted, err := c.exchange.write(wall, drafts...)
	if err == nil {
		c.enqueue(accepted)
	}
	return refs, err
}

// Receive takes a run that a peer pushed, or that was written here (L2). The error is a
// *ordering.Refusal; it concerns the run alone.
func (c *Core) Receive(now time.Time, from ordering.DeviceKey, run ordering.Verified) error {
	return c.accept(now, from, run, true)
}

// Pulled takes a run that a fetch brought.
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

// enqueue hands runs that the graph took to finality, which begins with the genesis.
func (c *Core) enqueue(accepted []dag.Accepted) {
	if c.finality == nil && len(accepted) > 0 {
		c.disk.learnMode(accepted[0].Entries()[0])
		if err := c.begin(); err != nil { // nothing was on disk, so this is our mistake
			panic(fmt.Sprintf("room: begin the final order: %v", err))
		}
	}
	if c.finality != nil {
		c.finality.add(accepted)
	}
}

// Connect says that a member is connected and shares the room.
func (c *Core) Connect(now time.Time, d ordering.DeviceKey) {
	c.now = now
	if d != c.cfg.Self.Device {
		c.standings.send(c.peers.connect(d), false)
		c.wake()
	}
}

// Disconnect says that a member is gone, or no longer shares the room.
func (c *Core) Disconnect(now time.Time, d ordering.DeviceKey) {
	c.now = now
	c.peers.disconnect(d)
	c.exchange.disconnected(d)
	if v, ok := c.peers.live[d]; ok && c.status.Role == control.Leader {
		c.finality.log.Unreachable(v) // P13
	}
	c.wake()
}

// Connected returns the members that share the room now.
func (c *Core) Connected() []ordering.DeviceKey {
	list := make([]ordering.DeviceKey, 0, len(c.peers.connected))
	for _, p := range c.peers.all() {
		list = append(list, p.device)
	}
	return list
}

// Observe says what the failure detector knows of a connected member.
func (c *Core) Observe(now time.Time, d ordering.DeviceKey, v Vital) {
	c.now = now
	if p := c.peers.connected[d]; p != nil {
		c.peers.observe(p, v)
		c.wake()
	}
}

// Health says whether this replica can write, and whether it is about to leave (B2, B9).
func (c *Core) Health(now time.Time, diskOK, draining bool) {
	c.now = now
	c.peers.own.DiskOK, c.peers.own.Draining = diskOK, draining
	c.wake()
}

// ShowRemoval says that an entry removes this device, though the graph cannot take it: its past is
// missing, and members serve a removed device nothing. The caller has checked the author's right to it.
// Until the graph holds the entry, this replica gives up the lead like any former member (B13).
func (c *Core) ShowRemoval(now time.Time, removal ordering.Ref) {
	c.now = now
	if c.cfg.Mutant != mutant.IgnoreRemoval {
		c.peers.removal = removal
		c.wake()
	}
}

// wake says that something changed on which elections, seats or the view may depend.
func (c *Core) wake() {
	if c.finality != nil {
		c.finality.wake()
	}
}

// Woke says that this process slept: the wall clock went on without it (B10).
func (c *Core) Woke(now time.Time) {
	c.now = now
	if f := c.finality; f != nil {
		f.bully.Woke(now)
		f.leader.sleptTo = now
		f.wake()
	}
}

// Hear takes a message of a connected member. Pushes go through Receive, once verified. The error
// is a *ordering.Refusal, for counting.
func (c *Core) Hear(now time.Time, d ordering.DeviceKey, m ordering.Message) error {
	c.now = now
	p := c.peers.connected[d]
	if p == nil {
		// A busy owner may report a disconnection before the peer's last messages. An attestation is valid however
		// late it is, and a signer that has stopped cannot repeat it (M14).
		if a, ok := m.(*ordering.Attestation); ok && a.From.Device == d && c.graph.IsMailbox(c.cfg.Self.Device) {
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
	case *ordering.Ephemeral, *ordering.Notice: // the owner's own affair
	case *ordering.Push: // not verified: a mistake of the owner
		panic("room: a push goes through Receive")
	}
	return nil
}

// handleSignal takes a signal that a member sent, directly or through others.
func (c *Core) handleSignal(d ordering.DeviceKey, s ordering.Signal, direct bool) error {
	if !direct && !c.peers.mayOrder(d) {
		return ordering.Refuse(ordering.NotMember, ordering.EntryID{})
	}
	if s, ok := s.(*ordering.Standing); ok {
		return c.standings.handle(d, s, direct)
	}
	if p := c.peers.connected[d]; p != nil && !p.met || c.finality == nil || c.silent {
		return nil // a peer first says what it remembers of us
	}
	return c.finality.handle(d, s)
}

// Fetched says that the fetch from a peer ended. All runs that it brought were handed to Pulled before.
func (c *Core) Fetched(now time.Time, from ordering.DeviceKey, err error) {
	c.now = now
	c.exchange.fetched(from, err)
	if c.finality != nil {
		c.finality.install.wake()
	}
}

// FetchesFrom reports whether a fetch from a peer is under way. The owner ends one that gave way to another.
func (c *Core) FetchesFrom(d ordering.DeviceKey) bool { return c.exchange.fetch.of(d) != nil }

// Fetching reports whether entries that others have are being brought here. A slow fetch does not count.
func (c *Core) Fetching() bool {
	return c.exchange.fetch.wants || c.now.Before(c.exchange.fetch.slowAt())
}

// CatchUp reports whether this replica holds every entry that a connected peer held at some moment after since. If
// the peer has not sent its vector since then, CatchUp asks for it, and the owner calls again later. Entries of former
// members do not count, because they may be refused for good.
func (c *Core) CatchUp(now time.Time, d ordering.DeviceKey, since time.Time) bool {
	c.now = now
	p := c.peers.connected[d]
	if p == nil || !p.met {
		return false
	}
	if p.vectorAt.Before(since) {
		c.exchange.sendVector(p, true)
		return false
	}
	wants, _ := c.exchange.lacking(c.graph.Reach(), p.holds)
	return !slices.ContainsFunc(wants, func(w ordering.Want) bool { return !c.peers.former(w.Origin.Device) })
}

// Loaded takes runs from the own disk, in acceptance order, as the answer to Ready.Load.
func (c *Core) Loaded(now time.Time, runs []ordering.Run) {
	c.now = now
	if c.finality != nil {
		c.finality.loaded(runs)
	}
}

// FinalsPulled takes a part of a peer's final list. First is the index of its first entry.
func (c *Core) FinalsPulled(now time.Time, from ordering.DeviceKey, first uint64, part []ordering.Listed) {
	c.now = now
	if c.finality != nil {
		c.finality.install.pulled(from, first, part)
	}
}

// FinalsEnded says that the fetch of finals from a peer ended.
func (c *Core) FinalsEnded(now time.Time, from ordering.DeviceKey, err error) {
	c.now = now
	if c.finality != nil {
		c.finality.install.ended(from, err)
	}
}

// Tick lets time pass. The owner calls it at Deadline, or more often.
func (c *Core) Tick(now time.Time) {
	c.now = now
	c.exchange.tick()
	if c.finality != nil {
		c.finality.tick()
	}
}

// Deadline returns when Tick is next of use. The zero time means never.
func (c *Core) Deadline() time.Time {
	due := earliest(c.exchange.deadline(), c.standings.due)
	if c.finality != nil {
		due = earliest(due, c.finality.deadline())
	}
	return due
}

// Ready returns what is to be done and was not taken yet. Advance follows it.
func (c *Core) Ready() Ready {
	if c.taken {
		panic("room: Ready before the last one was advanced")
	}
	if c.finality != nil {
		c.finality.makeReady()
	}
	c.peers.markCalm()
	c.standings.tick()
	c.noteFinalHolders()
	if c.finality != nil {
		c.finality.attestations.makeReady()
	}
	r := c.ready
	r.Follows = !c.opened && len(r.Persist) == 0 && r.Control.Follows() && r.Seal == nil && len(r.Seen) == 0 && r.Install == nil && r.Attestations == nil
	if c.cfg.Mutant == mutant.PromiseLazily {
		r.Follows = r.Install == nil
	}
	c.ready, c.opened, c.taken = Ready{}, false, true
	return r
}

// Advance says that the last Ready is durable and was sent.
func (c *Core) Advance(now time.Time) {
	c.now, c.taken = now, false
	if c.finality != nil {
		c.finality.persisted()
	}
}
