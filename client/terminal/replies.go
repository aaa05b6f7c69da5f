package terminal

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/client/terminal/cards"
)

// reply is the answer to a command as JSON. Which fields it has depends on the command.
type reply struct {
	Event         string             `json:"event"`
	To            string             `json:"to"`
	Room          string             `json:"room,omitempty"`
	RoomID        string             `json:"room_id,omitempty"`
	ID            string             `json:"id,omitempty"`
	Messages      []jsonline.Message `json:"messages,omitzero"`
	Members       []MemberLine       `json:"members,omitzero"`
	Confirmations []confirmationLine `json:"confirmations,omitzero"`
	Rooms         []RoomLine         `json:"rooms,omitzero"`
	Commands      []string           `json:"commands,omitzero"`
	Cards         []jsonline.Card    `json:"cards,omitzero"`
	Text          string             `json:"text,omitempty"` // text of meeting minutes
	More          bool               `json:"more,omitempty"` // a search found older messages, too
}

func (p *Printer) reply(to string, room chat.Room, r reply) {
	r.Event = "reply"
	r.To = to
	r.Room = room.Name
	r.RoomID = room.ID
	p.json(r)
}

func (p *Printer) replyHistory(room chat.Room, page chat.Page, readers []chat.Reader) {
	total := room.EarlierTotal + page.Total
	if !page.Older && !page.Newer { // Total also counts the messages that have disappeared
		total = uint64(len(page.Messages))
	}
	summary := fmt.Sprintf("%d of %d messages in %s", len(page.Messages), total, room.Name)
	p.replyMessages("history", room, page.Messages, false, readers, summary)
}

func (p *Printer) replySearch(
	room chat.Room,
	text, words string,
	found []chat.Message,
	more bool,
	readers []chat.Reader,
) {
	last := fmt.Sprintf("%d found with “%s”", len(found), text)
	if more {
		last = fmt.Sprintf("the newest %d with “%s”; there are more", len(found), text)
	}
	p.Query = words
	defer func() { p.Query = "" }()
	p.replyMessages("search", room, found, more, readers, last)
}

// replyMessages prints messages, followed in text mode by the summary line last. more indicates further
// results, and readers determines the delivery ticks.
func (p *Printer) replyMessages(
	to string,
	room chat.Room,
	messages []chat.Message,
	more bool,
	readers []chat.Reader,
	last string,
) {
	if !p.JSON {
		for _, m := range messages {
			p.Message(m)
		}
		if p.pane != nil {
			p.pane.refresh(messages, readers)
		}
		p.status(last)
		return
	}
	events := make([]jsonline.Message, len(messages))
	for i, m := range messages {
		events[i] = jsonline.MessageOf(m)
		events[i].Event = ""
	}
	p.reply(to, room, reply{Messages: events, More: more})
}

func (p *Printer) replyWho(room chat.Room, members []chat.Member) {
	if p.JSON {
		p.reply("who", room, reply{Members: MemberLines(members)})
		return
	}
	p.status(whoWords(members))
}

// whoWords lists the people who are online on any of their computers, then the others.
func whoWords(members []chat.Member) string {
	var here, away []string
	for _, m := range chat.ByPerson(members) {
		name := m.Title
		if m.Self {
			name += " (this computer)"
		}
		if p := verifiedAt(m); slices.Contains(p, m.Title) {
			name += " (verified)"
		}
		if guests := guestsOf(m, true); len(guests) > 0 {
			name += " with " + strings.Join(guests, " and ")
		}
		if m.Self || m.State == chat.PeerConnected {
			here = append(here, name)
		} else {
			away = append(away, name)
		}
	}
	words := "here: " + strings.Join(here, ", ")
	if len(away) > 0 {
		words += "; away: " + strings.Join(away, ", ")
	}
	return words
}

func (p *Printer) replyRooms(rooms []chat.Room) {
	if p.JSON {
		p.reply("rooms", chat.Room{}, reply{Rooms: RoomLines(rooms)})
		return
	}
	for _, r := range rooms {
		p.status(RoomWords(r))
	}
}

// replyRoom confirms a room switch in JSON mode. In text mode, the new room's first lines do that.
func (p *Printer) replyRoom(room chat.Room) {
	if p.JSON {
		p.reply("room", room, reply{})
	}
}

func (p *Printer) replyDone(to string, room chat.Room, words string) {
	if p.JSON {
		p.reply(to, room, reply{})
		return
	}
	p.status(words)
}

// replyRead confirms /read, in JSON mode only.
func (p *Printer) replyRead(room chat.Room, id string) {
	if p.JSON {
		p.reply("read", room, reply{ID: id})
	}
}

// confirmationLine is a message and who has read it, as JSON.
type confirmationLine struct {
	ID      string   `json:"id"`
	Index   uint64   `json:"index"` // 0: not final yet
	Text    string   `json:"text"`
	Readers []string `json:"readers"`
	Edited  bool     `json:"edited,omitzero"` // the readers may have read an earlier text
}

func (p *Printer) replyConfirmations(room chat.Room, list []chat.Confirmation) {
	lines := make([]confirmationLine, len(list))
	for i, c := range list {
		lines[i] = confirmationLine{c.Message.ID, c.Message.Index, c.Message.Text, make([]string, 0, len(c.Readers)), c.Message.Edited}
		for _, r := range c.Readers {
			lines[i].Readers = append(lines[i].Readers, r.Name)
		}
	}
	if p.JSON {
		p.reply("confirmations", room, reply{Confirmations: lines})
		return
	}
	for _, c := range list {
		readers := cmp.Or(strings.Join(chat.NamesOf(c.Readers), ", "), "nobody yet")
		text := c.Message.Text
		if text == "" && c.Message.File != nil {
			text = c.Message.File.Name
		}
		what := "“" + excerpt(text) + "”"
		if c.Message.Deleted() {
			what = "a deleted message"
		} else if c.Message.Edited && len(c.Readers) > 0 { // a read receipt does not say which version was read
			what += " or an earlier version"
		}
		p.status(what + ": " + readers)
	}
	if len(list) == 0 {
		p.status("nobody has read your messages here yet")
	}
}

func (p *Printer) replyHelp() {
	if p.JSON {
		names := make([]string, len(commandHelp))
		for i, c := range commandHelp {
			names[i] = c.usage
		}
		p.reply("help", chat.Room{}, reply{Commands: names})
		return
	}
	p.status("Polls, lists and meetings:")
	for _, c := range cards.Commands {
		p.status(fmt.Sprintf("%-24s %s", c.Usage, c.What))
	}
	p.status("Messages, files and rooms:") // last, so that the everyday commands stay on the screen
	for _, c := range builtinHelp {
		p.status(fmt.Sprintf("%-24s %s", c.usage, c.what))
	}
	if p.pane != nil {
		p.status("Marks on your messages: … not delivered yet, ✓ delivered, ✓✓ read, ✗ not sent.")
	} else {
		p.status("Your own message ends in … if it has no final position yet. /confirmations says who has read it.")
	}
	p.status("Any other line is sent as a message. To start a message with a slash, type //.")
}
