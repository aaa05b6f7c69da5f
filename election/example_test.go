package election_test

import (
	"fmt"
	"time"

	"tertulia/election"
	"tertulia/ordering"
)

// The Bully election: node 3 has crashed, and node 1 is the first to look for a new leader. Node 2 has the
// highest remaining rank, so it campaigns. It announces itself only after Raft has elected it.
func ExampleBully() {
	origin := func(id byte) ordering.Origin { return ordering.Origin{Device: ordering.DeviceKey{id}} }
	input := election.Input{Now: time.Unix(1, 0), Term: 1, Voters: []election.Voter{
		{Origin: origin(1), Rank: election.Rank{Name: "1"}, Heard: true, Eligible: true},
		{Origin: origin(2), Rank: election.Rank{Name: "2"}, Heard: true, Eligible: true},
		{Origin: origin(3), Rank: election.Rank{Name: "3"}},
	}}
	nodes := map[byte]*election.Bully{
		1: election.New(election.Config{Self: origin(1), Seed: 1}),
		2: election.New(election.Config{Self: origin(2), Seed: 2}),
	}
	kinds := map[ordering.BullyKind]string{
		ordering.Election: "ELECTION", ordering.Probe: "PROBE", ordering.OK: "OK", ordering.Coordinator: "COORDINATOR",
	}

	// perform prints a node's actions, and delivers its messages to the nodes that are running.
	perform := func(id byte) {
		for _, action := range nodes[id].Actions() {
			switch a := action.(type) {
			case election.Send:
				to := a.To.Device[0]
				fmt.Println(id, "->", to, kinds[a.Msg.Kind])
				if receiver := nodes[to]; receiver != nil {
					receiver.Hear(input, origin(id), a.Msg)
				}
			case election.Campaign:
				fmt.Println(id, "asks for Raft votes")
			}
		}
	}

	nodes[1].Update(input)
	perform(1)
	perform(2)

	// Raft runs outside this package. The votes of nodes 1 and 2 are a majority, so node 2 wins term 2.
	elected := input
	elected.Term, elected.Role, elected.Leading = 2, election.Leader, true
	nodes[2].Update(elected)
	perform(2)

	// Output:
	// 1 -> 2 ELECTION
	// 1 -> 3 ELECTION
	// 2 -> 1 PROBE
	// 2 -> 3 ELECTION
	// 2 asks for Raft votes
	// 2 -> 1 OK
	// 2 -> 1 COORDINATOR
	// 2 -> 3 COORDINATOR
}
