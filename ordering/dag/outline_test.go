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
			outline := Outline(part)
			if r.Intn(2) == 0 {
				outline = inLongForm(outline)
			}
			err := got.RestoreOutline(outline, func(e *ordering.Entry) {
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

// inLongForm returns an outline as 0.2.0 wrote it.
func inLongForm(outline []byte) []byte {
	var w ordering.Encoder
	r, named := outlineReader{Decoder: ordering.Decoder{B: outline}}, 0
	origin := func(o ordering.Origin) {
		n := slices.Index(r.origins, o)
		if w.U16(uint16(n)); n == named {
			w.Origin(o)
			named++
		}
	}
	for r.next() {
		if w.Flag(r.whole != nil); r.whole != nil {
			w.Bytes(r.whole.Bytes())
			continue
		}
		origin(r.author)
		w.Raw(r.hash[:])
		w.U64(r.ts)
		w.U8(uint8(len(r.links)))
		for _, to := range r.links {
			origin(to.Origin)
			w.U64(to.Seq)
		}
	}
	return w.B
}
