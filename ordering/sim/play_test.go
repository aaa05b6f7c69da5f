package sim

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/dag"
	"tertulia/ordering/linear"
	"tertulia/ordering/mutant"
	"tertulia/ordering/room"
	"tertulia/ordering/sequencer"
)

// plays has a scene for each mistake that a world does not show, because correct replicas
// never do what the rule forbids. A play runs its scene with the given mistake in all
// replicas, and returns the broken invariant.
var plays = map[string]func(*Lab, mutant.Mutant) *Failure{
	"gap": staged(func(s *stage) {
		a1, a2, a3 := s.write(0, nil), s.write(0, nil), s.write(0, nil)
		s.batch(a1)
		s.batch(a3) // without a2
		s.batch(a2, a3)
	}),
	"deps": staged(func(s *stage) {
		a1, a2 := s.write(0, nil), s.write(0, nil)
		b1 := s.write(1, []ordering.Verified{a2})
		s.batch(a1)
		s.batch(b1)
		s.batch(a2, b1)
	}),
	"branch": staged(func(s *stage) {
		a1 := s.write(0, nil)
		fork := s.chains[0]
		a2 := s.write(0, nil)
		s.batch(a1, a2)
		s.chains[0] = fork
		s.w.forgers = map[ordering.Origin]bool{a1.Run().Origin(): true}
		s.compose(0, nil, ordering.LineJoined, []byte("the other a2"))
		s.batch(s.compose(0, nil, ordering.LineJoined, []byte("and a3 behind it")))
	}),
	"epoch": staged(func(s *stage) {
		a1, a2 := s.write(0, nil), s.write(0, nil)
		s.commit(&ordering.Batch{Epoch: 7, Leader: s.w.nodes[0].self, Runs: []ordering.Run{a1.Run()}})
		s.batch(a1, a2)
	}),
	"base": staged(func(s *stage) {
		s.epoch(1, s.w.nodes[0])
		s.epoch(1, s.w.nodes[1])
	}),
	"twice": staged(func(s *stage) {
		a1 := s.write(0, nil)
		s.batch(a1)
		s.batch(a1)
	}),
	"again": staged(func(s *stage) {
		s.batch(s.write(0, nil), s.write(0, nil))
		s.restart()
		s.again()
	}),
	"removed": staged(func(s *stage) {
		b1 := s.write(1, nil)
		s.batch(s.remove(1), b1)
	}),
	"void": staged(func(s *stage) {
		stranger := s.w.lab.origin(8, 0)
		admits := s.put(1, []ordering.Verified{s.w.genesis}, ordering.KindAdmit, ordering.Admit{Device: stranger.Device, Invite: invite, Name: "stranger"}.Encode())
		s.batch(s.remove(1), admits)
		s.chains[8] = &chain{origin: stranger, key: s.w.lab.devices[8]}
		s.batch(s.write(8, []ordering.Verified{admits}))
	}),
	"stale": staged(func(s *stage) {
		back := s.put(0, []ordering.Verified{s.w.genesis}, ordering.KindAdmit, ordering.Admit{Device: s.w.nodes[1].self.Device, Invite: invite, Name: "back"}.Encode())
		s.batch(s.remove(1), back, s.write(1, nil))
	}),
	"return": staged(func(s *stage) {
		fresh := ordering.InviteKey{2}
		creator := s.w.creator().i
		gone := s.remove(1)
		made := s.put(creator, nil, ordering.KindInvite, ordering.Invite{Key: fresh}.Encode())
		back := s.put(creator, nil, ordering.KindAdmit, ordering.Admit{Device: s.w.nodes[1].self.Device, Invite: fresh, Name: "back"}.Encode())
		s.batch(gone, made, back, s.write(1, nil))
	}),
	"old-link": afterRemoval(func(_, member, gone *node) { // the removed member comes back with a new device
		stranger := *gone
		stranger.self = gone.w.lab.origin(8, 0)
		member.admitWithInvite(invite, &stranger)
	}),
	"readmit": afterRemoval(func(creator, member, gone *node) {
		fresh := ordering.InviteKey{2}
		creator.post("invite", room.Draft{Kind: ordering.KindInvite, Body: ordering.Invite{Key: fresh}.Encode()})
		gone.w.run(time.Second, nil)
		member.admitWithInvite(fresh, gone)
	}),
	"checkpoint": staged(func(s *stage) {
		for range ordering.CheckpointEvery / 16 {
			var runs []ordering.Verified
			for range 16 {
				runs = append(runs, s.write(0, nil))
			}
			s.batch(runs...)
		}
		s.commit(&ordering.Checkpoint{Index: ordering.CheckpointEvery, Hash: ordering.Hash{1}})
		s.batch(s.write(0, nil))
	}),
	"early": func(l *Lab, m mutant.Mutant) *Failure {
		s := newSoleLog(l, m)
		s.log.Campaign()
		for s.log.Status().Role != control.Leader {
			s.step()
		}
		if s.log.Propose(&ordering.Checkpoint{Index: ordering.CheckpointEvery}) {
			s.w.failf(0, "P-2", "a leader proposes before a record of its term is committed")
		}
		return s.w.fail
	},
	"pending": func(l *Lab, m mutant.Mutant) *Failure {
		s := newSoleLog(l, m)
		s.lead()
		a, b := l.origin(0, 0), l.origin(1, 0)
		if s.log.ProposeChange(control.Change{Learn: []ordering.Origin{a}}) && s.log.ProposeChange(control.Change{Learn: []ordering.Origin{b}}) {
			s.rest()
			if c := s.log.Status().Conf; len(c.Learners) != 2 { // raft replaced the second change by an empty record
				s.w.failf(0, "P-3", "a change of seats counts as done, but is not: learners %s", s.w.originNames(c.Learners))
			}
		}
		return s.w.fail
	},
	"unapplied": func(l *Lab, m mutant.Mutant) *Failure {
		s := newSoleLog(l, m)
		s.lead()
		s.grow()
		s.log.Compact(s.log.Status().RaftApplied)
		s.rest()
		if _, err := control.Open(s.cfg, s.saved); err != nil {
			s.w.failf(0, "U7", "records that the final list has not applied are gone: %v", err)
		}
		return s.w.fail
	},
	"ahead": func(l *Lab, m mutant.Mutant) *Failure {
		s := newSoleLog(l, m)
		s.lead()
		s.grow()
		s.index = s.log.Status().RaftApplied - 1 // the final list is one behind
		s.log.LinApplied(s.index)
		s.log.Compact(s.index)
		s.rest()
		if got := s.saved.Snapshot.Index; got > s.index {
			s.w.failf(0, "U7", "a snapshot names record %d, and its state is as of %d", got, s.index)
		}
		return s.w.fail
	},
	"oldconf": func(l *Lab, m mutant.Mutant) *Failure {
		s := newSoleLog(l, m)
		s.lead()
		s.grow()
		s.index = s.log.Status().RaftApplied // from here on the final list stands still
		s.log.LinApplied(s.index)
		s.log.ProposeChange(control.Change{Learn: []ordering.Origin{l.origin(1, 0)}})
		s.rest()
		s.log.Compact(s.index)
		s.rest()
		if f := decodeConf(s.saved.Snapshot.Conf); s.saved.Snapshot.Index == s.index && len(f.learners) > 0 {
			s.w.failf(0, "P-3", "a snapshot as of record %d has the seats of a later one: learners %s", s.index, s.w.originNames(f.learners))
		}
		return s.w.fail
	},
	"acked": func(l *Lab, m mutant.Mutant) *Failure {
		s := newSoleLog(l, m)
		s.lead()
		s.grow()
		last := s.log.Status().RaftApplied // as though it were acknowledged to another leader
		saved := s.log.Installed(control.Snapshot{Index: last - 2, Term: s.log.Status().Term, Conf: s.saved.Conf})
		if n := len(saved.Log); n == 0 || saved.Log[n-1].Index != last {
			s.w.failf(0, "P-2", "records up to %d were acknowledged, and a snapshot of %d leaves %d of them", last, last-2, n)
		}
		return s.w.fail
	},
	"dropped": func(l *Lab, m mutant.Mutant) *Failure {
		s := newStage(l, m)
		now := time.Unix(0, 0)
		q := sequencer.New(sequencer.Config{Self: s.w.nodes[0].self, Mutant: m})
		q.Add(s.write(0, nil).Run(), now)
		b, ok := q.Next(now, 0)
		if !ok {
			s.w.failf(0, "P1", "a leader with nothing in flight does not propose")
			return s.w.fail
		}
		q.Dropped(b, now)
		if _, ok = q.Next(now.Add(time.Second), 0); !ok {
			s.w.failf(0, "U8", "what the log did not take is not proposed again")
		}
		return s.w.fail
	},
	"another-epoch": ackOfAnotherEpoch,
	"blind":         clockWithoutItsEntries,
	"straggler":     sealedStraggler,
	"amnesia":       forgottenSeal,
	"orphan":        nobodyAdopts,
	"unasked":       nobodyIsAsked,
	"one-seal":      changeWithOneSeal,
	"viewless":      changeWithoutAMember,
	"slow-history":  scripted("l11_slow_history", "U8"),
	"history":       scripted("l11_join_with_history", "U8"),
	"moved": func(l *Lab, m mutant.Mutant) *Failure {
		w := l.quiet(m, 3)
		n, other := w.nodes[0], w.nodes[1].self.Device
		n.core.Disconnect(n.clock(), other)
		n.core.Connect(n.clock(), other)
		r := n.core.Ready()
		for _, e := range r.Send {
			if s, ok := e.Msg.(*ordering.ReplicaStatus); ok && e.To == other && s.Pledge != nil {
				return &Failure{Invariant: "U12", Detail: "a pledge is shown before the member has told what it remembers", Node: n.i}
			}
		}
		return nil
	},
	"copy":             scripted("43_restored_voter", "P-1"),
	"never-together":   scripted("44_never_together", "M1"),
	"mailbox-seat":     scripted("44_never_together", "M3"),
	"attested":         scripted("52_finals_through_a_mailbox", "M14"),
	"settling":         scripted("45_settling_mailbox", "M3"),
	"settling-mode":    scripted("45_settling_mailbox", "M4"),
	"restored-mailbox": scripted("48_restored_mailbox", "P-1"),
	"missed-feed":      scripted("49_missed_record", "U8"),
	"longer-copy":      scripted("12_longer_copy", "U12"),
	"late-standing":    scripted("50_late_standing", "P-7"),
	"unasked-view":     scripted("l11_view_that_was_behind", "U8"),
	"long-history":     scripted("l12_after_a_long_history", "U8"),
	"long-path":        scripted("b12_long_path", "U8"),
	"distant-voters":   scripted("l10_distant_voters", "U8"),
	"lost-commit":      scripted("51_lost_commit", "U8"),
	"pair-of-five":     scripted("p04_pair_of_five", "P-3"),
	"satellite":        scripted("54_satellite", "U8"),
	"satellite-view":   scripted("54_satellite_lamport", "B14"),
	"satellite-return": scripted("54_satellite_takeover", "P-7"),
	"young-room":       scripted("53_young_room", "U8"),
	"park-snapshot":    scripted("h06_parked_in_a_snapshot", "U8"),
	"apart":            scripted("l11_only_a_former_member", "U8"),
	"unseated":         scripted("b04_unseated_leader", "U8"),
	"lost-entries":     scripted("p11_lost_entries", "U15"),
	"recover-blind":    scripted("p11_missed_entry", "L-4"),
	"lost-mailbox":     scripted("46_lost_mailbox", "U15"),
	"shorter-list":     scripted("p11_shorter_list_gets_a_snapshot", "P11"),
	"inherit":          scripted("p14_pupil_is_ahead", "P-3"),
	"early-heir":       scripted("p14_inherited_too_early", "P14"),
	"removed-offer":    scripted("p03_entry_of_the_removed", "U8"),
	"two-recover":      scripted("47_two_recoveries", "P11"),
	"claim":            scripted("28_bare_claim", "U12"),
	"forged":           scripted("29_forged_record", "P-3"),
	"seatless":         scripted("30_only_seats", "U8"),
	"silent":           scripted("31_silent_member", "U8"),
	"ties":             scripted("l01_first_words", "L-3"),
	"idle":             scripted("31_idle_learner", "U8"),
	"phantoms":         scripted("32_phantoms", "U8"),
	"asked":            scripted("h06_ask", "H6"),
	"backdated":        scripted("33_backdated", "L-1"),
	"succession":       scripted("l12_succession", "U8"),
	"large":            scripted("l12_large_room", "U8"),
	"heir":             scripted("b09_new_heir", "B9"),
	"lost-device":      scripted("p11_lost_device", "P11"),
	"pupil":            scripted("34_pupil", "H5"),
	"twice-voted":      scripted("40_votes_twice", "P-1"),
	"power-cut":        scripted("p11_power_cut", "P-3"),
	"newcomer-cut":     scripted("h06_newcomer_in_the_cut", "U8"),
	"removed-voter":    scripted("42_removed_only_voter", "U8"),
	"former-majority":  scripted("b13_former_majority", "U8"),
	"former-voter":     scripted("b13_former_voter_and_mailbox", "U8"),
	"sealed-parked":    scripted("h06_parked_in_a_seal", "U8"),
	"removed-seal":     scripted("h06_seal_of_the_removed", "H6"),
	"campaign":         scripted("b06_second_campaign", "U8"),
	"crowd":            scripted("l01_crowd", "U10"),
	"tail": func(l *Lab, m mutant.Mutant) *Failure {
		w := l.quiet(m, 3)
		leader := w.leader()
		follower := w.nodes[(leader.i+1)%len(w.nodes)]
		w.cut(follower.i, leader.i) // too short for the failure detector
		follower.post("lost", w.draft(follower, 1))
		w.run(50*time.Millisecond, nil)
		w.uncut(follower.i, leader.i)
		w.run(4*time.Second, nil) // until then, no digest is due
		if w.fail == nil && follower.disk.emitted[follower.self].Seq == 0 {
			w.failf(follower.i, "U8", "a message that the leader did not get at first is not final after 4 s")
		}
		return w.fail
	},
	"wake": func(l *Lab, m mutant.Mutant) *Failure {
		w := l.quiet(m, 3)
		leader, leaders := w.leader(), w.stats.Leaders
		for _, n := range w.nodes {
			n.sleep()
		}
		w.run(time.Second, nil)
		for _, n := range w.nodes {
			if n != leader {
				n.wake(3 * time.Hour)
			}
		}
		w.run(700*time.Millisecond, nil)
		leader.wake(3 * time.Hour)
		w.run(4*time.Second, nil)
		if w.fail == nil && w.stats.Leaders != leaders {
			w.failf(leader.i, "P-6", "a leader that slept together with all others is replaced")
		}
		return w.fail
	},
}

// scripted returns a play that is a script of testdata/traces. Its conditions stand for an
// invariant.
func scripted(name, invariant string) func(*Lab, mutant.Mutant) *Failure {
	return func(l *Lab, m mutant.Mutant) *Failure {
		text, err := os.ReadFile(filepath.Join("testdata", "traces", name+".txt"))
		if err != nil {
			panic(err)
		}
		_, errs := l.RunScript(strings.Replace(string(text), "\nroom ", "\nroom mutant="+string(m)+" ", 1))
		if len(errs) == 0 {
			return nil
		}
		return &Failure{Invariant: invariant, Detail: errs[0].Error(), Node: -1}
	}
}

// afterRemoval returns a play in which a member is removed, and another then breaks a rule.
func afterRemoval(scene func(creator, member, gone *node)) func(*Lab, mutant.Mutant) *Failure {
	return func(l *Lab, m mutant.Mutant) *Failure {
		w := l.quiet(m, 3)
		c := w.creator()
		member, gone := w.nodes[(c.i+1)%3], w.nodes[(c.i+2)%3]
		c.remove(gone)
		w.run(time.Second, nil)
		scene(c, member, gone)
		w.run(time.Second, nil)
		return w.fail
	}
}

// quiet returns a world of n nodes without faults and messages. Its seats are filled, and
// the members have exchanged digests a second ago.
func (l *Lab) quiet(m mutant.Mutant, n int) *World { return l.quietRoom(m, n, Led) }

// quietRoom is quiet with a choice of the ordering.
func (l *Lab) quietRoom(m mutant.Mutant, n int, o Ordering) *World {
	seed := uint64(1)
	none := Faults(0)
	for {
		w := l.begin(Options{Seed: seed, Ordering: o, Faults: &none, Mutant: m})
		if len(w.nodes) != n || w.plan.delay > 10*time.Millisecond {
			seed++
			continue
		}
		w.plan.stream, w.plan.setupTime = false, 13500*time.Millisecond
		w.plan.waits = room.Waits{Stable: time.Second, Hold: time.Second}
		w.createRoom()
		return w
	}
}

// stage is a room of three replicas that have a disk and a final list, but no core. The play
// itself writes their control log.
type stage struct {
	w      *World
	m      mutant.Mutant
	lists  []*linear.List
	chains map[int]*chain
	index  uint64
	last   ordering.Command
}

// chain is the end of an author's chain.
type chain struct {
	origin ordering.Origin
	key    []byte
	seq    uint64
	prev   ordering.Hash
	ts     uint64
}

func staged(scene func(*stage)) func(*Lab, mutant.Mutant) *Failure {
	return func(l *Lab, m mutant.Mutant) *Failure {
		s := newStage(l, m)
		scene(s)
		return s.w.fail
	}
}

const stageTerm = 2

func newStage(l *Lab, m mutant.Mutant) *stage {
	w := l.quietScene(m)
	s := &stage{w: w, m: m, chains: make(map[int]*chain), index: 1}
	creator := w.creator()
	var voters []ordering.Origin
	for _, n := range w.nodes {
		voters = append(voters, n.self)
		s.chains[n.i] = &chain{origin: n.self, key: l.devices[n.i]}
		list := linear.New(linear.Config{Room: w.room, Mutant: m}, ordering.Leader, creator.self)
		s.lists = append(s.lists, list)
		n.apply(&room.Ready{Control: control.Found(w.room, creator.self, list.State()).Replace(), Mark: list.Mark()})
	}
	slices.SortFunc(voters, ordering.Origin.Compare)
	w.canon.confs = []confAt{{1, conf{voters: voters}}}
	first := w.genesis.Run().Last()
	*s.chains[creator.i] = chain{origin: creator.self, key: l.devices[creator.i], seq: 1, prev: first.Hash(), ts: 1}
	s.hold(w.genesis)
	runs := []ordering.Verified{w.genesis}
	for _, n := range w.nodes {
		if n != creator {
			runs = append(runs, s.put(creator.i, nil, ordering.KindAdmit, ordering.Admit{Device: n.self.Device, Invite: invite, Name: n.name()}.Encode()))
		}
	}
	s.batch(runs...)
	return s
}

// quietScene returns a world of three nodes that do not run. The last one is the creator.
func (l *Lab) quietScene(m mutant.Mutant) *World {
	none := Faults(0)
	for seed := uint64(1); ; seed++ {
		w := l.begin(Options{Seed: seed, Faults: &none, Mutant: m})
		if len(w.nodes) == 3 && w.nodes[2].creator {
			return w
		}
	}
}

// compose returns an author's next entry. It is on no disk yet.
func (s *stage) compose(author int, deps []ordering.Verified, kind ordering.Kind, body []byte) ordering.Verified {
	c := *s.chains[author]
	e := ordering.Entry{Room: s.w.room, Origin: c.origin, Seq: c.seq + 1, Prev: c.prev, TS: c.ts + 1, Kind: kind, Body: body}
	for _, d := range deps {
		last := d.Run().Last()
		e.Deps = append(e.Deps, last.Ref())
		e.TS = max(e.TS, last.TS+1)
	}
	sealed := ordering.Seal(e)
	c.seq, c.prev, c.ts = sealed.Seq, sealed.Hash(), sealed.TS
	s.chains[author] = &c
	return ordering.SignRun(c.key, sealed)
}

// put returns an author's next entry, after storing it on all disks.
func (s *stage) put(author int, deps []ordering.Verified, kind ordering.Kind, body []byte) ordering.Verified {
	v := s.compose(author, deps, kind, body)
	s.hold(v)
	return v
}

func (s *stage) write(author int, deps []ordering.Verified) ordering.Verified {
	return s.put(author, deps, ordering.LineJoined, []byte("word"))
}

func (s *stage) remove(i int) ordering.Verified {
	return s.put(s.w.creator().i, nil, ordering.KindRemove, ordering.Remove{Device: s.w.nodes[i].self.Device}.Encode())
}

func (s *stage) hold(v ordering.Verified) {
	for _, n := range s.w.nodes {
		n.apply(&room.Ready{Persist: []dag.Accepted{{Run: v, From: n.self.Device}}})
	}
}

// batch commits a batch of the open epoch.
func (s *stage) batch(runs ...ordering.Verified) {
	b := &ordering.Batch{Epoch: s.lists[0].Epoch().N, Leader: s.w.nodes[0].self}
	for _, v := range runs {
		b.Runs = append(b.Runs, v.Run())
	}
	s.commit(b)
}

// epoch commits epoch n, with one member in its view.
func (s *stage) epoch(n uint64, of *node) {
	s.commit(&ordering.Epoch{N: n, Base: n - 1, Mode: ordering.Leader, View: []ordering.Origin{of.self}, Reason: "play"})
}

// commit commits a command in all control logs, and applies it to all final lists.
func (s *stage) commit(c ordering.Command) {
	s.index++
	s.last = c
	if s.index == 2 { // the first record of the term (P6)
		for _, n := range s.w.nodes {
			n.apply(&room.Ready{Control: control.Save{Append: []control.Record{{Index: 2, Term: stageTerm, Kind: control.KindNormal}}, Hard: &control.Hard{Term: stageTerm, Commit: 1}}})
		}
		for _, n := range s.w.nodes {
			n.apply(&room.Ready{Control: control.Save{Hard: &control.Hard{Term: stageTerm, Commit: 2}}})
		}
		s.index++
	}
	for _, n := range s.w.nodes {
		n.apply(&room.Ready{Control: control.Save{Append: []control.Record{{Index: s.index, Term: stageTerm, Kind: control.KindNormal, Data: ordering.EncodeCommand(c)}}}})
	}
	for i, n := range s.w.nodes {
		s.linearize(n, s.lists[i], &control.Hard{Term: stageTerm, Commit: s.index})
	}
}

func (s *stage) linearize(n *node, list *linear.List, hard *control.Hard) {
	finals := list.Apply(s.index, stageTerm, s.last).Finals
	n.apply(&room.Ready{Control: control.Save{Hard: hard}, Final: finals, Mark: list.Mark()})
}

// restart resumes all final lists from the disks.
func (s *stage) restart() {
	for i, n := range s.w.nodes {
		d := n.disk.saved(s.w.canon)
		list, err := linear.Resume(linear.Config{Room: s.w.room, Mutant: s.m}, d.Mark, d.Emitted, d.Recent, d.Kept)
		if err != nil {
			s.w.failf(n.i, "U7", "%v", err)
			return
		}
		s.lists[i] = list
	}
}

// again applies the newest record a second time.
func (s *stage) again() {
	for i, n := range s.w.nodes {
		s.linearize(n, s.lists[i], nil)
	}
}

// soleLog is the control log of a sole voter, with its disk.
type soleLog struct {
	w     *World
	cfg   control.Config
	log   *control.Log
	saved control.Saved
	index uint64 // of the last record that the final list has applied
}

func newSoleLog(l *Lab, m mutant.Mutant) *soleLog {
	w := l.quietScene(m)
	s := &soleLog{w: w, index: 1}
	self := w.creator().self
	s.cfg = control.Config{Room: w.room, Self: self, Mutant: m, State: func() (uint64, []byte) { return s.index, nil }}
	s.saved = control.Found(w.room, self, nil)
	log, err := control.Open(s.cfg, s.saved)
	if err != nil {
		panic(err) // our own first record
	}
	s.log = log
	return s
}

// step handles one Ready, if there is one.
func (s *soleLog) step() bool {
	r, ok := s.log.Ready()
	if ok {
		s.saved.Apply(r.Save)
		s.saved.LinApplied = s.index
		s.log.Advance()
	}
	return ok
}

func (s *soleLog) rest() {
	for s.step() {
	}
}

// grow commits four records.
func (s *soleLog) grow() {
	for range 4 {
		s.log.Propose(&ordering.Checkpoint{Index: ordering.CheckpointEvery})
		s.rest()
	}
}

// lead makes the replica the leader, with a record of its term applied.
func (s *soleLog) lead() {
	s.log.Campaign()
	s.rest()
}
