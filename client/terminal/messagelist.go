package terminal

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/google/uuid"

	"tertulia/chat"
)

// Commands whose argument begins with several messages, as in "12,14".

// withIDs replaces the leading list of message numbers in argument with ids.
func (p *pane) withIDs(argument string) (_ string, problem *chat.Error) {
	names, rest := splitMessageList(argument)
	for i := 0; i < len(names) && problem == nil; i++ {
		names[i], problem = p.idOf(names[i])
	}
	return strings.Join(names, ",") + " " + rest, problem
}

func splitMessageList(argument string) (messages []string, rest string) {
	list, rest, _ := strings.Cut(argument, " ")
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' }), strings.TrimSpace(rest)
}

// hide deletes messages on the node alone.
func (c *commands) hide(argument string, room chat.Room) (show func(), err error) {
	ids, rest := splitMessageList(argument)
	if len(ids) == 0 || rest != "" {
		return nil, chat.Errorf(chat.CodeInvalid,
			"/hide needs message numbers or ids, separated by commas without spaces.").
			WithHint("Example: /hide 12,14")
	}
	return func() {
		if c.print.pane != nil {
			c.print.pane.hide(ids)
		}
		if c.print.JSON {
			c.print.reply("hide", room, reply{ID: strings.Join(ids, ",")})
		} else {
			c.print.status(count(uint64(len(ids)), "message") + " deleted on this node only; nothing changes for the others")
		}
	}, c.node.Hide(c.ctx, room.ID, ids)
}

func (p *pane) hide(ids []string) {
	for _, id := range ids {
		if i := p.withID(id); i != nil {
			i.Hide()
			p.screen.update(i.block)
		}
	}
}

// forward sends messages of a room on to another one.
func (s *session) forward(in input, room chat.Room) (show func(), err error) {
	ids, name := splitMessageList(in.argument)
	if len(ids) == 0 || name == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "/forward needs message numbers or ids, and a room.").
			WithHint("Example: /forward 12,14 club")
	}
	to, err := s.node.Room(s.ctx, name)
	if chat.CodeOf(err) == chat.CodeNotFound && strings.EqualFold(name, chat.NotesName) {
		to, err = s.node.OpenDirect(s.ctx, "", s.cfg.Username, "")
	}
	if err != nil {
		return nil, err
	}
	drafts := make([]chat.Draft, len(ids))
	for i, id := range ids {
		d := s.draft(in, to)
		d.Forward, d.ClientID = chat.Source{Room: room.ID, ID: id}, cmp.Or(in.clientID, uuid.NewString())
		if i > 0 {
			d.ClientID += "/" + strconv.Itoa(i)
		}
		drafts[i] = d
	}
	outcomes := sendUntilAnswered(s.ctx, s.node, drafts...)
	return func() {
		var sent uint64
		for i, o := range outcomes {
			if o.Err != nil {
				s.refuse(in, o.Err)
				continue
			}
			sent++
			s.print.sent(o.Sent)
			s.commandSent(in, drafts[i], o.Sent)
		}
		if sent > 0 && !s.cfg.JSON {
			s.print.status(count(sent, "message") + " forwarded to " + to.Name)
		}
	}, nil
}
