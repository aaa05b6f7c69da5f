package seats

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/election"
	"tertulia/ordering"
)

var waits = Waits{Stable: 10 * time.Second, Replace: 10 * time.Minute, Drop: 10 * time.Second}

// member returns an instance ('a', 'b' ...) of the member with the rank i.
func member(i int, instance byte) ordering.Origin {
	return ordering.Origin{Device: ordering.DeviceKey{byte(i)}, Instance: ordering.Instance{instance}}
}

// room reads candidates such as "3 5b~ 2x 7- 1f". A digit is a member; b and c mean a
// newer instance; ~ came up just now, ! went down just now, x has been down for long,
// - is about to stop, f may have no seat, * is not caught up.
func room(t *testing.T, s string) []Candidate {
	t.Helper()
	var cs []Candidate
	for f := range strings.FieldsSeq(s) {
		c := Candidate{Up: true, StableFor: time.Hour, CaughtUp: true}
		i, instance := int(f[0]-'0'), byte('a')
		for _, r := range f[1:] {
			switch r {
			case 'b', 'c':
				instance, c.StableFor = byte(r), 20*time.Second
			case '~':
				c.StableFor = time.Second
			case '!':
				c.Up, c.StableFor, c.DownFor = false, 0, time.Second
			case 'x':
				c.Up, c.StableFor, c.DownFor = false, 0, time.Hour
			case '-':
				c.Draining = true
			case 'f':
				c.Barred = true
			case '*':
				c.CaughtUp = false
			default:
				t.Fatalf("cannot read %q", f)
			}
		}
		c.Origin = member(i, instance)
		c.Rank = election.Rank{Name: fmt.Sprint(i), Tie: c.Origin.Device}
		cs = append(cs, c)
	}
	return cs
}

func origins(s string) (list []ordering.Origin) {
	for f := range strings.FieldsSeq(s) {
		instance := byte('a')
		if len(f) > 1 {
			instance = f[1]
		}
		list = append(list, member(int(f[0]-'0'), instance))
	}
	return list
}

func show(list []ordering.Origin) string {
	var s []string
	for _, o := range list {
		name := fmt.Sprint(o.Device[0])
		if o.Instance[0] != 'a' {
			name += string(o.Instance[:1])
		}
		s = append(s, name)
	}
	return strings.Join(s, " ")
}

func (p Plan) text() string {
	var s []string
	for _, l := range []struct {
		verb string
		list []ordering.Origin
	}{{"learn", p.Change.Learn}, {"promote", p.Change.Promote}, {"remove", p.Change.Remove}} {
		if len(l.list) > 0 {
			s = append(s, l.verb+" "+show(l.list))
		}
	}
	if p.Transfer != (ordering.Origin{}) {
		s = append(s, "transfer "+show([]ordering.Origin{p.Transfer}))
	}
	return strings.Join(s, ", ")
}

func TestNextPlansExpectedVoterAndLearnerChanges(t *testing.T) {
	for _, c := range []struct {
		name, voters, learners, room, want string // the first voter leads
	}{
		{"the creator votes alone", "1", "", "1", ""},
		{"of two members, only the creator votes", "1", "", "1 2", ""},
		{"of three members, the others learn", "1", "", "1 2 3", "learn 2 3"},
		{"a member that just came up waits", "1", "", "1 2 3~", ""},
		{"learners wait until all are caught up", "1", "2 3", "1 2 3*", ""},
		{"one change promotes all learners", "1", "2 3", "1 2 3", "promote 2 3"},
		{"four members have three voters", "1 2 3", "", "1 2 3 4", ""},
		{"of five members, two more learn", "1 2 3", "", "1 2 3 4 5", "learn 4 5"},
		{"the highest ranks learn", "1 2 3", "", "1 2 3 4 5 6 7", "learn 6 7"},
		{"five voters keep their seats", "1 2 3 4 5", "", "1 2 3 4 5 8 9", ""},
		{"a voter that just went down keeps its seat", "1 2 3", "", "1 2 3! 4", ""},
		{"a voter that has been down for long is replaced", "1 2 3", "", "1 2 3x 4", "learn 4"},
		{"one change replaces it", "1 2 3", "4", "1 2 3x 4", "promote 4, remove 3"},
		{"without a spare, it keeps its seat", "1 2 3", "", "1 2 3x", ""},
		{"it is replaced before seats are added", "1 2 3", "", "1 2 3x 4 5", "learn 5"},
		{"nothing changes without a majority", "1 2 3", "4", "1 2x 3x 4", ""},
		{"a former member is replaced at once", "1 2 3", "4", "1 2 3f 4", "promote 4, remove 3"},
		{"three members keep three voters", "1 2 3", "", "1 2 3f 4~", ""},
		{"of two members that remain, one votes", "1 2 3", "", "1 2 3f", "remove 2 3"},
		{"without a spare, five voters become three", "1 2 3 4 5", "", "1 2 3! 4 5f", "remove 3 5"},
		{"a leader that is a former member transfers first", "1 2 3", "4", "1f 2 3 4", "transfer 3"},
		{"it chooses a voter that can lead", "1 2 3 4 5", "", "1f 2 3- 4* 5!", "transfer 2"},
		{"a leader that is about to stop transfers", "1 2 3", "", "1- 2 3", "transfer 3"},
		{"a sole voter that is about to stop gets a learner", "1", "", "1- 2~ 3", "learn 3"},
		{"it promotes the learner", "1", "3", "1- 2 3", "promote 3"},
		{"then it transfers", "1 3", "", "1- 2 3", "transfer 3"},
		{"the new leader removes it", "3 1", "", "3 2 1-", "remove 1"},
		{"a sole voter without another member stays", "1", "", "1-", ""},
		{"without an heir, a leader that may not vote gives somebody a seat", "1 2 3", "", "1f 2f 3f 4~ 5x", "learn 4"},
		{"one of the others makes room for it", "1 2 3", "4", "1f 2f 3f 4", "promote 4, remove 2"},
		{"it leads, and the others go", "4 1 3", "", "1f 2f 3f 4", "remove 1 3"},
		{"while nobody may vote, the seats stay", "1 2 3", "", "1f 2f 3f 4!", ""},
		{"they stay while the only one that may vote is down", "1 2 3", "", "1f 2f 3!", ""},
		{"two healthy voters become three", "1 2", "", "1 2 3", "learn 3"},
		{"two healthy voters become one", "1 2", "", "1 2", "remove 2"},
		{"a new instance replaces the old one", "1 2 3", "3b", "1 2 3x 3b", "promote 3b, remove 3"},
		{"a new instance that just came up waits", "1 2 3", "", "1 2 3x 3b~", ""},
		{"a learner that just went down keeps its seat", "1", "2 3", "1 2 3!", "remove 2"},
		{"a learner that has been down for long is removed", "1", "2 3", "1 2 3x 4", "learn 4, remove 3"},
		{"a learner that is a former member is removed", "1 2 3", "4", "1 2 3 4f", "remove 4"},
	} {
		voters := origins(c.voters)
		p, ok := Next(voters, origins(c.learners), voters[0], room(t, c.room), waits)
		if got := p.text(); got != c.want || ok != (c.want != "") {
			t.Errorf("%s: voters %s, learners %q, room %s: %q, want %q", c.name, c.voters, c.learners, c.room, got, c.want)
		}
	}
}

// conf is a configuration to which plans are applied.
type conf struct {
	voters, learners []ordering.Origin
	self             ordering.Origin
}

// apply applies a plan as package control does, and checks that this is possible.
func (c *conf) apply(t *testing.T, p Plan) {
	t.Helper()
	if p.Transfer != (ordering.Origin{}) {
		if !slices.Contains(c.voters, p.Transfer) || p.Transfer == c.self {
			t.Fatalf("transfer to %s of %s", show([]ordering.Origin{p.Transfer}), show(c.voters))
		}
		c.self = p.Transfer
		return
	}
	for _, o := range p.Change.Promote {
		i := slices.Index(c.learners, o)
		if i < 0 {
			t.Fatal("promotes an origin that does not learn")
		}
		c.learners = slices.Delete(slices.Clone(c.learners), i, i+1)
		c.voters = append(slices.Clone(c.voters), o)
	}
	for _, o := range p.Change.Learn {
		if slices.Contains(c.learners, o) || slices.Contains(c.voters, o) {
			t.Fatal("an origin with a seat is to learn")
		}
		c.learners = append(slices.Clone(c.learners), o)
	}
	gone := func(o ordering.Origin) bool { return slices.Contains(p.Change.Remove, o) }
	if gone(c.self) {
		t.Fatal("removes the leader")
	}
	c.voters = slices.DeleteFunc(slices.Clone(c.voters), gone)
	c.learners = slices.DeleteFunc(slices.Clone(c.learners), gone)
}

func up(list []ordering.Origin, cs []Candidate) (n int) {
	for _, o := range list {
		for _, c := range cs {
			if c.Origin == o && c.Up {
				n++
			}
		}
	}
	return n
}

// TestSeatPlansConvergeToOddNumberOfVoters changes members at random. After each change, it applies plans
// until there are none.
func TestSeatPlansConvergeToOddNumberOfVoters(t *testing.T) {
	for seed := range uint64(2000) {
		dice := rand.New(rand.NewPCG(seed, 2))
		cs := room(t, "1 2 3 4 5 6 7 8")[:1+dice.IntN(8)]
		c := conf{voters: origins("1"), self: member(1, 'a')}
		for change := range 12 {
			what := settle(t, seed, &c, cs)
			if n := len(c.voters); n%2 == 0 {
				t.Fatalf("world %d, change %d: %d voters in the end%s", seed, change, n, what)
			}
			cs = shake(dice, cs, &c)
		}
	}
}

// settle applies plans until there are none, checks each, and returns a trace.
func settle(t *testing.T, seed uint64, c *conf, cs []Candidate) string {
	t.Helper()
	devices := make(map[ordering.DeviceKey]bool)
	for _, m := range cs {
		if !m.Barred {
			devices[m.Origin.Device] = true
		}
	}
	members := len(devices)
	trace := ""
	for step := 0; ; step++ {
		trace += fmt.Sprintf("\n  voters %s, learners %s, leader %d", show(c.voters), show(c.learners), c.self.Device[0])
		p, ok := Next(c.voters, c.learners, c.self, cs, waits)
		if !ok {
			return trace + "\n  " + fmt.Sprint(cs)
		}
		trace += ": " + p.text()
		before := *c
		c.apply(t, p)
		switch {
		case step > 12:
			t.Fatalf("world %d: too many steps:%s", seed, trace)
		case len(c.voters) > maxVoters || len(c.learners) > maxVoters:
			t.Fatalf("world %d: too many seats:%s", seed, trace)
		case len(before.voters) >= 3 && len(c.voters) < 3 && members >= 3:
			t.Fatalf("world %d: fewer than 3 voters of %d members:%s", seed, members, trace)
		case up(before.voters, cs) > len(before.voters)/2 && up(c.voters, cs) <= len(c.voters)/2:
			t.Fatalf("world %d: a change takes the majority away:%s", seed, trace)
		}
		kept := 0
		for _, o := range c.voters {
			kept += count(slices.Contains(before.voters, o))
		}
		if kept == 0 {
			t.Fatalf("world %d: no old voter is left:%s", seed, trace)
		}
	}
}

// shake changes one member at random. A majority of the voters stays up, and the leader
// only ever stops in an orderly way.
func shake(dice *rand.Rand, cs []Candidate, c *conf) []Candidate {
	cs = slices.Clone(cs)
	m := &cs[dice.IntN(len(cs))]
	down := len(c.voters) - up(c.voters, cs)
	leads := m.Origin == c.self
	switch dice.IntN(6) {
	case 0: // goes down, just now or long ago
		if leads || slices.Contains(c.voters, m.Origin) && down+1 > (len(c.voters)-1)/2 {
			break
		}
		m.Up, m.StableFor, m.DownFor = false, 0, time.Second
		if dice.IntN(2) == 0 {
			m.DownFor = time.Hour
		}
	case 1, 2:
		m.Up, m.StableFor, m.DownFor, m.Draining = true, time.Hour, 0, false
	case 3: // is about to stop, or not any more
		m.Draining = dice.IntN(2) == 0
	case 4: // is removed from the room
		if dice.IntN(3) > 0 || m.Origin.Device == c.self.Device {
			break
		}
		device := m.Origin.Device
		for i := range cs {
			cs[i].Barred = cs[i].Barred || cs[i].Origin.Device == device
		}
	case 5: // comes back as a new instance
		if !m.Up {
			n := *m
			n.Origin.Instance[0] = 'a' + byte(len(cs))
			n.Up, n.StableFor, n.DownFor, n.Draining = true, time.Minute, 0, false
			cs = append(cs, n)
		}
	}
	return cs
}
