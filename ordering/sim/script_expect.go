package sim

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// untilWait is the default timeout of the "until" command.
const untilWait = time.Minute

// predicate returns "" if a condition holds, or else why it does not.
type predicate func() string

// conditions returns the conditions by name. Args do not include the name.
func conditions() map[string]func(s *script, args []string) (predicate, error) {
	return map[string]func(s *script, args []string) (predicate, error){
		"rest":      (*script).isRest,
		"leader":    (*script).isLeader,
		"led":       (*script).isLed,
		"followed":  (*script).isFollowed,
		"elections": (*script).isElections,
		"term":      (*script).isTerm,
		"final":     (*script).isFinal,
		"news":      (*script).isNews,
		"once":      (*script).isOnce,
		"all":       (*script).isAll,
		"late":      (*script).isLate,
		"order":     (*script).isOrder,
		"last":      (*script).isLast,
		"finals":    (*script).isFinals,
		"shown":     (*script).isShown,
		"waits":     (*script).isWaits,
		"voters":    (*script).isVoters,
		"joint":     (*script).isJoint,
		"instance":  (*script).isInstance,
		"installs":  (*script).isInstalls,
		"dead":      (*script).isDead,
		"clock":     (*script).isClock,
		"epoch":     (*script).isEpoch,
		"admins":    (*script).isAdmins,
		"members":   (*script).isMembers,
		"caughtup":  (*script).isCaughtUp,
		"settled":   (*script).isSettled,
		"forks":     (*script).isForks,
		"sent":      (*script).isSent,
		"traffic":   (*script).isTraffic,
	}
}

var errConditionFailed = errors.New("does not hold")

// expect asserts a condition:
//   - "expect COND" or "expect not COND": now
//   - "expect COND within 2s": at some point in the next 2s
//   - "expect COND for 2s": throughout the next 2s
func (s *script) expect(args []string) error {
	args, within, during, err := cutTimeClause(args)
	if err != nil {
		return err
	}
	why, err := s.condition(args)
	if err != nil {
		return err
	}
	var held bool
	switch {
	case within > 0:
		held = s.advance(within, func() bool { return why() == "" })
	case during > 0:
		held = !s.advance(during, func() bool { return why() != "" })
	default:
		held = why() == ""
	}
	if !held && s.w.fail == nil {
		return fmt.Errorf("%w after %s: %s", errConditionFailed, max(within, during), why())
	}
	return nil
}

// cutTimeClause removes a trailing "within 2s" or "for 2s" from args, and returns its duration as within or during.
func cutTimeClause(args []string) (rest []string, within, during time.Duration, err error) {
	if len(args) < 3 {
		return args, 0, 0, nil
	}
	rest = args[:len(args)-2]
	keyword, value := args[len(args)-2], args[len(args)-1]
	if keyword != "within" && keyword != "for" {
		return args, 0, 0, nil
	}
	d, err := time.ParseDuration(value)
	if err != nil || d > maxScriptWait {
		return nil, 0, 0, fmt.Errorf("%q is not a duration up to %s", value, maxScriptWait)
	}
	if keyword == "for" {
		return rest, 0, d, nil
	}
	return rest, d, 0, nil
}

// until is like expect, but defaults to "within 1m".
func (s *script) until(args []string) error {
	hasTimeout := len(args) >= 3 && args[len(args)-2] == "within"
	if !hasTimeout {
		args = append(slices.Clone(args), "within", untilWait.String())
	}
	return s.expect(args)
}

// condition parses a condition with its arguments, which may be preceded by "not".
func (s *script) condition(args []string) (predicate, error) {
	negated := len(args) > 1 && args[0] == "not"
	if negated {
		args = args[1:]
	}
	if len(args) == 0 || conditions()[args[0]] == nil {
		return nil, fmt.Errorf("no such condition: %s", strings.Join(args, " "))
	}
	why, err := conditions()[args[0]](s, args[1:])
	if err != nil || !negated {
		return why, err
	}
	return func() string {
		if why() == "" {
			return strings.Join(args, " ")
		}
		return ""
	}, nil
}

// isRest implements "rest": the running nodes agree, the voter set is complete, and the highest-ranking voter
// leads.
func (s *script) isRest([]string) (predicate, error) { return s.unsettled, nil }

// isLeader implements "leader n3": n3 leads, and no node leads in a higher term.
func (s *script) isLeader(args []string) (predicate, error) {
	n, err := s.nodeArg(args, 0)
	return func() string {
		if l := s.leader(); l != n.title() {
			return "the leader is " + l
		}
		return ""
	}, err
}

// isCaughtUp implements "caughtup n4": n4 considers none of its peers to be catching up (L11).
func (s *script) isCaughtUp(args []string) (predicate, error) {
	n, err := s.nodeArg(args, 0)
	return func() string {
		for _, r := range n.core.Order().Replicas {
			if r.CatchingUp {
				return "a replica is catching up"
			}
		}
		return ""
	}, err
}

// isForks implements "forks n2": n2 has proof of a fork.
func (s *script) isForks(args []string) (predicate, error) {
	n, err := s.nodeArg(args, 0)
	return func() string {
		if len(n.core.Order().Forks) == 0 {
			return "it knows no fork"
		}
		return ""
	}, err
}

// isLed implements "led": there is a leader.
func (s *script) isLed([]string) (predicate, error) {
	return func() string {
		if s.leader() == "" {
			return "nobody leads"
		}
		return ""
	}, nil
}

// isFollowed implements "followed n3 [by n1,n2]": n1 and n2, or all running nodes, regard n3 as the leader.
func (s *script) isFollowed(args []string) (predicate, error) {
	n, err := s.nodeArg(args, 0)
	if err != nil {
		return nil, err
	}
	by, err := s.optionalNodes(args[1:], "by")
	return func() string {
		for _, m := range by() {
			if m.core == nil || m.core.Order().Leader != n.self {
				return m.title() + " does not follow it"
			}
		}
		return ""
	}, err
}

// isElections implements "elections 2": exactly 2 leaders were elected since the last "mark".
func (s *script) isElections(args []string) (predicate, error) {
	k, err := oneNumber(args)
	return func() string {
		if got := s.w.stats.Leaders - s.marked.leaders; got != k {
			return fmt.Sprintf("%d leaders since the mark", got)
		}
		return ""
	}, err
}

// isTraffic implements "traffic 50": the nodes have sent at most 50 frames since the last "mark".
func (s *script) isTraffic(args []string) (predicate, error) {
	limit, err := oneNumber(args)
	return func() string {
		if got := s.w.stats.Messages - s.marked.messages; got > limit {
			return fmt.Sprintf("%d frames since the mark", got)
		}
		return ""
	}, err
}

// isTerm implements "term same": the highest term is unchanged since the last "mark".
func (s *script) isTerm(args []string) (predicate, error) {
	if len(args) != 1 || args[0] != "same" {
		return nil, fmt.Errorf("want same")
	}
	return func() string {
		if t := s.term(); t != s.marked.term {
			return fmt.Sprintf("the term is %d, and was %d", t, s.marked.term)
		}
		return ""
	}, nil
}

// optionalNodes parses an optional trailing node list such as "at n1,n2". The default is all running nodes.
func (s *script) optionalNodes(args []string, word string) (func() []*node, error) {
	if len(args) == 0 {
		return s.runningMembers, nil
	}
	if len(args) != 2 || args[0] != word {
		return nil, fmt.Errorf("want %s and names", word)
	}
	list, err := s.nodeList(args[1])
	return func() []*node { return list }, err
}

// positions returns the indexes of a text in the final list.
func (s *script) positions(text string) (at []uint64) {
	for i := range s.w.canon.order {
		if s.texts[s.w.canon.order[i].hash] == text {
			at = append(at, uint64(i)+1)
		}
	}
	return at
}

// isFinal implements `final "text" [at n1,n2]`: the message is final on those nodes, or on all running nodes.
func (s *script) isFinal(args []string) (predicate, error) {
	if len(args) == 0 {
		return nil, fmt.Errorf("want a text")
	}
	where, err := s.optionalNodes(args[1:], "at")
	return func() string {
		places := s.positions(args[0])
		if len(places) == 0 {
			return "it is final nowhere"
		}
		for _, n := range where() {
			if n.disk.finalCount < places[0] {
				return n.title() + " has no such final"
			}
		}
		return ""
	}, err
}

// isNews implements "news at n3" (n3's final list has grown since the last "mark") and "news from n3" (a
// message by n3 has become final since then).
func (s *script) isNews(args []string) (predicate, error) {
	n, err := s.nodeArg(args, 1)
	if err != nil || (args[0] != "at" && args[0] != "from") {
		return nil, usage(err, "at or from and a name")
	}
	return func() string {
		if args[0] == "at" {
			if n.disk.finalCount > s.marked.index[n.i] {
				return ""
			}
			return "nothing new is final there"
		}
		for _, x := range s.w.canon.order[s.marked.order:] {
			if x.id.Origin.Device == n.self.Device {
				return ""
			}
		}
		return "nothing new of it is final"
	}, nil
}

// isOnce implements `once "text"`: the message is in the final list exactly once.
func (s *script) isOnce(args []string) (predicate, error) {
	return func() string {
		for _, text := range args {
			if k := len(s.positions(text)); k != 1 {
				return fmt.Sprintf("%q is there %d times", text, k)
			}
		}
		return ""
	}, nil
}

// isAll implements `all "text" 40`: "text 1" to "text 40" are in the final list, once each and in order.
func (s *script) isAll(args []string) (predicate, error) {
	if len(args) != 2 {
		return nil, fmt.Errorf("want a text and a number")
	}
	k, err := strconv.Atoi(args[1])
	if err != nil {
		return nil, err
	}
	var texts []string
	for i := range k {
		texts = append(texts, fmt.Sprintf("%s %d", args[0], i+1))
	}
	return s.isOrder(texts)
}

// isLate implements `late "text"`: the message is final and marked late.
func (s *script) isLate(args []string) (predicate, error) {
	return func() string {
		for _, text := range args {
			places := s.positions(text)
			if len(places) == 0 || !s.w.canon.fates[s.w.canon.order[places[0]-1].id].late {
				return fmt.Sprintf("%q is not marked", text)
			}
		}
		return ""
	}, nil
}

// isOrder implements `order "a" "b"`: the messages are in the final list, once each and in this order.
func (s *script) isOrder(args []string) (predicate, error) {
	return func() string {
		before := uint64(0)
		for _, text := range args {
			places := s.positions(text)
			if len(places) != 1 || places[0] < before {
				return fmt.Sprintf("%q is at %d, after %d", text, places, before)
			}
			before = places[0]
		}
		return ""
	}, nil
}

// isLast implements `last "text" 40`: the final list ends with "text 1" to "text 40", in order.
func (s *script) isLast(args []string) (predicate, error) {
	if len(args) != 2 {
		return nil, fmt.Errorf("want a text and a number")
	}
	k, err := strconv.Atoi(args[1])
	return func() string {
		order := s.w.canon.order
		for i := range k {
			want := fmt.Sprintf("%s %d", args[0], i+1)
			at := len(order) - k + i
			if at < 0 || s.texts[order[at].hash] != want {
				return fmt.Sprintf("%q is not at %d", want, at+1)
			}
		}
		return ""
	}, err
}

// isSettled implements "settled": no running node has an entry that waits for its place.
func (s *script) isSettled([]string) (predicate, error) {
	return func() string {
		for _, n := range s.runningMembers() {
			if waiting := n.core.Order().Tentative; waiting > 0 {
				return fmt.Sprintf("%s has %d tentative entries", n.title(), waiting)
			}
		}
		return ""
	}, nil
}

// isFinals implements "finals equal": all running nodes have the whole final list.
func (s *script) isFinals(args []string) (predicate, error) {
	if len(args) != 1 || args[0] != "equal" {
		return nil, fmt.Errorf("want equal")
	}
	return func() string {
		for _, n := range s.runningMembers() {
			if n.disk.finalCount != uint64(len(s.w.canon.order)) {
				return fmt.Sprintf("%s has %d of %d", n.title(), n.disk.finalCount, len(s.w.canon.order))
			}
		}
		return ""
	}, nil
}

// isShown implements `shown "text" [at n1]`: n1, or every running node, has the message, tentative or final.
func (s *script) isShown(args []string) (predicate, error) {
	if len(args) == 0 {
		return nil, fmt.Errorf("want a text")
	}
	where, err := s.optionalNodes(args[1:], "at")
	return func() string {
		for _, n := range where() {
			has := func(a dag.Accepted) bool {
				return slices.ContainsFunc(a.Entries(), func(e *ordering.Entry) bool {
					return s.texts[e.Hash()] == args[0]
				})
			}
			if !slices.ContainsFunc(n.disk.runs, has) {
				return n.title() + " does not have it"
			}
		}
		return ""
	}, err
}

// isWaits implements "waits n1 n2,n3": n1 reports that it is waiting for n2 and n3. The list may be "nobody".
func (s *script) isWaits(args []string) (predicate, error) {
	n, err := s.nodeArg(args, 0)
	if err != nil || len(args) != 2 {
		return nil, usage(err, "a name and names")
	}
	return func() string {
		if n.core == nil {
			return "its disk takes no writes"
		}
		if got := s.names(n.core.Order().WaitingFor); got != strings.TrimPrefix(args[1], "nobody") {
			return "it waits for " + got
		}
		return ""
	}, nil
}

// isVoters implements "voters n1,n2,n3": these are the voters, and no configuration change is in progress.
func (s *script) isVoters(args []string) (predicate, error) {
	return func() string {
		f := s.w.canon.newestConfs(1)[0]
		if got := s.seatsOf(f); got != "voters "+strings.Join(args, ",") {
			return got
		}
		return ""
	}, nil
}

// isJoint implements "joint": Raft is in a joint configuration.
func (s *script) isJoint([]string) (predicate, error) {
	return func() string {
		if f := s.w.canon.newestConfs(1)[0]; len(f.outgoing) == 0 {
			return s.seatsOf(f)
		}
		return ""
	}, nil
}

// isInstance implements "instance n3 2": n3 runs as its second instance.
func (s *script) isInstance(args []string) (predicate, error) {
	n, err := s.nodeArg(args, 0)
	if err != nil {
		return nil, err
	}
	k, err := oneNumber(args[1:])
	return func() string {
		if n.instance+1 != k {
			return fmt.Sprintf("it is instance %d", n.instance+1)
		}
		return ""
	}, err
}

// isInstalls implements "installs 1": exactly 1 snapshot has been installed.
func (s *script) isInstalls(args []string) (predicate, error) {
	k, err := oneNumber(args)
	return func() string {
		if got := s.w.stats.Installs; got != k {
			return fmt.Sprintf("%d were installed", got)
		}
		return ""
	}, err
}

// isDead implements "dead n3": n3 was killed and has not restarted.
func (s *script) isDead(args []string) (predicate, error) {
	n, err := s.nodeArg(args, 0)
	return func() string {
		if n.state != dead {
			return "it lives"
		}
		return ""
	}, err
}

// isClock implements "clock n2 100": n2's Lamport clock is below 100.
func (s *script) isClock(args []string) (predicate, error) {
	n, err := s.nodeArg(args, 0)
	if err != nil {
		return nil, err
	}
	k, err := oneNumber(args[1:])
	return func() string {
		if n.disk.clock >= uint64(k) {
			return fmt.Sprintf("it is %d", n.disk.clock)
		}
		return ""
	}, err
}

// isEpoch implements "epoch 3" and "epoch lamport": all running nodes are in that epoch or mode.
func (s *script) isEpoch(args []string) (predicate, error) {
	if len(args) != 1 {
		return nil, fmt.Errorf("want a number, lamport or leader")
	}
	return func() string {
		for _, n := range s.runningMembers() {
			o := n.core.Order()
			is := modeNames[o.Mode]
			if args[0] != is && args[0] != fmt.Sprint(o.Epoch) {
				return fmt.Sprintf("%s is in epoch %d, %s", n.title(), o.Epoch, is)
			}
		}
		return ""
	}, nil
}
