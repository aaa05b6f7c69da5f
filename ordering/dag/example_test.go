package dag_test

import (
	"crypto/ed25519"
	"fmt"

	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/ordering/mutant"
)

// The clock rule: an entry's timestamp is one more than the highest timestamp that its author has seen.
// Receivers recompute the timestamp, and refuse an entry that has any other.
func ExampleGraph_Next() {
	ana, bob := newNode("ana"), newNode("bob")

	// Ana creates the room at timestamp 1, and admits Bob at timestamp 2.
	invite := ordering.InviteKey{1}
	room := ordering.Genesis{Name: "lobby", Mode: ordering.Lamport, NodeName: "ana", Invite: invite}
	genesis := ana.sign(ordering.Entry{Origin: ana.origin, Seq: 1, TS: 1, Kind: ordering.KindGenesis, Body: room.Encode()})
	for _, n := range []*node{ana, bob} {
		n.graph = dag.New(ordering.RoomID(genesis.Run().Last().Hash()), mutant.None)
		n.receive(genesis)
	}
	admit := ordering.Admit{Device: bob.origin.Device, Name: "bob", Invite: invite}
	bob.receive(ana.write(ordering.KindAdmit, admit.Encode()))

	// Ana and Bob write concurrently, so both use timestamp 3. The kind of entry does not affect the clock.
	const kind = ordering.LineJoined
	a3, a4 := ana.write(kind, nil), ana.write(kind, nil)
	b3 := bob.write(kind, nil)

	// Ana's entries raise Bob's clock to 4.
	bob.receive(a3, a4)
	b5 := bob.write(kind, nil)
	ana.receive(b3, b5)

	// Bob cannot choose a timestamp.
	forged := bob.graph.Next(bob.origin)
	forged.Kind, forged.TS = kind, 1000
	ana.receive(bob.sign(forged))

	// Output:
	// ana writes at 2
	// ana writes at 3
	// ana writes at 4
	// bob writes at 3
	// bob writes at 5
	// ana refuses timestamp 1000; the clock stays at 5
}

// node is a member of the room with its own copy of the graph.
type node struct {
	name   string
	key    ed25519.PrivateKey
	origin ordering.Origin
	graph  *dag.Graph
}

func newNode(name string) *node {
	seed := make([]byte, ed25519.SeedSize)
	copy(seed, name)
	n := &node{name: name, key: ed25519.NewKeyFromSeed(seed)}
	copy(n.origin.Device[:], n.key.Public().(ed25519.PublicKey))
	return n
}

func (n *node) sign(e ordering.Entry) ordering.Verified {
	return ordering.SignRun(n.key, ordering.Seal(e))
}

// write adds a new entry to the node's own graph, and returns it signed for the other nodes.
func (n *node) write(kind ordering.Kind, body []byte) ordering.Verified {
	e := n.graph.Next(n.origin)
	e.Kind, e.Body = kind, body
	fmt.Println(n.name, "writes at", e.TS)
	run := n.sign(e)
	n.receive(run)
	return run
}

func (n *node) receive(runs ...ordering.Verified) {
	for _, v := range runs {
		e := v.Run().Last()
		if _, err := n.graph.Accept(e.Origin.Device, v); err != nil {
			fmt.Printf("%s refuses timestamp %d; the clock stays at %d\n", n.name, e.TS, n.graph.Clock())
		}
	}
}
