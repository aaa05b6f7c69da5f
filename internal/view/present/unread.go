package present

import (
	"slices"

	"tertulia/chat"
)

// UnreadIn counts what is unread in rooms that are neither muted nor archived. A room that is only marked as unread
// counts as one.
func UnreadIn(rooms []chat.Room) (n int) {
	for i := range rooms {
		switch r := &rooms[i]; {
		case r.Settings.Notify == chat.NotifyNone || r.Settings.Archived:
		case r.Settings.MarkedUnread:
			n += max(r.Unread, 1)
		default:
			n += r.Unread
		}
	}
	return n
}

// maxOwed is how many mentions of a room are remembered.
const maxOwed = 100

// owed has, by room, the mentions of which the node's read mark tells the wrong thing. A mention is news until it has
// been in view, whereas the mark covers all that is above it.
type owed map[string][]mention

type mention struct {
	id   string
	seen bool // though the mark is above it; else the mark has passed it unseen
}

func (o owed) index(room, id string) int {
	return slices.IndexFunc(o[room], func(m mention) bool { return m.id == id })
}

func (o owed) add(room string, m mention) {
	o[room] = append(o[room][max(len(o[room])+1-maxOwed, 0):], m)
}

// see notes the messages that are in view, and reports whether one of them was an unseen mention.
func (o owed) see(r chat.Room, ids []string) (noticed bool) {
	for _, id := range ids {
		if i := o.index(r.ID, id); i >= 0 {
			noticed, o[r.ID][i].seen = noticed || !o[r.ID][i].seen, true
		} else if slices.Contains(r.Mentions, id) {
			noticed = true
			o.add(r.ID, mention{id, true})
		}
	}
	return noticed
}

// keep remembers the unseen mentions of a room that its mark has just passed.
func (o owed) keep(r chat.Room, passed func(id string) bool) {
	for _, id := range r.Mentions {
		if o.index(r.ID, id) < 0 && passed(id) {
			o.add(r.ID, mention{id: id})
		}
	}
}

// passed returns the mentions that the marks have passed unseen, by room.
func (o owed) passed() (all map[string][]string) {
	for room := range o {
		if ids := o.unseen(room); ids != nil {
			if all == nil {
				all = map[string][]string{}
			}
			all[room] = ids
		}
	}
	return all
}

func (o owed) unseen(room string) (ids []string) {
	for _, m := range o[room] {
		if !m.seen {
			ids = append(ids, m.id)
		}
	}
	return ids
}

// addTo returns a view whose rooms have the mentions that the person has not seen.
func (o owed) addTo(v chat.View) chat.View {
	if len(o) == 0 {
		return v
	}
	v.Rooms = slices.Clone(v.Rooms)
	for i := range v.Rooms {
		r := &v.Rooms[i]
		if len(o[r.ID]) == 0 {
			continue
		}
		unseen := o.unseen(r.ID)
		for _, id := range r.Mentions {
			if o.index(r.ID, id) < 0 {
				unseen = append(unseen, id)
			}
		}
		r.Mentions, r.Mentioned = unseen, len(unseen) > 0
	}
	return v
}
