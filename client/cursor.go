package client

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"

	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// maxTentative is how many messages that are not final yet a Cursor remembers. Others
// may come as tentative a second time, from another node.
const maxTentative = 100_000

// Cursor is how far a client has read a room. The zero Cursor has read nothing. One
// Stream after the other may use it, also on different nodes.
type Cursor struct {
	begun bool
	index uint64 // final messages up to here were read, or are not wanted
	hash  string // the order hash at index, "" if that message was not read

	// The messages that were read as tentative and are not final yet: another node may
	// send them again. A message that was handed in twice has two ids and one key.
	tentative map[string]clientKey
	repeats   map[clientKey][]string

	// How far the tentative messages of one node were read. See api.delivery.
	peerID   string
	arrival  uint64
	position string
	walked   bool
}

// clientKey is a digest of the person, the client id and the text of a message.
// Repeats of a message have the same.
type clientKey [16]byte

func keyOf(m chat.Message) clientKey {
	h := sha256.New()
	for _, s := range []string{m.SenderID, m.ClientID, m.Text} {
		h.Write(binary.BigEndian.AppendUint64(nil, uint64(len(s))))
		h.Write([]byte(s))
	}
	if m.ClientID == "" { // it cannot be repeated
		h.Write([]byte(m.ID))
	}
	return clientKey(h.Sum(nil)[:16])
}

// Index returns the index of the newest final message that was read, or the one
// before the first that is wanted.
func (c *Cursor) Index() uint64 { return c.index }

// request returns c as the service takes it, nil if it is new.
func (c *Cursor) request() *pb.Cursor {
	if !c.begun {
		return nil
	}
	return &pb.Cursor{Arrival: c.arrival, Position: []byte(c.position), Walked: c.walked, PeerId: c.peerID, Index: c.index, Verify: c.hash != ""}
}

// attach notes where a stream of the node peerID begins.
func (c *Cursor) attach(peerID string, arrival, index uint64) {
	if c.peerID != peerID {
		c.peerID, c.position, c.walked = peerID, "", false
	}
	c.arrival = arrival
	if !c.begun {
		c.begun, c.index = true, index
		c.tentative, c.repeats = make(map[string]clientKey), make(map[clientKey][]string)
	}
}

// isNew reports whether m was not read yet. It returns an error when the node left
// out final messages before m.
func (c *Cursor) isNew(m chat.Message) (bool, error) {
	if m.State != chat.Final {
		_, known := c.tentative[m.ID]
		return !known, nil
	}
	if m.Index == c.index && c.hash != "" && m.Hash != c.hash {
		return false, chat.Errorf(chat.CodeInternal, "This node has another order than the node before: they differ at message %d or earlier.", m.Index).WithCause(ErrOver).
			WithHint("Nothing more is shown, so that nothing wrong is. Keep the data directories of both, compare them with `tertulia verify`, and report this.")
	}
	if m.Index > c.index+1 {
		return false, chat.Errorf(chat.CodeInternal, "The node left out the final messages between %d and %d.", c.index, m.Index)
	}
	return m.Index > c.index, nil
}

// read notes that m was read. Tentative messages with an arrival up to mark came in
// predicted order, the later ones in order of arrival.
func (c *Cursor) read(m chat.Message, mark uint64) {
	if m.State == chat.Final {
		for _, id := range c.replacedBy(m) {
			c.forget(id)
		}
		c.index, c.hash = m.Index, m.Hash
		return
	}
	if len(c.tentative) < maxTentative {
		key := keyOf(m)
		c.tentative[m.ID] = key
		c.repeats[key] = append(c.repeats[key], m.ID)
	}
	if m.Arrival > mark {
		c.arrival, c.walked = m.Arrival, true
	} else {
		c.position = m.Position
	}
}

// replacedBy returns the ids of the tentative messages that are over once m is final:
// m itself and its repeats.
func (c *Cursor) replacedBy(m chat.Message) []string {
	ids := slices.Clone(c.repeats[keyOf(m)])
	if _, ok := c.tentative[m.ID]; ok && !slices.Contains(ids, m.ID) {
		ids = append(ids, m.ID) // its text could not be read then, so its key was another
	}
	return ids
}

// forget removes a tentative message.
func (c *Cursor) forget(id string) {
	key := c.tentative[id]
	delete(c.tentative, id)
	c.repeats[key] = slices.DeleteFunc(c.repeats[key], func(o string) bool { return o == id })
	if len(c.repeats[key]) == 0 {
		delete(c.repeats, key)
	}
}
