// Package jsonline has the JSON lines in which programs read a conversation. `tertulia
// chat --json` prints them, and the API sends them to bots.
package jsonline

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"time"
	"unicode"

	"tertulia/chat"
)

// Write writes event as one line, as Escape returns it.
func Write(w io.Writer, event any) error {
	var b bytes.Buffer
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(event); err != nil {
		return fmt.Errorf("jsonline: encode %T: %w", event, err)
	}
	_, err := w.Write(Escape(b.Bytes()))
	return err
}

// Escape returns JSON in which characters that could act on a terminal are \u escapes, which
// stand for the same text.
func Escape(text []byte) []byte {
	ascii := 0
	for ascii < len(text) && text[ascii] < 0x7f {
		ascii++
	}
	if !bytes.ContainsFunc(text[ascii:], unsafe) {
		return text
	}
	var escaped bytes.Buffer
	for _, r := range string(text) {
		if unsafe(r) {
			fmt.Fprintf(&escaped, `\u%04x`, r)
		} else {
			escaped.WriteRune(r)
		}
	}
	return escaped.Bytes()
}

// unsafe reports whether r could act on a terminal. JSON escapes those below 0x20 itself.
func unsafe(r rune) bool {
	return r >= 0x7f && (unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r))
}

// Time returns t as the lines have it: RFC 3339 with milliseconds.
func Time(t time.Time) string { return t.UTC().Format("2006-01-02T15:04:05.000Z07:00") }

// Message is a message or a system line. A tentative one lacks what only final ones have.
type Message struct {
	Event     string `json:"event,omitempty"` // message, system, edited, deleted, reaction, pin or move
	ID        string `json:"id"`
	Room      string `json:"room"`
	RoomID    string `json:"room_id"`
	Kind      string `json:"kind,omitempty"` // system lines only
	Origin    string `json:"origin"`
	Sender    string `json:"sender"`
	SenderID  string `json:"sender_id,omitempty"`
	Text      string `json:"text"`
	ReplyTo   string `json:"reply_to,omitempty"`
	Edited    bool   `json:"edited,omitempty"`
	DeletedBy string `json:"deleted_by,omitempty"`
	Pinned    bool   `json:"pinned,omitempty"`
	Forwarded string `json:"forwarded_from,omitempty"`
	Hidden    bool   `json:"hidden,omitempty"`

	Reactions []reaction `json:"reactions,omitempty"`
	File      *file      `json:"file,omitempty"`
	Album     string     `json:"album,omitempty"`
	Card      string     `json:"card,omitempty"`   // its type, if it is one
	Result    *Card      `json:"result,omitempty"` // of a posted result: the node's own count

	// Of edited, deleted, reaction, pin and move. ID is the message that is changed.
	ChangeID string `json:"change_id,omitempty"`
	By       string `json:"by,omitempty"`
	Emoji    string `json:"emoji,omitempty"`
	On       *bool  `json:"on,omitempty"`
	Ignored  bool   `json:"ignored,omitempty"` // a pin without the right to it

	Bot        bool    `json:"bot,omitempty"`      // a program wrote it
	Verified   bool    `json:"verified,omitempty"` // see chat.Message
	Namesake   string  `json:"namesake,omitempty"` // the same
	Blocked    bool    `json:"blocked,omitempty"`  // the same
	Phone      bool    `json:"phone,omitempty"`    // the system line is about a person on a phone
	Mailed     bool    `json:"mailed,omitempty"`   // see chat.Message
	Tag        string  `json:"sender_tag,omitempty"`
	State      string  `json:"state"`
	Lamport    uint64  `json:"lamport_ts"`
	Time       string  `json:"time"`
	ClientID   string  `json:"client_id"`
	Unreadable bool    `json:"unreadable,omitempty"`
	Index      *uint64 `json:"index,omitempty"`
	OrderHash  string  `json:"order_hash,omitempty"`
	Epoch      *uint64 `json:"epoch,omitempty"`
	SeqNumber  *uint64 `json:"seq_number,omitempty"` // leader epochs only
	LeaderID   string  `json:"leader_id,omitempty"`  // leader epochs only
	Late       *bool   `json:"late,omitempty"`
}

type file struct {
	Name string `json:"name"`
	Type string `json:"type"`
	Size int64  `json:"size"`
	Hash string `json:"hash"`

	Width  int    `json:"width,omitempty"`
	Height int    `json:"height,omitempty"`
	Blur   string `json:"blur,omitempty"`
}

type reaction struct {
	Emoji string   `json:"emoji"`
	By    []string `json:"by"`     // names
	ByIDs []string `json:"by_ids"` // as SenderID
}

// MessageOf returns the line of m.
func MessageOf(m chat.Message) Message {
	l := Message{
		Event:      "message",
		ID:         m.ID,
		Room:       m.Room,
		RoomID:     m.RoomID,
		Origin:     m.Origin,
		Sender:     m.Sender,
		SenderID:   m.SenderID,
		Text:       m.Text,
		ReplyTo:    m.ReplyTo,
		Bot:        m.Bot,
		Verified:   m.Verified,
		Blocked:    m.Blocked,
		Mailed:     m.Mailed,
		Namesake:   string(m.Namesake),
		Tag:        m.Tag,
		State:      string(m.State),
		Lamport:    m.Lamport,
		Time:       Time(m.Time),
		ClientID:   m.ClientID,
		Unreadable: m.Unreadable,
		Edited:     m.Edited,
		DeletedBy:  m.DeletedBy.Name,
		Pinned:     m.Pinned,
		Forwarded:  m.Forwarded,
		Hidden:     m.Hidden,
		Card:       string(m.Card),
	}
	if m.Result != nil {
		l.Result = new(CardOf(m.Result, m.Room))
	}
	if f := m.File; f != nil {
		l.File, l.Album = &file{f.Name, f.Type, f.Size, f.ID, f.Width, f.Height, f.Blur}, m.Album
	}
	for _, r := range m.Reactions {
		line := reaction{Emoji: r.Emoji}
		for _, p := range r.By {
			line.By, line.ByIDs = append(line.By, p.Name), append(line.ByIDs, p.ID)
		}
		l.Reactions = append(l.Reactions, line)
	}
	if m.Kind.Changes() {
		l.change(&m)
	} else if !m.Kind.Said() {
		if m.Tag = ""; m.Change.At != "" { // how people are called depends on who reads
			m.Change.At = m.Origin
		}
		l.Event, l.Kind, l.Text, l.Phone = "system", string(m.Kind), ChangeWords(&m), m.Change.Phone
	}
	if m.State == chat.Final {
		l.Index, l.OrderHash, l.Epoch, l.Late = &m.Index, m.Hash, &m.Epoch, &m.Late
		if m.Leader != "" {
			l.SeqNumber, l.LeaderID = &m.Index, m.Leader
		}
	}
	return l
}

// change makes l the line of m, which changes another message.
func (l *Message) change(m *chat.Message) {
	l.ID, l.ChangeID, l.ReplyTo, l.By, l.Event = m.ReplyTo, m.ID, "", m.Sender, string(m.Kind)
	if m.Kind == chat.KindReacted || m.Kind == chat.KindUnreacted {
		on := m.Kind == chat.KindReacted
		l.Event, l.Text, l.Emoji, l.On = "reaction", "", m.Text, &on
	}
	if m.Kind.Pins() {
		l.Event, l.On, l.Ignored = "pin", new(m.Kind == chat.KindPinned), m.Change.Overruled
	}
}

// ChangeWords describes what a system line says, or one that changes a message.
func ChangeWords(m *chat.Message) string {
	if m.Kind.Changes() {
		return ChangeWordsOf(m, "a message")
	}
	if m.Change.Overruled {
		return changed(m) + " (without effect: another administrator decided otherwise)"
	}
	return changed(m)
}

var ownDeviceWords = map[chat.Kind]string{
	chat.KindJoined: "linked another device", chat.KindPromoted: "is an administrator on a new device, too", chat.KindRemoved: "removed one of their devices",
}

func changed(m *chat.Message) string {
	c := &m.Change
	who := chat.Called(c.Who, m.Tag)
	by := chat.Called(cmp.Or(c.By, "an administrator"), m.Tag) // earlier versions do not say who it was
	if words, known := ownDeviceWords[m.Kind]; known && c.OwnDevice {
		return who + " " + words
	}
	switch m.Kind {
	case chat.KindJoined:
		switch {
		case c.Phone && c.At != "":
			return who + " joined on a phone, through the computer of " + c.At
		case c.Phone:
			return who + " joined on a phone"
		case c.At != "":
			return who + " now writes at the computer of " + c.At
		}
		return who + " joined"
	case chat.KindLeft:
		return who + " left"
	case chat.KindPortrait:
		return who + " changed their profile picture"
	case chat.KindRemoved:
		return by + " removed " + c.Who
	case chat.KindRenamed:
		return c.Old + " is now " + who
	case chat.KindOrdering:
		return by + " switched the room's order to " + c.New
	case chat.KindTitle:
		return by + " named the room " + c.New
	case chat.KindPromoted:
		return by + " made " + c.Who + " an administrator"
	case chat.KindDemoted:
		return by + " withdrew the rights of " + c.Who + " as an administrator"
	case chat.KindMailboxAdded:
		if c.Moved {
			return by + " updated the address of the mailbox " + c.Who
		}
		return by + " added the mailbox " + c.Who + ", which keeps messages but cannot read them"
	case chat.KindMailboxRemoved:
		return by + " removed the mailbox " + c.Who
	case chat.KindSettles:
		return by + " decided: " + c.Who + " settles the order"
	case chat.KindUnsettled:
		return by + " decided: " + c.Who + " no longer settles the order"
	case chat.KindNotice:
		return m.Text
	case chat.KindRevoked:
		return by + " revoked an invite"
	case chat.KindRule:
		if words := ruleWords[chat.Rule(c.New)]; words.on != "" {
			return by + " decided: " + words.on
		} else if words := ruleWords[chat.Rule(c.Old)]; words.off != "" {
			return by + " decided: " + words.off
		}
	case chat.KindText, chat.KindUnknown, chat.KindEdited, chat.KindDeleted, chat.KindReacted, chat.KindUnreacted, chat.KindPinned, chat.KindUnpinned, chat.KindMove:
	}
	return "this line needs a newer version"
}

// ChangeWordsOf describes what m does to another message, with words that name that one.
func ChangeWordsOf(m *chat.Message, message string) string {
	//exhaustive:ignore
	switch m.Kind {
	case chat.KindEdited:
		return m.Author() + " corrected " + message + ": " + m.Text
	case chat.KindDeleted:
		return m.Author() + " deleted " + message
	case chat.KindMove:
		return m.Author() + " took part in " + message
	case chat.KindPinned, chat.KindUnpinned:
		if m.Change.Overruled {
			message += " (without effect: in a class, only administrators pin)"
		}
		return m.Author() + " " + string(m.Kind) + " " + message
	case chat.KindReacted:
		return m.Author() + " put " + m.Text + " under " + message
	}
	return m.Author() + " took " + m.Text + " away from " + message
}

// ruleWords says what holds after a rule was turned on or off.
var ruleWords = map[chat.Rule]struct{ on, off string }{
	chat.RuleAsk:   {"an administrator lets newcomers in", "every member may let newcomers in"},
	chat.RuleClass: {"only administrators invite people", "every member may invite people"},
}

// Attached says that a stream of a room's messages begins.
type Attached struct {
	Event      string `json:"event"` // attached
	NodeID     string `json:"node_id"`
	PeerID     string `json:"peer_id"`
	Room       string `json:"room"`
	RoomID     string `json:"room_id"`
	FinalIndex uint64 `json:"final_index"` // of the newest final message that the node has
	Index      uint64 `json:"index"`       // the final messages after this one come
}

// Said is a line by which a program says something, or changes a message.
type Said struct {
	Text     string `json:"text"`
	Username string `json:"username"`
	ReplyTo  string `json:"reply_to"`
	ClientID string `json:"client_id"`
	Edit     string `json:"edit"`   // the id of a message that says Text from now on
	Delete   string `json:"delete"` // or that is deleted
	React    string `json:"react"`  // or that gets the Emoji, or loses it if On is false
	Emoji    string `json:"emoji"`
	On       *bool  `json:"on"`
	Pin      string `json:"pin"`     // the id of a message that is pinned, or unpinned if On is false
	Forward  string `json:"forward"` // or that is forwarded
	To       string `json:"to"`      // to this room
	Album    string `json:"album"`   // with a picture: any name that those sent together share
}

// Draft returns what s says. One that has nothing to say has no text.
func (s *Said) Draft() chat.Draft {
	d := chat.Draft{Username: s.Username, Text: s.Text, ReplyTo: s.ReplyTo, ClientID: s.ClientID, Album: s.Album}
	switch {
	case s.Edit != "":
		d.Kind, d.ReplyTo = chat.KindEdited, s.Edit
	case s.Delete != "":
		d.Kind, d.ReplyTo, d.Text = chat.KindDeleted, s.Delete, ""
	case s.Forward != "":
		d.Room, d.Forward.ID = s.To, s.Forward
	case s.Pin != "" && s.On != nil && !*s.On:
		d.Kind, d.ReplyTo, d.Text = chat.KindUnpinned, s.Pin, ""
	case s.Pin != "":
		d.Kind, d.ReplyTo, d.Text = chat.KindPinned, s.Pin, ""
	case s.React != "" && s.On != nil && !*s.On:
		d.Kind, d.ReplyTo, d.Text = chat.KindUnreacted, s.React, s.Emoji
	case s.React != "":
		d.Kind, d.ReplyTo, d.Text = chat.KindReacted, s.React, s.Emoji
	}
	return d
}

// Sent says that the node has a message on its disk.
type Sent struct {
	Event     string `json:"event"` // sent
	ClientID  string `json:"client_id"`
	ID        string `json:"id"`
	Duplicate bool   `json:"duplicate,omitempty"`
	Index     uint64 `json:"index,omitempty"`

	Uncleaned chat.Uncleaned `json:"uncleaned,omitempty"` // of its file
	Unmailed  string         `json:"unmailed,omitempty"`  // why no mailbox of the room has its file: full or pending
}

// SentOf returns the line of s.
func SentOf(s chat.Sent) Sent {
	return Sent{Event: "sent", ClientID: s.ClientID, ID: s.ID, Duplicate: s.Duplicate, Index: s.Index}
}

// Error says what could not be done, and what to do.
type Error struct {
	Event    string `json:"event"` // error
	Code     string `json:"code,omitempty"`
	Message  string `json:"message"`
	Hint     string `json:"hint,omitempty"`
	ClientID string `json:"client_id,omitempty"` // of the message that the error is about, if there is one
}

// Ping says nothing. It comes when nothing else does, so that a client notices a dead
// connection.
type Ping struct {
	Event string `json:"event"` // ping
}
