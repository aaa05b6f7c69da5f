package node

import (
	"bufio"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/storage"
)

var meetingWorlds = flag.Uint64("meetings", 6, "seeded worlds in which members vote; one without TEST_LONG")

// The first four voters have a node each, and the first is the chair.
var assemblyVoters = []string{"Ana", "Bob", "Cid", "Dan", "Eva", "Flo"}

// assemblyWorld is a meeting of real nodes. Its seed fixes what people do and which faults occur, but not the timing. The
// sides of a partition run one after the other, so each writes without the entries of the other.
type assemblyWorld struct {
	t       *testing.T
	chance  *rand.Rand
	nodes   []*rig
	running []bool
	removed int // the index of a node, or -1

	roll    string
	holders map[int]int // the proxies on the roll, as indexes into assemblyVoters
	votes   []*assemblyVote
}

type assemblyVote struct {
	id       string
	election bool
	holders  map[int]int               // at its opening
	ballots  map[string]assemblyBallot // those that a node has accepted, by the id of the move
	closed   bool
}

type assemblyBallot struct {
	voter   int
	choices []int
}

// assemblyWeight is a power of ten, so that a total shows how often each ballot was counted.
func assemblyWeight(voter int) chat.Weight {
	return []chat.Weight{1, 10, 100, 1000, 10_000, 100_000}[voter] * chat.OneVote / 100
}

// run leaves the nodes of a side running, and stops the others.
func (w *assemblyWorld) run(side ...int) {
	for i, n := range w.nodes {
		if !slices.Contains(side, i) {
			n.stop()
			w.running[i] = false
		}
	}
	for _, i := range side {
		if !w.running[i] {
			w.nodes[i], w.running[i] = w.nodes[i].again(), true
		}
	}
}

// kill runs a node as a process, and kills it while it writes and catches up.
func (w *assemblyWorld) kill(i int) {
	w.nodes[i].stop()
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), speakerDir+"="+w.nodes[i].cfg.Dir)
	lines := bufio.NewScanner(must(cmd.StdoutPipe())(w.t))
	noError(w.t, cmd.Start())
	for left := 1 + w.chance.IntN(20); left > 0 && lines.Scan(); left-- {
	}
	noError(w.t, cmd.Process.Kill())
	_ = cmd.Wait() // it reports the kill
	w.nodes[i] = w.nodes[i].again()
}

func (w *assemblyWorld) open(election bool) {
	spec := chat.CardSpec{Type: chat.CardMotion, Title: "Roof"}
	if election {
		spec = chat.CardSpec{Type: chat.CardElection, Title: "Board", Options: []string{"A", "B", "C"}, Seats: 2}
	}
	w.votes = append(w.votes, &assemblyVote{id: w.nodes[0].openCard(spec), election: election, holders: maps.Clone(w.holders), ballots: map[string]assemblyBallot{}})
}

// changeProxy gives, moves or ends a proxy. Dan can give one although he has a node.
func (w *assemblyWorld) changeProxy() {
	giver, holder := 3+w.chance.IntN(3), w.chance.IntN(3)
	m := chat.Move{Do: chat.DoProxy, Item: assemblyVoters[giver], Text: assemblyVoters[holder]}
	if was, has := w.holders[giver]; has && was == holder {
		m.Text = ""
		delete(w.holders, giver)
	} else {
		w.holders[giver] = holder
	}
	w.nodes[0].moves(w.roll, m)
}

// vote lets the person at node i try their own ballot and that of everybody who can give a proxy.
func (w *assemblyWorld) vote(i int, v *assemblyVote) {
	for _, voter := range slices.Compact([]int{i, 3, 4, 5}) {
		m := chat.Move{Do: chat.DoVote, Choices: w.chance.Perm(3)[:w.chance.IntN(3)]}
		if !v.election {
			m.Choices = []int{w.chance.IntN(3)}
		}
		for j := range m.Choices {
			m.Choices[j]++
		}
		if voter != i {
			m.For = assemblyVoters[voter]
		}
		holder, represented := v.holders[voter]
		entitled := represented && holder == i || !represented && voter == i
		if i == 0 && !entitled { // the chair may enter the ballot of somebody else, which the recount in package card covers
			continue
		}
		sent, err := w.nodes[i].Send(w.t.Context(), chat.Draft{Room: lobby, Kind: chat.KindMove, ReplyTo: v.id, Move: &m})
		switch {
		case err == nil && !entitled:
			w.t.Errorf("%s votes for %s", assemblyVoters[i], assemblyVoters[voter])
		case err == nil:
			v.ballots[sent.ID] = assemblyBallot{voter, m.Choices}
		case entitled && i != w.removed && !v.closed && chat.CodeOf(err) != chat.CodeNotFound: // the card may be on the other side
			w.t.Errorf("%s cannot vote for %s: %v", assemblyVoters[i], assemblyVoters[voter], err)
		}
	}
}

func (w *assemblyWorld) close(v *assemblyVote) {
	if !v.closed {
		v.closed = true
		w.nodes[0].moves(v.id, chat.Move{Do: chat.DoClose})
	}
}

// want returns the totals that the final order at n gives. It shares no code with the rules.
func (w *assemblyWorld) want(n *rig, v *assemblyVote) (totals []chat.Weight, voted int) {
	r, last := n.inner(), map[int][]int{}
	message := must(n.Node.history.Row(w.t.Context(), r, v.id))(w.t)
	for _, row := range must(n.store.Moves(w.t.Context(), r.ID, message.ID, storage.FinalPlace(0)))(w.t) {
		if strings.Contains(row.Line.Text, `"do":"close"`) {
			break
		}
		if b, isBallot := v.ballots[row.ID.String()]; isBallot {
			last[b.voter] = b.choices
		}
	}
	totals = make([]chat.Weight, 3)
	for voter, choices := range last {
		for _, choice := range choices {
			totals[choice-1] += assemblyWeight(voter)
		}
		voted += min(len(choices), 1)
	}
	return totals, voted
}

func (w *assemblyWorld) check(v *assemblyVote, members []int) {
	var first string
	for _, i := range members {
		c := w.nodes[i].untilCard(v.id, "the result is final", func(c chat.Card) bool { return c.State == chat.Final })
		totals, voted := w.want(w.nodes[i], v)
		if got := []chat.Weight{c.Items[0].Weight, c.Items[1].Weight, c.Items[2].Weight}; !slices.Equal(got, totals) || c.Voted != voted {
			w.t.Errorf("%s counts %v of %d ballots, want %v of %d", assemblyVoters[i], got, c.Voted, totals, voted)
		}
		result := fmt.Sprint(weightsOf(c), " ", c.Verdict, c.Tally.Elected, c.Tally.Tied, c.Index)
		if first == "" {
			first = result
			w.t.Logf("%s: %s, from %d accepted moves", c.Title, result, len(v.ballots))
		} else if result != first {
			w.t.Errorf("%s has %s, but the chair has %s", assemblyVoters[i], result, first)
		}
	}
}

func newAssemblyWorld(t *testing.T, seed uint64) *assemblyWorld {
	w := &assemblyWorld{t: t, chance: rand.New(rand.NewPCG(seed, 0)), running: []bool{true, true, true, true}, removed: -1, holders: map[int]int{}}
	if names := []string{"n1", "n2", "n3", "n4"}; seed%2 == 0 {
		w.nodes = round(t, names...)
	} else {
		w.nodes, _ = court(t, names...)
	}
	for i, n := range w.nodes {
		called(map[*rig]string{n: assemblyVoters[i]})
	}
	caughtUp(w.nodes...)
	roll := rollOf(assemblyVoters...)
	for i := range roll.Entries {
		roll.Entries[i].Weight = assemblyWeight(i)
	}
	w.roll = w.nodes[0].openCard(roll)
	for range 3 {
		w.changeProxy()
	}
	w.open(true)
	for _, n := range w.nodes {
		n.card(w.votes[0].id)
	}
	return w
}

// sit lets one side of a partition act.
func (w *assemblyWorld) sit(side []int, phase int) {
	w.run(side...)
	chairs := slices.Contains(side, 0)
	if chairs && phase == 1 {
		w.open(false)
	}
	for _, i := range side {
		for _, v := range w.votes {
			w.vote(i, v)
		}
		if chairs {
			w.changeProxy()
		}
	}
	if victim := side[w.chance.IntN(len(side))]; phase != 1 && victim != w.removed {
		w.kill(victim)
	}
	if chairs && phase == 2 {
		w.removed = 1 + w.chance.IntN(3)
		w.nodes[0].expel(w.nodes[w.removed])
		w.close(w.votes[0])
	}
}

func TestVotesHaveOneResultInWorldsWithPartitionsKillsRemovalsAndChangingProxies(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	seeds := *meetingWorlds
	if !testenv.Long() {
		seeds = 1
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			w := newAssemblyWorld(t, seed)
			for phase := range 3 {
				order, cut := w.chance.Perm(len(w.nodes)), 1+w.chance.IntN(len(w.nodes)-1)
				w.sit(order[:cut], phase)
				w.sit(order[cut:], phase)
				if phase == 1 { // the partition heals for a while
					w.run(0, 1, 2, 3)
					for _, n := range w.nodes {
						n.card(w.votes[1].id)
					}
				}
			}
			w.run(0, 1, 2, 3)
			members := slices.DeleteFunc([]int{0, 1, 2, 3}, func(i int) bool { return i == w.removed })
			w.check(w.votes[0], members)
			w.close(w.votes[1])
			w.check(w.votes[1], members)
		})
	}
}
