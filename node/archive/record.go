// Package archive defines the file format for exported room histories: a JSON array of records, or one JSON
// object per line.
//
// It also reads the files of Tertulia's two predecessor programs, which have only the first fields of
// [Record]. Those programs expect different Type values; see package transcript for writing files that they
// can read.
package archive

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"strings"

	"tertulia/chat"
)

// Chat is the Record.Type of a chat message. Other lines use their chat.Kind as the type.
const Chat = "chat"

// Record types used by other programs. The predecessor programs wrote these and Chat in upper case.
const (
	System      = "system"       // the program wrote the line itself; Message is the whole sentence
	ReadConfirm = "read_confirm" // somebody has read a message
)

// Record is the JSON form of one history line.
type Record struct {
	Type      string  `json:"type"`
	Sender    string  `json:"sender"`
	Message   string  `json:"message"`
	Timestamp float64 `json:"timestamp"` // seconds since 1970, by the author's clock
	ID        string  `json:"msg_id"`
	Lamport   uint64  `json:"lamport_ts,omitempty"`
	Node      string  `json:"origin_node,omitempty"`
	SeqNumber uint64  `json:"seq_number,omitempty"` // set only if a leader ordered the line
	Leader    string  `json:"leader_id,omitempty"`

	// Files of the predecessor programs lack the fields below.
	Room       string `json:"room,omitempty"`
	ReplyTo    string `json:"reply_to,omitempty"`   // msg_id of the message that this one answers
	Bot        bool   `json:"bot,omitempty"`        // written by a bot
	Unreadable bool   `json:"unreadable,omitempty"` // the exporting node has no key to the text, or has erased it
	Tentative  bool   `json:"tentative,omitempty"`  // not final yet, so Index is unset
	Index      uint64 `json:"index,omitempty"`
	OrderHash  string `json:"order_hash,omitempty"` // at Index
	Epoch      uint64 `json:"epoch,omitempty"`
	Late       bool   `json:"late,omitempty"`

	// The next three fields are set only for conversations from other chat programs. Node then names the
	// program.
	Conversation string `json:"conversation_key,omitempty"` // identifies the conversation across exports
	SenderID     string `json:"person,omitempty"`           // distinguishes senders with the same name
	File         string `json:"file_name,omitempty"`        // the name of the file that came with the message

	// Signed is the signed payload of an encrypted line, with the text removed. The text is only in Message,
	// so deleting it there removes it from the file.
	Signed []byte `json:"signed,omitempty"`
	// Runs has the author's encoded, signed runs of entries since that author's previous line.
	Runs [][]byte `json:"runs,omitempty"`
	// Digest is the SHA-256 of all other fields. It covers those that nobody signs.
	Digest string `json:"digest,omitempty"`
}

// looksLikeRecord reports whether r looks like a history record and not like unrelated JSON. After the first
// record, any non-empty Type is enough.
func (r *Record) looksLikeRecord(first bool) bool {
	switch strings.ToLower(r.Type) {
	case Chat, System, ReadConfirm, "join", "leave":
		return !first || r.Message != "" || r.Timestamp != 0
	case "":
	default:
		if !first || r.ID != "" && r.Timestamp != 0 {
			return true
		}
	}
	hasMessageFields := r.Timestamp != 0 && r.Sender != "" && r.Message != ""
	return r.Digest != "" || hasMessageFields
}

// CheckLimits returns an error if the record's text exceeds chat.MaxTextBytes. number is the record's
// position in the file, for the error message.
func (r *Record) CheckLimits(number int) error {
	if len(r.Message) > chat.MaxTextBytes {
		return chat.Errorf(chat.CodeInvalid, "Message %d has %d bytes of text, but the limit is %d.",
			number, len(r.Message), chat.MaxTextBytes).
			WithHint("The message begins with “%.40s”. Shorten it in the file.", r.Message)
	}
	return nil
}

// Seconds converts Unix milliseconds to the unit of Record.Timestamp.
func Seconds(ms int64) float64 { return float64(ms) / 1000 }

// Encode returns the record as an object on one line, with its Digest.
func (r Record) Encode() ([]byte, error) {
	r.Digest = ""
	b, err := encode(r)
	if err != nil {
		return nil, err
	}
	r.Digest, err = DigestOf(b)
	if err != nil {
		return nil, err
	}
	return encode(r)
}

// DigestOf returns the SHA-256 of a JSON object in canonical form: compact, with sorted fields and without
// the digest field. So the result does not depend on formatting or field order.
func DigestOf(object []byte) (string, error) {
	fields := json.NewDecoder(bytes.NewReader(object))
	fields.UseNumber()
	var all map[string]any
	if err := fields.Decode(&all); err != nil {
		return "", err
	}
	delete(all, "digest")
	b, err := encode(all)
	if err != nil {
		return "", err
	}
	h := sha256.Sum256(b)
	return hex.EncodeToString(h[:]), nil
}

func encode(v any) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	err := e.Encode(v)
	return bytes.TrimSuffix(b.Bytes(), []byte("\n")), err
}
