// Package importstream defines the stream in which an imported conversation and its attachments are passed to
// a node's Import method, and implements both ends. It is independent of the export formats and of how the
// node stores archives.
package importstream

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"io"
	"iter"
	"strconv"
	"time"

	"tertulia/chat"
	"tertulia/node/archive"
)

// WhatsApp is the [Conversation.Source] of WhatsApp exports. They have no conversation id, so two chats that
// begin alike share a Key, and the node distinguishes them by their messages.
const WhatsApp = "whatsapp"

// Conversation identifies the conversation being imported.
type Conversation struct {
	Source string // exporting program, in lower case, such as "whatsapp"
	Key    string // stable across exports, and unique within Source
	Name   string
}

// Message is a message exported from another program.
type Message struct {
	ID       string // stable across exports; "" if the source has no ids
	ReplyTo  string // ID of an earlier message, or ""
	Sender   string // display name; truncated to chat.MaxNameRunes when shown
	SenderID string // distinguishes people with the same name; may be ""
	Time     time.Time
	Text     string // at most chat.MaxTextBytes
	System   bool   // a system notice; Text is the complete sentence
	Bot      bool
	File     *File
}

// File is an attachment of a message.
type File struct {
	Name string
	Open func() (io.ReadCloser, error) // nil if the export lacks the file
}

// Node is the part of a node that imports archives.
type Node interface {
	Import(ctx context.Context, name string, file io.Reader) (room chat.Room, added uint64, err error)
}

// Import creates or extends the archive of a conversation. messages must be ordered oldest first. If the
// sequence yields an error, Import stops and returns it unchanged.
func Import(
	ctx context.Context, n Node, c Conversation, messages iter.Seq2[Message, error],
) (room chat.Room, added uint64, err error) {
	return send(ctx, n, c.Name, func(w *writer) error { return c.write(w, messages) })
}

// write adds a record to the stream for each message.
func (c Conversation) write(w *writer, messages iter.Seq2[Message, error]) error {
	hash := sha256.Sum256([]byte(c.Source + "\x00" + c.Key))
	key := hex.EncodeToString(hash[:12])
	var ids idGenerator
	number := 0 // of the current message, for error messages
	for m, err := range messages {
		if err != nil {
			return err
		}
		number++
		r := c.record(&m, key)
		if r.ID == "" {
			r.ID = ids.next(&m)
		}
		var open func() (io.ReadCloser, error)
		if m.File != nil {
			r.File = m.File.Name
			open = m.File.Open
		}
		if err := r.CheckLimits(number); err != nil {
			return err
		}
		object, err := json.Marshal(r)
		if err != nil {
			return err
		}
		if err := w.add(object, open); err != nil {
			return err
		}
	}
	return nil
}

// record converts m, except for its attachment. key identifies c among the conversations of all sources.
func (c Conversation) record(m *Message, key string) archive.Record {
	r := archive.Record{
		Type:         archive.Chat,
		Sender:       m.Sender,
		SenderID:     m.SenderID,
		Message:      m.Text,
		Timestamp:    archive.Seconds(m.Time.UnixMilli()),
		ID:           m.ID,
		ReplyTo:      m.ReplyTo,
		Bot:          m.Bot,
		Room:         c.Name,
		Node:         c.Source,
		Conversation: key,
	}
	if m.System {
		r.Type = archive.System
	}
	return r
}

// idGenerator derives ids from time, sender and text for messages that have none. Different messages get different
// ids, so an edited message counts as new. The ids are numbers that increase with time, which the node stores
// fastest.
type idGenerator struct {
	time   time.Time                 // of the previous message
	counts map[[sha256.Size]byte]int // occurrences of each message at the current time
}

// next returns the id of m. The high bits are the time in seconds. The low bits are a hash of sender and text, plus a
// counter that distinguishes identical messages.
func (g *idGenerator) next(m *Message) string {
	const hashBits = 28
	isNewTime := g.counts == nil || !m.Time.Equal(g.time)
	if isNewTime || len(g.counts) == maxAtOneTime {
		g.time = m.Time
		g.counts = make(map[[sha256.Size]byte]int)
	}
	hash := sha256.Sum256([]byte(m.Sender + "\x00" + m.Text))
	g.counts[hash]++
	low := (binary.BigEndian.Uint64(hash[:]) + uint64(g.counts[hash])) % (1 << hashBits)

	_, offset := m.Time.Zone() // use wall-clock time, so ids do not depend on the importer's zone
	seconds := uint64(uint32(m.Time.Unix() + int64(offset)))
	return strconv.FormatUint(seconds<<hashBits|low, 10)
}

// maxAtOneTime is the maximum number of distinct messages tracked for one timestamp.
const maxAtOneTime = 4096
