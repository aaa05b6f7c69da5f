package present

import "tertulia/chat"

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
