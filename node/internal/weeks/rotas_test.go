package weeks

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"tertulia/chat"
)

// This file plans rotas: stories in which at most two computers are on together, until the reunion at the end.

const (
	rotaRoom      = "g1"
	shiftsInRota  = 12 // of a long rota
	triesPerShift = 3  // actions that the planner tries to add, both before and after the second computer starts
	pauseInSmall  = "1h"
)

// pair is the two devices of a shift, which is a time in which they are on together. The first starts first, and
// stops last.
type pair [2]string

// pairsAfter returns all pairs of people, for the shift after the given number of others. Who starts first alternates.
// No two people are interchangeable, because each has joined with other knowledge of the members.
func pairsAfter(shifts int) (pairs []pair) {
	for i, a := range people {
		for _, b := range people[i+1:] {
			pairs = append(pairs, []pair{{b, a}, {a, b}}[shifts%2])
		}
	}
	return pairs
}

// smallRota is a rota that is enumerated. The founder invites the others in one shift each, and then the shifts follow.
type smallRota struct {
	order  chat.Order
	shifts []pair
}

// String returns a name such as "leader-cb-ad", in which each person is a letter.
func (r smallRota) String() string {
	name := string(r.order)
	for _, shift := range r.shifts {
		name += "-" + shift[0][:1] + shift[1][:1]
	}
	return name
}

// smallRotas returns a rota for each sequence of the given number of shifts, in both orders.
func smallRotas(shifts int) []smallRota {
	if shifts == 0 {
		return []smallRota{{order: chat.Lamport}, {order: chat.Leader}}
	}
	var rotas []smallRota
	for _, shorter := range smallRotas(shifts - 1) {
		for _, next := range pairsAfter(shifts - 1) {
			rotas = append(rotas, smallRota{order: shorter.order, shifts: append(slices.Clone(shorter.shifts), next)})
		}
	}
	return rotas
}

// story returns the rota's story, with a branch for each way to continue it to the given number of shifts.
func (r smallRota) story(shifts int) story {
	p := newPlanner(0)
	founder := people[0]
	p.ensureRunning(founder)
	p.add(founder, "create", rotaRoom, string(r.order))
	p.add(founder, "poll", rotaRoom, p.newPost("poll", founder, rotaRoom))
	for _, guest := range people[1:] {
		p.ensureRunning(founder)
		p.ensureRunning(guest)
		p.add(founder, "invite", rotaRoom, guest)
		p.add(everybody, "wait", connectTime.String()) // in Lamport mode, the guest enters the view meanwhile
		p.add(everybody, "compare")
		p.endShift(guest, pauseInSmall)
	}
	for _, shift := range r.shifts {
		p.smallShift(shift)
	}
	p.branches(len(r.shifts), shifts)
	return p.story
}

// branches plans every sequence of shifts that leads from one number of shifts to another.
func (p *planner) branches(from, to int) {
	if from >= to {
		return
	}
	for _, next := range pairsAfter(from) {
		p.add(everybody, "branch")
		p.smallShift(next)
		p.branches(from+1, to)
		p.add(everybody, "back")
	}
}

// smallShift plans a shift of a small rota, in which each kind of news arises.
func (p *planner) smallShift(shift pair) {
	first, second := shift[0], shift[1]
	p.ensureRunning(first)
	text := p.newPost("say", first, rotaRoom)
	p.add(first, "say", rotaRoom, text)
	p.add(first, "vote", p.posts[0].name)
	p.ensureRunning(second)
	p.add(second, "file", rotaRoom, p.newPost("file", second, rotaRoom))
	p.add(everybody, "wait", connectTime.String())
	p.add(first, "edit", text)
	p.add(second, "read", rotaRoom)
	if slices.Contains(shift[:], people[0]) {
		p.add(people[0], "title", rotaRoom)
	}
	p.add(everybody, "compare")
	p.rest("", "rest")
	p.endShift(second, pauseInSmall)
}

// endShift plans that one device stops, and the other one a little later. The order decides who keeps the vote.
func (p *planner) endShift(firstToStop, pause string) {
	p.add(firstToStop, "quit")
	p.add(everybody, "wait", connectTime.String())
	p.switchOff(pause)
}

// rotaWeights says how often a long rota has each action.
var rotaWeights = map[string]int{
	"say": 6, "file": 2, "video": 1, "poll": 2, "reply": 1, "edit": 8, "delete": 1, "vote": 4, "read": 5, "pin": 2,
	"name": 2, "title": 3, "describe": 2, "convene": 2, "direct": 1, "accept": 2, "approve": 4, "leave": 1, "remove": 1,
}

// planRota returns the long rota of a seed.
func planRota(seed uint64) story {
	p := newPlanner(seed)
	p.add(everybody, "network", p.pick("2ms", "30ms", "200ms"), p.pick("0", "0", "0.02"))
	// A roll lists people by name, so a story has either formal meetings or new names.
	omitted := []string{p.pick("name", "convene")}
	if p.oneIn(3) {
		p.add(everybody, "internet")
		omitted = append(omitted, "leave", "remove") // they change the secret by which members find each other
	}
	for _, verb := range without(sortedKeys(rotaWeights), omitted...) {
		if verb == "say" || verb == "approve" || !p.oneIn(5) {
			p.verbs = append(p.verbs, slices.Repeat([]string{verb}, rotaWeights[verb])...)
		}
	}
	p.ensureRunning(people[0])
	p.create(people[0], "create")
	if p.oneIn(4) {
		p.add(people[0], "ask", rotaRoom)
		p.asks = true
	}
	for range shiftsInRota {
		p.shift()
	}
	return p.story
}

// shift plans that one member's computer starts or is still on, and that another one joins it later.
func (p *planner) shift() {
	isOfMember := func(d string) bool { return slices.Contains(p.members[rotaRoom], personOf(d)) }
	isRunning := func(d string) bool { return p.running[d] }
	ofMembers := filter(sortedKeys(p.running), isOfMember)
	first := cmp.Or(p.pick(filter(ofMembers, isRunning)...), p.pick(ofMembers...))
	p.ensureRunning(first)
	p.act(first)
	others := without(sortedKeys(p.running), first)
	switch {
	case len(p.members[rotaRoom]) < len(people) && (len(others) == 0 || p.oneIn(2)):
		p.recruit(first)
	case p.oneIn(4) && !p.asks && len(p.running) <= len(people)+1:
		p.link(first, "link")
	case !p.oneIn(8):
		p.ensureRunning(p.pick(others...))
	}
	running := filter(sortedKeys(p.running), isRunning)
	if p.oneIn(2) {
		p.add(everybody, "compare")
	} else {
		p.add(everybody, "wait", connectTime.String())
	}
	p.act(running...)
	if !p.oneIn(6) { // otherwise the shift ends before the two have exchanged everything
		p.add(everybody, "compare")
		if p.oneIn(2) {
			p.add(everybody, "rest", p.pick("1m", "1m", "10m"))
		}
	}
	if isOfMember(first) && p.oneIn(2) {
		p.endVisit(without(running, first))
		return
	}
	if p.oneIn(5) {
		p.add(p.pick(running...), "crash")
	}
	p.endShift(p.pick(running...), p.pick("20m", "3h", "30h", "72h"))
}

// endVisit plans that the visitors stop, while the other computer stays on for the next shift.
func (p *planner) endVisit(visitors []string) {
	for _, visitor := range visitors {
		p.add(visitor, p.pick("quit", "quit", "crash"))
		p.running[visitor] = false
	}
	p.add(everybody, "wait", connectTime.String())
}

// act plans a few actions of the given running devices.
func (p *planner) act(devices ...string) {
	for range triesPerShift {
		verb := p.pick(p.verbs...)
		actions[verb].plan(p, p.pick(devices...), verb)
	}
}

// recruit plans that a device invites a new member to the rota's room.
func (p *planner) recruit(host string) {
	guest := p.pick(without(people, p.members[rotaRoom]...)...)
	p.ensureRunning(guest)
	verb := "invite"
	if p.asks {
		verb = "request"
	}
	p.add(host, verb, rotaRoom, guest)
	p.members[rotaRoom] = append(p.members[rotaRoom], guest)
}

func TestSmallRotasHaveEverySequenceOfShifts(t *testing.T) {
	sequences := set[string]{}
	for _, r := range smallRotas(2) {
		s := r.story(4)
		for i := range s {
			if s[i].verb == "rest" {
				starts := filter(s[:i].straightened(), func(x step) bool { return x.verb == "start" || x.verb == "create" })
				sequences[fmt.Sprint(starts)] = true
			}
		}
	}
	if want := 2 * (6 + 6*6 + 6*6*6 + 6*6*6*6); len(sequences) != want {
		t.Errorf("there are %d sequences, want %d", len(sequences), want)
	}
}

func TestRotasHaveAtMostTwoComputersOn(t *testing.T) {
	var rotas []story
	for seed, small := range smallRotas(2) {
		rotas = append(rotas, small.story(3), planRota(uint64(seed)))
	}
	for _, rota := range rotas {
		on := set[string]{}
		for i, s := range rota {
			switch s.verb {
			case "start":
				on[s.actor] = true
			case "link":
				on[personOf(s.actor)+linkedSuffix] = true
			case "quit", "crash":
				delete(on, s.actor)
			case "sleep":
				clear(on)
			}
			if len(on) > 2 {
				t.Fatalf("%v are on after:\n%s", sortedKeys(on), rota[:i+1])
			}
		}
	}
}
