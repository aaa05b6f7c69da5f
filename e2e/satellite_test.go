//go:build e2e

package e2e

import (
	"fmt"
	"testing"
	"time"
)

func TestAHomeJoinsOverALongRoundTrip(t *testing.T) {
	t.Parallel()
	for _, roundTrip := range []time.Duration{700 * time.Millisecond, 3 * time.Second} {
		t.Run(roundTrip.String(), func(t *testing.T) {
			t.Parallel()
			w := newInternet(t)
			w.degrade(roundTrip, 0)
			ana, ben := w.server("ana"), w.home("ben", plainHome)
			ben.up("--join", ana.up("--bootstrap").Invite)
			ben.joined()
			ana.talksWith(ben, "hello")
			ana.never(ben.name, "left")
			ben.never(ana.name, "left")
		})
	}
}

func TestALongLossyRoundTripCausesAtMostOneElection(t *testing.T) {
	t.Parallel()
	for _, ordering := range orderings {
		t.Run(ordering, func(t *testing.T) {
			t.Parallel()
			w := newInternet(t)
			servers := []*home{w.server("n1"), w.server("n2"), w.server("n3")}
			meet([]*member{servers[0].member, servers[1].member, servers[2].member}, []string{"--ordering", ordering})
			for _, s := range servers {
				s.waitUntil("n3 leads", func() bool { return ledBy("n3", 3)(s.standing()) })
			}

			w.degrade(1300*time.Millisecond, 0.015)
			takeTurns(servers, "adapting", 6) // the sudden change itself may look like a failure
			before := highestTerm(servers)
			takeTurns(servers, "adapted", 18)
			if elections := highestTerm(servers) - before; elections > 1 {
				t.Errorf("%d elections, although nobody went away", elections)
			}
		})
	}
}

// takeTurns has the nodes write so many messages in turn. Each is final at its author before the next is written.
func takeTurns(homes []*home, stem string, messages int) {
	var text string
	for i := range messages {
		author := homes[i%len(homes)]
		text = fmt.Sprint(stem, " ", i)
		author.types(author.name, "lobby", text)
	}
	for _, h := range homes {
		h.settles("lobby", text)
	}
}

func highestTerm(homes []*home) (term uint64) {
	for _, h := range homes {
		term = max(term, h.standing().Term)
	}
	return term
}
