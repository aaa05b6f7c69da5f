package ui

import (
	"slices"
	"strings"

	"tertulia/chat"
)

// recipients lets a person tick some of the conversations in which they may write.
type recipients struct {
	*picker
	OnTick func()

	listed, ticked []chat.Room
}

func newRecipients(rooms func() []chat.Room) *recipients {
	const inSight = 5 // conversations
	p := &recipients{picker: newPicker(tr(textSearch), inSight)}
	p.root = column(4, p.entry, p.box, p.none)
	p.OnType = func(text string) {
		p.listed = slices.DeleteFunc(slices.Clone(rooms()), func(r chat.Room) bool { return !mayWrite(&r) || !matches(r.Name, text) })
		items := make([]pickItem, len(p.listed))
		for i, r := range p.listed {
			items[i] = roomItem(&r)
			items[i].who, items[i].recipient, items[i].ticked = roomFace(&r), true, hasRoom(p.ticked, r.ID)
		}
		p.set(items, true)
	}
	p.OnPick = p.toggle
	p.OnType("")
	return p
}

func (p *recipients) toggle(i int) {
	if p.items[i].ticked = !p.items[i].ticked; p.items[i].ticked {
		p.ticked = append(p.ticked, p.listed[i])
	} else {
		p.ticked = slices.DeleteFunc(p.ticked, func(r chat.Room) bool { return r.ID == p.listed[i].ID })
	}
	p.list.RefreshItem(i)
	p.OnTick()
}

// names says which are ticked, since a search may hide them.
func (p *recipients) names() string {
	if len(p.ticked) == 0 {
		return tr(textChooseRooms)
	}
	names := make([]string, len(p.ticked))
	for i := range p.ticked {
		names[i] = visibleLine(p.ticked[i].Name)
	}
	return tr(textRecipients, args{"Names": strings.Join(names, ", ")})
}
