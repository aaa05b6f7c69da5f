package transcript

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"tertulia/chat"
	"tertulia/chat/jsonline"
)

// row is an object of the format History. One of the older programs reads lamport_ts and origin_node, the other
// seq_number and leader_id, so every row has all four.
type row struct {
	Type      string  `json:"type"`
	Sender    string  `json:"sender,omitempty"`
	Message   string  `json:"message"`
	Timestamp float64 `json:"timestamp"`
	ID        string  `json:"msg_id"`
	Lamport   uint64  `json:"lamport_ts"`
	Node      string  `json:"origin_node"`
	SeqNumber uint64  `json:"seq_number"` // consecutive, because the legacy reader stalls at a gap
	Leader    string  `json:"leader_id"`
}

// WriteHistory writes the messages that read yields in the [History] format. It skips messages that have no
// displayable text.
func WriteHistory(out io.Writer, room chat.Room, read func(each func(chat.Message) error) error) error {
	var rows uint64
	return WriteObjects(out, JSON, func(each func([]byte) error) error {
		return read(func(m chat.Message) error {
			lacksText := m.Unreadable || m.Deleted() || m.Forgotten()
			if !isLine(&m) || lacksText {
				return nil
			}
			rows++
			object, err := json.Marshal(newRow(&room, &m, rows))
			if err != nil {
				return err
			}
			return each(inASCII(object))
		})
	})
}

// newRow converts a message of room. seqNumber is the position of the row in the file, counting from 1.
func newRow(room *chat.Room, m *chat.Message, seqNumber uint64) row {
	r := row{
		Type:      "SYSTEM",
		Message:   jsonline.ChangeWords(m),
		Timestamp: float64(m.Time.UnixMilli()) / 1000,
		ID:        m.ID,
		Lamport:   m.Lamport,
		Node:      m.Origin,
		SeqNumber: seqNumber,
		Leader:    m.Leader,
	}
	if m.Kind.Said() {
		r.Type = "CHAT"
		r.Sender = m.Author()
		r.Message = withFile(m)
	}
	if room.State == chat.Archived && m.ClientID != "" { // keep the original id of an imported message
		r.ID = m.ClientID
	}
	return r
}

// withFile returns the text of m, prefixed with the attachment's name if that fits in the size limit.
func withFile(m *chat.Message) string {
	if m.File == nil {
		return m.Text
	}
	text := strings.TrimSpace("[" + m.File.Name + "] " + m.Text)
	if len(text) > chat.MaxTextBytes {
		return m.Text
	}
	return text
}

// inASCII escapes the non-ASCII characters in a JSON object, as the legacy programs did, because they read
// files in the system's encoding.
func inASCII(object []byte) []byte {
	var b bytes.Buffer
	for _, r := range string(object) {
		if r < utf8.RuneSelf {
			b.WriteRune(r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(&b, `\u%04x`, unit)
		}
	}
	return b.Bytes()
}
