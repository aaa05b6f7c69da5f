package sim

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/internal/testing/testenv"
	"tertulia/ordering"
	"tertulia/ordering/linear"
	"tertulia/ordering/room"
)

// Polls in simulated worlds (C1 to C4). The words of a world are read as moves: each stretch of movesAPoll numbers
// opens a poll, votes, changes votes, and ends with closes by somebody who may be an administrator, and by the author.

const movesAPoll = 12

func moveOf(number int) (poll int, m card.Move) {
	poll, m = (number-1)/movesAPoll, card.Move{Do: chat.DoVote, Counter: int64(number), Choices: []int{1 + number*7%11%3}}
	switch (number - 1) % movesAPoll {
	case 0:
		m, _ = card.OpeningOf(&chat.CardSpec{Type: chat.CardPoll, Title: "Which?", Options: []string{"a", "b", "c"}}).Move()
	case 7, 9:
		m = card.Move{Do: chat.DoClose}
	}
	return poll, m
}

// tellers count at every node, after each of its commits.
type tellers struct {
	w       *World
	at      map[int]*teller
	results map[int]chat.Card // of each poll, the first final one anywhere
	stats   map[string]int
}

// teller has the polls of one disk.
type teller struct {
	of      ordering.Origin
	index   uint64
	waiting map[ordering.Hash]*ordering.Entry // on the disk, and not emitted
	boards  map[int]*card.Board
}

func (*tellers) Write(int, ordering.RoomID, ordering.DeviceKey) room.Draft { return room.Draft{} }

func (ts *tellers) Commit(node int, r *room.Ready) {
	n, t := ts.w.nodes[node], ts.at[node]
	if n.oldVersion { // it knows no cards
		return
	}
	if t == nil || t.of != n.self {
		t = &teller{of: n.self, waiting: map[ordering.Hash]*ordering.Entry{}, boards: map[int]*card.Board{}}
		ts.at[node] = t
	}
	for _, a := range r.Persist {
		for _, e := range a.Entries() {
			if e.Kind == ordering.LineMessage {
				t.waiting[e.Hash()] = e
			}
		}
	}
	for _, b := range t.boards {
		b.Rewind()
	}
	for _, f := range r.Final {
		if f.Fate == linear.Shown {
			ts.final(n, t, f.Hash, f.Index)
		} else {
			delete(t.waiting, f.Hash)
			ts.stats[fmt.Sprint("fate ", f.Fate)]++
		}
	}
	if i := r.Install; i != nil {
		for k, hash := range i.Entries {
			ts.final(n, t, hash, i.First+uint64(k))
		}
	}
	for _, e := range slices.SortedFunc(maps.Values(t.waiting), func(a, b *ordering.Entry) int { return a.Key().Compare(b.Key()) }) {
		ts.play(n, t, e, 0)
	}
	for poll, b := range t.boards {
		c, _ := b.Show(card.Reader{})
		c.LateVoters = 0 // votes can arrive after the close, and are no part of the result
		first, known := ts.results[poll]
		switch {
		case c.State == chat.Final && !known:
			ts.results[poll] = c
			ts.stats["closed by "+c.ClosedBy.Name]++
		case known && (c.State == chat.Final || t.index >= first.Index) && !reflect.DeepEqual(c, first):
			ts.w.failf(node, "C4", "poll %d has ended as %s, and is here %s", poll, inShort(&first), inShort(&c))
		}
	}
}

func inShort(c *chat.Card) string {
	return fmt.Sprintf("%q, %s at %d by %s", card.Result(c), c.State, c.Index, c.ClosedBy.Name)
}

// final plays the line with an index. After a power cut, a node emits some again.
func (ts *tellers) final(n *node, t *teller, hash ordering.Hash, index uint64) {
	if index > t.index {
		if e := t.waiting[hash]; e != nil {
			ts.play(n, t, e, index)
		}
		t.index = index
	}
	delete(t.waiting, hash)
}

func (ts *tellers) play(n *node, t *teller, e *ordering.Entry, index uint64) {
	var number int
	if _, err := fmt.Sscanf(e.Client.ID, "word %d", &number); err != nil || number < 1 {
		return
	}
	poll, m := moveOf(number)
	if t.boards[poll] == nil {
		t.boards[poll] = card.New(fmt.Sprint(poll), ts.w.lab.stamp(ts.w.room, e.Origin.Device, 1, "word 1").Key)
	}
	by := card.Voter{Key: e.Client.Key, Name: []string{"another", "its author", "a third"}[number%3]}
	err := t.boards[poll].Play(card.Played{Move: m, By: by, Index: index, Admin: n.core.Graph().HadOffice(e.Ref())})
	if index > 0 && err == card.ErrLate { //nolint:errorlint // it is not wrapped
		ts.stats["late votes"]++
	}
}

func TestReplicasAgreeOnStablePollResults(t *testing.T) {
	testenv.Slow(t)
	worlds, lab, stats := uint64(60), NewLab(), map[string]int{}
	for seed := *fromFlag; seed < *fromFlag+worlds; seed++ {
		w := lab.begin(options(t, seed))
		w.story = &tellers{w: w, at: map[int]*teller{}, results: map[int]chat.Card{}, stats: stats}
		if w.play(); w.fail != nil {
			t.Fatalf("seed %d: %v", seed, w.fail)
		}
	}
	t.Logf("%d worlds: %v", worlds, stats)
	for _, what := range []string{"closed by its author", "closed by a third", "late votes", fmt.Sprint("fate ", linear.Repeat)} {
		if stats[what] == 0 {
			t.Errorf("no world has %q", what)
		}
	}
}
