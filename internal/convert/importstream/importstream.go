// Package importstream carries a conversation of another program, with its files, to a node's Import. It
// owns the stream between the two. It knows no program's export, and nothing of how a node keeps an archive.
package importstream

import (
	"cmp"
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

// WhatsApp is the Source whose exports do not say which conversation they are. Two conversations
// that begin alike have one Key, and a node tells them apart by their messages.
const WhatsApp = "whatsapp"

// Conversation says whose messages follow.
type Conversation struct {
	Source string // the program, in small letters: "whatsapp"
	Key    string // the same in every export of the conversation, and in no other of that Source
	Name   string
}

// Message is a message of another program.
type Message struct {
	ID       string // the same in every export; "" if the source has none
	ReplyTo  string // ID of an earlier message, or ""
	Sender   string // a name; a longer one than chat.MaxNameRunes is shown cut
	SenderID string // tells two people of one name apart; "" if the source has none
	Time     time.Time
	Text     string // at most chat.MaxTextBytes
	System   bool   // the program wrote it, and Text is the whole sentence
	Bot      bool
	File     *File
}

// File comes with a message.
type File struct {
	Name string
	Open func() (io.ReadCloser, error) // nil if the export lacks the file
}

// Node makes archives.
type Node interface {
	Import(ctx context.Context, name string, file io.Reader) (room chat.Room, added uint64, err error)
}

// Import makes an archive of a conversation, or adds to it. The messages come in their order, the
// oldest first. An error among them ends the import, and is returned as it is.
func Import(ctx context.Context, n Node, c Conversation, messages iter.Seq2[Message, error]) (room chat.Room, added uint64, err error) {
	return send(ctx, n, c.Name, func(w *writer) error { return c.write(w, messages) })
}

func (c Conversation) write(w *writer, messages iter.Seq2[Message, error]) error {
	var ids namer
	hash := sha256.Sum256([]byte(c.Source + "\x00" + c.Key))
	key, number := hex.EncodeToString(hash[:12]), 0
	for m, err := range messages {
		if err != nil {
			return err
		}
		r := archive.Record{
			Type: archive.Chat, Sender: m.Sender, SenderID: m.SenderID, Message: m.Text, Timestamp: archive.Seconds(m.Time.UnixMilli()),
			ID: m.ID, ReplyTo: m.ReplyTo, Bot: m.Bot, Room: c.Name, Node: c.Source, Conversation: key,
		}
		if m.System {
			r.Type = archive.System
		}
		if r.ID == "" {
			r.ID = ids.next(&m)
		}
		file := cmp.Or(m.File, &File{})
		r.File = file.Name
		number++
		if err := r.CheckLimits(number); err != nil {
			return err
		}
		object, err := json.Marshal(r)
		if err == nil {
			err = w.add(object, file.Open)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// namer makes ids for messages that have none, of all that they say. So no message is taken for another, and
// one that was edited counts as new. The ids are numbers that rise with the time, which a node stores fastest.
type namer struct {
	time   time.Time
	counts map[[sha256.Size]byte]int // of equal messages at that time
}

func (n *namer) next(m *Message) string {
	const hashBits = 28
	if n.counts == nil || !m.Time.Equal(n.time) || len(n.counts) == maxAtOneTime {
		n.time, n.counts = m.Time, make(map[[sha256.Size]byte]int)
	}
	said := sha256.Sum256([]byte(m.Sender + "\x00" + m.Text))
	n.counts[said]++
	_, offset := m.Time.Zone()                                                                                            // the export has the time on the wall, which is the same in whatever zone it is read
	wall := uint64(uint32(m.Time.Unix() + int64(offset)))                                                                 //nolint:gosec // it may wrap
	return strconv.FormatUint(wall<<hashBits|(binary.BigEndian.Uint64(said[:])+uint64(n.counts[said]))%(1<<hashBits), 10) //nolint:gosec // a count
}

// maxAtOneTime is how many different messages of one time a namer remembers.
const maxAtOneTime = 4096
