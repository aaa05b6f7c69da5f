package webtest

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"net/http"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/view/cardview"
	"tertulia/internal/web/view"
)

// Person is the simulated user of a page. Their key is derived from Key, or from Name if Key is empty.
type Person struct {
	Name, Key  string
	Lang, Zone string
	Read, At   string
	Room       string       // the room to name at a mailbox, which otherwise closes the channel soon
	Claim      bool         // asks to continue as the person called Name
	Seed       []byte       // replaces the derived key
	FastBeats  bool         // the caller sends heartbeats as often as a browser
	Chrome     bool         // the browser is not WebKit
	Client     *http.Client // nil means http.DefaultClient
}

// Refusal is an error that the node sends to a page.
type Refusal struct{ Code, Text, Hint, Holder string }

func (r *Refusal) Error() string { return r.Code + ": " + r.Text }

// Answer is the response to a call.
type Answer struct {
	ID                int
	Error             *Refusal
	Text, About, Room string
	Reach             string
	Key               string
	Row               *view.Row
	Hits              []view.Hit
	Members           []view.Member
	Card              *cardview.View
	Voters            []view.Item
	Words, QR         []string
}

// Page accumulates the state that the node has sent to a page. It is not safe for concurrent use.
type Page struct {
	*Channel
	Door struct {
		Room, RoomID, Host, Name, Page string
		Mine, Projector                bool
	}
	Entered struct{ Name, Ticket, Notice string }
	Waiting string
	Others  struct{ Servers []chat.PageServer }
	Notify  struct{ Title, Text string }
	Answer  Answer
	File    struct{ Name, Type string }
	Bytes   []byte // contents of File
	Done    bool
	Ended   *Refusal
	Refused *Refusal // later rejection of a move that was accepted at first
	Wall    view.Wall
	BeatMS  int

	ClaimNumber string
	Continued   struct{ Seed []byte }

	Head   view.Head
	Rooms  []view.Room
	Rows   []view.Row
	Docked []*cardview.View
	Aim    view.Aim
	Mark   string // latest value of view.Update.Read

	key   string
	calls int
}

// Open connects to address as the given person. It does not wait for admission.
func Open(ctx context.Context, address string, who Person) (*Page, error) {
	origin, code, _ := strings.Cut(address, "/#")
	p := &Page{key: code[:chat.PhoneCodeKey]}
	var err error
	p.Channel, err = DialRoom(ctx, cmp.Or(who.Client, http.DefaultClient), origin, p.key, who.Room)
	if err != nil {
		return nil, err
	}
	seed := sha256.Sum256([]byte(cmp.Or(who.Key, who.Name)))
	copy(seed[:], who.Seed)
	_ = p.Say( // fails if the node rejects us; Next returns the reason
		Object{
			"secret":     code[chat.PhoneCodeKey:],
			"lang":       who.Lang,
			"zone":       who.Zone,
			"fastBeats":  who.FastBeats,
			"slowBeats":  who.FastBeats,
			"noTrailers": who.Chrome,
		},
		Object{"seed": seed[:], "name": who.Name, "read": who.Read, "at": who.At, "claim": who.Claim},
	)
	return p, nil
}

// Next reads and applies the next message from the node. If the message closes the channel, the error is a
// *Refusal.
func (p *Page) Next() error {
	message, err := p.Read(&p.Bytes)
	if err != nil {
		return err
	}
	frame := struct {
		*Page
		View *struct {
			Head   *view.Head
			Rooms  *view.Rooms
			Rows   []json.RawMessage
			Docked *struct{ List []json.RawMessage }
			Aim    *view.Aim
			Read   string
		}
	}{Page: p}
	p.Answer = (Answer{})
	if strings.HasPrefix(string(message), `{"others"`) {
		p.Others.Servers = nil
	}
	if strings.HasPrefix(string(message), `{"wall"`) {
		p.Wall = view.Wall{}
	}
	if err := json.Unmarshal(message, &frame); err != nil {
		return err
	}
	if p.Ended != nil {
		return p.Ended
	}
	v := frame.View
	if v == nil {
		return nil
	}
	p.Mark = cmp.Or(v.Read, p.Mark)
	if v.Head != nil {
		p.Head = *v.Head
	}
	if v.Rooms != nil {
		p.Rooms = v.Rooms.List
	}
	if v.Aim != nil {
		p.Aim = *v.Aim
	}
	if err := p.setRows(v.Rows); err != nil || v.Docked == nil {
		return err
	}
	return p.setDocked(v.Docked.List)
}

func (p *Page) setRows(list []json.RawMessage) (err error) {
	if list == nil {
		return nil
	}
	rows := make([]view.Row, 0, len(p.Rows)+1)
	for _, raw := range list {
		if raw[0] == '[' {
			var kept [2]int
			err = cmp.Or(err, json.Unmarshal(raw, &kept))
			rows = append(rows, p.Rows[kept[0]:kept[0]+kept[1]]...)
		} else {
			rows = append(rows, view.Row{})
			err = cmp.Or(err, json.Unmarshal(raw, &rows[len(rows)-1]))
		}
	}
	p.Rows = rows
	return err
}

// Until calls Next until holds returns true.
func (p *Page) Until(holds func() bool) error {
	for !holds() {
		if err := p.Next(); err != nil {
			return err
		}
	}
	return nil
}

// Row returns the last row with the given text, or nil.
func (p *Page) Row(text string) *view.Row {
	for i := range slices.Backward(p.Rows) {
		if p.Rows[i].Text == text {
			return &p.Rows[i]
		}
	}
	return nil
}

// Call makes a call and waits for its answer.
func (p *Page) Call(call Object) (Answer, error) {
	p.calls++
	call["id"] = p.calls
	err := p.Say(call)
	if err == nil {
		err = p.Until(func() bool { return p.Answer.ID == p.calls })
	}
	if err == nil && p.Answer.Error != nil {
		err = p.Answer.Error
	}
	return p.Answer, err
}

// Draft returns a message to the open room. Its text is also its client id.
func (p *Page) Draft(text string) Object {
	return Object{"clientId": text[:min(len(text), 40)], "room": p.Head.Room, "kind": "text", "text": text}
}

// Look returns the call that reports the page as visible and scrolled to the end of the open room.
func (p *Page) Look() Object {
	return Object{"call": "look", "room": p.Head.Room, "jump": p.Aim.Jump, "seen": true, "following": true}
}

// Transfer runs a download or upload on a new channel, and returns that channel's state when the transfer
// ends.
func (p *Page) Transfer(what Object, upload []byte) (*Page, error) {
	c, err := DialRoom(p.ctx, p.client, p.origin, p.key, p.room)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	what["ticket"] = p.Entered.Ticket
	t := &Page{Channel: c}
	// The hello goes first, because encrypting a large file can take longer than the node waits for a hello.
	// Either request fails if the node rejects us; Next returns the reason.
	if t.Say(what) == nil && len(upload) > 0 {
		_ = t.Say(upload)
	}
	return t, t.Until(func() bool { return t.Done })
}
