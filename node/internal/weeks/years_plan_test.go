package weeks

import (
	"fmt"
	"testing"

	"tertulia/internal/testing/testenv"
)

// This file plans the stories of years, in which computers are replaced, lost, copied and carried around.

const eventsInYears = 14

func TestYears(t *testing.T) {
	t.Parallel()
	for seed := *firstSeed; seed < *firstSeed+testenv.Rounds(*seedCount); seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			checkStory(t, planYears(seed))
		})
	}
}

// planYears returns the story of years of a seed. Its actors are people, and each uses the computer that they have at the time.
func planYears(seed uint64) story {
	p := newPlanner(seed)
	p.add(everybody, "network", p.pick("2ms", "30ms"), "0")
	if p.pick("local", "local", "internet") == "internet" {
		p.add(everybody, "internet")
	}
	p.add(everybody, "found", p.pick("lamport", "leader"))
	for range eventsInYears {
		person := p.pick(people...)
		other := p.pick(without(people, person)...)
		switch verb := p.pick("meet", "meet", "meet", "meet", "replace", "lose", "find", "find", "copy", "carry"); verb {
		case "meet", "lose":
			p.add(person, verb, other)
		case "replace":
			p.add(person, verb, p.pick("on", "off"))
		case "copy":
			p.add(person, verb, p.pick("own", "foreign"))
		default:
			p.add(person, verb)
		}
		p.add(everybody, "sleep", p.pick("1h", "72h", "2000h"))
	}
	return p.story
}
