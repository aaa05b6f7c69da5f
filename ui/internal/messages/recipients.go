package messages

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/rooms"
)

// toPerson is the key prefix for a recipient whose room does not exist yet. The person's ID follows, or
// nothing for the user's notes.
const toPerson = "person/"

// recipients is the picker for forwarding. It lists writable rooms and known people.
type recipients struct{ *kit.MultiPicker }

func newRecipients() recipients {
	const inSight = 5 // visible rows
	return recipients{kit.NewMultiPicker(kit.Tr(phrase.Search), inSight)}
}

// offer lists the rooms in sidebar order, followed by the notes and the contacts that have no room yet.
func (p recipients) offer(all []chat.Room, contacts []present.Contact) {
	var items []kit.PickItem
	for _, r := range slices.Concat(present.Arrange(all)) {
		if present.MayWrite(&r) {
			items = append(items, rooms.RoomItem(&r, contacts))
		}
	}
	if !slices.ContainsFunc(all, func(r chat.Room) bool { return r.Kind == chat.Notes }) {
		items = append(items, rooms.RoomItem(&chat.Room{ID: toPerson, Name: kit.Tr(phrase.Notes), Kind: chat.Notes, State: chat.Joined}, nil))
	}
	for i := range contacts {
		if item := rooms.ContactItem(&contacts[i]); contacts[i].Direct == "" {
			item.Key = toPerson + item.Key
			items = append(items, item)
		}
	}
	p.SetItems(items)
}

// prepare creates any selected rooms that do not exist yet, and calls done with the IDs of all selected
// rooms.
func (p recipients) prepare(l *present.Calls, node Node, done func(rooms []string, err error)) {
	ids := make([]string, len(p.Ticked))
	for i := range p.Ticked {
		ids[i] = p.Ticked[i].Key
	}
	if !slices.ContainsFunc(ids, func(id string) bool { return strings.HasPrefix(id, toPerson) }) {
		done(ids, nil)
		return
	}
	l.Do(func(ctx context.Context) error {
		for i := range ids {
			if person, is := strings.CutPrefix(ids[i], toPerson); is {
				room, err := node.OpenDirect(ctx, "", "", person)
				if err != nil {
					return err
				}
				ids[i] = room.ID
			}
		}
		return nil
	}, func(err error) { done(ids, err) })
}

// forwarded returns the confirmation text that names the recipients.
func (p recipients) forwarded() string {
	const most = 3 // names
	var names []string
	for i := range p.Ticked[:min(len(p.Ticked), most)] {
		names = append(names, p.Ticked[i].Title)
	}
	if len(p.Ticked) > most {
		names = append(names, "…")
	}
	return kit.Tr(phrase.ForwardedTo, locale.Args{"Names": strings.Join(names, ", ")})
}

// names returns the names of the selected recipients, or a hint if there are none.
func (p recipients) names() string {
	return cmp.Or(rooms.TickedText(p.MultiPicker), kit.Tr(phrase.ForwardHow))
}
