package card

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"tertulia/chat"
)

// referee recounts a motion or an election from the text of the rules, without the code of a Board.
type referee struct {
	terms     Terms
	revised   bool
	entered   map[string]bool  // the ballots that the chair has entered
	ballots   map[string][]int // by the entry's name; the last option abstains
	counters  map[string]int64
	totals    []chat.Weight // of a paper ballot or a show of hands
	confirmed map[int]bool
	closed    bool
	void      bool
}

const people = 7 // person 0 is the chair, and the last person is a guest

func anyTerms(r *rand.Rand) (chat.CardType, Terms) {
	t, of := Terms{Quorum: []string{"", "2", ">50%"}[r.IntN(3)]}, chat.CardMotion
	attendance := r.IntN(2) == 0
	for i := range people - 1 {
		e := entry(i, chat.Weight(1+r.IntN(3)))
		e.Present = attendance && r.IntN(4) > 0
		if i > 2 && r.IntN(2) == 0 {
			e.Proxy = person(r.IntN(2)).Name
		}
		if r.IntN(4) == 0 {
			e.Key = Key{}
		}
		t.Roll = append(t.Roll, e)
	}
	if r.IntN(4) > 0 {
		t.Recorder = Key(person(0).Key)
	}
	if r.IntN(2) == 0 {
		of, t.Items, t.Seats = chat.CardElection, []string{"a", "b", "c", "d"}, 1+r.IntN(2)
	} else {
		t.Majority = []chat.Majority{chat.MajoritySimple, chat.MajorityTwoThirds, chat.MajorityAbsolute, chat.MajorityUnanimous}[r.IntN(4)]
	}
	if r.IntN(4) == 0 && t.Seats < 2 {
		t.Tellers = []Voter{person(1), person(2)}
	} else {
		t.ByHands = r.IntN(6) == 0 && t.Seats < 2
	}
	return of, t
}

// revise adds what only a revised vote has.
func revise(r *rand.Rand, t *Terms) {
	if r.IntN(2) == 0 {
		t.Added.Excluded = []string{person(1 + r.IntN(3)).Name}
	}
	if t.Seats > 0 && r.IntN(3) > 0 {
		t.Added.Majority = []chat.Majority{chat.MajoritySimple, chat.MajorityTwoThirds, chat.MajorityAbsolute}[r.IntN(3)]
	}
}

func (ref *referee) excludes(name string) bool {
	return slices.Contains(ref.terms.Added.Excluded, name)
}

// eligible returns the weight that has ballots.
func (ref *referee) eligible() (sum chat.Weight) {
	for _, e := range ref.terms.Roll {
		if (ref.attends(e) || ref.attending() == 0) && !ref.excludes(e.Name) {
			sum += e.Weight
		}
	}
	return sum
}

// mayEnter reports whether a person enters the ballot of e as the chair, although its caster has a device.
func (ref *referee) mayEnter(by int, proxyFor string, e Entry) bool {
	caster := ref.casterOf(e)
	isChair := ref.revised && ref.terms.Recorder == Key(person(by).Key) && caster.Key != ref.terms.Recorder
	hasDevice := caster.Key != Key{} || ref.excludes(caster.Name)
	isFree := len(ref.ballots[e.Name]) == 0 || ref.entered[e.Name]
	return isChair && proxyFor == e.Name && hasDevice && (caster.Present || ref.attending() == 0) && isFree
}

func (ref *referee) casterOf(e Entry) Entry {
	return ref.terms.Roll[slices.IndexFunc(ref.terms.Roll, func(x Entry) bool { return x.Name == cmp.Or(e.Proxy, e.Name) })]
}

func hasMajority(m chat.Majority, yes, no, all chat.Weight) bool {
	return yes > 0 && map[chat.Majority]bool{
		chat.MajoritySimple: yes > no, chat.MajorityTwoThirds: 3*yes >= 2*(yes+no), chat.MajorityAbsolute: 2*yes > all, chat.MajorityUnanimous: no == 0,
	}[m]
}

func (ref *referee) attends(e Entry) bool {
	return slices.ContainsFunc(ref.terms.Roll, func(x Entry) bool { return x.Name == cmp.Or(e.Proxy, e.Name) && x.Present })
}

func (ref *referee) attending() (sum chat.Weight) {
	for _, e := range ref.terms.Roll {
		if ref.attends(e) {
			sum += e.Weight
		}
	}
	return sum
}

func (ref *referee) takesTotals() bool { return ref.terms.ByHands || len(ref.terms.Tellers) > 0 }

// mayCast reports whether a person casts the ballot of e in a vote with the given Details.For.
func (ref *referee) mayCast(by int, proxyFor string, e Entry) bool {
	caster := ref.casterOf(e)
	if ref.excludes(caster.Name) {
		return false
	}
	if caster.Key == (Key{}) {
		return caster.Present && proxyFor == e.Name && ref.terms.Recorder == Key(person(by).Key)
	}
	return caster.Name == person(by).Name && (e.Proxy == "") == (proxyFor == "") && (caster.Present || ref.attending() == 0)
}

func (ref *referee) options() int {
	if ref.terms.Added.Majority != "" {
		return len(ref.terms.Items) + 2
	}
	return cmp.Or(len(ref.terms.Items), 2) + 1
}

func (ref *referee) anyMove(r *rand.Rand) (by int, m Move) {
	switch by, n := r.IntN(people), r.IntN(40); {
	case n == 0:
		return by, Move{Do: chat.DoClose, Text: "why", Details: Details{Void: r.IntN(2) == 0}}
	case n == 1:
		return by, Move{Do: chat.DoVoid, Text: "why"}
	case n < 5 && ref.takesTotals():
		return 0, Move{Do: chat.DoClose}
	case n < 35 && ref.takesTotals():
		m = Move{Do: []chat.Action{chat.DoTally, chat.DoAttest, chat.DoAttest}[r.IntN(3)], Details: Details{Totals: make([]chat.Weight, ref.options())}}
		m.Details.Totals[r.IntN(2)] = 4 * chat.OneVote
		return r.IntN(3), m
	default:
		m = Move{Do: chat.DoVote, Counter: r.Int64N(20), Details: Details{Abstain: r.IntN(10) == 0}}
		for _, c := range r.Perm(ref.options() + 1)[:r.IntN(4)] {
			m.Choices = append(m.Choices, c+1)
		}
		if r.IntN(3) == 0 {
			by, m.Details.For = r.IntN(3), person(r.IntN(people)).Name
		}
		return by, m
	}
}

func (ref *referee) play(by int, m Move) {
	switch {
	case m.Do == chat.DoVoid:
		ref.void = ref.void || by == 0 && ref.closed
	case m.Do == chat.DoClose && m.Details.Void:
		ref.void, ref.closed = ref.void || by == 0, ref.closed || by == 0
	case ref.closed:
	case m.Do == chat.DoClose:
		ref.closed = by == 0 && len(ref.confirmed) == len(ref.terms.Tellers) && (!ref.terms.ByHands || ref.totals != nil)
	case m.Do == chat.DoTally && by == 0 && ref.eligible() >= 4*chat.OneVote:
		ref.totals, ref.confirmed = m.Details.Totals, map[int]bool{}
	case m.Do == chat.DoAttest && by > 0 && !ref.terms.ByHands && slices.Equal(m.Details.Totals, ref.totals):
		ref.confirmed[by] = true
	case m.Do == chat.DoVote && !ref.takesTotals():
		ref.vote(by, m)
	}
}

func (ref *referee) vote(by int, m Move) {
	name := cmp.Or(m.Details.For, person(by).Name)
	i := slices.IndexFunc(ref.terms.Roll, func(e Entry) bool { return e.Name == name })
	if i < 0 || ref.excludes(name) {
		return
	}
	enters := ref.mayEnter(by, m.Details.For, ref.terms.Roll[i])
	entitled := enters || ref.mayCast(by, m.Details.For, ref.terms.Roll[i])
	numbered := 3
	if ref.terms.Seats > 0 {
		numbered = ref.options() - 1
	}
	inRange := !slices.ContainsFunc(m.Choices, func(c int) bool { return c > numbered || c > len(ref.terms.Items) && len(m.Choices) > 1 })
	counter := fmt.Sprint(by, name)
	if !entitled || !inRange || len(m.Choices) > max(ref.terms.Seats, 1) || m.Details.Abstain && len(m.Choices) > 0 || m.Counter < ref.counters[counter] {
		return
	}
	ref.entered[name] = enters
	if ref.ballots[name], ref.counters[counter] = m.Choices, m.Counter; m.Details.Abstain {
		ref.ballots[name] = []int{ref.options()}
	}
}

// outcome is what every replica must agree on.
type outcome struct {
	Weights       []chat.Weight
	Closed        bool
	Verdict       chat.Verdict
	Elected, Tied []int
}

func (ref *referee) outcome() outcome {
	o := outcome{Weights: make([]chat.Weight, ref.options()), Closed: ref.closed}
	var cast, total chat.Weight
	for _, e := range ref.terms.Roll {
		for i, c := range ref.ballots[e.Name] {
			if o.Weights[c-1] += e.Weight; i == 0 {
				cast += e.Weight
			}
		}
		total += e.Weight
	}
	if ref.totals != nil {
		o.Weights, cast = ref.totals, 4*chat.OneVote
	}
	valid := cast - o.Weights[ref.options()-1]
	if ref.attending() > 0 {
		cast = ref.attending()
	}
	yes, no := o.Weights[0], o.Weights[1]
	switch {
	case ref.void:
		o.Verdict = chat.Voided
	case !ref.closed:
	case ref.terms.Quorum == "2" && cast < 2*chat.OneVote, ref.terms.Quorum == ">50%" && 2*cast <= total:
		o.Verdict = chat.NoQuorum
	case ref.terms.Majority == "":
		votes := slices.Clone(o.Weights[:len(ref.terms.Items)])
		for i, own := range votes {
			if needed := ref.terms.Added.Majority; needed != "" && !hasMajority(needed, own, valid-own, ref.eligible()) {
				votes[i] = 0
			}
		}
		o.Elected, o.Tied = seat(votes, ref.terms.Seats)
	case hasMajority(ref.terms.Majority, yes, no, ref.eligible()):
		o.Verdict = chat.Carried
	default:
		o.Verdict = chat.NotCarried
	}
	return o
}

// seat elects by sorting: the best loser's votes are the threshold.
func seat(votes []chat.Weight, seats int) (elected, tied []int) {
	sorted := slices.Sorted(slices.Values(votes))
	slices.Reverse(sorted)
	for i, v := range votes {
		if v > sorted[seats] {
			elected = append(elected, i+1)
		} else if v > 0 && v == sorted[seats-1] {
			tied = append(tied, i+1)
		}
	}
	return elected, tied
}

func outcomeOn(b *Board) outcome {
	c := b.shownTo(1)
	o := outcome{Closed: c.Closed, Verdict: c.Verdict, Elected: c.Tally.Elected, Tied: c.Tally.Tied}
	for _, item := range c.Items {
		o.Weights = append(o.Weights, item.Weight)
	}
	return o
}

// recount plays a random vote. Before each final move, the board sees other moves tentatively and rolls them back, as a
// replica in a partition does. It returns the first difference from the referee, or "".
func recount(t *testing.T, seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 47))
	of, terms := anyTerms(r)
	ref := &referee{terms: terms, revised: seed%2 == 1, entered: map[string]bool{}, ballots: map[string][]int{}, counters: map[string]int64{}}
	revise(r, &terms) // a vote that is not revised must ignore these terms
	if ref.revised {
		ref.terms = terms
	}
	if ref.eligible() == 0 {
		return ""
	}
	b := opened(t, Opening{Type: of, Terms: terms, Revised: ref.revised})
	for index := range uint64(60) {
		for range r.IntN(3) {
			by, m := ref.anyMove(r)
			_ = b.by(by, m)
		}
		b.Rewind()
		by, m := ref.anyMove(r)
		_ = b.Play(Played{Move: Decode(m.Encode()), By: person(by), Index: index + 2})
		if ref.play(by, m); !reflect.DeepEqual(outcomeOn(b), ref.outcome()) {
			return fmt.Sprintf("seed %d, after %s by P%d: the card has %+v, and the referee %+v", seed, m.Encode(), by, outcomeOn(b), ref.outcome())
		}
	}
	return ""
}

const recounts = 1600

func TestEveryBallotOfTheRollCountsOnceWhateverWasSeenTentatively(t *testing.T) {
	for seed := range uint64(recounts) {
		if difference := recount(t, seed); difference != "" {
			t.Fatal(difference)
		}
	}
}

func TestReleasedVersionIgnoresOpeningOfRevisedVote(t *testing.T) {
	o := Opening{Type: chat.CardMotion, Title: "Roof", Revised: true, Terms: Terms{Majority: chat.MajoritySimple, Roll: []Entry{entry(1, 1)}}}
	opening, err := o.Move()
	if err != nil {
		t.Fatal(err)
	}
	var asReleased Move
	if err := json.Unmarshal([]byte(opening.Encode()), &asReleased); err != nil || asReleased.Opens() != "" {
		t.Errorf("a released version opens %q: %v", asReleased.Opens(), err)
	}
	if m := Decode(opening.Encode()); m.Opens() != chat.CardMotion || !m.Card.Revised || m.OpensIn(3) != "" {
		t.Errorf("this version reads %+v", m.Card)
	}
}

func TestMalformedAddedTermsAffectOnlyARevisedVote(t *testing.T) {
	for of, want := range map[string]chat.CardType{"motion": chat.CardMotion, "motion/2": ""} {
		m := Decode(`{"do":"open","card":{"type":"` + of + `","title":"T","terms":{"majority":"simple","by_hands":true,"added":{"excluded":7}}}}`)
		if m.Opens() != want {
			t.Errorf("%s opens %q", of, m.Opens())
		}
	}
}
