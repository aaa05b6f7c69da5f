package sim

import (
	"fmt"
	"slices"
	"strings"

	"tertulia/ordering"
)

// decides returns a command by which an administrator decides about a member: appoint n1 n2,
// withdraw n1 n2, expel n1 n2. A member that is removed goes on running.
func decides(deed ordering.Deed) func(*script, []string) error {
	return func(s *script, args []string) error {
		n, err := s.one(args, 0)
		if err != nil {
			return err
		}
		m, err := s.one(args, 1)
		if err != nil || n.core == nil {
			return fmt.Errorf("want the name of a node that runs, and that of a member: %w", err)
		}
		m.leaving = m.leaving || deed == ordering.Expel
		n.decides(deed, m)
		s.call(n, deeds[deed]+" "+m.title())
		return nil
	}
}

// unlink n1 n2 n3: n1 removes n2, and shows the consent that n2 gave to n3.
func (s *script) unlink(args []string) error {
	var n [3]*node
	for i := range n {
		var err error
		if n[i], err = s.one(args, i); err != nil {
			return err
		}
	}
	n[1].leaving = n[1].leaving || n[0] == n[2]
	n[0].unlinks(n[1], n[2])
	s.call(n[0], "unlinks "+n[1].title())
	return nil
}

// call gives the entry that a node has just written a text, which its line has none of.
func (s *script) call(n *node, text string) {
	n.input(func() {
		if said, ok := n.core.Graph().HashOf(ordering.EntryID{Origin: n.self, Seq: n.core.NextSeq() - 1}); ok {
			s.texts[said] = text
		}
	})
}

var deeds = map[ordering.Deed]string{ordering.Appoint: "appoints", ordering.Withdraw: "withdraws", ordering.Expel: "removes"}

// admins n1,n2 [at n3,n4]: these nodes, or all running ones, know exactly these administrators.
func (s *script) isAdmins(args []string) (holds, error) {
	return s.isKnown(args, "administrators", (*node).isAdmin)
}

// isKnown returns a condition about the nodes for which is returns true.
func (s *script) isKnown(args []string, what string, is func(n, m *node) bool) (holds, error) {
	if len(args) == 0 {
		return nil, fmt.Errorf("want names")
	}
	at, err := s.at(args[1:], "at")
	return func() string {
		for _, n := range at() {
			var known []string
			for _, m := range s.w.nodes {
				if n.core != nil && is(n, m) {
					known = append(known, m.title())
				}
			}
			if slices.Sort(known); strings.Join(known, ",") != args[0] {
				return fmt.Sprintf("%s knows the %s %s", n.title(), what, strings.Join(known, ","))
			}
		}
		return ""
	}, err
}

// restricts returns a command by which an administrator turns a rule on or off: ask n1 on, class n1 off.
func restricts(r ordering.Rule, name string) func(*script, []string) error {
	return func(s *script, args []string) error {
		n, err := s.one(args, 0)
		if err != nil || len(args) != 2 || n.core == nil {
			return fmt.Errorf("want the name of a node that runs, and on or off: %w", err)
		}
		n.restricts(r, args[1] == "on")
		s.call(n, name+" "+args[1])
		return nil
	}
}

// claim restarts a node that claims a priority from now on: claim n4 9.
func (s *script) claim(args []string) error {
	n, err := s.one(args, 0)
	if err != nil {
		return err
	}
	priority, err := oneNumber(args[1:])
	n.priority = int32(priority)
	n.kill()
	n.revive()
	return err
}

// admit has a member admit another node, whether or not it may, and starts that one: admit n2 n4.
func (s *script) admit(args []string) error {
	n, err := s.one(args, 0)
	if err != nil {
		return err
	}
	joiner, err := s.one(args, 1)
	if err != nil {
		return err
	}
	n.admitsBy(invite, joiner)
	if joiner.state == unborn {
		joiner.start()
	}
	return nil
}

// members n1,n2 [at n3,n4]: these nodes, or all running ones, know exactly these members.
func (s *script) isMembers(args []string) (holds, error) {
	return s.isKnown(args, "members", func(n, m *node) bool { return n.core.Graph().IsMember(m.self.Device) })
}
