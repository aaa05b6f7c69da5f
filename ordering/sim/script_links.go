package sim

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// linkwise returns a command that does something to links: "n1 n2" means both directions,
// "n1>n2" only one.
func linkwise(do func(w *World, i, j int)) command {
	return func(s *script, args []string) error {
		from, to, oneWay := strings.Cut(strings.Join(args, " "), ">")
		if !oneWay {
			from, to, _ = strings.Cut(from, " ")
		}
		senders, err := s.nodeList(from)
		if err != nil {
			return err
		}
		receivers, err := s.nodeList(to)
		if err != nil {
			return err
		}
		if len(senders) == 0 || len(receivers) == 0 {
			return fmt.Errorf("want two names")
		}
		for _, a := range senders {
			for _, b := range receivers {
				if a == b {
					continue
				}
				do(s.w, a.i, b.i)
				if !oneWay {
					do(s.w, b.i, a.i)
				}
			}
		}
		return nil
	}
}

// cutExcept cuts all links except between nodes for which joined returns true.
func (s *script) cutExcept(joined func(a, b *node) bool) {
	for _, a := range s.w.nodes {
		for _, b := range s.w.nodes {
			if a != b && !joined(a, b) {
				s.w.cut(a.i, b.i)
			}
		}
	}
}

// isolate cuts all links of a node: isolate n1.
func (s *script) isolate(args []string) error {
	n, err := s.nodeArg(args, 0)
	if err != nil || len(args) > 1 {
		return usage(err, "the name of one node")
	}
	s.cutExcept(func(a, b *node) bool { return a != n && b != n })
	return nil
}

// split cuts the links between groups: split n1,n2 n3,n4.
func (s *script) split(args []string) error {
	if len(args) < 2 {
		return usage(nil, "two or more groups, as in: split n1,n2 n3")
	}
	side := make(map[*node]int)
	for i, names := range args {
		list, err := s.nodeList(names)
		if err != nil {
			return err
		}
		for _, n := range list {
			if _, twice := side[n]; twice {
				return fmt.Errorf("%s is named twice", n.label())
			}
			side[n] = i
		}
	}
	s.cutExcept(func(a, b *node) bool { return side[a] == side[b] })
	return nil
}

// chain cuts all links except between neighbours: chain n2 n1 n3.
func (s *script) chain(args []string) error {
	list, err := s.nodeList(strings.Join(args, ","))
	s.cutExcept(func(a, b *node) bool {
		i, j := slices.Index(list, a), slices.Index(list, b)
		return i-j == 1 || j-i == 1
	})
	return err
}

// heal ends all faults of links.
func (s *script) heal([]string) error {
	s.heals++
	for i := range s.w.nodes {
		for j := range s.w.nodes {
			if i != j {
				s.w.repairLink(i, j)
			}
		}
	}
	return nil
}

// toggle implements "toggle n3 8s": it alternately cuts and restores n3's links every 8s until the "heal"
// command.
func (s *script) toggle(args []string) error {
	n, err := s.nodeArg(args, 0)
	if err != nil || len(args) != 2 {
		return usage(err, "a name and a period")
	}
	period, err := time.ParseDuration(args[1])
	if err != nil || period < time.Millisecond {
		return usage(err, "a period of at least 1ms")
	}
	heals := s.heals
	var turn func(cut bool)
	turn = func(cut bool) {
		if s.heals != heals {
			return
		}
		for j := range s.w.nodes {
			switch {
			case j == n.i:
			case cut:
				s.w.cut(n.i, j)
				s.w.cut(j, n.i)
			default:
				s.w.uncut(n.i, j)
				s.w.uncut(j, n.i)
			}
		}
		s.w.after(period, func() { turn(!cut) })
	}
	turn(true)
	return nil
}
