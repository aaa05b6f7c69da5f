package present

import "tertulia/chat"

// reading tracks how far the person has read in the open room. All messages that arrived up to a certain one count
// as read, whatever their place in the order.
type reading struct {
	upTo uint64 // arrival of the newest message read
	told mark   // the mark that the node got last

	line   bool   // the unread line is shown,
	lineID string // above this message while it is held, else
	lineAt uint64 // above the first message of another that arrived after this one
}

// mark is a read position, with the counters that decide whether the node needs a new one.
type mark struct {
	position       string
	arrival, final uint64 // the newest arrival, and the newest index
}

// beyond reports whether more was read than at the mark other.
func (m mark) beyond(other mark) bool {
	return m.position > other.position || m.arrival > other.arrival || m.final > other.final
}

// open starts on a room with these held messages. unread is the ID of the first unread message, or "".
func (r *reading) open(messages []chat.Message, unread string) {
	*r = reading{upTo: newestArrival(messages)}
	i := IndexOf(messages, unread)
	if i < 0 {
		return
	}
	r.upTo = messages[i].Arrival - 1
	r.line, r.lineID, r.lineAt = true, unread, r.upTo
}

// miss notes the messages that came while the person was not looking. The unread line moves if any of them is new
// since the person last looked.
func (r *reading) miss(messages []chat.Message) {
	for i := range messages {
		if m := &messages[i]; m.Arrival > r.upTo && !Own(m) {
			if !r.line || r.lineAt != r.upTo {
				r.line, r.lineID, r.lineAt = true, "", r.upTo
			}
			return
		}
	}
}

// answer marks all held messages as read, because the person has written one.
func (r *reading) answer(messages []chat.Message) {
	r.line, r.upTo = false, max(r.upTo, newestArrival(messages))
}

// firstUnread is the ID of the message above which the unread line stands, ""
// when there is no line. Below the first of all held messages nobody can tell.
func (r *reading) firstUnread(messages []chat.Message) string {
	if !r.line {
		return ""
	}
	if r.lineID != "" && IndexOf(messages, r.lineID) >= 0 {
		return r.lineID
	}
	for i := range messages {
		if m := &messages[i]; m.Arrival > r.lineAt && !Own(m) {
			if i == 0 {
				return ""
			}
			return m.ID
		}
	}
	return ""
}

func newestArrival(messages []chat.Message) (newest uint64) {
	for i := range messages {
		newest = max(newest, messages[i].Arrival)
	}
	return newest
}

func finals(messages []chat.Message) (newest uint64) {
	for i := range messages {
		newest = max(newest, messages[i].Index)
	}
	return newest
}
