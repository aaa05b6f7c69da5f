package present

import (
	"slices"

	"tertulia/chat"
)

// UnreadIn returns the number of unread messages in rooms that are neither muted nor archived. A room that
// was manually marked as unread counts as at least one.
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

// maxTrackedMentions is the maximum number of tracked mentions per room.
const maxTrackedMentions = 100

// mentionTracker tracks, by room, the mentions for which the node's read mark is misleading. A mention should stay
// unread until it has actually been visible, whereas the mark covers every message above it.
// The node stores only that mark, which is small and only advances, so front ends do not share skipped mentions.
type mentionTracker map[string][]mention

type mention struct {
	id string
	// seen is true once the mention has been visible, even if the read mark has not reached it. It is false
	// if the mark passed the mention unseen.
	seen bool
}

func (o mentionTracker) index(room, id string) int {
	return slices.IndexFunc(o[room], func(m mention) bool { return m.id == id })
}

func (o mentionTracker) add(room string, m mention) {
	o[room] = append(o[room][max(len(o[room])+1-maxTrackedMentions, 0):], m)
}

// see marks the mentions among the visible message ids as seen, and reports whether any was unseen before.
func (o mentionTracker) see(r chat.Room, ids []string) (noticed bool) {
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

// keep records the unseen mentions that the room's read mark has just passed.
func (o mentionTracker) keep(r chat.Room, passed func(id string) bool) {
	for _, id := range r.Mentions {
		if o.index(r.ID, id) < 0 && passed(id) {
			o.add(r.ID, mention{id: id})
		}
	}
}

// passed returns, by room, the unseen mentions that the read mark has passed.
func (o mentionTracker) passed() (all map[string][]string) {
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

// visited returns, by room, the seen mentions that the node may still count as unread.
func (o mentionTracker) visited(rooms []chat.Room) map[string][]string {
	all := map[string][]string{}
	for i := range rooms {
		r := &rooms[i]
		for _, m := range o[r.ID] {
			if m.seen && (r.State == chat.Joining || slices.Contains(r.Mentions, m.id)) { // the node lists none during a join
				all[r.ID] = append(all[r.ID], m.id)
			}
		}
	}
	return all
}

func (o mentionTracker) unseen(room string) (ids []string) {
	for _, m := range o[room] {
		if !m.seen {
			ids = append(ids, m.id)
		}
	}
	return ids
}

// addTo returns a copy of v in which each room's Mentions lists the mentions that the user has not seen.
func (o mentionTracker) addTo(v chat.View) chat.View {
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
