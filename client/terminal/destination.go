package terminal

import (
	"errors"
	"slices"
	"strings"

	"tertulia/chat"
)

// switchesRoom reports whether the line is a command to switch rooms, or probably a mistyped one.
func (in input) switchesRoom() bool {
	mistyped := (in.meant == "/rooms" || in.command == "/") && in.argument != ""
	return slices.Contains(roomCommands, in.meant) || mistyped
}

// changeRoom switches to the room that the command names. On an interactive terminal, an error also reminds
// the user which room they are still writing in.
func (c *commands) changeRoom(in input, from chat.Room) (show func(), err error) {
	next, err := c.destination(in, from)
	if err == nil && next.State != chat.Joined && next.State != chat.Archived {
		err = chat.Errorf(chat.CodeUnreachable, "This node has not joined the room %s yet.", next.Name).
			WithHint("Try again when /rooms shows the room as joined.")
	}
	if e := new(chat.Error); errors.As(err, &e) && c.print.pane != nil {
		return nil, chat.Errorf(e.Code, "%s Your messages still go to %s.", e.Message, quoted(from.Name)).
			WithHint("%s", e.Hint)
	}
	return func() {
		c.print.replyRoom(next)
		c.enter(next)
	}, err
}

func (c *commands) destination(in input, from chat.Room) (next chat.Room, err error) {
	switch {
	case in.command == "/direct":
		err = c.withPerson(in, from, func(where string) (err error) {
			next, err = c.node.OpenDirect(c.ctx, where, c.username, in.argument)
			return err
		})
		return next, err
	case in.command == "/notes" && in.argument != "":
		return next, chat.Errorf(chat.CodeInvalid, "/notes must be on a line by itself.").
			WithHint("Enter /notes to switch to your notes, then type the text.")
	case in.command == "/notes":
		return c.node.OpenDirect(c.ctx, "", c.username, "")
	case in.argument == "":
		return next, chat.Errorf(chat.CodeInvalid, "/room needs the name of a room.").WithHint(
			"/rooms lists the rooms.")
	}
	return c.roomCalled(in.argument)
}

// roomCalled finds a room by name or id, falling back to a case-insensitive match.
func (c *commands) roomCalled(ref string) (chat.Room, error) {
	room, err := c.node.Room(c.ctx, ref)
	if chat.CodeOf(err) != chat.CodeNotFound {
		return room, err
	}
	rooms, _ := c.node.Rooms(c.ctx) // on error, the first error is returned
	rooms = slices.DeleteFunc(rooms, func(r chat.Room) bool { return !strings.EqualFold(r.Name, ref) })
	switch {
	case len(rooms) == 0:
		return room, err
	case slices.ContainsFunc(rooms, func(r chat.Room) bool { return r.Name != rooms[0].Name }):
		return room, chat.Errorf(chat.CodeAmbiguous, "%s matches %d rooms.", quoted(ref), len(rooms)).
			WithHint("Write the name exactly as /rooms shows it.")
	}
	return c.node.Room(c.ctx, rooms[0].Name)
}
