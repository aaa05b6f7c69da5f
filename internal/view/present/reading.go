package present

import (
	"context"
	"log/slog"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/rowview"
)

// How long after its insertion an older message can first count as read.
const (
	minLateShown          = time.Second     // the next batch of a backlog may push the message off the screen
	minLateTentativeShown = 4 * time.Second // the final order may move the message, and a member passes it on within about 3 s (P15)
)

// readState tracks how far the user has read in the open room. Messages count as read up to an arrival number,
// regardless of their place in the order.
type readState struct {
	upTo     uint64 // arrival number of the newest read message
	reported mark   // last mark sent to the node

	skipped  bool      // see Snapshot.Skipped
	late     string    // ID of the last unread message that set skipped because it was inserted above a visible one
	lateDue  time.Time // when late can first count as read
	seen     []string  // the IDs in the last call of MarkSeen
	joined   bool      // the room was being joined or fetched again when it was last marked
	answered bool      // the user has sent a message, and the node has not been told of the reading yet

	line   bool   // whether the unread divider is shown
	lineID string // the divider is above this message, if it is loaded
	// lineAt is the fallback for lineID: the divider is above the first incoming message with a higher
	// arrival number.
	lineAt uint64
}

// mark is a read position, with the counters used to decide whether the node must be updated.
type mark struct {
	position       string
	arrival, final uint64 // highest arrival number and highest final index read

	// unread is the room's first unread message when one was last on the screen. A message that the node withheld for a
	// while becomes unread without changing the other fields.
	unread string
}

// beyond reports whether m is ahead of other in any field.
func (m mark) beyond(other mark) bool {
	if m.unread != "" && m.unread != other.unread {
		return true
	}
	return m.position > other.position || m.arrival > other.arrival || m.final > other.final
}

// open resets r for a newly opened room with the given loaded messages. unread is the ID of the first unread
// message, or "".
func (r *readState) open(messages []chat.Message, unread string) {
	*r = readState{upTo: newestArrival(messages)}
	i := IndexOf(messages, unread)
	if i < 0 {
		return
	}
	r.upTo = messages[i].Arrival - 1
	r.line = true
	r.lineID = unread
	r.lineAt = r.upTo
}

// miss is called while the user is not watching the end of the room. If unread messages have arrived, it
// moves the unread divider above the first of them.
func (r *readState) miss(messages []chat.Message) {
	for i := range messages {
		if m := &messages[i]; m.Arrival > r.upTo && countsAsUnread(m) {
			if !r.line || r.lineAt != r.upTo {
				r.line = true
				r.lineID = ""
				r.lineAt = r.upTo
			}
			return
		}
	}
}

// readElsewhere is called when the room has no unread messages, and messages ends with the newest one. If the user has not read
// those below the divider here, they were read on another device, and the divider goes.
func (r *readState) readElsewhere(messages []chat.Message) {
	if r.reported.arrival <= r.lineAt {
		r.line = false
	}
	r.upTo = max(r.upTo, newestArrival(messages))
}

// readPartlyElsewhere moves the divider down to the room's first unread message, if the messages in between were read on
// another device and not here.
func (r *readState) readPartlyElsewhere(messages []chat.Message, firstUnread string) {
	divider, unread := IndexOf(messages, r.firstUnread(messages)), IndexOf(messages, firstUnread)
	hasReadHere := r.reported.arrival > r.lineAt
	if divider >= 0 && unread > divider && !hasReadHere {
		r.lineID = firstUnread
	}
}

// followMarks moves the divider down past the messages that the user has read on another device. Its marks can arrive
// seconds after the messages, which may count as read here by then.
func (r *readState) followMarks(messages []chat.Message, room *chat.Room) {
	first, elsewhere := r.firstUnread(messages), &room.ReadElsewhere
	if first == "" || *elsewhere == (chat.Reader{}) {
		return
	}
	below := messages[IndexOf(messages, first):]
	i := slices.IndexFunc(below, func(m chat.Message) bool {
		wasReadBefore := m.Arrival <= r.lineAt && m.ID != room.FirstUnread // newer messages can be ordered above it
		return countsAsUnread(&m) && !wasReadBefore && !elsewhere.HasRead(m.ID, m.Index)
	})
	switch {
	case i < 0:
		r.line = false
		r.upTo = max(r.upTo, newestArrival(below))
	case i > 0:
		r.lineID = below[i].ID
	}
}

// answer marks all loaded messages as read, because the user has sent a message. It does nothing if the user
// jumped past unread messages.
func (r *readState) answer(messages []chat.Message) {
	if !r.skipped {
		r.line, r.upTo = false, max(r.upTo, newestArrival(messages))
		r.answered = true
	}
}

// firstUnread returns the ID of the message just below the unread divider, or "" if no divider is shown. The
// fallback by arrival number never picks the first loaded message, because earlier ones may be unread too.
func (r *readState) firstUnread(messages []chat.Message) string {
	if !r.line {
		return ""
	}
	if r.lineID != "" && IndexOf(messages, r.lineID) >= 0 {
		return r.lineID
	}
	// The divider may be above the loaded range.
	if len(messages) > 0 {
		oldest := messages[0].Arrival
		if oldest > r.lineAt+1 || (r.lineID != "" && oldest > r.lineAt) {
			return ""
		}
	}
	for i := range messages {
		if m := &messages[i]; m.Arrival > r.lineAt && countsAsUnread(m) {
			if i == 0 {
				return ""
			}
			return m.ID
		}
	}
	return ""
}

// countsAsUnread reports whether m can be unread. The user's own messages and system lines cannot.
func countsAsUnread(m *chat.Message) bool { return !rowview.Own(m) && rowview.IsChatMessage(m) }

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

// markRead sends the read position to the node, and reports whether it did. It resends the position whenever
// a message arrives or moves, because only the node can determine which messages count as unread.
func (s *Session) markRead(ctx context.Context) bool {
	f, room := &s.feed, s.room(s.feed.room)
	if room.State == chat.Joining {
		// The node reports no unread messages during a join, but a former member may still have some. Whether
		// they were skipped is decided below, once the join has ended.
		s.read.skipped = true
		s.read.joined = true
		return false
	}
	if room.FirstUnread != s.read.late || s.read.joined {
		s.checkInsertion(ctx, room.FirstUnread)
	}
	isJustInserted := room.FirstUnread != "" && room.FirstUnread == s.read.late && s.Now().Before(s.read.lateDue)
	if s.read.skipped || isJustInserted && len(s.viewed()) > 0 {
		s.read.skipped = s.hasPassed(room.FirstUnread)
	}
	read := f.Messages
	isWatching := s.Seen() && !isJustInserted
	markedVisible := false
	if isWatching && s.read.skipped && room.FirstUnread == s.read.late {
		markedVisible = s.markVisible(ctx)
	}
	looks := isWatching && !s.read.skipped
	atEnd := !f.Newer && s.follows()
	if s.read.answered && !f.Newer { // the reader may have turned to another room already
		looks, atEnd = true, true
		s.read.answered = false
	}
	if isAllRead(&room, f) {
		s.read.readElsewhere(f.Messages)
	}
	if !looks || !atEnd {
		s.read.miss(f.Messages)
	}
	s.read.readPartlyElsewhere(f.Messages, room.FirstUnread)
	s.read.followMarks(f.Messages, &room)
	if !atEnd {
		read = read[:s.endOfVisible()]
	}
	rereading := !atEnd && room.Unread == 0
	if !looks || len(read) == 0 || rereading {
		return markedVisible
	}
	last := &read[len(read)-1]
	now := mark{position: last.Position, arrival: newestArrival(read), final: finals(read)}
	now.unread = s.read.reported.unread // scrolling back to that message is no reason for another mark
	if i := f.index(room.FirstUnread); i >= max(0, f.index(s.top())) && i < len(read) {
		now.unread = room.FirstUnread
	}
	if !now.beyond(s.read.reported) {
		return false
	}
	knownUnread := room.FirstUnread
	mayBeStale := room.Last == nil || room.Last.ID != last.ID || last.Arrival < now.arrival
	if atEnd && mayBeStale { // the cached room can be older than the loaded messages
		if fresh, err := s.node.Room(ctx, f.room); err == nil {
			room = fresh
		}
	}
	if room.FirstUnread != knownUnread && s.isInsertedUnseen(ctx, room.FirstUnread) {
		return false // the change that reports this message is on its way
	}
	if err := s.sendMarks(ctx, read, atEnd, knownUnread); err != nil {
		if ctx.Err() == nil && chat.CodeOf(err) != chat.CodeBusy {
			slog.Warn("room not marked as read", "room", f.room, "err", err)
		}
		return false
	}
	s.mentions.keep(room, func(id string) bool { // mentions below the mark stay unread on the node
		i := f.index(id)
		if i >= len(read) {
			return false
		}
		return i >= 0 || atEnd || f.isAfter(ctx, last.ID, id)
	})
	s.read.reported = now
	if atEnd {
		s.read.upTo = max(s.read.upTo, now.arrival)
	}
	return true
}

// checkInsertion keeps the first unread message id unread for a while, if it is an older message that may leave the screen again.
func (s *Session) checkInsertion(ctx context.Context, id string) {
	isUnseen, mayMove, mayRise := s.isInsertedUnseen(ctx, id), s.mayMove(id), s.mayRise(id)
	cameWithJoin := s.read.joined && id != "" // the front end has yet to draw the fetched history
	s.read.joined = false
	if !isUnseen && !mayMove && !mayRise && !cameWithJoin {
		return
	}
	wait := minLateShown
	if isUnseen && mayMove || mayRise {
		wait = minLateTentativeShown
	}
	s.read.skipped = true
	s.read.late = id
	s.read.lateDue = s.Now().Add(wait)
	time.AfterFunc(wait, func() { s.ask(request{kind: reqRead}) })
}

// mayMove reports whether id is an old tentative message above one that arrived earlier. The final order usually has such
// a message further down. It may have arrived just before the room was opened, as when the window starts.
func (s *Session) mayMove(id string) bool {
	i := s.feed.index(id)
	if i < 0 {
		return false
	}
	m := &s.feed.Messages[i]
	arrivedEarlier := func(other chat.Message) bool { return other.Arrival < m.Arrival }
	isOld := s.Now().Sub(m.Time) >= crossingTime
	return m.State == chat.Tentative && isOld && slices.ContainsFunc(s.feed.Messages[i+1:], arrivedEarlier)
}

// mayRise reports whether id is an old tentative message that has arrived below a tentative one of the user, who is at
// the end of the room. The message may be final elsewhere, and then moves above the other one within seconds.
func (s *Session) mayRise(id string) bool {
	i := s.feed.index(id)
	if i < 1 || !s.follows() {
		return false
	}
	m, above := &s.feed.Messages[i], &s.feed.Messages[i-1]
	isOld := s.Now().Sub(m.Time) >= crossingTime
	areTentative := m.State == chat.Tentative && above.State == chat.Tentative
	return isOld && areTentative && rowview.Own(above) && above.Arrival <= s.read.reported.arrival
}

// isAllRead reports whether the node has no unread message in a room whose newest message is the last one of f.
func isAllRead(room *chat.Room, f *Feed) bool {
	hasEnd := !f.Newer && len(f.Messages) > 0
	if !hasEnd || room.Last == nil || room.Unread > 0 {
		return false
	}
	return room.Last.ID == f.Messages[len(f.Messages)-1].ID
}

// isInsertedUnseen reports whether the message id is not visible, and was inserted above a visible message. An older
// message from a computer that was away does that. A read position at the end of the room would cover the message unseen.
// The message may turn out to be on the screen once the front end has drawn it.
func (s *Session) isInsertedUnseen(ctx context.Context, id string) bool {
	f, visible := &s.feed, s.viewed()
	if id == "" || slices.Contains(visible, id) {
		return false
	}
	if len(visible) == 0 {
		return s.follows() && s.mayBeAboveScreen(ctx, id)
	}
	m, err := f.find(ctx, id)
	if err != nil {
		return false
	}
	return slices.ContainsFunc(visible, func(other string) bool {
		i := f.index(other)
		return i >= 0 && f.Messages[i].Position > m.Position && f.Messages[i].Arrival < m.Arrival
	})
}

// mayBeAboveScreen is isInsertedUnseen for a page that follows the end of the room. To save traffic, such a page reports
// its visible messages only while the snapshot says that some were skipped.
func (s *Session) mayBeAboveScreen(ctx context.Context, id string) bool {
	f := &s.feed
	below := f.Messages[f.index(id)+1:]
	wasRead := func(m chat.Message) bool { return m.Arrival <= s.read.reported.arrival }
	if !slices.ContainsFunc(below, wasRead) {
		return false
	}
	m, err := f.find(ctx, id)
	if err != nil || len(below) < assumedVisible(&m, s.Now()) {
		return false
	}
	return !wasRead(m) && m.Position < below[0].Position
}

// hasPassed reports whether the message id is not visible, and is above a visible message. It also reports true while the
// visible messages are unknown.
func (s *Session) hasPassed(id string) bool {
	if id == "" || slices.Contains(s.viewed(), id) {
		return false
	}
	lowest := s.lowest()
	return lowest < 0 || lowest > s.feed.index(id)
}

// readAll marks a whole room as read on the node.
func readAll(ctx context.Context, node Node, id string) error {
	newest, err := node.Page(ctx, chat.PageQuery{Room: id, Limit: 1})
	if err == nil && len(newest.Messages) > 0 {
		err = node.MarkRead(ctx, id, newest.Messages[0].Position)
	}
	if err != nil {
		return err
	}
	room, err := node.Room(ctx, id)
	if err != nil {
		return err
	}
	return unmark(ctx, node, room)
}

// unmark clears the room's manual "marked as unread" flag.
func unmark(ctx context.Context, node Node, r chat.Room) error {
	if !r.Settings.MarkedUnread {
		return nil
	}
	r.Settings.MarkedUnread = false
	return node.SetRoomSettings(ctx, r.ID, r.Settings)
}
