package terminal

import (
	"context"
	"slices"
	"strconv"

	"tertulia/chat"
	"tertulia/chat/search"
	"tertulia/client"
	"tertulia/client/terminal/cards"
	"tertulia/internal/locale/words"
	"tertulia/internal/locale/zone"
	"tertulia/internal/view/roster"
)

const (
	historyLines = 50 // messages that /history shows
	searchLines  = 20 // messages that /search shows
)

type helpLine struct{ usage, what string }

// commandHelp lists all commands, with the card commands inserted before /help and /quit.
var commandHelp = func() []helpLine {
	all := slices.Clone(builtinHelp)
	for _, c := range cards.Commands {
		all = slices.Insert(all, len(all)-2, helpLine{c.Usage, c.What})
	}
	return all
}()

// builtinHelp lists every command except those that card types define.
var builtinHelp = []helpLine{
	{"/reply MESSAGE TEXT", "reply to the message with this number"},
	{"/edit MESSAGE TEXT", "edit one of your messages"},
	{"/delete MESSAGE", "delete a message for everybody"},
	{"/hide MESSAGES", "delete messages on this node only, as in /hide 12,14"},
	{"/forward MESSAGES ROOM", "forward messages to another room"},
	{"/pin MESSAGE", "pin a message for everybody"},
	{"/unpin MESSAGE", "unpin a message"},
	{"/pins", "list the pinned messages"},
	{"/react MESSAGE [EMOJI]", "add an emoji reaction; at a terminal, repeat it to remove it"},
	{"/file PATH", "send a file from this computer"},
	{"/original PATH", "send a file without removing location and camera data"},
	{"/voice PATH", "send a WAV or Ogg Opus file as a voice message"},
	{"/get MESSAGE [PATH]", "save the file attached to a message"},
	{"/cancel MESSAGE", "stop downloading a message's file"},
	{"/history [N]", "show the latest messages"},
	{"/search WORDS", "find messages; /search alone lists the filters"},
	{"/who", "list the members of the room"},
	{"/rooms", "list the rooms of this node"},
	{"/room NAME", "switch to another room"},
	{"/direct NAME", "open a direct conversation with a person"},
	{"/notes", "open your private notes"},
	{"/block NAME", "block a person"},
	{"/unblock NAME", "unblock a person"},
	{"/read [MESSAGE]", "tell the others that you have read up to a message, or everything"},
	{"/confirmations [MESSAGE]", "show who has read a message, or your latest messages"},
	{"/accept [NAME]", "accept a request to join or to start a direct conversation"},
	{"/refuse [NAME]", "refuse a request to join or to start a direct conversation"},
	{"/help", "show this list"},
	{"/quit", "quit after all messages are sent"},
}

// commands runs the slash commands that neither send a message nor transfer a file.
type commands struct {
	ctx      context.Context
	node     *client.Client
	print    *Printer
	username string
	enter    func(chat.Room) // switches to another room
}

// do runs a command against the node, and may be called on any goroutine. The returned function prints the
// result and must be called on the run goroutine.
func (c *commands) do(in input, room chat.Room) (show func(), err error) {
	switch in.command {
	case "/help":
		return c.print.replyHelp, nil
	case "/history":
		return c.history(in.argument, room)
	case "/search":
		if in.argument == "" {
			return nil, chat.Errorf(chat.CodeInvalid, "/search needs the words to look for.").
				WithHint("Filters work, too: " +
					"from:NAME, has:file, has:picture, has:link, on:today, since:2026-03-01, until:yesterday")
		}
		return c.search(in.argument, room)
	case "/who", "/members":
		members, err := c.node.Members(c.ctx, room.ID)
		return func() { c.print.replyWho(room, members) }, err
	case "/rooms":
		if in.argument != "" {
			return nil, chat.Errorf(chat.CodeInvalid, "/rooms does not accept a room name.").
				WithHint("Use /room NAME to switch to another room.")
		}
		rooms, err := c.node.Rooms(c.ctx)
		return func() { c.print.replyRooms(rooms) }, err
	case "/room", "/direct", "/notes":
		return c.changeRoom(in, room)
	case "/block", "/unblock":
		return c.block(in, room)
	case "/read":
		return c.read(in.argument, room)
	case "/pins":
		return c.pins(room)
	case "/hide":
		return c.hide(in.argument, room)
	case "/confirmations":
		list, err := c.node.Confirmations(c.ctx, room.ID, c.username, in.argument)
		return func() { c.print.replyConfirmations(room, list) }, err
	case "/accept", "/refuse":
		return c.answer(in, room)
	}
	return nil, noCommand(in)
}

// answerNewcomer accepts or refuses a request to join the room.
func (c *commands) answerNewcomer(in input, room chat.Room) (show func(), err error) {
	if in.argument == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "%s needs the name of the person who made the request.", in.command)
	}
	if in.command == "/accept" {
		accept := func() error { return c.node.AcceptNewcomer(c.ctx, room.ID, in.argument) }
		ended, err := roster.RequestsEndedBy(c.ctx, c.node, room.ID, accept)
		text := in.argument + " can now join"
		if len(ended) > 0 {
			text += ". " + words.RanOut(ended)
		}
		return func() { c.print.replyDone("accept", room, text) }, err
	}
	err = c.node.RefuseNewcomer(c.ctx, room.ID, in.argument)
	return func() { c.print.replyDone("refuse", room, in.argument+" was refused") }, err
}

// read sends a read receipt for all messages up to the one with the given id or index, by default the room's last message.
func (c *commands) read(id string, room chat.Room) (show func(), err error) {
	if id == "" {
		page, err := c.node.Page(c.ctx, chat.PageQuery{Room: room.ID, Limit: 1})
		if err != nil {
			return nil, err
		}
		if len(page.Messages) == 0 {
			return nil, chat.Errorf(chat.CodeNotFound, "There is no message to read yet.")
		}
		id = page.Messages[0].ID
	}
	if index, err := strconv.ParseUint(id, 10, 63); err == nil && index > 0 {
		found, err := c.node.Finals(c.ctx, room.ID, index-1, 1)
		if err != nil {
			return nil, err
		}
		if len(found) == 0 {
			return nil, chat.Errorf(chat.CodeNotFound, "No message has the index %d yet.", index)
		}
		id = found[0].ID
	}
	return func() { c.print.replyRead(room, id) }, c.node.ConfirmRead(c.ctx, room.ID, c.username, id)
}

func (c *commands) pins(room chat.Room) (show func(), err error) {
	pins, err := c.node.Pins(c.ctx, room.ID)
	return func() {
		c.print.replyMessages("pins", room, pins, false, nil, count(uint64(len(pins)), "pinned message"))
	}, err
}

func (c *commands) history(argument string, room chat.Room) (show func(), err error) {
	lines := historyLines
	if argument != "" {
		lines, err = strconv.Atoi(argument)
		if err != nil || lines < 1 || lines > chat.MaxPage {
			return nil, chat.Errorf(chat.CodeInvalid,
				"The number after /history must be between 1 and %d.", chat.MaxPage)
		}
	}
	page, err := c.node.Page(c.ctx, chat.PageQuery{Room: room.ID, Limit: lines})
	if err != nil {
		return nil, err
	}
	readers, err := c.node.Readers(c.ctx, room.ID)
	return func() { c.print.replyHistory(room, page, readers) }, err
}

// search finds the newest messages by the words and filters in a text.
func (c *commands) search(text string, room chat.Room) (show func(), err error) {
	q := chat.SearchQuery{Room: room.ID, Limit: searchLines + 1}
	if err := search.Parse(&q, text, zone.Now()); err != nil {
		return nil, err
	}
	found, err := c.node.Search(c.ctx, q)
	if err != nil {
		return nil, err
	}
	more := len(found) > searchLines
	if more {
		found = found[:searchLines]
	}
	slices.Reverse(found) // the newest last, as everywhere
	readers, err := c.node.Readers(c.ctx, room.ID)
	return func() { c.print.replySearch(room, text, q.Text, found, more, readers) }, err
}
