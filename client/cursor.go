package client

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"

	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// maxTentative is how many tentative messages a Cursor tracks. Any beyond that may be delivered as tentative
// again after a switch to another node.
const maxTentative = 100_000

// Cursor records how far a client has read a room. The zero Cursor has read nothing. Successive Streams may
// share a Cursor, even if they are on different nodes.
type Cursor struct {
	begun bool
	index uint64 // index of the last final message read or skipped
	hash  string // the order hash at index, "" if that message was not read

	// Messages that were read as tentative and are not final yet, tracked because another node may send them
	// again. A message that was submitted twice has two ids but one key.
	tentative map[string]clientKey
	repeats   map[clientKey][]string

	// Progress through the tentative messages, valid only on the node peerID. See api/stream.go.
	peerID      string
	arrival     uint64
	position    string
	backlogRead bool
}

// clientKey is a digest of a message's sender, client id and text. Duplicates of a message share a key.
type clientKey [16]byte

func keyOf(m chat.Message) clientKey {
	h := sha256.New()
	for _, s := range []string{m.SenderID, m.ClientID, m.Text} {
		h.Write(binary.BigEndian.AppendUint64(nil, uint64(len(s))))
		h.Write([]byte(s))
	}
	if m.ClientID == "" { // such a message has no duplicates
		h.Write([]byte(m.ID))
	}
	return clientKey(h.Sum(nil)[:16])
}

// Index returns the index of the last final message read. Before any is read, it returns the index just
// before the stream's starting point.
func (c *Cursor) Index() uint64 { return c.index }

// request converts c to its protobuf form, or returns nil if c has never been used.
func (c *Cursor) request() *pb.Cursor {
	if !c.begun {
		return nil
	}
	return &pb.Cursor{
		Arrival:  c.arrival,
		Position: []byte(c.position),
		Walked:   c.backlogRead,
		PeerId:   c.peerID,
		Index:    c.index,
		Verify:   c.hash != "",
	}
}

// attach records the starting point of a new stream from the node peerID.
func (c *Cursor) attach(peerID string, arrival, index uint64) {
	if c.peerID != peerID {
		c.peerID = peerID
		c.position = ""
		c.backlogRead = false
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
		return false, chat.Errorf(chat.CodeInternal,
			"This node has a different message order than the previous node: they differ at message %d or earlier.",
			m.Index).WithCause(ErrOver).
			WithHint(
				"Output has stopped to avoid showing a wrong order. Keep the data directories of both nodes, " +
					"compare them with `tertulia verify`, and report the problem.")
	}
	if m.Index > c.index+1 {
		return false, chat.Errorf(chat.CodeInternal,
			"The node skipped the final messages between %d and %d.", c.index, m.Index)
	}
	return m.Index > c.index, nil
}

// read advances the cursor past m. The node sends tentative messages with arrival numbers up to mark in
// predicted order, and later ones in order of arrival.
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
		c.arrival, c.backlogRead = m.Arrival, true
	} else {
		c.position = m.Position
	}
}

// replacedBy returns the ids of the tentative messages that the final message m supersedes: m itself and its
// duplicates.
func (c *Cursor) replacedBy(m chat.Message) []string {
	ids := slices.Clone(c.repeats[keyOf(m)])
	if _, ok := c.tentative[m.ID]; ok && !slices.Contains(ids, m.ID) {
		ids = append(ids, m.ID) // m was unreadable while tentative, so its key differed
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
