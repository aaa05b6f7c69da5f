package election

import (
	"bytes"
	"cmp"
	"strings"

	"tertulia/ordering"
)

// Rank orders the candidates for leader; the highest rank is preferred. No two devices have the same rank.
type Rank struct {
	Priority int32
	Name     string // the node's id
	Tie      ordering.DeviceKey
}

// Compare orders ranks by priority, then by name, then by key. In names, a run of
// digits is compared as a number of any length, so "node2" ranks below "node10".
// Everything else is compared bytewise, and so are names that differ only in leading
// zeros.
func (r Rank) Compare(o Rank) int {
	return cmp.Or(
		cmp.Compare(r.Priority, o.Priority),
		compareNames(r.Name, o.Name),
		bytes.Compare(r.Tie[:], o.Tie[:]),
	)
}

func compareNames(a, b string) int {
	s, t := a, b
	for s != "" && t != "" {
		n, m := digits(s), digits(t)
		if n == 0 || m == 0 {
			n, m = 1, 1
			if s[0] != t[0] {
				return cmp.Compare(s[0], t[0])
			}
		} else if c := compareNumbers(s[:n], t[:m]); c != 0 {
			return c
		}
		s, t = s[n:], t[m:]
	}
	return cmp.Or(cmp.Compare(len(s), len(t)), strings.Compare(a, b))
}

// digits returns how many digits s begins with.
func digits(s string) int {
	n := 0
	for n < len(s) && '0' <= s[n] && s[n] <= '9' {
		n++
	}
	return n
}

func compareNumbers(a, b string) int {
	a, b = strings.TrimLeft(a, "0"), strings.TrimLeft(b, "0")
	return cmp.Or(cmp.Compare(len(a), len(b)), strings.Compare(a, b))
}
