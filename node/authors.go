package node

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/chat/lookalike"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// Who writes at which device. People are shown by the name they chose, wherever a
// device is meant; its node id is for machines, and for devices where nobody wrote.

// maxAuthorsDevice is how many persons of one device are known. What others write there is shown under their
// own names all the same.
const maxAuthorsDevice = 16

// authors are the persons of each device, those first who wrote there first. The
// room's goroutine owns it.
type authors map[ordering.DeviceKey][]storage.Author

// authorOf returns what a line says of its author, if it says anything. The author is nobody's
// namesake yet, but if he is one, this is the line.
func authorOf(e *ordering.Entry, l *storage.Line) (storage.Author, bool) {
	if l == nil || !l.Readable || l.Sender == "" || e.Client == nil || !e.Kind.Encrypted() || e.Kind == ordering.LinePortrait {
		return storage.Author{}, false
	}
	a := storage.Author{Device: e.Origin.Device, Person: e.Client.Key, Name: l.Sender, Namesake: storage.Namesake{Line: e.Client.ID}}
	switch {
	case e.Kind == ordering.LineJoined && strings.HasPrefix(e.Client.ID, clientLinked):
		a.Marks = storage.AuthorAtHome | storage.AuthorLinked
	case e.Kind == ordering.LineJoined && strings.HasPrefix(e.Client.ID, clientJoined):
		a.Marks = storage.AuthorAtHome
	case e.Kind.Said() && l.Bot:
		a.Marks = storage.AuthorProgram
	case e.Kind.Said():
		a.Marks = storage.AuthorHuman
	}
	return a, true
}

// find returns the place of a person among those of a device, -1 for one that is not known there.
func (as authors) find(d ordering.DeviceKey, p ordering.PersonKey) int {
	return slices.IndexFunc(as[d], func(a storage.Author) bool { return a.Person == p })
}

// nameOf returns the name under which a person writes, at a device or else at any other. It reports
// whether the person has written at all.
func (as authors) nameOf(d ordering.DeviceKey, p ordering.PersonKey) (name string, known bool) {
	if i := as.find(d, p); i >= 0 {
		return as[d][i].Name, true
	}
	for other := range as {
		if i := as.find(other, p); i >= 0 {
			name, known = max(name, as[other][i].Name), true
		}
	}
	return name, known
}

// formerName returns the name that somebody had, who says that it was claimed. If that is the name of
// another person, it is the one known here.
func (as authors) formerName(d ordering.DeviceKey, p ordering.PersonKey, claimed string) string {
	for _, known := range as {
		if !slices.ContainsFunc(known, func(a storage.Author) bool {
			return a.Person != p && lookalike.Outline(a.Name) == lookalike.Outline(claimed)
		}) {
			continue
		}
		if i := as.find(d, p); i >= 0 {
			return as[d][i].Name
		}
		return ordering.Origin{Device: d}.Tag()
	}
	return claimed
}

// news returns what was not known of the authors of lines, without those that have no place.
// judge says whose name somebody has taken.
func (as authors) news(said []storage.Author, judge func(storage.Author) storage.Namesake) (news []storage.Author) {
	next := authors{} // those of the devices in news
	for _, a := range said {
		if _, ok := next[a.Device]; !ok {
			next[a.Device] = as[a.Device]
		}
		i := next.find(a.Device, a.Person)
		var known storage.Author
		if i >= 0 {
			known = next[a.Device][i]
		}
		if known.Name == a.Name && known.Marks|a.Marks == known.Marks {
			continue
		}
		if known.Name == a.Name {
			a.Namesake = known.Namesake
		} else {
			a.Namesake = known.Namesake.Then(judge(a))
		}
		places := maxAuthorsDevice
		if a.Namesake.Of != (ordering.PersonKey{}) {
			places *= 2 // else others could take the places first, and hide him
		}
		if i < 0 && len(next[a.Device]) >= places {
			continue
		}
		next.take([]storage.Author{a})
		news = append(news, a)
	}
	return news
}

// take notes what is on disk.
func (as authors) take(said []storage.Author) {
	for _, a := range said {
		known := slices.Clone(as[a.Device]) // views may hold what was
		if i := as.find(a.Device, a.Person); i >= 0 {
			a.Marks |= known[i].Marks
			known[i] = a
		} else {
			known = append(known, a)
		}
		as[a.Device] = known
	}
}

// owner returns who gives a device its title: the first of those whose device it is.
func (as authors) owner(d ordering.DeviceKey) (owner storage.Author, known bool) {
	i := slices.IndexFunc(as[d], storage.Author.IsOwner)
	if i < 0 {
		return owner, false
	}
	return as[d][i], true
}

// titles returns what people call each device: as its owner is called in messages, else by its node id. Where
// that looks like the name of a person or like another title, it gets an addition.
func (vs *views) titles(members []dag.Member, nodes map[ordering.DeviceKey]string, keepers keepers) map[ordering.DeviceKey]string {
	byClaim := slices.Clone(members) // in the order in which they came
	slices.SortStableFunc(byClaim, func(a, b dag.Member) int { return cmp.Compare(vs.claim(&a), vs.claim(&b)) })
	titles, taken := make(map[ordering.DeviceKey]string, len(members)), make(map[string]bool, len(members))
	for _, m := range byClaim {
		title := nodes[m.Device]
		_, named := keepers[outlineOf(title)]
		if owner, known := vs.lines.authors.owner(m.Device); known {
			title, named = chat.Called(owner.Name, keepers.tagOf(owner.Person, owner.Name)), false
		}
		if named || taken[outlineOf(title)] {
			addition := nodes[m.Device]
			if lookalike.Outline(addition) == lookalike.Outline(title) {
				addition = "~" + tagOf(m.Device, vs.core.Graph().Have())
			}
			title += " (" + addition + ")"
		}
		taken[outlineOf(title)] = true
		titles[m.Device] = title
	}
	return titles
}

// keepers are those who have their names without an addition, by the outlines of these.
type keepers map[string]ordering.PersonKey

// keepers returns who has each name: persons of this node, those who were verified, administrators, then
// others in the order in which they came. Nobody has it who took it from somebody known.
func (vs *views) keepers(members []dag.Member) keepers {
	const own, verified, administrator, other, taker = 0, 1, 2, 3, 4
	kept, claims := make(keepers), make(map[string]int)
	if me, ok := vs.n.profile(); ok { // also where the person has not written yet
		kept[outlineOf(me.name)], claims[outlineOf(me.name)] = me.person, own
	}
	for _, m := range members {
		for _, a := range vs.lines.authors[m.Device] {
			claim, keeper := other, a.Person
			if _, mine := vs.n.keyOf(a.Person); mine {
				claim = own
			} else if vs.n.isVerified(vs.ctx, a.Person) {
				claim = verified
			} else if m.Admin > 0 && a.IsOwner() {
				claim = administrator
			} else if a.Namesake.SeenMS > 0 {
				claim, keeper = taker, a.Namesake.Of // who may be in other rooms alone
			}
			outline := outlineOf(a.Name)
			if best, taken := claims[outline]; !taken || claim < best {
				kept[outline], claims[outline] = keeper, claim
			}
		}
	}
	for _, m := range members { // nobody can take a name together with the digits behind it
		for _, a := range vs.lines.authors[m.Device] {
			kept[outlineOf(chat.Called(a.Name, digitsOf(a.Person)))] = a.Person
		}
	}
	return kept
}

// outlineOf is equal for names that look alike, also where they consist of signs alone.
func outlineOf(name string) string { return cmp.Or(lookalike.Outline(name), name) }

// tagOf returns what tells a person from the one that has the name without an addition, "" if that is
// the same person.
func (ks keepers) tagOf(p ordering.PersonKey, name string) string {
	if keeper, known := ks[outlineOf(name)]; !known || keeper == p || p == (ordering.PersonKey{}) {
		return ""
	}
	return digitsOf(p)
}

// digitsOf returns the first digits of a person's id, as a chat.Message.Tag has them.
func digitsOf(p ordering.PersonKey) string { return fmt.Sprintf("%x %x", p[:2], p[2:4]) }

// personOf is as the function of that name, with the tag that the person has in the room.
func (v *roomView) personOf(p ordering.PersonKey, name string) chat.Person {
	shown := personOf(p, name)
	shown.Tag = v.keepers.tagOf(p, shown.Name)
	return shown
}

// showTitles brings the titles up to date.
func (vs *views) showTitles() error {
	vs.census = -1
	vs.show()
	return nil
}

// claim says how good a claim a member has to its title. The lowest is the best.
func (vs *views) claim(m *dag.Member) int {
	const (
		verified = iota
		administrator
		member
		newcomer // took the name of somebody, or has none but the node id
		former
	)
	owner, known := vs.lines.authors.owner(m.Device)
	switch {
	case known && vs.n.isVerified(vs.ctx, owner.Person):
		return verified
	case m.Admin > 0:
		return administrator
	case m.Former:
		return former
	case !known || owner.Namesake.SeenMS > 0:
		return newcomer
	}
	return member
}

// presentSelf writes that this node's person joined or took another name, unless
// the room knows.
func (o *outbox) presentSelf() {
	own, ok := o.resident()
	if !ok || o.meta.State != string(chat.Joined) || !o.core.Graph().IsMember(o.n.id.origin.Device) {
		return
	}
	known := o.lines.authors[o.n.id.origin.Device]
	if i := o.lines.authors.find(o.n.id.origin.Device, own.person); i < 0 || known[i].Marks&storage.AuthorAtHome == 0 {
		id := clientJoined
		if _, there := o.lines.authors.nameOf(o.self.Device, own.person); there && len(o.n.devices.book()) > 0 {
			id = clientLinked + o.self.Tag()
		}
		o.say(o.person(own.key, ordering.LineJoined, id, ordering.Payload{Name: own.name}))
	} else if known[i].Name != own.name {
		o.say(o.person(own.key, ordering.LineRenamed, uuid.NewString(), ordering.Payload{Name: own.name, Text: known[i].Name}))
	}
}

// farewells are the lines that those who write at this device leave.
func (o *outbox) farewells() (says []*saying) {
	if o.n.devices.leftElsewhere(o.id) { // they were said there
		return nil
	}
	for _, a := range o.view.Load().authors[o.n.id.origin.Device] {
		if key, ok := o.n.keyOf(a.Person); ok {
			says = append(says, o.person(key, ordering.LineLeft, uuid.NewString(), ordering.Payload{Name: a.Name}))
		}
	}
	return says
}

// presentAgain writes that those who wrote at this device before it left or was removed
// have joined again: once for each admission, before anything else is said after it.
func (o *outbox) presentAgain() {
	admitted := o.core.Graph().Admissions(o.n.id.origin.Device, 1)
	if len(admitted) == 0 {
		return
	}
	for _, a := range o.lines.authors[o.n.id.origin.Device] {
		key, ok := o.n.keyOf(a.Person)
		if !ok {
			continue
		}
		id := clientCame
		if a.Marks&storage.AuthorAtHome != 0 {
			id = clientJoined
		}
		o.say(o.person(key, ordering.LineJoined, id+"/"+admitted[0].String(), ordering.Payload{Name: a.Name}))
	}
}

// titleOf returns what people call a member, or a device that was one.
func (v *roomView) titleOf(d ordering.DeviceKey) string {
	if v != nil && v.titles[d] != "" {
		return v.titles[d]
	}
	return v.nameOf(ordering.Origin{Device: d})
}

// titlesOf returns what people call the devices of origins, by name.
func (v *roomView) titlesOf(origins []ordering.Origin) []string {
	return sorted(origins, func(o ordering.Origin) string { return v.titleOf(o.Device) })
}

// titlesBut returns what people call the members apart from one, by name.
func (v *roomView) titlesBut(one ordering.DeviceKey) (titles []string) {
	for d := range v.member {
		if v.firstOf(d) == d && d != v.firstOf(one) {
			titles = append(titles, v.titles[d])
		}
	}
	slices.Sort(titles)
	return titles
}

// titleOf returns what people call a device, by the first room that knows who
// writes there or, without one, by the first that knows the device.
func (n *Node) titleOf(d ordering.DeviceKey) string {
	title := ""
	for _, r := range n.all() {
		v := r.view.Load()
		if len(v.authors[d]) > 0 && v.titles[d] != "" {
			return v.titles[d]
		}
		title = cmp.Or(title, v.titles[d])
	}
	return cmp.Or(title, n.nameOf(d))
}
