package sim

import (
	"fmt"
	"slices"
	"strings"

	"tertulia/ordering"
)

// decides returns a command such as "appoint n1 n2", "withdraw n1 n2" or "expel n1 n2", in which the
// administrator n1 acts on n2. An expelled member keeps running.
func decides(deed ordering.AdminAction) command {
	return func(s *script, args []string) error {
		n, err := s.nodeArg(args, 0)
		if err != nil {
			return err
		}
		m, err := s.nodeArg(args, 1)
		if err != nil || n.core == nil {
			return usage(err, "the name of a node that runs, and that of a member")
		}
		m.leaving = m.leaving || deed == ordering.Expel
		n.decide(deed, m)
		s.labelLastEntry(n, deeds[deed]+" "+m.title())
		return nil
	}
}

// unlink implements "unlink n1 n2 n3": n1 removes n2, presenting the consent that n2 signed for n3.
func (s *script) unlink(args []string) error {
	var nodes [3]*node
	for i := range nodes {
		var err error
		nodes[i], err = s.nodeArg(args, i)
		if err != nil {
			return err
		}
	}
	remover, target, holder := nodes[0], nodes[1], nodes[2]
	if remover == holder { // only then is the consent valid
		target.leaving = true
	}
	remover.unlink(target, holder)
	s.labelLastEntry(remover, "unlinks "+target.title())
	return nil
}

// labelLastEntry sets the trace text of the entry that n has just written, for entries without a text of their own.
func (s *script) labelLastEntry(n *node, text string) {
	n.input(func() {
		last := ordering.EntryID{Origin: n.self, Seq: n.core.NextSeq() - 1}
		if hash, ok := n.core.Graph().HashOf(last); ok {
			s.texts[hash] = text
		}
	})
}

// deeds has the trace's verb for each decision about a member.
var deeds = [...]string{ordering.Appoint: "appoints", ordering.Withdraw: "withdraws", ordering.Expel: "removes"}

// isAdmins implements "admins n1,n2 [at n3,n4]": n3 and n4, or all running nodes, list exactly n1 and n2 as
// administrators.
func (s *script) isAdmins(args []string) (predicate, error) {
	return s.isKnown(args, "administrators", (*node).isAdmin)
}

// isKnown returns the condition that, on each selected node n, is(n, m) holds for exactly the nodes m listed
// in args[0].
func (s *script) isKnown(args []string, what string, is func(n, m *node) bool) (predicate, error) {
	if len(args) == 0 {
		return nil, fmt.Errorf("want names")
	}
	at, err := s.optionalNodes(args[1:], "at")
	return func() string {
		for _, n := range at() {
			var known []string
			for _, m := range s.w.nodes {
				if n.core != nil && is(n, m) {
					known = append(known, m.title())
				}
			}
			slices.Sort(known)
			if strings.Join(known, ",") != args[0] {
				return fmt.Sprintf("%s knows the %s %s", n.title(), what, strings.Join(known, ","))
			}
		}
		return ""
	}, err
}

// restricts returns a command by which an administrator turns a rule on or off: ask n1 on, class n1 off.
func restricts(r ordering.Rule, name string) command {
	return func(s *script, args []string) error {
		n, err := s.nodeArg(args, 0)
		if err != nil || len(args) != 2 || n.core == nil {
			return usage(err, "the name of a node that runs, and on or off")
		}
		n.setRule(r, args[1] == "on")
		s.labelLastEntry(n, name+" "+args[1])
		return nil
	}
}

// claim implements "claim n4 9": it restarts n4 with election priority 9.
func (s *script) claim(args []string) error {
	n, err := s.nodeArg(args, 0)
	if err != nil {
		return err
	}
	priority, err := oneNumber(args[1:])
	n.priority = int32(priority)
	n.kill()
	n.revive()
	return err
}

// admit implements "admit n2 n4": n2 admits n4, even without the right to, and n4 starts.
func (s *script) admit(args []string) error {
	n, err := s.nodeArg(args, 0)
	if err != nil {
		return err
	}
	joiner, err := s.nodeArg(args, 1)
	if err != nil {
		return err
	}
	n.admitWithInvite(invite, joiner)
	if joiner.state == notStarted {
		joiner.start()
	}
	return nil
}

// isMembers implements "members n1,n2 [at n3,n4]": n3 and n4, or all running nodes, list exactly n1 and n2 as
// members.
func (s *script) isMembers(args []string) (predicate, error) {
	return s.isKnown(args, "members", (*node).isMember)
}
