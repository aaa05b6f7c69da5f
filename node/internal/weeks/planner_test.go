package weeks

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

const (
	sittings        = 4  // periods of a few minutes in which computers run; hours or days lie between them
	triesPerSitting = 18 // actions that the planner tries to add in each sitting
)

var people = []string{"ana", "bob", "cai", "dee"}

// planner writes a story. It assumes that every step succeeds, so some later steps turn out to be impossible.
type planner struct {
	random *rand.Rand
	story  story
	verbs  []string // each verb that this story may use, repeated by its weight

	running  set[string] // has a key for each existing device
	backedUp set[string]
	members  map[string][]string // the people of each room, beginning with its creator
	posts    []plannedPost

	inSession set[string] // the rooms whose meeting has not ended
	asks      bool        // the newcomers of a rota need approval
}

type plannedPost struct{ name, verb, actor, room string }

func newPlanner(seed uint64) *planner {
	return &planner{
		random:   rand.New(rand.NewPCG(seed, 0)),
		running:  set[string]{},
		backedUp: set[string]{},
		members:  map[string][]string{},

		inSession: set[string]{},
	}
}

// plan returns the story of a seed.
func plan(seed uint64) story {
	p := newPlanner(seed)
	// Each story omits some actions, so that the remaining ones meet more often.
	for _, verb := range sortedKeys(actions) {
		if verb == "say" || !p.oneIn(5) {
			p.verbs = append(p.verbs, slices.Repeat([]string{verb}, actions[verb].weight)...)
		}
	}
	p.add(everybody, "network", p.pick("2ms", "30ms", "200ms"), p.pick("0", "0", "0.02"))
	p.ensureRunning("ana")
	p.create("ana", "create")
	p.invite("ana", "invite")
	if p.oneIn(2) {
		p.mailbox("ana", "mailbox")
	}
	p.sitting()
	for range sittings - 1 {
		p.pause()
		p.sitting()
	}
	return p.story
}

func (p *planner) sitting() {
	for range triesPerSitting {
		devices := filter(sortedKeys(p.running), func(d string) bool { return p.running[d] && d != mailboxName })
		if len(devices) == 0 {
			p.startAnother("", "start")
			continue
		}
		verb := p.pick(p.verbs...)
		actions[verb].plan(p, p.pick(devices...), verb)
		if p.oneIn(3) {
			p.add(everybody, "wait", p.pick("3ms", "50ms", "1s", "4s"))
		}
	}
	if !p.oneIn(3) {
		p.add(everybody, "settle")
	}
}

// pause switches everything off for a while, and then starts some of the devices.
func (p *planner) pause() {
	p.switchOff(p.pick("20m", "3h", "30h", "72h", "120h", "200h"))
	for _, d := range sortedKeys(p.running) {
		if p.oneIn(2) || d == mailboxName && p.oneIn(2) {
			p.boot(d)
		}
	}
	if p.oneIn(2) {
		p.add(everybody, "settle")
	}
}

func (p *planner) switchOff(pause string) {
	p.add(everybody, "sleep", pause)
	for d := range p.running {
		p.running[d] = false
	}
}

func (p *planner) add(actor, verb string, args ...string) {
	p.story = append(p.story, step{actor: actor, verb: verb, args: args})
}

func (p *planner) oneIn(n int) bool { return p.random.IntN(n) == 0 }

// pick returns one of the choices, or "" if there is none.
func (p *planner) pick(choices ...string) string {
	if len(choices) == 0 {
		return ""
	}
	return choices[p.random.IntN(len(choices))]
}

func (p *planner) roomsOf(device string) []string {
	return filter(sortedKeys(p.members), func(r string) bool { return slices.Contains(p.members[r], personOf(device)) })
}

func (p *planner) groupsOf(device string) []string {
	return slices.DeleteFunc(p.roomsOf(device), isDirect)
}

// ownGroups returns the groups that the device's owner administers.
func (p *planner) ownGroups(device string) []string {
	return filter(p.groupsOf(device), func(r string) bool { return p.members[r][0] == personOf(device) })
}

// otherMember returns a person of the room other than the device's owner, or "".
func (p *planner) otherMember(room, device string) string {
	return p.pick(without(p.members[room], personOf(device))...)
}

func (p *planner) forAll(_, verb string)         { p.add(everybody, verb) }
func (p *planner) forDevice(device, verb string) { p.add(device, verb) }

func (p *planner) rest(_, verb string) { p.add(everybody, verb, restPeriod.String()) }

func (p *planner) inRoom(device, verb string) {
	if room := p.pick(p.roomsOf(device)...); room != "" {
		p.add(device, verb, room)
	}
}

func (p *planner) aboutPerson(device, verb string) {
	if person := p.otherMember(p.pick(p.groupsOf(device)...), device); person != "" {
		p.add(device, verb, person)
	}
}

// boot starts a device, sometimes with a wrong date.
func (p *planner) boot(device string) {
	clockError := "0s"
	if p.oneIn(10) {
		clockError = p.pick("+", "-") + p.pick("3h", "240h", "8760h")
	}
	p.add(device, "start", clockError)
	p.running[device] = true
}

func (p *planner) ensureRunning(device string) {
	if !p.running[device] {
		p.add(device, "start", "0s")
		p.running[device] = true
	}
}

func (p *planner) startAnother(_, _ string) {
	off := filter(sortedKeys(p.running), func(d string) bool { return !p.running[d] })
	if len(off) > 0 {
		p.boot(p.pick(off...))
	}
}

func (p *planner) stop(device, verb string) {
	if p.running[mailboxName] && p.oneIn(4) {
		device = mailboxName
	}
	p.add(device, verb)
	p.running[device] = false
}

func (p *planner) backup(device, verb string) {
	p.add(device, verb)
	p.backedUp[device] = true
}

func (p *planner) restore(_, verb string) {
	if device := p.pick(sortedKeys(p.backedUp)...); device != "" {
		p.add(device, verb)
		delete(p.backedUp, device)
		p.boot(device)
	}
}

func (p *planner) link(device, verb string) {
	second := personOf(device) + linkedSuffix
	if _, exists := p.running[second]; !exists {
		p.add(device, verb)
		p.running[second] = true
	}
}

func (p *planner) create(device, verb string) {
	room := fmt.Sprint("g", len(p.members)+1)
	p.add(device, verb, room, p.pick("lamport", "leader"))
	p.members[room] = []string{personOf(device)}
}

func (p *planner) invite(device, verb string) {
	room := p.pick(p.groupsOf(device)...)
	guest := p.pick(without(people, p.members[room]...)...)
	if room == "" || guest == "" {
		return
	}
	p.ensureRunning(guest)
	p.add(device, verb, room, guest)
	p.members[room] = append(p.members[room], guest)
}

func (p *planner) leave(device, verb string) {
	if room := p.pick(without(p.groupsOf(device), p.ownGroups(device)...)...); room != "" {
		p.add(device, verb, room)
		p.members[room] = without(p.members[room], personOf(device))
	}
}

func (p *planner) remove(device, verb string) {
	room := p.pick(p.ownGroups(device)...)
	if person := p.otherMember(room, device); person != "" {
		p.add(device, verb, room, person)
		p.members[room] = without(p.members[room], person)
	}
}

func (p *planner) direct(device, verb string) {
	person := p.otherMember(p.pick(p.groupsOf(device)...), device)
	room := directName(personOf(device), person)
	if person == "" || p.members[room] != nil {
		return
	}
	p.add(device, verb, person)
	p.members[room] = []string{personOf(device), person}
	p.add(device, "say", room, p.newPost("say", device, room))
}

func (p *planner) mailbox(device, verb string) {
	room := p.pick(p.ownGroups(device)...)
	if room == "" || p.oneIn(4) {
		room = "own"
	}
	p.ensureRunning(mailboxName)
	p.add(device, verb, room, p.pick("stores", "settles"))
}

func (p *planner) timer(device, verb string) {
	rooms := append(p.ownGroups(device), filter(p.roomsOf(device), isDirect)...)
	if len(rooms) > 0 {
		p.add(device, verb, p.pick(rooms...), p.pick("0s", "20s", "1h", "24h", "24h", "168h"))
	}
}

// newPost returns the name of a new message.
func (p *planner) newPost(verb, actor, room string) string {
	name := fmt.Sprint("m", len(p.posts)+1)
	p.posts = append(p.posts, plannedPost{name: name, verb: verb, actor: actor, room: room})
	return name
}

// actorAt returns the device, or sometimes the phone that uses its page.
func (p *planner) actorAt(device, room string) string {
	if !isDirect(room) && p.oneIn(6) {
		return device + phoneSuffix
	}
	return device
}

// recentPost picks one of the last few messages that fit, among those in the rooms of a device.
func (p *planner) recentPost(device string, fits func(plannedPost) bool) (plannedPost, bool) {
	rooms := p.roomsOf(device)
	posts := filter(p.posts, func(m plannedPost) bool { return slices.Contains(rooms, m.room) && fits(m) })
	if len(posts) == 0 {
		return plannedPost{}, false
	}
	posts = posts[max(0, len(posts)-4):]
	return posts[p.random.IntN(len(posts))], true
}

func (m plannedPost) isPoll() bool { return m.verb == "poll" }
func (m plannedPost) isText() bool { return !m.isPoll() }

func (p *planner) post(device, verb string) {
	if room := p.pick(p.roomsOf(device)...); room != "" {
		actor := p.actorAt(device, room)
		p.add(actor, verb, room, p.newPost(verb, actor, room))
	}
}

// video plans the only video of a story. Each transfer takes much processor time.
func (p *planner) video(device, verb string) {
	if !slices.ContainsFunc(p.posts, func(m plannedPost) bool { return m.verb == verb }) {
		p.post(device, verb)
	}
}

func (p *planner) reply(device, verb string) {
	if m, ok := p.recentPost(device, plannedPost.isText); ok {
		actor := p.actorAt(device, m.room)
		p.add(actor, verb, m.name, p.newPost(verb, actor, m.room))
	}
}

func (p *planner) forward(device, verb string) {
	if m, ok := p.recentPost(device, plannedPost.isText); ok {
		room := p.pick(p.roomsOf(device)...)
		p.add(device, verb, m.name, room, p.newPost(verb, device, room))
	}
}

// change plans an edit or a deletion. An administrator may delete the messages of others too.
func (p *planner) change(device, verb string) {
	m, ok := p.recentPost(device, func(m plannedPost) bool {
		own := personOf(m.actor) == personOf(device) || m.actor == device+phoneSuffix
		if verb == "delete" {
			return own || slices.Contains(p.ownGroups(device), m.room)
		}
		return own && m.isText() && m.verb != "forward"
	})
	switch {
	case !ok:
	case strings.TrimSuffix(m.actor, phoneSuffix) == device:
		p.add(m.actor, verb, m.name)
	default:
		p.add(device, verb, m.name)
	}
}

func (p *planner) vote(device, verb string) {
	if m, ok := p.recentPost(device, plannedPost.isPoll); ok {
		p.add(p.actorAt(device, m.room), verb, m.name)
	}
}
