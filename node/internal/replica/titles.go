package replica

import (
	"cmp"
	"slices"

	"github.com/google/uuid"

	"tertulia/chat"
	"tertulia/chat/lookalike"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// titles returns what people call each device: as its owner is called in messages, else by its node id. Where
// that looks like the name of a person or like another title, it gets an addition.
func (vs *views) titles(members []dag.Member, nodes map[ordering.DeviceKey]string, keepers roomview.NameOwners) map[ordering.DeviceKey]string {
	byClaim := slices.Clone(members) // in the order in which they came
	slices.SortStableFunc(byClaim, func(a, b dag.Member) int { return cmp.Compare(vs.claim(&a), vs.claim(&b)) })
	titles, taken := make(map[ordering.DeviceKey]string, len(members)), make(map[string]bool, len(members))
	for _, m := range byClaim {
		title := nodes[m.Device]
		keeper, named := keepers[naming.Outline(title)]
		named = named && !vs.lines.Authors.IsProgramOf(m.Device, keeper)
		if owner, known := vs.lines.Authors.Owner(m.Device); known {
			title, named = chat.Called(owner.Name, keepers.TagOf(owner.Person, owner.Name)), false
		}
		if named || taken[naming.Outline(title)] {
			addition := nodes[m.Device]
			if lookalike.Outline(addition) == lookalike.Outline(title) {
				addition = "~" + naming.TagOf(m.Device, vs.core.Graph().Have())
			}
			title += " (" + addition + ")"
		}
		taken[naming.Outline(title)] = true
		titles[m.Device] = title
	}
	return titles
}

// ShowTitles brings the titles up to date.
func (vs *views) ShowTitles() error {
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
	owner, known := vs.lines.Authors.Owner(m.Device)
	switch {
	case known && vs.People.IsVerified(vs.ctx, owner.Person):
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

// PresentSelf writes that this node's person joined or took another name, unless
// the room knows.
func (o *outbox) PresentSelf() {
	own, ok := o.resident()
	if !ok || o.meta.State != string(chat.Joined) || !o.core.Graph().IsMember(o.Host.Device) {
		return
	}
	known := o.lines.Authors[o.Host.Device]
	if i := o.lines.Authors.Find(o.Host.Device, own.Person); i < 0 || known[i].Marks&storage.AuthorAtHome == 0 {
		id := entrytext.ClientJoined
		if _, there := o.lines.Authors.NameOf(o.self.Device, own.Person); there && len(o.People.Linked.Book()) > 0 {
			id = entrytext.ClientLinked + o.self.Tag()
		}
		o.Say(o.Person(own.Key, ordering.LineJoined, id, ordering.Payload{Name: own.Name}))
	} else if known[i].Name != own.Name {
		o.Say(o.Person(own.Key, ordering.LineRenamed, uuid.NewString(), ordering.Payload{Name: own.Name, Text: known[i].Name}))
	}
}

// farewells are the lines that those who write at this device leave.
func (o *outbox) farewells() (says []*Saying) {
	if o.People.Linked.LeftElsewhere(o.ID) { // they were said there
		return nil
	}
	for _, a := range o.View().Authors[o.Host.Device] {
		if key, ok := o.People.KeyOf(a.Person); ok {
			says = append(says, o.Person(key, ordering.LineLeft, uuid.NewString(), ordering.Payload{Name: a.Name}))
		}
	}
	return says
}

// PresentAgain writes that those who wrote at this device before it left or was removed
// have joined again: once for each admission, before anything else is said after it.
func (o *outbox) PresentAgain() {
	admitted := o.core.Graph().Admissions(o.Host.Device, 1)
	if len(admitted) == 0 {
		return
	}
	for _, a := range o.lines.Authors[o.Host.Device] {
		key, ok := o.People.KeyOf(a.Person)
		if !ok {
			continue
		}
		id := entrytext.ClientCame
		if a.Marks&storage.AuthorAtHome != 0 {
			id = entrytext.ClientJoined
		}
		o.Say(o.Person(key, ordering.LineJoined, id+"/"+admitted[0].String(), ordering.Payload{Name: a.Name}))
	}
}
