// Package linear computes a room's final list, the append-only total order of its entries (L7, P2, P4). The
// input is the records of the control log and, in Lamport epochs, the fully acknowledged entries. The same
// input yields the same list on every replica. To emit an entry is to give it its permanent position.
//
// A [List] holds only the state needed to extend the order, not the entries. The caller persists newly final
// entries together with [List.Mark], and passes both to [Resume] after a restart.
package linear

import (
	"cmp"
	"maps"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// Limits of a list.
const (
	Window     = 65_536              // number of recent entries checked for duplicates (L7)
	maxLost    = 1024                // entries on losing fork branches that are tracked by hash
	hashWindow = 4096                // number of recent order hashes kept
	maxDevices = ordering.MaxOrigins // admitted plus removed devices; further Admits have no effect
)

// Fate is the outcome for an entry when the final order reaches it (L7).
type Fate uint8

// The fates. Only a shown entry has an index.
const (
	Shown  Fate = 1 // a line of the history
	Silent Fate = 2 // a membership, key or empty entry
	Repeat Fate = 3 // a duplicate of a message already in the list
	Void   Fate = 4 // its author is removed or not admitted yet
	Lost   Fate = 5 // skipped, because another branch of its forked chain is final
)

// Final is an entry's position and outcome in the final order.
type Final struct {
	ID        ordering.EntryID
	Hash      ordering.Hash // the entry's hash
	Fate      Fate
	Index     uint64        // from 1; 0 unless Shown
	OrderHash ordering.Hash // hash of the order up to Index; zero unless Shown
	Stamp     Digest        // digest of the client's stamp; zero unless Shown
	ordering.Source
	Of ordering.EntryID // for a Repeat: the original entry
}

// Applied is the effect of a record.
type Applied struct {
	Finals  []Final
	Skipped bool // the batch is for another epoch, or an entry was skipped (P2)
	Opened  bool // the record has opened an epoch
}

// Epoch is the open epoch.
type Epoch struct {
	N    uint64
	Mode ordering.Mode
	View []ordering.Origin // ascending; must not be changed
}

// Config has the parameters of a List.
type Config struct {
	Room   ordering.RoomID
	Mutant mutant.Mutant
	// Decided reports whether an entry is an authorized decision by an administrator other than the creator
	// (H6). If it is nil, no entry is.
	Decided func(ordering.Ref) bool
}

func (c *Config) decided(e *ordering.Entry) bool { return c.Decided != nil && c.Decided(e.Ref()) }

// List is the state of the final list. Use New or Resume.
type List struct {
	cfg      Config
	applied  uint64 // the index of the last record
	lastTerm uint64 // term of the last batch; only for mutant.RestartIndex
	epoch    Epoch
	wanted   ordering.Mode // the mode that an administrator asked for last; 0 if none

	index   uint64        // index of the last shown entry
	order   ordering.Hash // running hash of the entries up to index
	sources ordering.Hash // running hash of their sources
	hashes  hashes
	chains  map[ordering.Origin]*chain
	emitted ordering.Vector // last final seq of each chain
	window  window
	members members

	// lost holds the entries on losing fork branches whose seq is beyond the final part of their chain. An
	// origin with too many moves to overflow, after which all its entries that do not extend the final branch
	// are skipped.
	lost     map[ordering.Hash]ordering.EntryID
	overflow map[ordering.Origin]bool

	closed highest // highest keys shown in closed epochs
	open   highest // highest keys shown in the open epoch

	ahead      *ordering.Checkpoint // next checkpoint to verify when the list reaches it
	frozen     bool
	divergedAt uint64
}

// chain identifies an origin's last final entry.
type chain struct {
	origin ordering.Origin
	seq    uint64
	hash   ordering.Hash // hash of the entry at seq
}

// New returns the empty list of a new room. It is in epoch 0, whose view is the creator.
func New(cfg Config, mode ordering.Mode, creator ordering.Origin) *List {
	l := blank(cfg)
	l.epoch = Epoch{Mode: mode, View: []ordering.Origin{creator}}
	l.order = ordering.Hash(cfg.Room)
	l.members.creator = creator.Device
	l.members.admitted[creator.Device] = true
	return l
}

func blank(cfg Config) *List {
	return &List{
		cfg:      cfg,
		chains:   make(map[ordering.Origin]*chain),
		emitted:  make(ordering.Vector),
		members:  newMembers(),
		window:   newWindow(),
		hashes:   newHashes(),
		lost:     make(map[ordering.Hash]ordering.EntryID),
		overflow: make(map[ordering.Origin]bool),
	}
}

// Epoch returns the open epoch.
func (l *List) Epoch() Epoch { return l.epoch }

// Index returns the last index; 0 if the list is empty.
func (l *List) Index() uint64 { return l.index }

// OrderHash returns the order hash at Index.
func (l *List) OrderHash() ordering.Hash { return l.order }

// SourceHash returns the running hash of each entry's [ordering.Source] up to Index (P8).
func (l *List) SourceHash() ordering.Hash { return l.sources }

// Emitted returns the last final seq of each chain. The list keeps updating the vector, and the caller must
// not modify it.
func (l *List) Emitted() ordering.Vector { return l.emitted }

// Applied returns the index of the last record that was applied.
func (l *List) Applied() uint64 { return l.applied }

// Diverged reports whether the list was found to differ from another replica's, and at which index. A
// diverged list is frozen and no longer grows.
func (l *List) Diverged() (at uint64, yes bool) { return l.divergedAt, l.frozen }

// HashAt returns the order hash at an index. It is kept for 0, for the newest hashWindow
// indexes and for multiples of ordering.CheckpointEvery.
func (l *List) HashAt(i uint64) (ordering.Hash, bool) {
	if i == 0 {
		return ordering.Hash(l.cfg.Room), true
	}
	return l.hashes.at(i)
}

// Compare checks another replica's order hash at index i against the local one, if that is still available. A
// mismatch freezes the list.
func (l *List) Compare(i uint64, h ordering.Hash) {
	own, kept := l.HashAt(i)
	mismatch := kept && own != h
	if !mismatch || l.frozen || l.cfg.mutantIgnoreCheckpoint() {
		return
	}
	l.frozen, l.divergedAt = true, i
}

// Apply applies a record of the control log; c is nil if it has no command. Call it in
// the order of the indices. A record at or below Applied has no effect, nor has any on a
// frozen list. The caller has verified the runs of a batch.
func (l *List) Apply(index, term uint64, c ordering.Command) Applied {
	again := index <= l.applied
	if l.frozen || again && !l.cfg.mutantApplyAgain() {
		return Applied{}
	}
	var a Applied
	switch c := c.(type) {
	case nil:
	case *ordering.Batch:
		a = l.applyBatch(c, term, again)
	case *ordering.Epoch:
		a.Opened = l.openEpoch(c)
	case *ordering.Checkpoint:
		l.applyCheckpoint(c)
	}
	if !l.frozen {
		l.applied = max(l.applied, index)
	}
	return a
}

// openEpoch opens the next epoch. If two records close the same epoch, only the first has an effect (L9).
func (l *List) openEpoch(c *ordering.Epoch) bool {
	if c.Base != l.epoch.N && !l.cfg.mutantAnyBase() {
		return false
	}
	l.closed.merge(l.open)
	l.open = highest{}
	l.epoch = Epoch{N: c.N, Mode: c.Mode, View: c.View}
	return true
}

// AskedMode returns the mode that an administrator has asked for last; 0 if none has.
func (l *List) AskedMode() ordering.Mode { return l.wanted }

// WantedMode returns the mode that an administrator has asked for, if the open epoch has another
// one; otherwise 0.
func (l *List) WantedMode() ordering.Mode {
	if l.wanted == l.epoch.Mode {
		return 0
	}
	return l.wanted
}

// Finalize appends entries to the order in the open Lamport epoch. Each entry must come after its
// dependencies. Entries that are already final are ignored.
func (l *List) Finalize(entries []*ordering.Entry) []Final {
	if l.frozen || l.epoch.Mode != ordering.Lamport {
		return nil
	}
	finals := make([]Final, 0, len(entries))
	for _, e := range entries {
		c, by := l.chain(e.Origin), ordering.Source{Epoch: l.epoch.N}
		switch l.check(e, c, false) {
		case emittable:
			finals = append(finals, l.emit(e, c, by))
		case onLostBranch:
			finals = append(finals, l.skipLost(e, by))
		case alreadyEmitted, pastMissing:
		}
		if l.frozen {
			break
		}
	}
	return finals
}

// applyCheckpoint compares the order hash of a checkpoint, now or when the list reaches
// its index.
func (l *List) applyCheckpoint(c *ordering.Checkpoint) {
	if c.Index <= l.index {
		l.Compare(c.Index, c.Hash)
	} else if l.ahead == nil || c.Index < l.ahead.Index {
		l.ahead = c
	}
}

// applyBatch emits the entries of a batch (P2).
func (l *List) applyBatch(c *ordering.Batch, term uint64, again bool) (a Applied) {
	if (c.Epoch != l.epoch.N || l.epoch.Mode != ordering.Leader) && !l.cfg.mutantAnyEpoch() {
		return Applied{Skipped: true}
	}
	l.mutateIndex(term)
	entries := 0
	for _, run := range c.Runs {
		entries += len(run.Entries)
	}
	a.Finals = make([]Final, 0, entries)
	by := ordering.Source{Epoch: c.Epoch, Term: term, Leader: c.Leader}
	for _, run := range c.Runs {
		for _, e := range run.Entries {
			to := l.chain(e.Origin)
			can := l.check(e, to, again)
			if l.frozen {
				return a
			}
			switch can {
			case emittable:
				a.Finals = append(a.Finals, l.emit(e, to, by))
			case onLostBranch:
				a.Finals = append(a.Finals, l.skipLost(e, by))
			case pastMissing:
				a.Skipped = true
			case alreadyEmitted:
			}
		}
	}
	return a
}

// state says whether an entry can be emitted now.
type state uint8

const (
	emittable state = iota
	alreadyEmitted
	pastMissing  // some dependencies are not final yet
	onLostBranch // on a losing fork branch, so never emitted
)

// check returns whether e can be emitted next. c is the final part of e's chain.
func (l *List) check(e *ordering.Entry, c *chain, again bool) state {
	_, prevLost := l.lost[e.Prev]
	switch {
	case e.Seq <= c.seq:
		if again || l.cfg.mutantEmitTwice() {
			return emittable
		}
		return alreadyEmitted
	case prevLost || l.overflow[e.Origin] && e.Seq > c.seq+1:
		return onLostBranch
	case e.Seq > c.seq+1:
		if l.cfg.mutantDeliverGaps() {
			return emittable
		}
		return pastMissing
	case e.Prev != c.hash && !l.cfg.mutantAnyBranch():
		return onLostBranch
	case c.seq == 0 && len(l.emitted) >= ordering.MaxOrigins:
		return onLostBranch
	}
	for _, d := range e.Deps {
		if !l.Settled(d) && !l.cfg.mutantIgnoreDeps() {
			return pastMissing
		}
	}
	return emittable
}

// Settled reports whether r no longer blocks the entries that depend on it, because its seq is final
// (possibly on another branch) or it was skipped as part of a losing fork branch.
func (l *List) Settled(r ordering.Ref) bool {
	_, lost := l.lost[r.Hash]
	return lost || l.overflow[r.Origin] || l.emitted[r.Origin] >= r.Seq
}

// Passed reports whether the list is done with e: it is either final or on a losing fork branch.
func (l *List) Passed(e *ordering.Entry) bool {
	_, lost := l.lost[e.Hash()]
	if lost || e.Seq <= l.emitted[e.Origin] {
		return true
	}
	return l.overflow[e.Origin] && l.check(e, l.chain(e.Origin), false) == onLostBranch
}

// skipLost records that e is on a losing fork branch and returns it with fate Lost.
func (l *List) skipLost(e *ordering.Entry, by ordering.Source) Final {
	l.lost[e.Hash()] = e.ID()
	if len(l.lost) > maxLost {
		l.overflow[e.Origin] = true
	}
	if l.overflow[e.Origin] {
		maps.DeleteFunc(l.lost, func(_ ordering.Hash, id ordering.EntryID) bool { return id.Origin == e.Origin })
	}
	return Final{ID: e.ID(), Hash: e.Hash(), Fate: Lost, Source: by}
}

// chain returns the final part of o's chain. If there is none, it returns an empty chain without adding it to
// l.chains.
func (l *List) chain(o ordering.Origin) *chain {
	if c, ok := l.chains[o]; ok {
		return c
	}
	return &chain{origin: o}
}

// emit emits the next entry of a chain and decides its fate (L7).
func (l *List) emit(e *ordering.Entry, c *chain, by ordering.Source) Final {
	f := Final{ID: e.ID(), Hash: e.Hash(), Source: by}
	if c.seq == 0 {
		l.chains[e.Origin] = c
	}
	if e.Seq > c.seq { // always, except with a mutant
		c.seq, c.hash = e.Seq, e.Hash()
		l.emitted[e.Origin] = e.Seq
		maps.DeleteFunc(l.lost, func(_ ordering.Hash, id ordering.EntryID) bool { return id == e.ID() })
	}

	void := !l.members.admitted[e.Origin.Device] && !l.cfg.mutantKeepRemoved()
	if !void {
		l.wanted = cmp.Or(l.modeIn(e), l.wanted)
	}
	// An Admit takes effect even if its author was removed. The removal was concurrent, so the graph admits
	// the device too.
	if !void || e.Kind == ordering.KindAdmit && !l.cfg.mutantVoidAdmits() {
		l.members.apply(e, l.cfg)
	}
	switch {
	case void:
		f.Fate = Void
		return f
	case !e.Kind.IsLine():
		f.Fate = Silent
		return f
	}
	f.Stamp = DigestOf(e.Client)
	if of, repeat := l.window.find(f.Stamp); repeat && !l.cfg.mutantShowRepeats() {
		f.Fate = Repeat
		f.Of = of
		f.Stamp = Digest{}
		return f
	}
	l.index++
	l.order = ordering.NextOrderHash(l.order, e.Hash())
	f.Fate = Shown
	f.Index = l.index
	f.OrderHash = l.order
	f.Late = l.late(e)
	l.sources = ordering.NextSourceHash(l.sources, f.Source)
	l.open.add(e.Key())
	l.window.add(shown{index: l.index, stamp: f.Stamp, chain: c, seq: e.Seq})
	l.hashes.add(l.index, l.order)
	if l.ahead != nil && l.ahead.Index <= l.index {
		l.Compare(l.ahead.Index, l.ahead.Hash)
		l.ahead = nil
	}
	return f
}

// modeIn returns the mode that an administrator asks for in an entry; 0 if it asks for none.
func (l *List) modeIn(e *ordering.Entry) ordering.Mode {
	if e.Kind == ordering.LineSwitch {
		if s, err := ordering.DecodeSwitch(e.Body); err == nil && e.Origin.Device == l.members.creator {
			return s.Mode
		}
	}
	if e.Kind == ordering.LineDecision {
		if d, err := ordering.DecodeDecision(e.Body); err == nil && l.cfg.decided(e) {
			return d.Mode
		}
	}
	return 0
}

// late reports whether e is marked late because it sorts before another author's message that is already
// final (L8).
func (l *List) late(e *ordering.Entry) bool {
	if e.Key().Compare(l.closed.ofOthers(e.Origin)) < 0 {
		return true
	}
	absent := len(l.epoch.View) < ordering.MaxView && !slices.Contains(l.epoch.View, e.Origin)
	return absent && e.Key().Compare(l.open.ofOthers(e.Origin)) < 0
}

// highest tracks the highest key among shown entries, and the highest key from a different origin than that
// one. Either may be zero.
type highest [2]ordering.Key

func (h *highest) add(k ordering.Key) {
	switch {
	case k.Origin == h[0].Origin:
		if k.Compare(h[0]) > 0 {
			h[0] = k
		}
	case k.Compare(h[0]) > 0:
		h[0], h[1] = k, h[0]
	case k.Compare(h[1]) > 0:
		h[1] = k
	}
}

func (h *highest) merge(other highest) {
	for _, k := range other {
		if k != (ordering.Key{}) {
			h.add(k)
		}
	}
}

// ofOthers returns the highest key of an origin other than o.
func (h *highest) ofOthers(o ordering.Origin) ordering.Key {
	if h[0].Origin == o {
		return h[1]
	}
	return h[0]
}
