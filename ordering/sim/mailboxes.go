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

// mailboxState is the mailbox-related state of a node.
type mailboxState struct {
	mailbox          bool
	mailboxFull      bool // out of space for runs
	withholdsEntries bool // withholds entries from peers
	everSettler      bool // was designated as a settler at some point
}

// addMailboxes adds one to three mailbox nodes, if enabled, and turns off the fault classes that are not
// simulated with mailboxes. numbers holds unused node numbers, counted from 0.
func (w *World) addMailboxes(numbers []int) {
	if !w.opt.Mailboxes {
		return
	}
	w.mailboxRand = newRand(w.opt.Seed, streamMailboxes)
	w.faults &^= Faults(0).With(OldImage, Fork, Liar, Lose)
	for _, number := range numbers[:1+w.mailboxRand.IntN(maxMailboxes)] {
		n := w.newNode(len(w.nodes), number+1, false)
		n.mailbox = true
		w.nodes = append(w.nodes, n)
	}
}

// splitMailboxes partitions nodes into mailboxes and members.
func splitMailboxes(nodes []*node) (mailboxes, members []*node) {
	for _, n := range nodes {
		if n.mailbox {
			mailboxes = append(mailboxes, n)
		} else {
			members = append(members, n)
		}
	}
	return mailboxes, members
}

// pick returns a random one of nodes.
func pick(r *rand.Rand, nodes []*node) *node { return nodes[r.IntN(len(nodes))] }

// setMailbox makes the administrator n add or remove the mailbox m.
func (n *node) setMailbox(m *node, on bool) {
	n.postDecision(ordering.Decision{Deed: ordering.Mailbox, Device: m.self.Device, Name: m.name(), On: on})
}

// setSettler makes the administrator n designate m as a settler, or revoke that.
func (n *node) setSettler(m *node, on bool) {
	m.everSettler = m.everSettler || on
	n.postDecision(ordering.Decision{Deed: ordering.Settle, Device: m.self.Device, Name: m.name(), On: on})
}

// isSettler reports whether m is a settler (a designated voter) according to n's graph.
func (n *node) isSettler(m *node) bool {
	return slices.Contains(n.core.Graph().Settlers(), m.self.Device)
}

// anySettled reports whether any node was ever designated as a settler.
func (w *World) anySettled() bool {
	return slices.ContainsFunc(w.nodes, func(n *node) bool { return n.everSettler })
}

// chooseSettlers designates all mailboxes as settlers in half of the worlds. It runs at the end of the first
// phase.
func (w *World) chooseSettlers() {
	if !w.opt.Mailboxes || w.mailboxRand.IntN(2) == 0 {
		return
	}
	mailboxes, _ := splitMailboxes(w.nodes)
	for _, m := range mailboxes {
		w.creator().setSettler(m, true)
	}
	w.run(randomDuration(w.mailboxRand, 0, 3*w.stableWait()), nil)
}

// planMailboxes schedules the mailbox faults.
func (w *World) planMailboxes() {
	if !w.opt.Mailboxes {
		return
	}
	for range w.mailboxRand.IntN(maxMailboxFaults + 1) {
		w.afterInPhase(randomDuration(w.mailboxRand, 0, w.plan.faultTime), w.injectMailboxFault)
	}
}

// injectMailboxFault injects one random mailbox fault, or makes an administrator change a mailbox or a settler.
func (w *World) injectMailboxFault() {
	r := w.mailboxRand
	mailboxes, members := splitMailboxes(w.nodes)
	m := pick(r, mailboxes)
	duration := randomDuration(r, 50*time.Millisecond, 6*time.Second)
	admin := w.creator()
	if admins := w.admins(); len(admins) > 0 {
		admin = pick(r, admins)
	}
	canDecide := admin.hasRunningCore() && !admin.oldVersion
	variant := r.IntN(10)
	switch {
	case variant == 0:
		m.kill()
		w.afterInPhase(duration, m.revive)
	case variant == 1:
		m.setMailboxFull(true)
		w.afterInPhase(duration, func() { m.setMailboxFull(false) })
	case variant == 2:
		m.withholdsEntries = true
		w.afterInPhase(duration, func() { m.withholdsEntries = false })
	case variant == 3: // the members sleep, and wake one at a time
		for i, n := range members {
			n.sleep()
			w.afterInPhase(time.Duration(i)*duration/2, func() { n.wake(0) })
			w.afterInPhase(time.Duration(i+1)*duration/2, n.sleep)
		}
	case !canDecide: // the remaining variants need an administrator
	case variant == 4 && admin.canRemoveMailbox(m):
		w.removeMailbox(admin, m, duration)
	case variant == 5:
		admin.toggleSettler(pick(r, members))
	default:
		admin.toggleSettler(m)
	}
	w.extraFaults = true
}

// canRemoveMailbox reports whether m is running and is still a mailbox according to n's graph.
func (n *node) canRemoveMailbox(m *node) bool {
	return m.isRunning() && !m.leaving && n.core.Graph().IsMailbox(m.self.Device)
}

// removeMailbox makes admin remove the mailbox m. duration scales the time after which m may stop.
func (w *World) removeMailbox(admin, m *node, duration time.Duration) {
	admin.remove(m)
	if !w.expendable(m) {
		m.leaving = true
		m.lingers = true // keep it running so that it can hand over its vote
		return
	}
	r := w.mailboxRand
	s := &injection{World: w, r: r, duration: duration, variant: r.IntN(1 << 20)}
	s.planDeparture(m)
}

// toggleSettler makes the administrator n designate m as a settler, or revoke that if m is one already.
func (n *node) toggleSettler(m *node) {
	if !m.oldVersion && !m.leaving { // check leaving, since a full disk may have lost m's removal
		n.setSettler(m, !n.isSettler(m))
	}
}

// setMailboxFull sets whether the mailbox n is full. A full mailbox rejects runs and yields leadership if there are
// other voters.
func (n *node) setMailboxFull(full bool) {
	n.w.note(n.i, "is full: %t", full)
	n.mailboxFull = full
	n.queueHealthReport()
}

// yieldsLeadership reports whether the full mailbox n should give up leadership by reporting its disk as unwritable.
func (n *node) yieldsLeadership() bool { return n.mailboxFull && len(n.core.Order().Voters) > 1 }

// refuses reports whether n drops m. A full mailbox without a seat drops Raft messages, because their records
// contain runs.
func (n *node) refuses(m ordering.Message) bool {
	_, isRaft := m.(*ordering.Raft)
	return isRaft && n.mailboxFull && !n.core.HasSeat(n.self.Device)
}

// withholdsPush reports whether n suppresses m because it is a mailbox that withholds entries.
func (n *node) withholdsPush(m ordering.Message) bool {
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
		if n.oldVersion && w.anySettled() {
			n.kill()
			n.oldVersion = false
		}
	}
}

// takeTurns is an extra phase in which the members come online one at a time. It checks that:
//   - each receives the others' earlier messages through a mailbox (M1)
//   - if only mailboxes vote, its own message becomes final (M3)
//   - what a sole voter made final is also final for later members (M14)
func (w *World) takeTurns() {
	mailboxes, members := splitMailboxes(w.staying())
	if len(mailboxes) == 0 || w.anyOldVersion() {
		return
	}
	mailbox := mailboxes[0]
	if !w.creator().core.Graph().IsMailbox(mailbox.self.Device) {
		return
	}
	w.phase++
	w.extraFaults = true
	// A member that is a settler may be about to become a voter.
	onlyMailboxesVote := w.allOwnedBy(w.canon.newestConfs(1)[0].voters, mailboxes) &&
		!slices.ContainsFunc(members, w.creator().isSettler)
	for _, n := range members {
		n.kill()
	}
	w.mailboxRand.Shuffle(len(members), func(i, j int) { members[i], members[j] = members[j], members[i] })
	var attested uint64 // final index when the last sole voter went offline
	for _, n := range members[:min(len(members), 3)] {
		w.run(randomDuration(w.mailboxRand, 0, 3*time.Second), nil)
		n.revive()
		w.messages++
		n.post("alone", w.draft(n, w.messages))
		w.await("M1", 30*time.Second, func() string { return w.mailboxMismatch(n, mailbox) })
		w.await("M14", 30*time.Second, func() string { return w.missingAttested(n, attested) })
		if onlyMailboxesVote {
			w.await("M3", 30*time.Second, func() string { return w.disagreement([]*node{n, mailbox}) })
		} else if w.fail == nil && slices.Equal(n.core.Order().Voters, []ordering.Origin{n.self}) {
			if index, ok := w.awaitAttestation(n, mailbox); ok {
				attested = index
			}
		}
		n.kill()
	}
	if w.fail == nil {
		w.healAll()
	}
}

// allOwnedBy reports whether each of origins is the current origin of one of nodes.
func (w *World) allOwnedBy(origins []ordering.Origin, nodes []*node) bool {
	for _, o := range origins {
		if !slices.Contains(nodes, w.nodeByOrigin(o)) {
			return false
		}
	}
	return true
}

// awaitAttestation gives a sole voter time to attest its final list to mailbox, and returns the length of the list.
// ok is true if the list stopped growing, the mailbox has all of it, and the voter still has its seat.
func (w *World) awaitAttestation(voter, mailbox *node) (index uint64, ok bool) {
	w.run(3*time.Second, nil)
	index = voter.disk.finalCount
	w.run(2*time.Second, nil)
	inSync := voter.disk.finalCount == index && mailbox.disk.finalCount == index
	return index, inSync && voter.core.HasSeat(voter.self.Device)
}

// loseSettlers is an extra phase in which all settlers are lost permanently. An administrator revokes their
// role and recovers the room without them (M5).
func (w *World) loseSettlers() {
	if !w.anySettled() {
		return
	}
	r := w.mailboxRand
	creator := w.creator()
	voters := w.canon.newestConfs(1)[0].voters
	settlers := slices.DeleteFunc(w.staying(), func(n *node) bool { return !creator.isSettler(n) })
	_, heirs := splitMailboxes(slices.DeleteFunc(w.staying(), creator.isSettler))
	if len(heirs) == 0 || !w.allOwnedBy(voters, settlers) {
		return
	}
	w.phase++
	heir := pick(r, heirs)
	w.ensureAdmin(heir)
	soleVoterIsMailbox := len(voters) == 1 && settlers[0].mailbox && w.nodeByOrigin(voters[0]) == settlers[0]
	if soleVoterIsMailbox && r.IntN(2) == 0 {
		if !w.rollBackMailbox(settlers[0], heirs) {
			return
		}
	}
	if w.losePermanently(settlers) {
		w.recoverFromLostSettlers(heir, voters)
	}
}

// ensureAdmin makes the creator appoint heir if necessary, and waits until all nodes agree.
func (w *World) ensureAdmin(heir *node) {
	creator := w.creator()
	if !creator.isAdmin(heir) {
		creator.decide(ordering.Appoint, heir)
	}
	w.await("U8", 30*time.Second, func() string {
		if !heir.isAdmin(heir) {
			return "the appointment has not arrived"
		}
		return w.disagreement(w.staying())
	})
}

// losePermanently stops the nodes in lost for good, shortly after some posts. It returns false if they have data
// that no other node has, since no recovery can preserve that.
func (w *World) losePermanently(lost []*node) bool {
	r := w.mailboxRand
	for range r.IntN(8) {
		w.afterInPhase(randomDuration(r, 0, 50*time.Millisecond), w.postRandom)
	}
	w.run(randomDuration(r, 0, 60*time.Millisecond), nil)
	shared := w.run(5*time.Second, func() bool { return !w.haveUnreplicatedData(lost...) })
	if !shared {
		return false
	}
	for _, n := range lost {
		n.leaving = true
		n.stopPermanently()
	}
	return !w.haveUnreplicatedData(lost...) // their in-flight commits may have completed
}

// recoverFromLostSettlers makes the administrator heir revoke all settlers and recover the room. The voters must
// then change from oldVoters, and the remaining nodes must converge.
func (w *World) recoverFromLostSettlers(heir *node, oldVoters []ordering.Origin) {
	for _, d := range heir.core.Graph().Settlers() {
		m := w.nodeByDevice(d)
		if m.mailbox && w.mailboxRand.IntN(2) == 0 {
			heir.remove(m)
		} else {
			heir.setSettler(m, false)
		}
	}
	w.run(time.Second, nil)
	w.tryToRecover(heir)
	all := w.staying()
	w.await("U15", w.convergenceLimit(2*time.Minute), func() string {
		voters := w.canon.newestConfs(1)[0].voters
		if !slices.Contains(voters, heir.self) && slices.Equal(voters, oldVoters) {
			return "the administrator has not gone on yet"
		}
		return w.disagreement(all)
	})
	if w.fail == nil {
		w.stats.TakenBack++
		w.canon.checkAgreement(w, all)
	}
}

// rollBackMailbox rolls the sole voting mailbox m back to a backup. The first member it then meets has missed the
// newer finals (M13). It reports whether the scenario can continue, which requires m to detect the rollback
// once the others return.
func (w *World) rollBackMailbox(m *node, members []*node) bool {
	if len(members) < 2 || w.fail != nil {
		return w.fail == nil
	}
	r := w.mailboxRand
	instance := m.instance
	r.Shuffle(len(members), func(i, j int) { members[i], members[j] = members[j], members[i] })
	late, writer := members[0], members[1]
	late.kill()
	w.run(randomDuration(r, 0, 5*time.Second), nil)
	image := m.disk.image()
	w.messages++
	writer.post("after the backup", w.draft(writer, w.messages))
	w.await("M3", 30*time.Second, func() string {
		return w.mailboxMismatch(writer, m) + w.disagreement([]*node{writer, m})
	})
	for _, n := range w.staying() {
		if n != m {
			n.kill()
		}
	}
	if w.haveUnreplicatedData(m) { // the rollback would lose that data
		return false
	}
	m.kill()
	w.faults = w.faults.With(OldImage)
	m.disk = image
	m.rolledBack = true
	m.copied = true
	m.revive()
	late.revive()
	w.messages++
	late.post("alone", w.draft(late, w.messages))
	w.run(randomDuration(r, time.Second, 10*time.Second), nil)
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

// haveUnreplicatedData reports whether the nodes in lost have finals or records that no other node has. Their whole log
// counts, since a sole voter commits everything it appends.
func (w *World) haveUnreplicatedData(lost ...*node) bool {
	var lostLast, othersCommit uint64 // highest log indexes
	var origins []ordering.Origin
	for _, n := range w.nodes {
		if slices.Contains(lost, n) {
			lostLast = max(lostLast, n.disk.lastIndex())
			origins = append(origins, n.self)
		} else {
			othersCommit = max(othersCommit, n.disk.control.Hard.Commit)
		}
	}
	return lostLast > othersCommit || w.holdUniqueData(origins)
}
