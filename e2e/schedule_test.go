//go:build e2e

package e2e

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

const (
	stormNodes  = 5
	stormLength = 10 * time.Second
	stormFaults = 12
	shortFault  = 500 * time.Millisecond
	longFault   = 4 * time.Second
	longOutage  = 12 * time.Second
)

// schedule is what goes wrong in a storm. It follows from a seed.
type schedule struct {
	ordering string // of the room, at first
	faults   []fault
}

// fault is one thing that goes wrong for a while.
type fault struct {
	says         string
	begins, ends time.Duration // since the storm began
	lasts        time.Duration // if 0, the schedule chooses; else the fault may outlast stormLength
	drops        string        // what the switch drops meanwhile, as rules of nftables
	nodes        []int         // for which begin and end are called; a node has one such fault at a time
	last         bool          // they have no other after it
	begin, end   func(*villager)
}

// kinds draw one fault each. To add a kind, add a function.
var kinds = map[string]func(*rand.Rand) fault{
	"loss": func(dice *rand.Rand) fault {
		ends, percent := dice.Perm(stormNodes), 10*(1+dice.IntN(6))
		return fault{
			says:  fmt.Sprintf("%d%% of what %s sends to %s is lost", percent, names(ends[:1]), names(ends[1:2])),
			drops: drops(ends[:1], ends[1:2], fmt.Sprintf("numgen random mod 100 < %d", percent)),
		}
	},
	"cut": func(dice *rand.Rand) fault {
		ends := dice.Perm(stormNodes)
		return fault{
			says:  fmt.Sprintf("nothing that %s sends reaches %s", names(ends[:1]), names(ends[1:2])),
			drops: drops(ends[:1], ends[1:2], ""),
		}
	},
	"partition": func(dice *rand.Rand) fault {
		all, some := dice.Perm(stormNodes), 1+dice.IntN(stormNodes/2)
		return fault{
			says:  fmt.Sprintf("%s and %s are parted", names(all[:some]), names(all[some:])),
			drops: drops(all[:some], all[some:], "") + drops(all[some:], all[:some], ""),
		}
	},
	"slow": func(dice *rand.Rand) fault {
		kbit := 100 << dice.IntN(5)
		return fault{
			says:  fmt.Sprintf("sends at most %d kbit/s", kbit),
			nodes: one(dice),
			begin: func(v *villager) { v.laptop.slowDown(kbit) },
			end:   on((*laptop).speedUp),
		}
	},
	"narrow": func(dice *rand.Rand) fault {
		return fault{
			says:  "sends and gets at most 256 kbit/s",
			lasts: between(dice, longFault, longOutage),
			nodes: one(dice),
			begin: func(v *villager) { v.laptop.slowDown(256); v.laptop.slowDownSwitch(256) },
			end:   func(v *villager) { v.laptop.speedUp(); v.laptop.speedUpSwitch() },
		}
	},
	"pause": func(dice *rand.Rand) fault {
		return silence(dice, "pauses", between(dice, 700*time.Millisecond, 1500*time.Millisecond))
	},
	"outage": func(dice *rand.Rand) fault {
		return silence(dice, "is silent", between(dice, longFault, longOutage))
	},
	"address": func(dice *rand.Rand) fault {
		return fault{says: "loses its network and gets another address", nodes: one(dice), begin: on((*laptop).disconnect), end: on((*laptop).connect)}
	},
	"move": func(dice *rand.Rand) fault {
		return fault{says: "lose their network and get other addresses", nodes: dice.Perm(stormNodes), begin: on((*laptop).disconnect), end: on((*laptop).connect)}
	},
	"adapter": func(dice *rand.Rand) fault {
		return fault{says: "loses its adapter and gets another one", nodes: one(dice), begin: on((*laptop).removeAdapter), end: on((*laptop).addAdapter)}
	},
	"vpn": func(dice *rand.Rand) fault {
		return fault{
			says:  "has one more interface, which leads to no member",
			nodes: one(dice),
			begin: func(v *villager) { v.laptop.addInterface("vpn0", "10.8.0.2/24") },
			end:   func(v *villager) { v.laptop.ip("link", "del", "vpn0") },
		}
	},
	"kill": func(dice *rand.Rand) fault {
		return fault{says: "is killed", nodes: one(dice), begin: func(v *villager) { v.kill() }, end: (*villager).restart}
	},
	"blackout": func(dice *rand.Rand) fault {
		return fault{says: "are killed", nodes: dice.Perm(stormNodes), begin: func(v *villager) { v.kill() }, end: (*villager).restart}
	},
	"quit": func(dice *rand.Rand) fault {
		return fault{says: "ends when it is asked to", nodes: one(dice), begin: (*villager).quit, end: (*villager).restart}
	},
	"stop": func(dice *rand.Rand) fault {
		return fault{says: "stands still", nodes: one(dice), begin: (*villager).standStill, end: (*villager).goOn}
	},
	"disk": func(dice *rand.Rand) fault {
		return fault{says: "has a full disk", nodes: one(dice), begin: (*villager).fillDisk, end: (*villager).freeDisk}
	},
	"client": func(dice *rand.Rand) fault {
		return fault{says: "loses its client", nodes: one(dice), begin: func(v *villager) { v.killClient() }, end: func(v *villager) { v.attach() }}
	},
	"leave": func(dice *rand.Rand) fault {
		return fault{says: "leaves the room and comes back", nodes: []int{1 + dice.IntN(stormNodes-1)}, last: true, begin: (*villager).leave, end: (*villager).comeBack}
	},
	"switch": func(dice *rand.Rand) fault {
		ordering := orderings[dice.IntN(len(orderings))]
		return fault{
			says:  "gives the room the order " + ordering,
			nodes: []int{0}, // made the room
			begin: func(v *villager) { v.switchTo(ordering) },
			end:   func(*villager) {},
		}
	},
}

var orderings = []string{"lamport", "leader"}

func one(dice *rand.Rand) []int { return []int{dice.IntN(stormNodes)} }

func between(dice *rand.Rand, least, most time.Duration) time.Duration {
	return least + time.Duration(dice.Int64N(int64(most-least)))
}

// on returns a change of a villager's laptop.
func on(change func(*laptop)) func(*villager) { return func(v *villager) { change(v.laptop) } }

// silence is a link that passes nothing on for a while. No system is told of that.
func silence(dice *rand.Rand, says string, lasts time.Duration) fault {
	all := dice.Perm(stormNodes)
	return fault{
		says:  fmt.Sprintf("the link of %s %s", names(all[:1]), says),
		lasts: lasts,
		drops: drops(all[:1], all[1:], "") + drops(all[1:], all[:1], ""),
	}
}

// drops is a rule for what some nodes send to others, whatever addresses they have. ARP
// passes, so that a fault of one direction leaves the other alone.
func drops(from, to []int, when string) string {
	return fmt.Sprintf("iifname { %s } oifname { %s } ether type != arp %s drop\n", each(from, switchPort), each(to, switchPort), when)
}

func names(nodes []int) string { return each(nodes, nodeName) }

// each lists something of nodes.
func each(nodes []int, of func(int) string) string {
	var list []string
	for _, i := range slices.Sorted(slices.Values(nodes)) {
		list = append(list, of(i))
	}
	return strings.Join(list, ", ")
}

func nodeName(i int) string { return fmt.Sprintf("n%d", i+1) }

// draw returns the schedule of a seed, with faults of some kinds; none means all.
func draw(seed uint64, only []string) schedule {
	dice := rand.New(rand.NewPCG(seed, 0))
	if len(only) == 0 {
		only = slices.Sorted(maps.Keys(kinds))
	}
	s := schedule{ordering: orderings[dice.IntN(len(orderings))]}
	var free [stormNodes]time.Duration // from when on a node can have the next fault of its own
	for i := range stormFaults {
		f := kinds[only[dice.IntN(len(only))]](dice)
		f.begins = stormLength * time.Duration(i) / stormFaults
		for _, node := range f.nodes {
			f.begins = max(f.begins, free[node])
		}
		f.ends = f.begins + cmp.Or(f.lasts, between(dice, shortFault, longFault))
		if f.begins >= stormLength || f.lasts == 0 && f.ends > stormLength {
			continue
		}
		for _, node := range f.nodes {
			if free[node] = f.ends; f.last {
				free[node] = stormLength
			}
		}
		s.faults = append(s.faults, f)
	}
	return s
}

func (f fault) String() string {
	return fmt.Sprintf("%4.1f s to %4.1f s: %s", f.begins.Seconds(), f.ends.Seconds(), strings.TrimSpace(names(f.nodes)+" "+f.says))
}

func (s schedule) String() string {
	text := "the order is " + s.ordering
	for _, f := range s.faults {
		text += "\n" + f.String()
	}
	return text
}
