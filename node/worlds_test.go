package node

import (
	"cmp"
	"crypto/ed25519"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomkey"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/ordering/sim"
	"tertulia/storage"
)

var worlds = flag.Uint64("worlds", 8, "simulated worlds in which members change messages")

const quarrelMessages, quarrelChanges = 9, 100

// quarrel is a sim.Story: three people write messages, and then change any of them, with the right to it or not.
// What the simulated cores commit goes to the disks of real nodes.
type quarrel struct {
	t        *testing.T
	chance   *rand.Rand
	nodes    []*rig
	room     ordering.RoomID
	written  int
	messages []ordering.EntryID
	entries  map[ordering.EntryID]*ordering.Entry
}

func (q *quarrel) Write(node int, in ordering.RoomID, at ordering.DeviceKey) core.Draft {
	q.written++
	kind, p := ordering.LineMessage, ordering.Payload{Name: fmt.Sprint("person", node), Text: fmt.Sprint("text ", q.written)}
	if q.written > quarrelMessages {
		p.ReplyTo = &q.messages[q.chance.IntN(quarrelMessages)]
		kind = []ordering.Kind{ordering.LineEdited, ordering.LineReacted, ordering.LineUnreacted, ordering.LinePinned, ordering.LineUnpinned, ordering.LineDeleted}[q.chance.IntN(11)/2]
		if kind == ordering.LineReacted || kind == ordering.LineUnreacted {
			p.Text = []string{"👍", "🎉"}[q.chance.IntN(2)]
		} else if kind != ordering.LineEdited {
			p.Text = ""
		}
	}
	stamp, body := roomkey.Stamped(ed25519.NewKeyFromSeed(fmt.Appendf(nil, "%32d", node)), in, at, fmt.Sprint(q.written), p)
	return core.Draft{Kind: kind, Client: stamp, Body: body}
}

func (q *quarrel) Commit(node int, ready *core.Ready) {
	w := &storage.Write{Finals: slices.Clone(ready.Final)}
	for _, a := range ready.Persist {
		run := a.Run.Run()
		for _, e := range a.Entries() {
			x := storage.Entry{Entry: e}
			if e.Kind == ordering.KindGenesis {
				q.room = ordering.RoomID(e.Hash())
			} else if e.Kind.IsLine() {
				x.Line = entrytext.LineOf(e, new(must(ordering.DecodePayload(e.Body))(q.t)))
			}
			if e == run.Last() {
				x.Run, x.Sig = len(run.Entries), run.Sig
			}
			if e.Kind.Said() && q.entries[e.ID()] == nil {
				q.messages = append(q.messages, e.ID())
			}
			q.entries[e.ID()], w.Entries = e, append(w.Entries, x)
		}
	}
	if w.Room = q.room; len(w.Entries)+len(w.Finals) > 0 {
		must(0, q.nodes[node].host.Store.Commit(q.t.Context(), w))(q.t)
	}
}

// want says how a message must read after the entries of an order. It shares no code with the node.
func (q *quarrel) want(id ordering.EntryID, order []ordering.EntryID) string {
	text, reactions := "", map[string]bool{}
	var pins []*ordering.Entry
	for _, at := range order {
		p := must(ordering.DecodePayload(q.entries[at].Body))(q.t)
		switch kind, own := q.entries[at].Kind, at.Origin == id.Origin; {
		case at != id && (p.ReplyTo == nil || *p.ReplyTo != id):
		case at == id, kind == ordering.LineEdited && own:
			text = p.Text
		case kind == ordering.LineDeleted && own:
			return fmt.Sprint("", false, []string{})
		case kind == ordering.LineReacted:
			reactions[p.Text+p.Name] = true
		case kind == ordering.LineUnreacted:
			delete(reactions, p.Text+p.Name)
		case kind.Pins():
			pins = append(pins, q.entries[at])
		}
	}
	pinned := len(pins) > 0 && q.latest(pins).Kind == ordering.LinePinned
	return fmt.Sprint(text, pinned, slices.Sorted(maps.Keys(reactions)))
}

// latest returns the change with the latest wall clock among those that are in the causal past of no other.
func (q *quarrel) latest(changes []*ordering.Entry) *ordering.Entry {
	past := map[ordering.EntryID]bool{}
	var addPast func(*ordering.Entry)
	addPast = func(e *ordering.Entry) {
		previous := ordering.Ref{EntryID: ordering.EntryID{Origin: e.Origin, Seq: e.Seq - 1}}
		for _, parent := range append(slices.Clone(e.Deps), previous) {
			if parent.Seq > 0 && !past[parent.EntryID] {
				past[parent.EntryID] = true
				addPast(q.entries[parent.EntryID])
			}
		}
	}
	for _, e := range changes {
		addPast(e)
	}
	unseen := slices.DeleteFunc(changes, func(e *ordering.Entry) bool { return past[e.ID()] })
	return slices.MaxFunc(unseen, func(a, b *ordering.Entry) int {
		return cmp.Or(cmp.Compare(a.WallMS, b.WallMS), a.Key().Compare(b.Key()))
	})
}

func (q *quarrel) check(n *rig, order []ordering.EntryID) {
	t, r := q.t, replica.New(n.env, storage.Room{ID: q.room})
	r.Probe().View.Store(&roomview.View{})
	must(0, n.eraser.EraseDeleted(t.Context(), r))(t)
	pins := must(n.Node.history.Pinned(t.Context(), r))(t)
	deleted := map[ordering.EntryID]bool{}
	rows := must(n.host.Store.Finals(t.Context(), q.room, 0, chat.MaxPage))(t)
	if len(rows) != quarrelMessages+quarrelChanges {
		t.Fatalf("%s has %d final lines", n.NodeID(), len(rows))
	}
	for _, row := range rows[:quarrelMessages] {
		m := n.Node.history.MessageOf(t.Context(), r, row)
		var reactions []string
		for _, x := range m.Reactions {
			for _, by := range x.By {
				reactions = append(reactions, x.Emoji+by.Name)
			}
		}
		slices.Sort(reactions)
		listed := slices.ContainsFunc(pins, func(p chat.Message) bool { return p.ID == m.ID })
		if got, want := fmt.Sprint(m.Text, m.Pinned, reactions), q.want(row.ID, order); got != want || listed != m.Pinned {
			t.Errorf("%s: %s reads %s, want %s; among the pins: %t", n.NodeID(), m.ID, got, want, listed)
		}
		deleted[row.ID] = m.Deleted()
	}
	for _, row := range rows {
		if l := row.Line; l.Text != "" && (deleted[row.ID] || l.Changes && deleted[*l.ReplyTo]) {
			t.Errorf("%s keeps %q of a deleted message", n.NodeID(), l.Text)
		}
	}
}

func TestChangesResolveAlikeAtAllNodesInSimulation(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	lab := sim.NewLab()
	for seed := range testenv.Rounds(*worlds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T) {
				q := &quarrel{t: t, chance: rand.New(rand.NewPCG(seed, 0)), entries: map[ordering.EntryID]*ordering.Entry{}}
				for _, name := range []string{"n1", "n2", "n3"} {
					q.nodes = append(q.nodes, start(t, loopback(t, name)))
				}
				o := lab.Apart(sim.Options{Seed: seed, Nodes: 3, Ordering: []sim.Ordering{sim.Led, sim.Leaderless}[seed%2]}, q, quarrelMessages, quarrelChanges)
				if o.Failure != nil {
					t.Fatal(o.Failure)
				}
				for _, n := range q.nodes {
					q.check(n, o.Order)
				}
			})
		})
	}
}
