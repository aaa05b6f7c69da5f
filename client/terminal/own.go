package terminal

import (
	"cmp"
	"crypto/sha256"
	"maps"
	"slices"

	"tertulia/chat"
)

const maxRemembered = 1000 // own messages, unless keepAll; also rooms whose cursor is kept

// ownLines follows a person's own messages until they are sent and final.
type ownLines struct {
	name     string // of the person
	personID string // SenderID of the person, "" until one of the messages came back
	keepAll  bool   // else only the newest maxRemembered
	lines    map[ownKey]*ownLine
	count    uint64 // of all lines so far
	// replaced is called when a message is final under another id than the node gave it.
	replaced func(id, by, clientID string)
}

type ownKey struct{ roomID, clientID string }

type ownLine struct {
	number  uint64 // the first one has 1
	room    chat.Room
	input                     // its text cut short
	digest  [sha256.Size]byte // of the whole text
	sentID  string            // the id that the node gave it; "" = not sent yet
	finalID string            // the id under which it is final; "" = not final yet
}

// add follows a message that goes to the node.
func (o *ownLines) add(in input, room chat.Room) {
	key := ownKey{room.ID, in.clientID}
	if o.lines[key] != nil {
		return // the first one of a client id counts
	}
	o.count++
	l := &ownLine{number: o.count, room: room, input: in, digest: sha256.Sum256([]byte(in.text))}
	l.text = quote(in.text)
	o.lines[key] = l
	if !o.keepAll && len(o.lines) > maxRemembered {
		maps.DeleteFunc(o.lines, func(_ ownKey, l *ownLine) bool { return l.number < o.count-maxRemembered })
	}
}

// find returns the line with the client id and the text of in, nil if there is none.
func (o *ownLines) find(in input, room chat.Room) *ownLine {
	l := o.lines[ownKey{room.ID, in.clientID}]
	if l == nil || l.digest != sha256.Sum256([]byte(in.text)) {
		return nil
	}
	return l
}

func (o *ownLines) refused(in input, room chat.Room) {
	if l := o.find(in, room); l != nil && l.sentID == "" {
		delete(o.lines, ownKey{room.ID, in.clientID})
	}
}

// sent notes the id that the node gave a message and, if a repeat of it is final
// already, the id of that.
func (o *ownLines) sent(in input, room chat.Room, id, finalID string) {
	if l := o.find(in, room); l != nil {
		l.sentID, l.finalID = id, cmp.Or(l.finalID, finalID)
		o.settle(l)
	}
}

// came takes a message from the room. It reports whether the message is one of these
// lines, or a repeat of one.
func (o *ownLines) came(m chat.Message) bool {
	l := o.lines[ownKey{m.RoomID, m.ClientID}]
	if l == nil || !m.Kind.Written() {
		return false
	}
	if m.ID == l.sentID || m.Mine && m.Sender == o.name {
		o.personID = m.SenderID
	} else if o.personID == "" || m.SenderID != o.personID {
		return false // another person has used the same client id
	}
	if m.ID != l.sentID && m.AsDrafted() && l.card == nil && sha256.Sum256([]byte(m.Text)) != l.digest {
		return false // so has this person, at another node
	}
	if m.State == chat.Final {
		l.finalID = m.ID
		o.settle(l)
	}
	return true
}

// settle forgets a line that is sent and final.
func (o *ownLines) settle(l *ownLine) {
	if l.sentID == "" || l.finalID == "" {
		return
	}
	if l.sentID != l.finalID {
		o.replaced(l.sentID, l.finalID, l.clientID)
	}
	delete(o.lines, ownKey{l.room.ID, l.clientID})
}

// inOrder returns the lines that are followed, oldest first.
func (o *ownLines) inOrder() []*ownLine {
	return slices.SortedFunc(maps.Values(o.lines), func(a, b *ownLine) int { return cmp.Compare(a.number, b.number) })
}
