package roomview

import (
	"maps"

	"tertulia/ordering"
)

// MaxMerges limits the merges of a room. Further ones count as plain removals.
const MaxMerges = 4096

// MergedPeople maps the key of a browser to the person that an administrator has merged it into. It is immutable.
type MergedPeople map[ordering.PersonKey]ordering.PersonKey

// With returns ms with m added, and whether m was added. The first merge of a key counts.
func (ms MergedPeople) With(m ordering.Merge) (MergedPeople, bool) {
	if into, merged := ms[m.Person]; merged || len(ms) >= MaxMerges {
		return ms, into == m.Into
	}
	next := MergedPeople{m.Person: m.Into}
	maps.Copy(next, ms)
	return next, true
}

// Into returns the person that key belongs to now, following repeated merges. It reports false if key was not
// merged, or if concurrent merges form a cycle.
func (ms MergedPeople) Into(key ordering.PersonKey) (ordering.PersonKey, bool) {
	for steps := range len(ms) + 1 {
		next, merged := ms[key]
		if !merged {
			return key, steps > 0
		}
		key = next
	}
	return key, false
}
