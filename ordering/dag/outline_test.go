package dag

import (
	"math/rand"
	"reflect"
	"slices"
	"testing"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

func TestOutlinesRestoreTheSameGraphAsTheirEntries(t *testing.T) {
	outlined := 0
	eachWorld(t, func(t *testing.T, r *rand.Rand) {
		s, log := chronicle(t, r)
		want, got := New(s.id, mutant.None), New(s.id, mutant.None)
		var entries []*ordering.Entry
		for _, v := range log {
			entries = append(entries, v.Run().Entries...)
		}
		for part := range slices.Chunk(entries, 1+r.Intn(len(entries))) {
			for _, e := range part {
				want.Restore(e, false)
				outlined++
			}
			got.Reserve(want.Have())
			err := got.RestoreOutline(Outline(part), func(e *ordering.Entry) {
				got.Restore(e, false)
				outlined--
			})
			if err != nil || portrait(got) != portrait(want) || !reflect.DeepEqual(got.chains, want.chains) || !reflect.DeepEqual(got.heads, want.heads) {
				t.Fatalf("the graphs differ, %v\n%s\n%s", err, portrait(got), portrait(want))
			}
		}
		cut := Outline(entries)
		g := New(s.id, mutant.None)
		if g.RestoreOutline(cut[:len(cut)-1], func(e *ordering.Entry) { g.Restore(e, false) }) == nil {
			t.Error("an outline that is cut is taken")
		}
	})
	if outlined == 0 {
		t.Error("all entries were whole")
	}
}
