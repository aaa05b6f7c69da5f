package messages

import (
	"cmp"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/rooms"
)

// recipients is the picker for forwarding. It lists writable rooms and known people.
type recipients struct {
	*kit.MultiPicker
	hint string // shown while no recipient is selected
}

func newRecipients(hint string) recipients {
	const inSight = 5 // visible rows
	return recipients{kit.NewMultiPicker(kit.Tr(phrase.Search), inSight), hint}
}

// offer lists the recipients.
func (p recipients) offer(actions action.Set, all []chat.Room, contacts []present.Contact, warnings []chat.Warning) {
	var items []kit.PickItem
	for _, r := range actions.Recipients(all, contacts) {
		var item kit.PickItem
		if r.Room != nil {
			item = rooms.RoomItem(r.Room, contacts)
		} else {
			item = rooms.ContactItem(r.Contact)
		}
		if r.Room != nil && !r.Room.Private() && present.MayReachLostComputer(warnings, r.Key) {
			item.By, item.Text = "", kit.Tr(phrase.LeftBehindShort)
		}
		item.Key = r.Key
		items = append(items, item)
	}
	p.SetItems(items)
}

// ticked returns the keys and the names of the selected recipients.
func (p recipients) ticked() (keys, names []string) {
	for _, item := range p.Ticked {
		keys, names = append(keys, item.Key), append(names, item.Title)
	}
	return keys, names
}

// names returns the names of the selected recipients, or a hint if there are none.
func (p recipients) names() string {
	return cmp.Or(rooms.TickedText(p.MultiPicker), p.hint)
}
