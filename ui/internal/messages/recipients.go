package messages

import (
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/markup"
	"tertulia/internal/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/rooms"
)

// recipients lets a person tick some of the conversations in which they may write.
type recipients struct {
	*kit.Picker
	OnTick func()

	listed, ticked []chat.Room
}

func newRecipients(all func() []chat.Room) *recipients {
	const inSight = 5 // conversations
	p := &recipients{Picker: kit.NewPicker(kit.Tr(phrase.Search), inSight)}
	p.Root = kit.Column(4, p.Entry, p.Box, p.None, kit.Small(kit.Tr(phrase.ForwardHow)))
	p.OnType = func(text string) {
		p.listed = slices.DeleteFunc(withNotes(all()), func(r chat.Room) bool { return !present.MayWrite(&r) || !kit.Matches(r.Name, text) })
		items := make([]kit.PickItem, len(p.listed))
		for i, r := range p.listed {
			items[i] = rooms.RoomItem(&r)
			items[i].Who, items[i].Tickable, items[i].Ticked = present.RoomFace(&r), true, present.HasRoom(p.ticked, r.ID)
		}
		p.Set(items, true)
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
	return append(rooms, chat.Room{Name: kit.Tr(phrase.Notes), Kind: chat.Notes, State: chat.Joined})
}

// prepare makes the notes if they are ticked and do not exist yet.
func (p *recipients) prepare(l *present.Calls, node Node, done func([]chat.Room, error)) {
	rooms := slices.Clone(p.ticked)
	i := slices.IndexFunc(rooms, func(r chat.Room) bool { return r.ID == "" })
	if i < 0 {
		done(rooms, nil)
		return
	}
	present.Fetch(l, func(ctx context.Context) (chat.Room, error) { return node.OpenDirect(ctx, "", "", "") }, func(notes chat.Room, err error) {
		rooms[i] = notes
		done(rooms, err)
	})
}

func (p *recipients) toggle(i int) {
	if p.Items[i].Ticked = !p.Items[i].Ticked; p.Items[i].Ticked {
		p.ticked = append(p.ticked, p.listed[i])
	} else {
		p.ticked = slices.DeleteFunc(p.ticked, func(r chat.Room) bool { return r.ID == p.listed[i].ID })
	}
	p.List.RefreshItem(i)
	if p.Entry.Text != "" {
		p.Entry.SetText("")
	}
	p.OnTick()
}

// names says which are ticked, since a search may hide them.
func (p *recipients) names() string {
	if len(p.ticked) == 0 {
		return kit.Tr(phrase.ChooseRooms)
	}
	names := make([]string, len(p.ticked))
	for i := range p.ticked {
		names[i] = markup.VisibleLine(p.ticked[i].Name)
	}
	return kit.Tr(phrase.Recipients, locale.Args{"Names": strings.Join(names, ", ")})
}
