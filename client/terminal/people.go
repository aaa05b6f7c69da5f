package terminal

import (
	"slices"
	"strings"

	"tertulia/chat"
)

// The commands for direct conversations, notes and blocking.

// withPerson calls f with the current room's id. If the person is not found there, it calls f with "" to
// search all rooms.
func (c *commands) withPerson(in input, room chat.Room, f func(where string) error) error {
	if in.argument == "" {
		return chat.Errorf(chat.CodeInvalid, "%s needs the name of a person.", in.command).
			WithHint("/who lists the members.")
	}
	if err := c.checkNamesake(in, room); err != nil {
		return err
	}
	if room.State == chat.Joined {
		if err := f(room.ID); chat.CodeOf(err) != chat.CodeNotFound {
			return err
		}
	}
	return f("")
}

// checkNamesake returns an error if the name in a command means one person in the current room, and another in the
// user's direct conversations.
func (c *commands) checkNamesake(in input, current chat.Room) error {
	name := in.argument
	rooms, err := c.node.Rooms(c.ctx)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(rooms, func(r chat.Room) bool { return r.Kind == chat.Direct && r.With.Called() == name })
	if i < 0 || current.State != chat.Joined || current.ID == rooms[i].ID {
		return nil
	}
	members, err := c.node.Members(c.ctx, current.ID)
	if err != nil {
		return err
	}
	partner, namesake := rooms[i].With.ID, ""
	for _, m := range members {
		for _, p := range m.People {
			if p.Name == name && p.ID == partner {
				return nil // the node tells the two apart, or refuses the name
			}
			if p.Name == name {
				namesake = p.ID
			}
		}
	}
	if namesake == "" {
		return nil
	}
	return chat.Errorf(chat.CodeAmbiguous, "The %q in this room is not the one with whom you have a conversation.", name).
		WithHint("For your conversation: %s %s. For the person in this room: %s %s", in.command, partner, in.command, namesake)
}

func (c *commands) block(in input, room chat.Room) (show func(), err error) {
	blocked, words := in.command == "/block", " is unblocked"
	if blocked {
		words = " is blocked; use /unblock to undo this"
	}
	err = c.withPerson(in, room, func(where string) error {
		return c.node.SetBlocked(c.ctx, where, in.argument, blocked)
	})
	return func() { c.print.replyDone(in.command[1:], room, in.argument+words) }, err
}

// answer handles /accept and /refuse, for both direct conversation requests and join requests.
func (c *commands) answer(in input, room chat.Room) (show func(), err error) {
	rooms, err := c.node.Rooms(c.ctx)
	if err != nil {
		return nil, err
	}
	var requests []chat.Room
	knocks := false
	for _, r := range rooms {
		meant := strings.EqualFold(r.Name, in.argument)
		if chat.LooksLikeID(in.argument) {
			meant = strings.HasPrefix(r.ID, in.argument)
		}
		if r.ID == room.ID {
			meant = meant || in.argument == ""
			knocks = slices.ContainsFunc(r.Newcomers, func(n chat.Newcomer) bool {
				return strings.EqualFold(n.Name, in.argument)
			})
		}
		if meant && r.Waiting.Reason == chat.WaitRequest {
			requests = append(requests, r)
		}
	}
	switch {
	case len(requests) == 0:
		return c.answerNewcomer(in, room)
	case len(requests) > 1 || knocks:
		return nil, chat.Errorf(chat.CodeAmbiguous,
			"There are several requests from people called %s.", quoted(in.argument)).
			WithHint(
				"For a direct conversation, use its id from /rooms. "+
					"For a request to join, use `tertulia members %s`.", in.command[1:])
	}
	return c.answerRequest(requests[0], in.command == "/accept", requests[0].ID == room.ID)
}

// answerRequest accepts or refuses a direct conversation. Refusing the open conversation switches to the
// user's notes, so that nobody else can read the next line typed.
func (c *commands) answerRequest(request chat.Room, accept, open bool) (show func(), err error) {
	if err := c.node.AnswerRequest(c.ctx, request.ID, accept); err != nil {
		return nil, err
	}
	to := "refuse"
	words := " was refused"
	move := func() {}
	switch {
	case accept && open:
		to, words = "accept", " is accepted"
	case accept:
		to, words = "accept", " is accepted; to open the conversation: /room "+request.ID[:min(12, len(request.ID))]
	case open:
		move, err = c.changeRoom(input{command: "/notes"}, request)
	}
	return func() {
		c.print.replyDone(to, request, request.Name+words)
		move()
	}, err
}
