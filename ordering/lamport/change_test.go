package lamport

import (
	"slices"
	"testing"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// change is a view change that ann leads.
func change(view, voters []ordering.Origin, m mutant.Mutant) *Change {
	return NewChange(Change{Epoch: 1, Term: 2, View: view, Mode: ordering.Lamport, Next: all}, ann, voters, m)
}

// tips returns the ends of the view's chains, without hashes.
func tips(seqs ...uint64) (list []ordering.Tip) {
	for _, seq := range seqs {
		list = append(list, ordering.Tip{Seq: seq})
	}
	return list
}

func TestCutNeedsSealsFromVoterMajorityAndOneViewMember(t *testing.T) {
	dan := member(4)
	for _, c := range []struct {
		what   string
		view   []ordering.Origin
		sealed []ordering.Origin
		mutant mutant.Mutant
		enough bool
	}{
		{"nobody", all, nil, mutant.None, false},
		{"one of three", all, all[:1], mutant.None, false},
		{"two of three", all, all[:2], mutant.None, true},
		{"two voters, none in the view", []ordering.Origin{cat}, all[:2], mutant.None, false},
		{"two voters, none in the view", []ordering.Origin{cat}, all[:2], mutant.NoViewMember, true},
		{"two voters, one in the view", []ordering.Origin{bob}, all[:2], mutant.None, true},
		{"one voter and another member", []ordering.Origin{ann, dan}, []ordering.Origin{ann, dan}, mutant.None, false},
		{"one voter and another member", []ordering.Origin{ann, dan}, []ordering.Origin{ann, dan}, mutant.NoQuorum, true},
		{"one voter and a stranger", all, []ordering.Origin{ann, eve}, mutant.None, false},
	} {
		ch := change(c.view, all, c.mutant)
		have := make([]ordering.Tip, len(c.view))
		for _, o := range c.sealed {
			ch.SealedBy(o, have, at(0))
		}
		if _, enough := ch.Union(at(1000)); enough != c.enough {
			t.Errorf("%s: enough = %v", c.what, enough)
		}
	}
}

func TestViewChangeWaitsForLateSealsUntilTimeout(t *testing.T) {
	ch := change(all, all, mutant.None)
	if !ch.Due().IsZero() {
		t.Error("nobody is sealed, but there is a deadline")
	}
	ch.SealedBy(ann, tips(1, 0, 0), at(0))
	ch.SealedBy(bob, tips(1, 2, 0), at(50))
	late := int(lateAnswer.Milliseconds())
	if _, enough := ch.Union(at(50 + late - 1)); enough {
		t.Error("it did not wait for the third")
	}
	if due := ch.Due(); !due.Equal(at(50).Add(lateAnswer)) {
		t.Errorf("due at %s", due)
	}
	if cut, enough := ch.Union(at(50 + late)); !enough || !slices.Equal(cut, tips(1, 2, 0)) {
		t.Errorf("%v %v", cut, enough)
	}
	ch.SealedBy(cat, tips(0, 0, 3), at(60))
	if cut, enough := ch.Union(at(60)); !enough || !slices.Equal(cut, tips(1, 2, 3)) {
		t.Errorf("with the third: %v %v", cut, enough)
	}
}

func TestTheCutIsTheUnionOfTheSeals(t *testing.T) {
	for m, want := range map[mutant.Mutant][]ordering.Tip{mutant.None: tips(4, 2, 3), mutant.LonelyCut: tips(4, 0, 0)} {
		ch := change(all, all, m)
		ch.SealedBy(ann, tips(4, 0, 0), at(0))
		ch.SealedBy(bob, tips(1, 2, 1), at(0))
		ch.SealedBy(cat, tips(0, 1, 3), at(0))
		if cut, enough := ch.Union(at(0)); !enough || !slices.Equal(cut, want) {
			t.Errorf("%q: %v %v", m, cut, enough)
		}
	}
}

func TestTheCutMustBeOnTheDisksOfAMajorityOfTheVoters(t *testing.T) {
	ch := change(all, all, mutant.None)
	cut := tips(1, 2, 0)
	ch.Holds(ann, tips(1, 2, 0), at(0))
	ch.Holds(bob, tips(9, 1, 9), at(0))
	ch.Holds(eve, tips(9, 9, 9), at(0)) // not a voter
	ch.Holds(cat, tips(9, 9), at(0))    // of another view
	if ch.Copied(cut) || !ch.HeldBy(ann, cut) || ch.HeldBy(bob, cut) {
		t.Error("one of three counts as a majority")
	}
	if lack := ch.Lacking(cut); !slices.Equal(lack, []ordering.Origin{bob, cat}) {
		t.Errorf("lacking: %v", lack)
	}
	ch.Holds(bob, tips(1, 2, 0), at(0))
	if !ch.Copied(cut) || !slices.Equal(ch.Lacking(cut), []ordering.Origin{cat}) {
		t.Error("two of three do not count as a majority")
	}
	if ch.Copied(tips(1, 2)) {
		t.Error("a cut of another view counts")
	}
}

func TestCutIgnoresSealsFromStrangersOrOtherViews(t *testing.T) {
	ch := change(all[:2], all, mutant.None)
	if asked := ch.Asked(); !slices.Equal(asked, all) {
		t.Errorf("asked: %v", asked)
	}
	ch.SealedBy(eve, tips(7, 7), at(0))
	ch.SealedBy(bob, tips(7, 7, 7), at(0))
	if u := ch.Unsealed(); !slices.Equal(u, []ordering.Origin{bob, cat}) {
		t.Errorf("unsealed: %v", u)
	}
	ch.SealedBy(ann, tips(0, 0), at(0))
	ch.SealedBy(bob, tips(0, 1), at(0))
	ch.SealedBy(cat, tips(0, 0), at(0))
	if cut, enough := ch.Union(at(0)); !enough || !slices.Equal(cut, tips(0, 1)) || len(ch.Unsealed()) > 0 {
		t.Errorf("%v %v", cut, enough)
	}
}

func TestSealRequestIsRepeatedTenTimesASecond(t *testing.T) {
	ch := change(all, all, mutant.None)
	asks := 0
	for ms := range 1000 {
		if ch.Ask(at(ms)) {
			asks++
			if !ch.AskAt().Equal(at(ms).Add(sealRepeat)) {
				t.Errorf("next at %s", ch.AskAt())
			}
		}
	}
	if asks != 10 {
		t.Errorf("asked %d times in a second", asks)
	}
}
