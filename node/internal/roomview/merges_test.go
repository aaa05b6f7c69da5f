package roomview

import (
	"testing"

	"tertulia/ordering"
)

func TestMergedPeopleResolveTransitivelyAndCyclesResolveToNobody(t *testing.T) {
	a, b, c := ordering.PersonKey{1}, ordering.PersonKey{2}, ordering.PersonKey{3}
	merge := func(ms MergedPeople, person, into ordering.PersonKey) MergedPeople {
		ms, _ = ms.With(ordering.Merge{Dismissal: ordering.Dismissal{Person: person}, Into: into})
		return ms
	}
	chain := merge(merge(merge(nil, a, b), b, c), a, ordering.PersonKey{4})
	if into, merged := chain.Into(a); !merged || into != c {
		t.Errorf("the first key belongs to %v, %t", into[0], merged)
	}
	if _, merged := chain.Into(c); merged {
		t.Error("the remaining person counts as merged")
	}
	if _, merged := merge(chain, c, a).Into(a); merged {
		t.Error("a cycle has an end")
	}
}
