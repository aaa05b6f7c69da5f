package sim

import (
	"math/rand/v2"
	"slices"
	"time"

	"tertulia/ordering"
)

// This file simulates mailboxes and their specific faults (M1 to M5). A mailbox is an ordinary node, so the
// general faults affect it too. A "settler" is a mailbox or member designated to vote in place of the usual
// voters. The checks are in check_mailboxes.go.

const (
	maxMailboxes     = 3  // per world
	maxMailboxFaults = 10 // mailbox faults per world
)

// box is the mailbox-related state of a node.
type box struct {
	mailbox          bool
	mailboxFull      bool // out of space for runs
	withholdsEntries bool // withholds entries from peers
	settled          bool // was designated as a settler at some point
}

// addMailboxes adds one to three mailbox nodes, if enabled, and turns off the fault classes that are not
// simulated with mailboxes.
func (w *World) addMailboxes(numbers []int) {
	if !w.opt.Mailboxes {
		return
	}
	w.mailboxRand = newRand(w.opt.Seed, ofMailboxes)
	w.faults &^= Faults(0).With(OldImage, Fork, Liar, Lose)
	for _, number := range numbers[:1+w.mailboxRand.IntN(maxMailboxes)] {
		n := w.newNode(len(w.nodes), number+1, false)
		n.mailbox = true
		w.nodes = append(w.nodes, n)
	}
}

// split partitions nodes into mailboxes and members.
func split(nodes []*node) (mailboxes, members []*node) {
	for _, n := range nodes {
		if n.mailbox {
			mailboxes = append(mailboxes, n)
		} else {
			members = append(members, n)
		}
	}
	return mailboxes, members
}

func pick(r *rand.Rand, nodes []*node) *node { return nodes[r.IntN(len(nodes))] }

// setMailbox makes the administrator n add or remove the mailbox m.
func (n *node) setMailbox(m *node, on bool) {
	n.decidesOn(ordering.Decision{Deed: ordering.Mailbox, Device: m.self.Device, Name: m.name(), On: on})
}

// setSettler makes the administrator n designate m as a settler, or revoke that.
func (n *node) setSettler(m *node, on bool) {
	m.settled = m.settled || on
	n.decidesOn(ordering.Decision{Deed: ordering.Settle, Device: m.self.Device, Name: m.name(), On: on})
}

// settles reports whether m is a settler (a designated voter) according to n's graph.
func (n *node) settles(m *node) bool {
	return slices.Contains(n.core.Graph().Settlers(), m.self.Device)
}

// anySettled reports whether any node was ever designated as a settler.
func (w *World) anySettled() bool {
	return slices.ContainsFunc(w.nodes, func(n *node) bool { return n.settled })
}

// chooseSettlers designates all mailboxes as settlers in half of the worlds. It runs at the end of the first
// phase.
func (w *World) chooseSettlers() {
	if !w.opt.Mailboxes || w.mailboxRand.IntN(2) == 0 {
		return
	}
	mailboxes, _ := split(w.nodes)
	for _, m := range mailboxes {
		w.creator().setSettler(m, true)
	}
	w.run(within(w.mailboxRand, 0, 3*w.stable()), nil)
}

// planMailboxes schedules the mailbox faults.
func (w *World) planMailboxes() {
	if !w.opt.Mailboxes {
		return
	}
	for range w.mailboxRand.IntN(maxMailboxFaults + 1) {
		w.during(within(w.mailboxRand, 0, w.plan.safety), w.hitMailbox)
	}
}

func (w *World) hitMailbox() {
	r, admin := w.mailboxRand, w.creator()
	mailboxes, members := split(w.nodes)
	m, brief := pick(r, mailboxes), within(r, 50*time.Millisecond, 6*time.Second)
	if admins := w.admins(); len(admins) > 0 {
		admin = pick(r, admins)
	}
	decides := admin.runs() && admin.core != nil && !admin.older
	switch k := r.IntN(10); {
	case k == 0:
		m.kill()
		w.during(brief, m.revive)
	case k == 1:
		m.setMailboxFull(true)
		w.during(brief, func() { m.setMailboxFull(false) })
	case k == 2:
		m.withholdsEntries = true
		w.during(brief, func() { m.withholdsEntries = false })
	case k == 3: // the members sleep, and wake one at a time
		for i, n := range members {
			n.sleep()
			w.during(time.Duration(i)*brief/2, func() { n.wake(0) })
			w.during(time.Duration(i+1)*brief/2, n.sleep)
		}
	case !decides:
	case k == 4 && m.runs() && !m.leaving && admin.core.Graph().IsMailbox(m.self.Device):
		admin.removes(m)
		if w.expendable(m) {
			(&injection{World: w, r: r, brief: brief, k: r.IntN(1 << 20)}).planDeparture(m)
		} else {
			m.leaving, m.lingers = true, true // keep it running so that it can hand over its vote
		}
	case k == 5:
		m = pick(r, members)
		fallthrough
	default:
		if !m.older && !m.leaving { // check leaving, since a full disk may have lost m's removal
			admin.setSettler(m, !admin.settles(m))
		}
	}
	w.troubled = true
}

// setMailboxFull sets whether the mailbox n is full. A full mailbox rejects runs and yields leadership if there are
// other voters.
func (n *node) setMailboxFull(full bool) {
	n.w.note(n.i, "is full: %t", full)
	n.mailboxFull = full
	n.health()
}

// yields reports whether the full mailbox n should give up leadership by reporting its disk as unwritable.
func (n *node) yields() bool { return n.mailboxFull && len(n.core.Order().Voters) > 1 }

// refuses reports whether n drops m. A full mailbox without a seat drops Raft messages, because their records
// contain runs.
func (n *node) refuses(m ordering.Message) bool {
	_, records := m.(*ordering.Raft)
	return records && n.mailboxFull && !n.core.HasSeat(n.self.Device)
}

// keepsBack reports whether n suppresses m because it is a mailbox that withholds entries.
func (n *node) keepsBack(m ordering.Message) bool {
	_, push := m.(*ordering.Push)
	return push && n.withholdsEntries
}

// healMailboxes clears the mailbox faults. If there was ever a settler, it also upgrades older nodes, which
// might not follow one.
func (w *World) healMailboxes() {
	for _, n := range w.nodes {
		n.withholdsEntries = false
		if n.mailboxFull {
			n.setMailboxFull(false)
		}
		if n.older && w.anySettled() {
			n.kill()
			n.older = false
		}
	}
}

// takeTurns is an extra phase in which the members come online one at a time. It checks that:
//   - each receives the others' earlier messages through a mailbox (M1)
//   - if only mailboxes vote, its own message becomes final (M3)
//   - what a sole voter made final is also final for later members (M14)
func (w *World) takeTurns() {
	mailboxes, members := split(w.staying())
	if len(mailboxes) == 0 || w.anyOlder() || !w.creator().core.Graph().IsMailbox(mailboxes[0].self.Device) {
		return
	}
	w.act++
	w.troubled = true
	final := !slices.ContainsFunc(w.canon.newestConfs(1)[0].voters, func(o ordering.Origin) bool {
		return !slices.Contains(mailboxes, w.owner(o))
	})
	final = final && !slices.ContainsFunc(members, w.creator().settles) // a member may be about to become a voter
	for _, n := range members {
		n.kill()
	}
	w.mailboxRand.Shuffle(len(members), func(i, j int) { members[i], members[j] = members[j], members[i] })
	var attested uint64 // final index when the last sole voter went offline
	for _, n := range members[:min(len(members), 3)] {
		w.run(within(w.mailboxRand, 0, 3*time.Second), nil)
		n.revive()
		w.messages++
		n.post("alone", w.draft(n, w.messages))
		w.await("M1", 30*time.Second, func() string { return w.unmailed(n, mailboxes[0]) })
		w.await("M14", 30*time.Second, func() string { return w.unattested(n, attested) })
		if final {
			w.await("M3", 30*time.Second, func() string { return w.disagreement([]*node{n, mailboxes[0]}) })
		} else if w.fail == nil && slices.Equal(n.core.Order().Voters, []ordering.Origin{n.self}) {
			w.run(3*time.Second, nil)
			index := n.disk.index
			w.run(2*time.Second, nil)
			if n.disk.index == index && mailboxes[0].disk.index == index && n.core.HasSeat(n.self.Device) {
				attested = index
			}
		}
		n.kill()
	}
	if w.fail == nil {
		w.healAll()
	}
}

// loseSettlers is an extra phase in which all settlers are lost permanently. An administrator revokes their
// role and recovers the room without them (M5).
func (w *World) loseSettlers() {
	if !w.anySettled() {
		return
	}
	r, c, voters := w.mailboxRand, w.creator(), w.canon.newestConfs(1)[0].voters
	lost := slices.DeleteFunc(w.staying(), func(n *node) bool { return !c.settles(n) })
	_, heirs := split(slices.DeleteFunc(w.staying(), c.settles))
	if len(heirs) == 0 || slices.ContainsFunc(voters, func(o ordering.Origin) bool { return !slices.Contains(lost, w.owner(o)) }) {
		return
	}
	w.act++
	heir := pick(r, heirs)
	if !c.isAdmin(heir) {
		c.decides(ordering.Appoint, heir)
	}
	w.await("U8", 30*time.Second, func() string {
		if !heir.isAdmin(heir) {
			return "the appointment has not arrived"
		}
		return w.disagreement(w.staying())
	})
	if len(voters) == 1 && lost[0].mailbox && w.owner(voters[0]) == lost[0] && r.IntN(2) == 0 && !w.restore(lost[0], heirs) {
		return
	}
	for range r.IntN(8) {
		w.during(within(r, 0, 50*time.Millisecond), w.postRandom)
	}
	w.run(within(r, 0, 60*time.Millisecond), nil)
	if !w.run(5*time.Second, func() bool { return !w.unshared(lost...) }) {
		return
	}
	for _, n := range lost {
		n.leaving = true
		n.vanish()
	}
	if w.unshared(lost...) { // their in-flight commits may have completed
		return
	}
	for _, d := range heir.core.Graph().Settlers() {
		if m := w.find(d); m.mailbox && r.IntN(2) == 0 {
			heir.removes(m)
		} else {
			heir.setSettler(m, false)
		}
	}
	w.run(time.Second, nil)
	w.tryToRecover(heir)
	all := w.staying()
	w.await("U15", 2*time.Minute+2*w.hold()+2*w.stable(), func() string {
		if f := w.canon.newestConfs(1)[0]; !slices.Contains(f.voters, heir.self) && slices.Equal(f.voters, voters) {
			return "the administrator has not gone on yet"
		}
		return w.disagreement(all)
	})
	if w.fail == nil {
		w.stats.TakenBack++
		w.canon.checkAgreement(w, all)
	}
}

// restore rolls the sole voting mailbox m back to a backup. The first member it then meets has missed the
// newer finals (M13). It reports whether the scenario can continue, which requires m to detect the rollback
// once the others return.
func (w *World) restore(m *node, members []*node) bool {
	if len(members) < 2 || w.fail != nil {
		return w.fail == nil
	}
	r, instance := w.mailboxRand, m.instance
	r.Shuffle(len(members), func(i, j int) { members[i], members[j] = members[j], members[i] })
	late, writer := members[0], members[1]
	late.kill()
	w.run(within(r, 0, 5*time.Second), nil)
	image := m.disk.image()
	w.messages++
	writer.post("after the backup", w.draft(writer, w.messages))
	w.await("M3", 30*time.Second, func() string { return w.unmailed(writer, m) + w.disagreement([]*node{writer, m}) })
	for _, n := range w.staying() {
		if n != m {
			n.kill()
		}
	}
	if w.unshared(m) { // the rollback would lose that data
		return false
	}
	m.kill()
	w.faults = w.faults.With(OldImage)
	m.disk, m.rolledBack, m.copied = image, true, true
	m.revive()
	late.revive()
	w.messages++
	late.post("alone", w.draft(late, w.messages))
	w.run(within(r, time.Second, 10*time.Second), nil)
	w.heal(w.staying())
	w.await("M13", 30*time.Second, func() string {
		if m.instance == instance {
			return "the mailbox has not learned that it was set back"
		}
		return ""
	})
	w.stats.Restored++
	return w.fail == nil
}

// unshared reports whether the nodes in lost have finals or records that no other node has. Their whole log
// counts, since a sole voter commits everything it appends.
func (w *World) unshared(lost ...*node) bool {
	var theirs, ours uint64
	var origins []ordering.Origin
	for _, n := range w.nodes {
		if slices.Contains(lost, n) {
			theirs, origins = max(theirs, n.disk.last()), append(origins, n.self)
		} else {
			ours = max(ours, n.disk.control.Hard.Commit)
		}
	}
	return theirs > ours || w.holdUniqueData(origins)
}
