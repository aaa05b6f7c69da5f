package sim

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/internal/lab/timeline"
)

const maxScriptNumber = 1 << 24

// arguments are the arguments of a command: words, and pairs like key=value.
type arguments struct {
	words []string
	keys  map[string]string
}

// parseArgs separates key=value pairs from the other words.
func parseArgs(args []string) *arguments {
	o := &arguments{keys: make(map[string]string)}
	for _, a := range args {
		if key, value, ok := strings.Cut(a, "="); ok && !strings.Contains(key, " ") {
			o.keys[key] = value
		} else {
			o.words = append(o.words, a)
		}
	}
	return o
}

// key removes the named key and returns its value, or "" if it is absent.
func (o *arguments) key(name string) string {
	v := o.keys[name]
	delete(o.keys, name)
	return v
}

// duration removes the named key and stores its value in d. If the key is absent, d is unchanged.
func (o *arguments) duration(name string, d *time.Duration) error {
	v := o.key(name)
	if v == "" {
		return nil
	}
	var err error
	*d, err = durationUpTo(v, maxScriptWait)
	return err
}

// number removes the named key and stores its value in k. If the key is absent, k is unchanged.
func (o *arguments) number(name string, k *int) error {
	v := o.key(name)
	if v == "" {
		return nil
	}
	var err error
	*k, err = strconv.Atoi(v)
	if err != nil || *k < 1 || *k > maxScriptNumber {
		return fmt.Errorf("%s= wants a number from 1 to %d", name, maxScriptNumber)
	}
	return nil
}

// unused returns an error if any key has not been consumed.
func (o *arguments) unused() error {
	for _, k := range slices.Sorted(maps.Keys(o.keys)) {
		return fmt.Errorf("unknown key %s=", k)
	}
	return nil
}

// find returns the node with a name such as n2 or n2', or nil.
func (s *script) find(name string) *node {
	for _, n := range s.w.nodes {
		if fmt.Sprintf("n%d", n.number) == strings.TrimRight(name, "'") {
			return n
		}
	}
	return nil
}

// nodeList returns nodes by their names, separated by commas. "all" means all nodes.
func (s *script) nodeList(names string) (list []*node, err error) {
	switch names {
	case "":
		return nil, nil
	case "all":
		return s.w.nodes, nil
	}
	for name := range strings.SplitSeq(names, ",") {
		if name == "" {
			return nil, errors.New("a list of nodes has no spaces, as in n1,n2")
		}
		n := s.find(name)
		if n == nil {
			return nil, fmt.Errorf("no node is called %s", name)
		}
		list = append(list, n)
	}
	return list, nil
}

// nodeArg returns the node named by args[at].
func (s *script) nodeArg(args []string, at int) (*node, error) {
	if at >= len(args) {
		return nil, fmt.Errorf("a name is missing")
	}
	if n := s.find(args[at]); n != nil {
		return n, nil
	}
	return nil, fmt.Errorf("no node is called %s", args[at])
}

// oneNumber parses args, which must consist of exactly one integer.
func oneNumber(args []string) (int, error) {
	if len(args) != 1 {
		return 0, fmt.Errorf("want a number")
	}
	return strconv.Atoi(args[0])
}

// durationUpTo parses a duration between zero and limit.
func durationUpTo(text string, limit time.Duration) (time.Duration, error) {
	d, err := time.ParseDuration(text)
	if err != nil || d < 0 {
		return 0, fmt.Errorf("%.30q is not a duration such as 50ms or 2s", text)
	}
	if d > limit {
		return 0, fmt.Errorf("%s is longer than the limit of %s", text, limit)
	}
	return d, nil
}

// maxWait returns how far one command may advance time.
func (s *script) maxWait() time.Duration {
	if s.rec != nil {
		return timeline.MaxMinutes * time.Minute
	}
	return maxScriptWait
}

// usage returns err, or if that is nil, an error that says which arguments a command wants.
func usage(err error, want string) error { return cmp.Or(err, errors.New("want "+want)) }
