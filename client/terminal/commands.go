package terminal

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/chat/search"
)

const (
	historyLines = 50 // messages that /history shows
	searchLines  = 20 // messages that /search shows
)

var commandHelp = [...]struct{ usage, what string }{
	{"/reply MESSAGE TEXT", "answer a message, named by its number"},
	{"/edit MESSAGE TEXT", "correct what you wrote"},
	{"/delete MESSAGE", "delete a message for everybody"},
	{"/hide MESSAGES", "delete messages on this node alone, as in /hide 12,14"},
	{"/forward MESSAGES ROOM", "send messages on to another room"},
	{"/pin MESSAGE", "pin a message for everybody"},
	{"/unpin MESSAGE", "take its pin away"},
	{"/pins", "the pinned messages"},
	{"/react MESSAGE [EMOJI]", "put an emoji under a message, or take it away"},
	{"/file PATH", "send a file of this computer"},
	{"/original PATH", "the same, but a photo keeps its place and camera"},
	{"/get MESSAGE [PATH]", "save the file that comes with a message"},
	{"/cancel MESSAGE", "stop fetching that file"},
	{"/history [N]", "the last messages"},
	{"/search WORDS", "find messages; /search alone lists the filters"},
	{"/who", "the members of the room"},
	{"/rooms", "the rooms of this node"},
	{"/room NAME", "talk in another room"},
	{"/direct NAME", "talk with one person"},
	{"/notes", "write for yourself alone"},
	{"/block NAME", "hear no more from a person"},
	{"/unblock NAME", "hear from them again"},
	{"/read [MESSAGE]", "tell the others that you have read up to a message"},
	{"/confirmations [MESSAGE]", "who has read a message, or your last ones"},
	{"/accept [NAME]", "say yes to who asks to join, or to write with you"},
	{"/refuse [NAME]", "say no"},
	{"/help", "this list"},
	{"/quit", "leave when everything is sent"},
}

// command asks the node what a command needs, without touching the state of s. The
// function that it returns shows the answer, and is for run.
func (s *session) command(in input, room chat.Room) (show func(), err error) {
	switch in.command {
	case "/help":
		return s.print.replyHelp, nil
	case "/history":
		return s.history(in.argument, room)
	case "/search":
		if in.argument == "" {
			return nil, chat.Errorf(chat.CodeInvalid, "/search needs the words to look for.").
				WithHint("Filters work, too: from:NAME, has:file, has:picture, has:link, on:today, since:2026-03-01, until:yesterday")
		}
		return s.search(in.argument, room)
	case "/who", "/members":
		members, err := s.node.Members(s.ctx, room.ID)
		return func() { s.print.replyWho(room, members) }, err
	case "/rooms":
		rooms, err := s.node.Rooms(s.ctx)
		return func() { s.print.replyRooms(rooms) }, err
	case "/room", "/direct", "/notes":
		return s.changeRoom(in, room)
	case "/msg", "/dm", "/query":
		return nil, chat.Errorf(chat.CodeInvalid, "There is no command %s; the line was not sent.", in.command).
			WithHint("/direct NAME goes to the conversation with one person; then write there.")
	case "/block", "/unblock":
		return s.block(in, room)
	case "/read":
		return s.read(in.argument, room)
	case "/pins":
		return s.pins(room)
	case "/hide":
		return s.hide(in.argument, room)
	case "/forward":
		return s.forward(in, room)
	case "/confirmations":
		list, err := s.node.Confirmations(s.ctx, room.ID, s.cfg.Username, in.argument)
		return func() { s.print.replyConfirmations(room, list) }, err
	case "/accept", "/refuse":
		return s.answer(in, room)
	case "/file", "/original":
		if in.argument == "" {
			return nil, chat.Errorf(chat.CodeInvalid, "%s needs the file to send.", in.command)
		}
		return s.sendFile(in, room)
	case "/cancel":
		return s.cancelFile(strings.TrimSpace(in.argument), room)
	}
	return nil, chat.Errorf(chat.CodeInvalid, "There is no command %s; the line was not sent.", Escape(in.command)).
		WithHint("/help lists the commands; // begins a message with a slash.")
}

// answerNewcomer tells somebody who asks to join the room whether that is so.
func (s *session) answerNewcomer(in input, room chat.Room) (show func(), err error) {
	if in.argument == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "%s needs the name of somebody who asks.", in.command)
	}
	if in.command == "/accept" {
		return func() { s.print.replyDone("accept", room, in.argument+" may come in") }, s.node.AcceptNewcomer(s.ctx, room.ID, in.argument)
	}
	return func() { s.print.replyDone("refuse", room, in.argument+" was refused") }, s.node.RefuseNewcomer(s.ctx, room.ID, in.argument)
}

// read tells the room that the person has read up to a message, named by its id or its index.
func (s *session) read(id string, room chat.Room) (show func(), err error) {
	if id == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "/read needs the id or the index of a message.").WithHint("chat --json shows both.")
	}
	if index, err := strconv.ParseUint(id, 10, 63); err == nil && index > 0 {
		found, err := s.node.Finals(s.ctx, room.ID, index-1, 1)
		if err != nil {
			return nil, err
		}
		if len(found) == 0 {
			return nil, chat.Errorf(chat.CodeNotFound, "No message has the index %d yet.", index)
		}
		id = found[0].ID
	}
	return func() { s.print.replyRead(room, id) }, s.node.ConfirmRead(s.ctx, room.ID, s.cfg.Username, id)
}

func (s *session) pins(room chat.Room) (show func(), err error) {
	pins, err := s.node.Pins(s.ctx, room.ID)
	return func() {
		s.print.replyMessages("pins", room, pins, false, nil, count(uint64(len(pins)), "pinned message"))
	}, err
}

func (s *session) history(argument string, room chat.Room) (show func(), err error) {
	lines := historyLines
	if argument != "" {
		if lines, err = strconv.Atoi(argument); err != nil || lines < 1 || lines > chat.MaxPage {
			return nil, chat.Errorf(chat.CodeInvalid, "/history takes a number from 1 to %d.", chat.MaxPage)
		}
	}
	page, err := s.node.Page(s.ctx, chat.PageQuery{Room: room.ID, Limit: lines})
	if err != nil {
		return nil, err
	}
	readers, err := s.node.Readers(s.ctx, room.ID)
	return func() { s.print.replyHistory(room, page, readers) }, err
}

// search finds the newest messages by the words and filters in a text.
func (s *session) search(text string, room chat.Room) (show func(), err error) {
	q := chat.SearchQuery{Room: room.ID, Limit: searchLines + 1}
	if err := search.Parse(&q, text, time.Now()); err != nil {
		return nil, err
	}
	found, err := s.node.Search(s.ctx, q)
	if err != nil {
		return nil, err
	}
	more := len(found) > searchLines
	if more {
		found = found[:searchLines]
	}
	slices.Reverse(found) // the newest last, as everywhere
	readers, err := s.node.Readers(s.ctx, room.ID)
	return func() { s.print.replySearch(room, text, found, more, readers) }, err
}
