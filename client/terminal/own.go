package terminal

import (
	"cmp"
	"crypto/sha256"
	"maps"
	"slices"

	"tertulia/chat"
)

const maxRemembered = 1000 // limit on tracked own messages (unless keepAll), and on room cursors

// ownMessages tracks the user's messages until they are both sent and final.
type ownMessages struct {
	name     string // the user's name
	personID string // the user's SenderID; "" until the stream echoes a message
	keepAll  bool   // if false, keep only the newest maxRemembered
	lines    map[ownKey]*ownMessage
	count    uint64 // messages added so far
	// replaced is called when a message is final under another id than the node gave it.
	replaced func(id, by, clientID string)
}

type ownKey struct{ roomID, clientID string }

type ownMessage struct {
	number  uint64 // sequence number, from 1
	room    chat.Room
	input                     // with the text truncated
	digest  [sha256.Size]byte // of the whole text
	sentID  string            // the id that the node gave it; "" = not sent yet
	finalID string            // the id under which it is final; "" = not final yet
}

// add starts tracking a message that is about to be sent.
func (o *ownMessages) add(in input, room chat.Room) {
	key := ownKey{room.ID, in.clientID}
	if o.lines[key] != nil {
		return // only the first message with a client id is tracked
	}
	o.count++
	l := &ownMessage{number: o.count, room: room, input: in, digest: sha256.Sum256([]byte(in.text))}
	l.text = quote(in.text)
	o.lines[key] = l
	if !o.keepAll && len(o.lines) > maxRemembered {
		maps.DeleteFunc(o.lines, func(_ ownKey, l *ownMessage) bool { return l.number < o.count-maxRemembered })
	}
}

// find returns the line with the client id and the text of in, nil if there is none.
func (o *ownMessages) find(in input, room chat.Room) *ownMessage {
	l := o.lines[ownKey{room.ID, in.clientID}]
	if l == nil || l.digest != sha256.Sum256([]byte(in.text)) {
		return nil
	}
	return l
}

// forget stops tracking a message that will not appear in the room, unless an earlier attempt to send it has succeeded.
func (o *ownMessages) forget(in input, room chat.Room) {
	if l := o.find(in, room); l != nil && l.sentID == "" {
		delete(o.lines, ownKey{room.ID, in.clientID})
	}
}

// sent records the id that the node assigned to a message. finalID is the id of a duplicate that is already
// final, or "".
func (o *ownMessages) sent(in input, room chat.Room, id, finalID string) {
	if l := o.find(in, room); l != nil {
		l.sentID, l.finalID = id, cmp.Or(l.finalID, finalID)
		o.settle(l)
	}
}

// observe handles a message from the stream, and reports whether it is a tracked message or a duplicate of one.
func (o *ownMessages) observe(m chat.Message) bool {
	l := o.lines[ownKey{m.RoomID, m.ClientID}]
	if l == nil || !m.Kind.Written() {
		return false
	}
	if m.ID == l.sentID || m.Mine && m.Sender == o.name {
		o.personID = m.SenderID
	} else if o.personID == "" || m.SenderID != o.personID {
		return false // another person has used the same client id
	}
	canCompareText := m.AsDrafted() && l.card == nil
	if m.ID != l.sentID && canCompareText && sha256.Sum256([]byte(m.Text)) != l.digest {
		return false // the user sent another text with this client id on another node
	}
	if m.State == chat.Final {
		l.finalID = m.ID
		o.settle(l)
	}
	return true
}

// settle stops tracking l if it is both sent and final.
func (o *ownMessages) settle(l *ownMessage) {
	if l.sentID == "" || l.finalID == "" {
		return
	}
	if l.sentID != l.finalID {
		o.replaced(l.sentID, l.finalID, l.clientID)
	}
	delete(o.lines, ownKey{l.room.ID, l.clientID})
}

// inOrder returns the tracked messages, oldest first.
func (o *ownMessages) inOrder() []*ownMessage {
	return slices.SortedFunc(maps.Values(o.lines), func(a, b *ownMessage) int {
		return cmp.Compare(a.number, b.number)
	})
}
