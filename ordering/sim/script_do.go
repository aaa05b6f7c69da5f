package sim

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

// say posts messages at a node:
//
//	say n1 "text" times=40 every=10ms size=1000
//
// times appends a counter to each text, and size pads it with dots. The same text posted at two nodes counts
// as one client message submitted twice.
func (s *script) say(args []string) error {
	n, err := s.nodeArg(args, 0)
	o := parseArgs(args[min(2, len(args)):])
	hasOneText := len(args) >= 2 && len(o.words) == 0 && strings.TrimSpace(args[1]) != ""
	if err != nil || !hasOneText {
		return usage(err, `a node and a text, as in: say n1 "hello"`)
	}
	times := 1
	var size int
	var every time.Duration
	counted := o.keys["times"] != ""
	err = cmp.Or(o.number("times", &times), o.number("size", &size), o.duration("every", &every), o.unused())
	if err != nil {
		return err
	}
	if err := s.rec.checkWrite(n, args[1], times, size); err != nil {
		return err
	}
	for i := range times {
		text := args[1]
		if counted {
			text = fmt.Sprintf("%s %d", text, i+1)
		}
		if every == 0 {
			s.speak(n, text, size)
		} else {
			s.w.after(time.Duration(i)*every, func() { s.speak(n, text, size) })
		}
	}
	return nil
}

// speak posts one message at n. A suspended process handles it when it resumes.
func (s *script) speak(n *node, text string, size int) {
	suspended := n.state == frozen || n.state == asleep
	if !n.isRunning() && !suspended {
		s.traceEvent(fmt.Sprintf("is not there to say %q", text), n.title())
		return
	}
	body := []byte(text + strings.Repeat(".", max(0, size-len(text))))
	n.input(func() {
		if n.core == nil {
			s.traceEvent(fmt.Sprintf("cannot say %q: the disk takes no writes", text), n.title())
			return
		}
		id := text
		if s.w.plan.teaching { // in the lab's rooms, equal texts are different messages
			id = strconv.Itoa(len(s.texts))
		}
		stamp := ordering.SignClient(s.lab.people[0], s.w.room, 0, n.self.Device, id, body)
		refs, err := n.core.Say(n.clock(), n.wallClock(), room.Draft{
			Kind:   ordering.LineMessage,
			Body:   body,
			Client: stamp,
		})
		if err != nil {
			s.traceEvent(fmt.Sprintf("cannot say %q: %v", text, err), n.title())
			return
		}
		n.pendingPosts = append(n.pendingPosts, pendingPost{refs[0], s.w.now})
		s.texts[refs[0].Hash] = text
		s.undecided = append(s.undecided, refs[0])
	})
}

// runFor implements "run 2s", which advances time. "run 10m leaders" traces only leader changes.
func (s *script) runFor(args []string) error {
	s.onlyLeader = len(args) == 2 && args[1] == "leaders"
	defer func() { s.onlyLeader = false }()
	if len(args) != 1 && !s.onlyLeader {
		return fmt.Errorf("want a duration")
	}
	d, err := durationUpTo(args[0], s.maxWait())
	s.advance(d, nil)
	return err
}

// mark saves the current state as the baseline for later conditions.
func (s *script) mark([]string) error {
	s.marked = mark{
		leaders:  s.w.stats.Leaders,
		messages: s.w.stats.Messages,
		term:     s.term(),
		order:    len(s.w.canon.order),
	}
	for _, n := range s.w.nodes {
		s.marked.index = append(s.marked.index, n.disk.finalCount)
	}
	return nil
}

// each returns a command that does something to each named node.
func each(do func(*node)) command {
	return func(s *script, args []string) error {
		list, err := s.nodeList(strings.Join(args, ","))
		if len(list) == 0 {
			return usage(err, "the name of a node")
		}
		for _, n := range list {
			do(n)
		}
		return err
	}
}

// crashPointNames has the script's name for each crash point.
var crashPointNames = []string{"before-commit", "during-commit", "after-commit", "between-sends", "before-advance"}

// kill implements "kill n1 n2". With "kill n3 at=after-commit nth=2", the node instead dies the nth time it
// reaches that step.
func (s *script) kill(args []string) error {
	o := parseArgs(args)
	at := o.key("at")
	nth := 1
	err := cmp.Or(o.number("nth", &nth), o.unused())
	if err != nil || len(o.words) == 0 {
		return usage(err, "the name of a node")
	}
	list, err := s.nodeList(strings.Join(o.words, ","))
	if err != nil || at == "" {
		for _, n := range list {
			n.kill()
		}
		return err
	}
	k := slices.Index(crashPointNames, at)
	if k < 0 {
		return fmt.Errorf("at is one of %s", strings.Join(crashPointNames, ", "))
	}
	for _, n := range list {
		n.crashAt = crashPoint(k)
		n.crashCountdown = nth
		n.restartDelay = 1000 * time.Hour
	}
	return nil
}

// wake implements "wake n3 3h": it wakes n3 and moves its wall clock forward by 3h.
func (s *script) wake(args []string) error {
	if len(args) != 2 {
		return fmt.Errorf("want names and a duration")
	}
	list, err := s.nodeList(args[0])
	if err != nil {
		return err
	}
	d, err := time.ParseDuration(args[1])
	for _, n := range list {
		n.wake(d)
	}
	return err
}

// nervous implements "nervous n1 n3 500ms": n1 wrongly suspects n3 for that long.
func (s *script) nervous(args []string) error {
	a, err := s.nodeArg(args, 0)
	if err != nil {
		return err
	}
	b, err := s.nodeArg(args, 1)
	if err != nil || len(args) != 3 {
		return usage(err, "two names and a duration")
	}
	d, err := time.ParseDuration(args[2])
	if err == nil {
		a.falseAlarm(b, d)
	}
	return err
}

// image saves a copy of a node's disk for the restore command.
func (s *script) image(args []string) error {
	n, err := s.nodeArg(args, 0)
	if err == nil {
		s.images[n] = n.disk.image()
		s.imageHistory = s.w.canon.branch()
	}
	return err
}

// restore restarts a node from the disk saved by the image command.
func (s *script) restore(args []string) error {
	n, err := s.nodeArg(args, 0)
	if err != nil {
		return err
	}
	if s.images[n] == nil {
		return fmt.Errorf("there is no image")
	}
	s.replace(n, s.images[n].image())
	return nil
}

// inherit restores a node's image as a new instance, which inherits the vote of the old one (P14).
// With "inherit n1 doomed", the node is checked against the history of the image until it starts over.
func (s *script) inherit(args []string) error {
	n, err := s.nodeArg(args, 0)
	if err != nil {
		return err
	}
	n.kill()
	n.predecessor = n.self
	n.recovering = true
	n.instance++
	n.self = s.w.lab.origin(n.i, n.instance)
	err = s.restore(args)
	if args[len(args)-1] == "doomed" {
		n.doomed = s.imageHistory
	}
	return err
}

// wipe empties a disk and restarts the node, as the same instance.
func (s *script) wipe(args []string) error {
	n, err := s.nodeArg(args, 0)
	if err == nil {
		s.replace(n, newDisk())
	}
	return err
}

// replace restarts n with the disk d, without signaling the rollback to its core.
func (s *script) replace(n *node, d *disk) {
	n.kill()
	s.w.faults = s.w.faults.With(OldImage)
	n.disk = d
	n.rolledBack = true
	n.doomed = nil // the old disk is from before the partition
	s.shown[n.i].index = d.finalCount
	n.revive()
}

// wall sets a wall clock: wall n3 1970, or wall n3 -5h.
func (s *script) wall(args []string) error {
	n, err := s.nodeArg(args, 0)
	if err != nil || len(args) != 2 {
		return usage(err, "a name and 1970 or a duration")
	}
	if args[1] == "1970" {
		n.wallError = wallErrorTo1970()
		return nil
	}
	n.wallError, err = time.ParseDuration(args[1])
	return err
}

// join admits nodes that were absent and starts them.
func (s *script) join(args []string) error {
	list, err := s.nodeList(strings.Join(args, ","))
	for _, n := range list {
		s.w.admit(n)
		n.start()
	}
	return err
}

// invite implements "invite n2 n4": the member n2 admits the absent node n4, which then starts.
func (s *script) invite(args []string) error {
	if len(args) != 2 {
		return fmt.Errorf("want a member and a newcomer, not %q", args)
	}
	both, err := s.nodeList(strings.Join(args, ","))
	if err == nil {
		both[0].admit(both[1])
		both[1].start()
	}
	return err
}

// remove makes the creator remove a member, which keeps running.
func (s *script) remove(args []string) error {
	n, err := s.nodeArg(args, 0)
	if err != nil {
		return err
	}
	n.leaving = true
	s.w.creator().remove(n)
	return nil
}

// readmit makes the creator readmit a removed member.
func (s *script) readmit(args []string) error {
	n, err := s.nodeArg(args, 0)
	if err != nil {
		return err
	}
	n.leaving = false
	s.w.creator().admit(n)
	return nil
}

// recover implements "recover n1": n1 recovers the room without its lost voters.
func (s *script) recover(args []string) error {
	n, err := s.nodeArg(args, 0)
	if err == nil {
		n.recover()
	}
	return err
}

// doomed implements "doomed n2,n4". It marks a partition whose order a recovery will discard. Its nodes are
// checked against a separate history until each restarts as a new instance. If the last node is doomed already, the others
// join its partition.
func (s *script) doomed(args []string) error {
	list, err := s.nodeList(strings.Join(args, ","))
	side := s.w.canon.branch()
	if len(list) > 0 && list[len(list)-1].doomed != nil {
		side = list[len(list)-1].doomed
	}
	for _, n := range list {
		n.doomed = side
	}
	return err
}

// poison implements "poison n1 n2 TS": n1 sends n2 an entry with the invalid timestamp TS.
func (s *script) poison(args []string) error {
	a, err := s.nodeArg(args, 0)
	if err != nil {
		return err
	}
	b, err := s.nodeArg(args, 1)
	bothHaveCores := err == nil && a.core != nil && b.core != nil
	if !bothHaveCores || len(args) != 3 {
		return usage(err, "two names of nodes that run, and a ts")
	}
	var ts uint64
	if _, err := fmt.Sscan(args[2], &ts); err != nil {
		return err
	}
	e := a.core.Graph().Next(a.self)
	e.TS = ts
	e.Kind = ordering.LineMessage
	e.Body = []byte("poison")
	e.Client = ordering.SignClient(s.lab.people[0], s.w.room, 0, a.self.Device, "poison", e.Body)
	run := ordering.SignRun(s.lab.devices[a.i], ordering.Seal(e))
	s.w.runs[run.Run().Last().Hash()] = run
	b.input(func() {
		if err := b.core.Receive(b.clock(), a.self.Device, run); err != nil {
			s.traceEvent(fmt.Sprintf("refuses ts %d of %s: %s", ts, a.title(), reasonOf(err)), b.title())
		} else {
			s.traceEvent(fmt.Sprintf("takes ts %d of %s", ts, a.title()), b.title())
		}
	})
	return nil
}

// reasonOf returns the reason of a refusal, which is the last word of its text.
func reasonOf(err error) string {
	text := err.Error()
	return text[strings.LastIndexByte(text, ' ')+1:]
}

// fork makes a member sign two versions of its next message and send the second to half of its peers.
func (s *script) fork(args []string) error {
	n, err := s.nodeArg(args, 0)
	if err == nil {
		s.w.faults = s.w.faults.With(Fork)
		n.forkPending = true
	}
	return err
}

// lie makes a member violate the protocol:
//   - "lie n4 feed n1,n2" sends n1 and n2 the forged message named "feed" in lies.
//   - "lie n4 claim n1 every=100ms" repeats a lie until the script ends.
//   - "lie n4 silent n1,n2" withholds Acks from n1 and n2.
//   - "lie n4 idle all" withholds all Raft messages.
func (s *script) lie(args []string) error {
	o := parseArgs(args)
	every := time.Duration(0)
	err := o.duration("every", &every)
	if err != nil || len(o.words) != 3 {
		return usage(err, "a name, a lie and names")
	}
	n, err := s.nodeArg(o.words, 0)
	if err != nil {
		return err
	}
	to, err := s.nodeList(o.words[2])
	if err != nil {
		return err
	}
	name := o.words[1]
	n.isLiar = true
	if name == "idle" {
		n.withholdsRaft = true
		return nil
	}
	if name == "silent" {
		for _, m := range to {
			n.ackMuted |= 1 << m.i
		}
		return nil
	}
	k := slices.IndexFunc(lies, func(l lie) bool { return l.name == name })
	if k < 0 {
		return fmt.Errorf("no lie is called %s", name)
	}
	var again func()
	again = func() {
		for _, m := range to {
			if m != n {
				n.sendLie(lies[k], m)
			}
		}
		if every > 0 {
			s.w.after(every, again)
		}
	}
	again()
	return nil
}

// backdate implements "backdate n4": n4 writes an entry that depends only on its own previous entry, ignoring
// the clock it has acknowledged.
func (s *script) backdate(args []string) error {
	n, err := s.nodeArg(args, 0)
	if err != nil || n.core == nil {
		return usage(err, "the name of a node that runs")
	}
	n.isLiar = true
	e := n.core.Graph().Next(n.self)
	e.Kind = ordering.LineJoined
	e.Deps = nil
	e.TS = n.core.Graph().ClockOf(n.self) + 1
	run := ordering.SignRun(s.lab.devices[n.i], ordering.Seal(e))
	s.texts[run.Run().Last().Hash()] = "backdated"
	n.input(func() { n.checkRefusal(n.core.Receive(n.clock(), n.self.Device, run)) })
	return nil
}

// crowd implements "crowd n2": n2 starts ordering.MaxDeps chains, enough to fill all dependency slots of
// another member's next entry. Their entries have the highest timestamps but depend on nothing newer than
// n2's last entry.
func (s *script) crowd(args []string) error {
	n, err := s.nodeArg(args, 0)
	if err != nil || n.core == nil {
		return usage(err, "the name of a node that runs")
	}
	n.isLiar = true
	n.input(func() {
		g := n.core.Graph()
		// Each new entry depends only on dep, whose timestamp is ts.
		dep := ordering.Ref{EntryID: ordering.EntryID{Origin: n.self, Seq: g.Have()[n.self]}}
		dep.Hash, _ = g.HashOf(dep.EntryID)
		ts := g.ClockOf(n.self)
		write := func(chain int) *ordering.Entry {
			o := n.self
			o.Instance[0] = byte(chain + 100)
			e := g.Next(o)
			e.Kind = ordering.KindNull
			e.Deps = []ordering.Ref{dep}
			e.TS = ts + 1
			x := ordering.Seal(e)
			n.checkRefusal(n.core.Receive(n.clock(), n.self.Device, ordering.SignRun(s.lab.devices[n.i], x)))
			return x
		}
		for clock := g.Clock(); ts < clock; { // raise ts with a sequence of linked entries
			x := write(int(ts % 2))
			dep = x.Ref()
			ts = x.TS
		}
		for i := range ordering.MaxDeps {
			write(i + 2)
		}
	})
	return nil
}

// twin implements "twin n2 n1": n2 creates another room with the same name, mode and invite, and sends its
// genesis to n1.
func (s *script) twin(args []string) error {
	a, err := s.nodeArg(args, 0)
	if err != nil {
		return err
	}
	b, err := s.nodeArg(args, 1)
	if err != nil || b.core == nil {
		return usage(err, "two names of nodes that run")
	}
	run, id := s.lab.genesis(a.i, a.number, s.w.epochs.initialMode)
	s.traceEvent(fmt.Sprintf("founds a room of the same name: the same room id is %t", id == s.w.room), a.title())
	b.input(func() {
		if err := b.core.Receive(b.clock(), a.self.Device, run); err != nil {
			s.traceEvent(fmt.Sprintf("refuses the other room's beginning: %s", reasonOf(err)), b.title())
		} else {
			s.traceEvent("takes the other room's beginning", b.title())
		}
	})
	return nil
}

// switchMode implements "switch lamport" and "switch leader": the creator requests that mode.
func (s *script) switchMode(args []string) error {
	mode, err := modeOf(strings.Join(args, " "))
	if err == nil {
		s.w.switchTo(mode)
	}
	return err
}
