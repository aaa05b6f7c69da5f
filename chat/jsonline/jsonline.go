// Package jsonline defines the JSON Lines format in which programs follow a conversation. `tertulia chat
// --json` prints it, and the API sends it to bots.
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

// Write writes event as one line of JSON, escaped with Escape.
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

// Escape makes JSON text safe to print on a terminal by replacing control characters with equivalent Unicode
// escapes.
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

// unsafe reports whether r is a control or bidi character that could affect a terminal. Those below 0x20 are
// already escaped in JSON.
func unsafe(r rune) bool {
	return r >= 0x7f && (unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r))
}

// Time formats t in UTC as RFC 3339 with milliseconds.
func Time(t time.Time) string { return t.UTC().Format("2006-01-02T15:04:05.000Z07:00") }

// Message is the JSON form of a chat.Message. Index and the fields after it are set only for final messages.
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

	DisappearSeconds *int `json:"disappear_seconds,omitempty"` // the new timer in a line of the kind timer; 0 is off

	TimerSeconds        int  `json:"timer_seconds,omitempty"` // the period of a disappearing message
	Disappeared         bool `json:"disappeared,omitempty"`
	OriginalDisappeared bool `json:"original_disappeared,omitempty"`

	LinkPreview *linkPreview `json:"link_preview,omitempty"`

	Reactions []reaction `json:"reactions,omitempty"`
	File      *file      `json:"file,omitempty"`
	Album     string     `json:"album,omitempty"`
	Card      string     `json:"card,omitempty"`   // card type, if the message is a card
	Result    *Card      `json:"result,omitempty"` // for a posted result, this node's own count

	// These are set for edited, deleted, reaction, pin and move events, in which ID identifies the modified
	// message.
	ChangeID string `json:"change_id,omitempty"`
	By       string `json:"by,omitempty"`
	Emoji    string `json:"emoji,omitempty"`
	On       *bool  `json:"on,omitempty"`
	Ignored  bool   `json:"ignored,omitempty"` // a later change counts instead, or the sender was not allowed to pin

	Bot        bool    `json:"bot,omitempty"`      // written by a program
	Verified   bool    `json:"verified,omitempty"` // see chat.Message
	Namesake   string  `json:"namesake,omitempty"` // see chat.Message
	Blocked    bool    `json:"blocked,omitempty"`  // see chat.Message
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

	Duration float64 `json:"duration,omitempty"` // of a voice message, in seconds
}

type linkPreview struct {
	URL         string `json:"url"`
	Title       string `json:"title"`
	Description string `json:"description,omitempty"`
}

type reaction struct {
	Emoji string   `json:"emoji"`
	By    []string `json:"by"`     // names
	ByIDs []string `json:"by_ids"` // same format as SenderID
}

// MessageOf converts m to its JSON form.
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
		Card:       eventOf(m.Card),

		TimerSeconds:        int(m.Timer.Seconds()),
		Disappeared:         m.Disappeared,
		OriginalDisappeared: m.OriginalDisappeared,
	}
	if m.Result != nil {
		l.Result = new(CardOf(m.Result, m.Room))
	}
	if f := m.File; f != nil {
		l.File = &file{f.Name, f.Type, f.Size, f.ID, f.Width, f.Height, f.Blur, f.Duration.Seconds()}
		l.Album = m.Album
	}
	if p := m.LinkPreview; p != nil {
		l.LinkPreview = &linkPreview{p.URL, p.Title, p.Description}
	}
	for _, r := range m.Reactions {
		line := reaction{Emoji: r.Emoji}
		for _, p := range r.By {
			line.By = append(line.By, p.Name)
			line.ByIDs = append(line.ByIDs, p.ID)
		}
		l.Reactions = append(l.Reactions, line)
	}
	if m.Kind.Changes() {
		l.change(&m)
	} else if !m.Kind.Said() {
		m.Tag = ""
		if m.Change.At != "" { // omit tags and titles, which differ between nodes
			m.Change.At = m.Origin
		}
		l.Event = "system"
		l.Kind = string(m.Kind)
		l.Text = ChangeWords(&m)
		l.Phone = m.Change.Phone
	}
	if m.Kind == chat.KindTimer {
		l.DisappearSeconds = new(int(m.Change.Timer().Seconds()))
	}
	if m.State == chat.Final {
		l.Index = &m.Index
		l.OrderHash = m.Hash
		l.Epoch = &m.Epoch
		l.Late = &m.Late
		if m.Leader != "" {
			l.SeqNumber = &m.Index
			l.LeaderID = m.Leader
		}
	}
	return l
}

// change fills in l for m, which modifies another message.
func (l *Message) change(m *chat.Message) {
	l.ID = m.ReplyTo
	l.ChangeID = m.ID
	l.ReplyTo = ""
	l.By = m.Sender
	l.Event = string(m.Kind)
	l.Ignored = m.Change.Overruled
	if m.Kind == chat.KindReacted || m.Kind == chat.KindUnreacted {
		on := m.Kind == chat.KindReacted
		l.Event = "reaction"
		l.Text = ""
		l.Emoji = m.Text
		l.On = &on
	}
	if m.Kind.Pins() {
		l.Event = "pin"
		l.On = new(m.Kind == chat.KindPinned)
	}
}

// ChangeWords describes an event in English: either a system message ("Ana joined") or a change to another
// message ("Ana deleted a message"). It does not modify m. For an ordinary message, use m.Text instead.
func ChangeWords(m *chat.Message) string {
	if m.Kind.Changes() {
		return ChangeWordsOf(m, "a message")
	}
	switch {
	case m.Change.Overruled && m.Kind == chat.KindTimer:
		return changed(m) + " (undone by what was done on another computer; messages that were written under it keep their timer)"
	case m.Change.Overruled && m.Kind.SetsValue():
		return changed(m) + " (without effect: a later change counts, an administrator decided otherwise, or it came from a lost computer)"
	case m.Change.Overruled:
		return changed(m) + " (without effect: an administrator decided otherwise on another computer, or it came from a lost computer)"
	}
	return changed(m)
}

var ownDeviceWords = map[chat.Kind]string{
	chat.KindJoined:   "joined with another device",
	chat.KindPromoted: "is an administrator on a new device, too",
	chat.KindRemoved:  "removed one of their devices",
}

func changed(m *chat.Message) string {
	c := &m.Change
	who := chat.Called(c.Who, m.Tag)
	by := chat.Called(cmp.Or(c.By, "an administrator"), m.Tag) // earlier versions did not record the administrator
	if m.Kind == chat.KindJoined && c.OwnDevice && c.Phone {
		return who + " confirmed another browser as their own"
	}
	if words, known := ownDeviceWords[m.Kind]; known && c.OwnDevice {
		return who + " " + words
	}
	switch m.Kind {
	case chat.KindJoined:
		switch {
		case c.Phone && c.At != "":
			return who + " joined in a browser, through the computer of " + c.At
		case c.Phone:
			return who + " joined in a browser"
		case c.At != "":
			return who + " now writes at the computer of " + c.At
		}
		return who + " joined"
	case chat.KindLeft:
		return who + " left"
	case chat.KindPortrait:
		if c.New != "" {
			return who + " changed the room's " + c.New
		}
		return who + " changed their profile picture"
	case chat.KindRemoved:
		return by + " removed " + c.Who
	case chat.KindSignedOut:
		return by + " signed out the browsers of " + c.Who
	case chat.KindSamePerson:
		if c.Old == "" {
			return by + " confirmed that a new browser belongs to " + c.Who
		}
		return by + " confirmed that " + c.Old + " is the same person as " + c.Who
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
	case chat.KindTimer:
		if c.Timer() == 0 {
			return by + " turned off disappearing messages"
		}
		return by + " set new messages to disappear after " + TimerWords(c.Timer())
	case chat.KindRule:
		on, off := ruleWords[chat.Rule(c.New)].on, ruleWords[chat.Rule(c.Old)].off
		switch {
		case off != "" && c.Lapsed:
			return "the room loses its last administrator, so " + off
		case on != "" || off != "":
			return by + " decided: " + cmp.Or(on, off)
		}
	case chat.KindText, chat.KindUnknown, chat.KindEdited, chat.KindDeleted, chat.KindReacted, chat.KindUnreacted,
		chat.KindPinned, chat.KindUnpinned, chat.KindMove:
	}
	if m.Hidden {
		return "this line is not meant to be shown"
	}
	return "this line needs a newer version"
}

// ChangeWordsOf describes the change m in English, referring to the modified message with the phrase message.
func ChangeWordsOf(m *chat.Message, message string) string {
	switch {
	case m.Change.Overruled && m.Kind.Pins():
		message += " (without effect: a later change counts, or only administrators may pin)"
	case m.Change.Overruled && m.Kind == chat.KindDeleted:
		message += " (without effect: that administrator's rights had been withdrawn, or it came from a lost computer)"
	case m.Change.Overruled:
		message += " (without effect: a later change counts, or it came from a lost computer)"
	}
	//exhaustive:ignore
	switch m.Kind {
	case chat.KindEdited:
		return m.Author() + " corrected " + message + ": " + m.Text
	case chat.KindDeleted:
		return m.Author() + " deleted " + message
	case chat.KindMove:
		return m.Author() + " took part in " + message
	case chat.KindPinned, chat.KindUnpinned:
		return m.Author() + " " + string(m.Kind) + " " + message
	case chat.KindReacted:
		return m.Author() + " put " + m.Text + " under " + message
	}
	return m.Author() + " took " + m.Text + " away from " + message
}

// ruleWords describes the effect of turning each rule on or off.
var ruleWords = map[chat.Rule]struct{ on, off string }{
	chat.RuleAsk:   {"an administrator lets newcomers in", "every member may let newcomers in"},
	chat.RuleClass: {"only administrators invite people", "every member may invite people"},

	chat.RulePhones: {"every member's computer serves phones", "only computers with a code serve phones"},
}

// Attached is the event that starts a stream of a room's messages.
type Attached struct {
	Event      string `json:"event"` // attached
	NodeID     string `json:"node_id"`
	PeerID     string `json:"peer_id"`
	Room       string `json:"room"`
	RoomID     string `json:"room_id"`
	FinalIndex uint64 `json:"final_index"` // index of the node's newest final message
	Index      uint64 `json:"index"`       // the stream continues after this final index
}

// Said is one line of JSON input: a program's request to post, forward or modify a message. It is
// unrelated to [chat.Kind.Said].
type Said struct {
	Text     string `json:"text"`
	Username string `json:"username"`
	ReplyTo  string `json:"reply_to"`
	ClientID string `json:"client_id"`
	Edit     string `json:"edit"`   // ID of a message whose text is replaced with Text
	Delete   string `json:"delete"` // ID of a message to delete
	React    string `json:"react"`  // ID of a message to add Emoji to, or remove it if On is false
	Emoji    string `json:"emoji"`
	On       *bool  `json:"on"`
	Pin      string `json:"pin"`     // ID of a message to pin, or unpin if On is false
	Forward  string `json:"forward"` // ID of a message to forward
	To       string `json:"to"`      // room to forward to
	Album    string `json:"album"`   // any name shared by pictures sent together
}

// Draft converts s to a chat.Draft. Text is ignored for deletions, pins and reactions.
func (s *Said) Draft() chat.Draft {
	d := chat.Draft{Username: s.Username, Text: s.Text, ReplyTo: s.ReplyTo, ClientID: s.ClientID, Album: s.Album}
	turnsOff := s.On != nil && !*s.On
	switch {
	case s.Edit != "":
		d.Kind = chat.KindEdited
		d.ReplyTo = s.Edit
	case s.Delete != "":
		d.Kind = chat.KindDeleted
		d.ReplyTo = s.Delete
		d.Text = ""
	case s.Forward != "":
		d.Room = s.To
		d.Forward.ID = s.Forward
	case s.Pin != "" && turnsOff:
		d.Kind = chat.KindUnpinned
		d.ReplyTo = s.Pin
		d.Text = ""
	case s.Pin != "":
		d.Kind = chat.KindPinned
		d.ReplyTo = s.Pin
		d.Text = ""
	case s.React != "" && turnsOff:
		d.Kind = chat.KindUnreacted
		d.ReplyTo = s.React
		d.Text = s.Emoji
	case s.React != "":
		d.Kind = chat.KindReacted
		d.ReplyTo = s.React
		d.Text = s.Emoji
	}
	return d
}

// Sent confirms that the node has persisted a message.
type Sent struct {
	Event     string `json:"event"` // sent
	ClientID  string `json:"client_id"`
	ID        string `json:"id"`
	Duplicate bool   `json:"duplicate,omitempty"`
	Index     uint64 `json:"index,omitempty"`

	Uncleaned chat.Uncleaned `json:"uncleaned,omitempty"` // why the file's metadata could not be removed
	Unmailed  string         `json:"unmailed,omitempty"`  // why no mailbox has the file: "full" or "pending"
}

// SentOf converts s to its JSON form.
func SentOf(s chat.Sent) Sent {
	return Sent{Event: "sent", ClientID: s.ClientID, ID: s.ID, Duplicate: s.Duplicate, Index: s.Index}
}

// Error is the JSON form of a user-facing error.
type Error struct {
	Event    string `json:"event"` // error
	Code     string `json:"code,omitempty"`
	Message  string `json:"message"`
	Hint     string `json:"hint,omitempty"`
	ClientID string `json:"client_id,omitempty"` // the message that failed, if any
}

// Ping is a keepalive sent on an idle stream, so that clients can detect a dead connection.
type Ping struct {
	Event string `json:"event"` // ping
}
