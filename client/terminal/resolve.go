package terminal

import (
	"cmp"
	"strings"

	"tertulia/chat"
	"tertulia/client/terminal/cards"
)

// resolve replaces the on-screen message numbers in a command with ids, and turns /reply, /edit and similar
// commands into messages. p is nil in a non-interactive session, where commands must use ids.
func (in *input) resolve(p *pane) (problem *chat.Error) {
	if c := cards.Find(in.command); c != nil {
		return in.resolveCard(c, p)
	}
	first, _, _ := strings.Cut(in.argument, " ")
	isNumber := first != "" && strings.Trim(first, "0123456789") == ""
	if p == nil && namesMessage[in.command] && isNumber {
		return chat.Errorf(chat.CodeNotFound,
			"Message numbers such as %s only work in an interactive terminal.", first).
			WithHint("Use the message's id instead, which tertulia history --json shows.")
	}
	switch in.command {
	case "/read", "/confirmations":
		if p != nil && in.argument != "" {
			in.argument, problem = p.idOf(in.argument)
		}
	case "/reply":
		name, text, _ := strings.Cut(in.argument, " ")
		text = strings.TrimSpace(text)
		if text == "" {
			return chat.Errorf(chat.CodeInvalid, "/reply needs a message number or id, and the text of your reply.").
				WithHint("Example: /reply 12 I agree.")
		}
		*in = input{text: text, replyTo: name}
	case "/get", "/cancel":
		if p != nil {
			name, path, _ := strings.Cut(in.argument, " ")
			in.number = name
			name, problem = p.idOf(name)
			in.argument = name + " " + path
		}
		return problem
	case "/hide", "/forward":
		if p != nil {
			in.argument, problem = p.withIDs(in.argument)
		}
	case "/edit", "/delete", "/react", "/pin", "/unpin":
		problem = in.change()
		if problem != nil {
			return problem
		}
	default:
		return problem
	}
	if p == nil || in.command != "" {
		return problem
	}
	// A message that gets here refers to another one, by default the newest. All others must return above.
	in.replyTo, problem = p.idOf(in.replyTo)
	if problem == nil && in.kind == chat.KindReacted && p.reacted(in.replyTo, in.text) {
		in.kind = chat.KindUnreacted
	}
	if i := p.withID(in.replyTo); i != nil && in.kind == chat.KindDeleted {
		in.deletesCard = i.Card != "" && i.Card != chat.CardMinutes
	}
	return problem
}

// namesMessage is the set of commands whose first argument refers to a message.
var namesMessage = map[string]bool{
	"/read":          true,
	"/confirmations": true,
	"/reply":         true,
	"/get":           true,
	"/cancel":        true,
	"/hide":          true,
	"/forward":       true,
	"/edit":          true,
	"/delete":        true,
	"/react":         true,
	"/pin":           true,
	"/unpin":         true,
}

// wordless maps the commands that change a message and take no text to their message kinds.
var wordless = map[string]chat.Kind{"/delete": chat.KindDeleted, "/pin": chat.KindPinned, "/unpin": chat.KindUnpinned}

// change converts /edit, /delete, /react, /pin or /unpin into the message that makes the change.
func (in *input) change() *chat.Error {
	name, text, _ := strings.Cut(in.argument, " ")
	text = strings.TrimSpace(text)
	changed := input{replyTo: name, text: text}
	switch {
	case in.command == "/edit" && text != "":
		changed.kind = chat.KindEdited
	case wordless[in.command] != "" && name != "" && text == "":
		changed.kind = wordless[in.command]
	case in.command == "/react" && name != "":
		changed.kind, changed.text = chat.KindReacted, cmp.Or(text, "👍")
	case in.command == "/edit":
		return chat.Errorf(chat.CodeInvalid, "/edit needs a message number or id, and the new text.").
			WithHint("Example: /edit 12 See you at eight.")
	case wordless[in.command] != "":
		return chat.Errorf(chat.CodeInvalid,
			"%s needs exactly one message number or id.", in.command).WithHint("Example: %s 12", in.command)
	default:
		return chat.Errorf(chat.CodeInvalid, "/react needs a message number or id.").WithHint("Example: /react 12 👍")
	}
	*in = changed
	return nil
}
