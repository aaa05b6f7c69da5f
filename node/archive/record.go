// Package archive has the files that keep the history of a room outside of Tertulia: an array
// of JSON objects, or one object a line.
//
// The two programs that Tertulia replaces wrote the first fields of a Record. Their files are
// read too. Their readers need other types than ours: see package transcript.
package archive

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"strings"

	"tertulia/chat"
)

// Chat is the Type of a message that a person wrote. Any other line has its chat.Kind.
const Chat = "chat"

// Types of other programs. The earlier programs wrote these, and Chat, in capitals.
const (
	System      = "system"       // the program wrote the line itself; Message is the whole sentence
	ReadConfirm = "read_confirm" // somebody has read a message
)

// Record is one line of a history, as an object of a file.
type Record struct {
	Type      string  `json:"type"`
	Sender    string  `json:"sender"`
	Message   string  `json:"message"`
	Timestamp float64 `json:"timestamp"` // seconds since 1970, by the author's clock
	ID        string  `json:"msg_id"`
	Lamport   uint64  `json:"lamport_ts,omitempty"`
	Node      string  `json:"origin_node,omitempty"`
	SeqNumber uint64  `json:"seq_number,omitempty"` // only where a leader gave the place
	Leader    string  `json:"leader_id,omitempty"`

	// The files of the earlier programs do not have the fields below.
	Room       string `json:"room,omitempty"`
	ReplyTo    string `json:"reply_to,omitempty"`   // msg_id of the message that this one answers
	Bot        bool   `json:"bot,omitempty"`        // a program wrote it
	Unreadable bool   `json:"unreadable,omitempty"` // the exporting node has no key to the text, or has erased it
	Tentative  bool   `json:"tentative,omitempty"`  // it is not final, and has no Index
	Index      uint64 `json:"index,omitempty"`
	OrderHash  string `json:"order_hash,omitempty"` // at Index
	Epoch      uint64 `json:"epoch,omitempty"`
	Late       bool   `json:"late,omitempty"`

	// Only conversations of other programs have the fields below. Their Node is the program.
	Conversation string `json:"conversation_key,omitempty"` // the same in every export of it
	SenderID     string `json:"person,omitempty"`           // tells two senders of one name apart
	File         string `json:"file_name,omitempty"`        // the name of the file that came with the message

	// Signed is what the author signed of an encrypted line, without the text: that is in
	// Message alone, so that a person who deletes it there has deleted it.
	Signed []byte `json:"signed,omitempty"`
	// Runs has the author's entries since the author's line before, with their signatures.
	Runs [][]byte `json:"runs,omitempty"`
	// Digest is the SHA-256 of all other fields. It covers those that nobody signs.
	Digest string `json:"digest,omitempty"`
}

// isOfAHistory reports whether an object is a record, and not any JSON. After the first, a type is enough.
func (r *Record) isOfAHistory(first bool) bool {
	switch strings.ToLower(r.Type) {
	case Chat, System, ReadConfirm, "join", "leave":
		return !first || r.Message != "" || r.Timestamp != 0
	case "":
	default:
		if !first || r.ID != "" && r.Timestamp != 0 {
			return true
		}
	}
	return r.Digest != "" || r.Timestamp != 0 && r.Sender != "" && r.Message != ""
}

// CheckLimits refuses a record whose text is longer than that of a message may be. number is its place in the file.
func (r *Record) CheckLimits(number int) error {
	if len(r.Message) > chat.MaxTextBytes {
		return chat.Errorf(chat.CodeInvalid, "Message %d has %d bytes of text. A message may have %d.", number, len(r.Message), chat.MaxTextBytes).
			WithHint("It begins with “%.40s”. Shorten it in the file.", r.Message)
	}
	return nil
}

// Seconds returns a time in milliseconds as Record.Timestamp has it.
func Seconds(ms int64) float64 { return float64(ms) / 1000 }

// Encode returns the record as an object on one line, with its Digest.
func (r Record) Encode() ([]byte, error) {
	r.Digest = ""
	b, err := encode(r)
	if err != nil {
		return nil, err
	}
	if r.Digest, err = DigestOf(b); err != nil {
		return nil, err
	}
	return encode(r)
}

// DigestOf returns the digest of an object, whatever its layout and the order of its fields: the
// SHA-256 of the object without its digest, on one line without spaces, with its fields sorted.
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
