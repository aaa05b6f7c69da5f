package weeks

import (
	"fmt"
	"strings"

	"tertulia/chat"
)

// This file has the actions that replace a value: the name of a person, the title and description of a room, and pins.

// nameSeparator precedes the number in a person's new name, as in "ana.2".
const nameSeparator = "."

// personNamed returns the person who has or had a name.
func personNamed(name string) string {
	person, _, _ := strings.Cut(name, nameSeparator)
	return person
}

// username returns the name by which a device knows its owner now.
func (w *world) username(d *device) string {
	view, err := d.node.View(w.ctx)
	w.must(err)
	return view.Username
}

func (w *world) changeName(s step) bool {
	d := w.running(s.actor)
	if d == nil {
		return false
	}
	names := entryOf(w.names, d.person)
	name := fmt.Sprint(d.person, nameSeparator, len(*names)+1)
	w.must(d.node.SetUsername(w.ctx, name))
	*names = names.add(name, d)
	for r, in := range d.screens {
		if in.isMember() && in.canWrite() {
			r.recordRevision("choosing a name", names, func(s *screen) (string, bool) {
				p := s.personOf(d.person)
				return p.Name, p.ID != "" && !r.everDeparted(d.person)
			})
		}
	}
	return true
}

// adminIn returns what the actor of a step sees of a group that they administer, or nil.
func (w *world) adminIn(s step) *screen {
	if in := w.screenOf(s, s.args[0]); in.isMember() && in.Admin && !in.Private() {
		return in
	}
	return nil
}

func (w *world) changeTitle(s step) bool {
	in := w.adminIn(s)
	if in == nil {
		return false
	}
	r := in.model
	title := fmt.Sprint("title ", len(r.titles)+1)
	w.must(in.device.node.RenameRoom(w.ctx, r.id, title))
	r.titles = r.titles.add(title, in.device)
	r.recordRevision("renaming the room", &r.titles, func(s *screen) (string, bool) { return s.Name, true })
	return true
}

func (w *world) changeDescription(s step) bool {
	in := w.adminIn(s)
	if in == nil {
		return false
	}
	r := in.model
	text := fmt.Sprint("description ", len(r.descriptions)+1)
	w.must(in.device.node.SetRoomDescription(w.ctx, r.id, text))
	r.descriptions = r.descriptions.add(text, in.device)
	r.recordRevision("describing the room", &r.descriptions, func(s *screen) (string, bool) { return s.Description, true })
	return true
}

// togglePin pins or unpins a message. Only the room's creator does that, because no rule orders the changes of two people.
func (w *world) togglePin(s step) bool {
	by, m := w.writerAbout(s)
	if by == nil || by.name != m.room.creator || !by.Admin {
		return false
	}
	pins := !by.lineOf(m).Pinned
	kind := chat.KindUnpinned
	if pins {
		kind = chat.KindPinned
	}
	by.send(chat.Draft{Kind: kind, ReplyTo: m.id})
	m.pins = m.pins.add(fmt.Sprint(pins), by.device)
	m.room.recordRevision("pinning "+m.name, &m.pins, func(s *screen) (string, bool) {
		return fmt.Sprint(s.showsText(m) && s.lineOf(m).Pinned), s.showsText(m)
	})
	return true
}

func (p *planner) pin(device, verb string) {
	inOwnGroup := func(m plannedPost) bool { return p.members[m.room][0] == personOf(device) && !isDirect(m.room) }
	if m, ok := p.recentPost(device, inOwnGroup); ok {
		p.add(device, verb, m.name)
	}
}
