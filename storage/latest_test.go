package storage

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/ordering"
)

// partitioned is a history of devices with wrong clocks that exchange entries only now and then. Some of its entries pin
// or unpin the first.
type partitioned struct {
	room    ordering.RoomID
	entries []Entry
	past    []map[int]bool // for each entry, the indexes of its causal past
	changes []int
}

// drawPartitioned returns a random history. If forks is set, two of its devices write as one origin.
func drawPartitioned(random *rand.Rand, room ordering.RoomID, forks bool) *partitioned {
	h := &partitioned{room: room}
	devices := make([]*author, 2+random.IntN(3))
	held := make([]map[int]bool, len(devices))
	offsets := make([]int64, len(devices))
	for d := range devices {
		devices[d] = newAuthor(uint64(d+1), h.room)
		held[d] = map[int]bool{0: true}
		offsets[d] = []int64{0, 0, 3, -20, 1_000_000}[random.IntN(5)]
	}
	h.write(devices[0], map[int]bool{}, ordering.LineMessage, 0)
	if forks {
		devices[1] = new(*devices[0])
	}
	for now := range int64(40) {
		d, other := random.IntN(len(devices)), random.IntN(len(devices))
		isTwin := forks && d < 2
		if random.IntN(3) == 0 && !isTwin {
			maps.Copy(held[d], held[other])
		}
		kind := []ordering.Kind{ordering.LineMessage, ordering.LineMessage, ordering.LinePinned, ordering.LineUnpinned}[random.IntN(4)]
		if isTwin {
			kind = ordering.LineMessage
		}
		h.write(devices[d], held[d], kind, 100+now+offsets[d])
	}
	return h
}

// write appends an entry that links to the heads among held, and adds it to held.
func (h *partitioned) write(a *author, held map[int]bool, kind ordering.Kind, wallMS int64) {
	e := ordering.Entry{Room: h.room, Origin: a.origin, Seq: 1, WallMS: wallMS, Kind: kind}
	e.Body = fmt.Append(nil, len(h.entries))
	past := make(map[int]bool)
	follow := func(i int) {
		past[i] = true
		maps.Copy(past, h.past[i])
		e.TS = max(e.TS, h.entries[i].Entry.TS)
	}
	for _, i := range slices.Backward(slices.Sorted(maps.Keys(held))) {
		old := h.entries[i].Entry
		isLinked := slices.ContainsFunc(e.Deps, func(r ordering.Ref) bool { return r.Origin == old.Origin })
		switch {
		case old == a.last:
			e.Seq, e.Prev = old.Seq+1, old.Hash()
			follow(i)
		case !past[i] && !isLinked && old.Origin != a.origin:
			e.Deps = append(e.Deps, old.Ref())
			follow(i)
		}
	}
	slices.SortFunc(e.Deps, func(a, b ordering.Ref) int { return a.Origin.Compare(b.Origin) })
	e.TS++
	a.last = ordering.Seal(e)
	line := &Line{Sender: "Ana", Text: "message", Readable: true}
	if kind.Pins() {
		line = &Line{Sender: "Ana", Readable: true, Changes: true, ReplyTo: new(h.entries[0].Entry.ID())}
		h.changes = append(h.changes, len(h.entries))
	}
	held[len(h.entries)] = true
	h.past = append(h.past, past)
	h.entries = append(h.entries, a.sealRun(Entry{Entry: a.last, Line: line})...)
}

// arrivalOrder returns the indexes of the entries in a random order in which each follows its causal past.
func (h *partitioned) arrivalOrder(random *rand.Rand) (order []int) {
	arrived := make(map[int]bool)
	var fetch func(int)
	fetch = func(i int) {
		if arrived[i] {
			return
		}
		arrived[i] = true
		for _, before := range slices.Sorted(maps.Keys(h.past[i])) {
			fetch(before)
		}
		order = append(order, i)
	}
	for _, i := range random.Perm(len(h.entries)) {
		fetch(i)
	}
	return order
}

// latest applies the rule of the protocol to some changes, with the causal pasts that the writers recorded.
func (h *partitioned) latest(changes []int) int {
	unseen := slices.DeleteFunc(slices.Clone(changes), func(i int) bool {
		return slices.ContainsFunc(changes, func(other int) bool { return h.past[other][i] })
	})
	return slices.MaxFunc(unseen, func(i, j int) int {
		a, b := h.entries[i].Entry, h.entries[j].Entry
		return cmp.Or(cmp.Compare(a.WallMS, b.WallMS), a.Key().Compare(b.Key()))
	})
}

func TestLatestChangeIsTheSameInEveryArrivalOrder(t *testing.T) {
	t.Parallel()
	s := open(t, t.TempDir())
	for seed := range uint64(testenv.Rounds(40)) {
		for n := range uint64(3) { // the same history, in three rooms and three orders
			h := drawPartitioned(rand.New(rand.NewPCG(seed, 0)), testRoom(1+3*seed+n), seed%3 == 0)
			h.checkArrival(t, s, h.arrivalOrder(rand.New(rand.NewPCG(seed, 1+n))))
			if t.Failed() {
				t.Fatalf("seed %d fails", seed)
			}
		}
	}
}

// checkArrival stores the entries in the given order, and checks the result after each change.
func (h *partitioned) checkArrival(t *testing.T, s *Store, order []int) {
	room := h.room
	var changes []int
	var rows []Row
	main := make(map[ordering.Origin]ordering.Hash) // the end of each origin's first branch
	for _, i := range order {
		x := h.entries[i]
		x.Beside = main[x.Entry.Origin] != x.Entry.Prev
		if !x.Beside {
			main[x.Entry.Origin] = x.Entry.Hash()
		}
		commit(t, s, room, x)
		if !x.Entry.Kind.Pins() {
			continue
		}
		changes = append(changes, i)
		want := h.entries[h.latest(changes)].Entry
		rows = must(s.Changes(t.Context(), room, h.entries[0].Entry.ID(), [32]byte{}))(t)
		if got := must(s.Latest(t.Context(), room, rows))(t); got.Hash != want.Hash() {
			t.Errorf("the latest change is %s, want %s", got.ID, want.ID())
		}
		if pinned := must(s.Pinned(t.Context(), room, nil, 10))(t); (len(pinned) == 1) != (want.Kind == ordering.LinePinned) {
			t.Errorf("%d lines are pinned after the change of kind %d", len(pinned), want.Kind)
		}
	}
	must(0, s.SortChanges(t.Context(), room, rows))(t)
	for _, row := range slices.Backward(rows) {
		want := h.latest(changes)
		if row.Hash != h.entries[want].Entry.Hash() {
			t.Errorf("%s is sorted in the place of %s", row.ID, h.entries[want].Entry.ID())
		}
		changes = slices.DeleteFunc(changes, func(i int) bool { return i == want })
	}
}

func TestHappenedBeforeFollowsLinksAcrossPagesOfEntries(t *testing.T) {
	t.Parallel()
	s, h := open(t, t.TempDir()), &partitioned{room: testRoom(1)}
	ana, bob, cid := newAuthor(1, h.room), newAuthor(2, h.room), newAuthor(3, h.room)
	ofAna, ofBob := map[int]bool{}, map[int]bool{}
	h.write(ana, ofAna, ordering.LineMessage, 1)
	for range chat.MaxPage + 10 {
		h.write(bob, ofBob, ordering.LineMessage, 1)
	}
	unaware := len(h.entries) - 1
	ofBob[0] = true
	h.write(bob, ofBob, ordering.LineMessage, 1)
	h.write(cid, ofBob, ordering.LineMessage, 1)
	commit(t, s, h.room, h.entries...)
	row := func(i int) *Row {
		e := h.entries[i].Entry
		return new(must(s.Find(t.Context(), h.room, ordering.OriginTag(e.Origin), e.Seq))(t))
	}
	for later, want := range map[int]bool{unaware: false, unaware + 1: true, unaware + 2: true} {
		if got := must(s.HappenedBefore(t.Context(), h.room, row(0), row(later)))(t); got != want {
			t.Errorf("entry %d has the first in its causal past: %t, want %t", later, got, want)
		}
	}
}
