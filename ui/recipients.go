package ui

import (
	"context"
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
	p.root = column(4, p.entry, p.box, p.none, small(tr(textForwardHow)))
	p.OnType = func(text string) {
		p.listed = slices.DeleteFunc(withNotes(rooms()), func(r chat.Room) bool { return !mayWrite(&r) || !matches(r.Name, text) })
		items := make([]pickItem, len(p.listed))
		for i, r := range p.listed {
			items[i] = roomItem(&r)
			items[i].who, items[i].tickable, items[i].ticked = roomFace(&r), true, hasRoom(p.ticked, r.ID)
		}
		p.set(items, true)
	}
	p.OnPick = p.toggle
	p.OnType("")
	return p
}

// withNotes returns a copy of rooms that has the notes. Until those are made, they have no id.
func withNotes(rooms []chat.Room) []chat.Room {
	if rooms = slices.Clone(rooms); slices.ContainsFunc(rooms, func(r chat.Room) bool { return r.Kind == chat.Notes }) {
		return rooms
	}
	return append(rooms, chat.Room{Name: tr(textNotes), Kind: chat.Notes, State: chat.Joined})
}

// prepare makes the notes if they are ticked and do not exist yet.
func (p *recipients) prepare(l *caller, node messageNode, done func([]chat.Room, error)) {
	rooms := slices.Clone(p.ticked)
	i := slices.IndexFunc(rooms, func(r chat.Room) bool { return r.ID == "" })
	if i < 0 {
		done(rooms, nil)
		return
	}
	fetch(l, func(ctx context.Context) (chat.Room, error) { return node.OpenDirect(ctx, "", "", "") }, func(notes chat.Room, err error) {
		rooms[i] = notes
		done(rooms, err)
	})
}

func (p *recipients) toggle(i int) {
	if p.items[i].ticked = !p.items[i].ticked; p.items[i].ticked {
		p.ticked = append(p.ticked, p.listed[i])
	} else {
		p.ticked = slices.DeleteFunc(p.ticked, func(r chat.Room) bool { return r.ID == p.listed[i].ID })
	}
	p.list.RefreshItem(i)
	if p.entry.Text != "" {
		p.entry.SetText("")
	}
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
