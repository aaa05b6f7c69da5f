package sim

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/internal/lab/timeline"
	"tertulia/ordering"
	"tertulia/ordering/mutant"
	"tertulia/ordering/room"
)

// midpointSource is a rand.Source that always returns the midpoint of its range.
type midpointSource struct{}

func (midpointSource) Uint64() uint64 { return 1<<63 - 1 }

// room creates the script's world:
//
//	room n1 n2 n3 n4 absent=n4 stable=1s hold=2s
//
// The first node is the creator, and a higher number means a higher rank. mutant=NAME injects that bug into
// all replicas. attestations=off loses every attestation, so that a scene can test a rule that P15 would hide. The
// command returns once the voter set is complete and the highest-ranking voter leads.
func (s *script) room(args []string) error {
	o := parseArgs(args)
	p, err := parsePlan(o)
	if err != nil {
		return err
	}
	begins, err := modeOf(cmp.Or(o.key("ordering"), "leader"))
	if err != nil {
		return fmt.Errorf("%w; the lab also takes ordering=both", err)
	}
	absent := o.key("absent")
	losesAttestations := o.key("attestations") == "off"
	rule := o.key("mutant")
	bug := cmp.Or(s.mutantNames[rule], mutant.Mutant(rule))
	if bug != mutant.None && !slices.Contains(mutant.All(), bug) {
		return fmt.Errorf("no rule is called %.40q", rule)
	}
	least, most := 1, maxScriptNodes
	if s.rec != nil {
		least, most = timeline.MinNodes, timeline.MaxNodes
	}
	err = o.unused()
	if err != nil || len(o.words) < least || len(o.words) > most {
		return usage(err, fmt.Sprintf("%d to %d nodes", least, most))
	}
	s.w = s.lab.scriptWorld(p, bug)
	w := s.w
	w.epochs.initialMode = begins
	w.rec = s.rec
	w.losesAttestations = losesAttestations
	for i, name := range o.words {
		number, err := strconv.Atoi(strings.TrimPrefix(name, "n"))
		if err != nil || name != "n"+strconv.Itoa(number) || s.find(name) != nil {
			return fmt.Errorf("%q is not a name like n1, or it stands twice", name)
		}
		if i == 0 {
			w.genesis, w.room = s.lab.genesis(0, number, w.epochs.initialMode)
		}
		w.addNode(number)
	}
	s.shown = make([]nodeView, len(w.nodes))
	return s.startRoom(absent)
}

// parsePlan returns the timing of a script's world. It removes the keys that override the defaults from o.
func parsePlan(o *arguments) (plan, error) {
	p := plan{
		waits: room.Waits{Stable: time.Second, Hold: 2 * time.Second, Readmit: time.Second},
		fsync: 1,
		delay: time.Millisecond,
	}
	fields := map[string]*time.Duration{
		"stable":  &p.waits.Stable,
		"hold":    &p.waits.Hold,
		"evict":   &p.waits.Evict,
		"readmit": &p.waits.Readmit,
		"replace": &p.waits.Replace,
		"delay":   &p.delay,
	}
	for key, field := range fields {
		if err := o.duration(key, field); err != nil {
			return plan{}, err
		}
	}
	return p, nil
}

// startRoom starts all nodes but the absent ones, and waits until the room is at rest.
func (s *script) startRoom(absent string) error {
	w := s.w
	late, err := s.nodeList(absent)
	if err != nil {
		return err
	}
	w.nodes[0].start()
	for _, n := range w.nodes[1:] {
		if !slices.Contains(late, n) {
			w.admit(n)
			n.start()
		}
	}
	ok := s.advance(maxScriptWait, func() bool { return s.unsettled() == "" })
	s.lines = nil // the trace begins here
	s.out.Reset()
	s.began = w.now
	if w.fail != nil {
		return fmt.Errorf("invariant %s breaks while the room is created", w.fail.Invariant)
	}
	if !ok {
		return fmt.Errorf("does not come to rest: %s", s.unsettled())
	}
	seats := s.seatsOf(w.canon.newestConfs(1)[0])
	s.traceEvent(fmt.Sprintf("at rest: %s, %s leads term %d", seats, s.leader(), s.term()), "")
	return s.mark(nil)
}

// scriptWorld returns an empty world with randomness disabled.
func (l *Lab) scriptWorld(p plan, m mutant.Mutant) *World {
	w := l.emptyWorld(Options{Mutant: m}, rand.New(midpointSource{}), rand.New(midpointSource{}))
	w.plan = p
	return w
}

// addNode adds a node to a world that has not begun.
func (w *World) addNode(number int) {
	i := len(w.nodes)
	n := w.newNode(i, number, i == 0)
	n.rng = rand.New(midpointSource{})
	n.beatOffset = time.Duration(i) * heartbeatInterval / maxNodes
	w.nodes = append(w.nodes, n)
	w.links = append(w.links, nil)
	for j := range i {
		w.links[j] = append(w.links[j], &link{i: j, j: i, delay: w.plan.delay})
	}
	for j := range i + 1 {
		w.links[i] = append(w.links[i], &link{i: i, j: j, delay: w.plan.delay})
	}
}

// runningMembers returns the nodes that run and are members.
func (s *script) runningMembers() []*node {
	return slices.DeleteFunc(slices.Clone(s.w.nodes), func(n *node) bool {
		return !n.isRunning() || n.core == nil || n.leaving
	})
}

// term returns the highest term of the running nodes.
func (s *script) term() (t uint64) {
	for _, n := range s.runningMembers() {
		t = max(t, n.disk.control.Hard.Term)
	}
	return t
}

// leader names the leader of the highest term that has one.
func (s *script) leader() string {
	best := ""
	var term uint64
	for _, n := range s.runningMembers() {
		if n.leading && n.term > term {
			best = n.title()
			term = n.term
		}
	}
	return best
}

// unsettled returns "" if the running nodes agree, the voter set is complete and all follow the
// highest-ranking voter. Otherwise it describes what is missing.
func (s *script) unsettled() string {
	w := s.w
	all := s.runningMembers()
	if why := w.disagreement(all); why != "" {
		return why
	}
	for _, n := range all {
		if k := n.core.Graph().MemberCount(); k < len(all) {
			return fmt.Sprintf("%s knows %d members", n.title(), k)
		}
	}
	voters := min(len(all), 5)
	if voters%2 == 0 {
		voters--
	}
	if why := s.missingVoters(voters); why != "" {
		return why
	}
	if s.leader() == "" {
		return "nobody leads"
	}
	viewSize := voters // in a large room, only voters are in the view
	if len(all) <= w.smallRoomLimit() {
		viewSize = len(all)
	}
	for _, n := range all {
		if o := n.core.Order(); len(o.View) < viewSize || len(o.WaitingFor) > 0 {
			return n.title() + " has a view of " + s.names(o.View)
		}
	}
	return w.wrongLeader(all)
}

// missingVoters returns "" if there are at least want voters, all of them current instances, and no configuration
// change is in progress. Otherwise it describes what is missing.
func (s *script) missingVoters(want int) string {
	confs := s.w.canon.newestConfs(1)
	if len(confs) == 0 || len(confs[0].voters) < want || confs[0].changing() {
		return "seats are not filled"
	}
	for _, o := range confs[0].voters {
		if s.w.nodeByOrigin(o) == nil {
			return s.name(o) + " votes, but has ended"
		}
	}
	return ""
}

// modeOf reads the name of a mode.
func modeOf(name string) (ordering.Mode, error) {
	for _, m := range []ordering.Mode{ordering.Lamport, ordering.Leader} {
		if modeNames[m] == name {
			return m, nil
		}
	}
	return 0, fmt.Errorf("%q is neither lamport nor leader", name)
}

var modeNames = [...]string{ordering.Lamport: "lamport", ordering.Leader: "leader"}
