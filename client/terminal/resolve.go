package terminal

import (
	"cmp"
	"strings"

	"tertulia/chat"
	"tertulia/client/terminal/cards"
)

// resolve finds the message that a command names: a person names it by its number on
// the screen, a program by its id. It turns /reply into a message. p is nil without a screen.
func (in *input) resolve(p *pane) (problem *chat.Error) {
	if c := cards.Find(in.command); c != nil {
		return in.resolveCard(c, p)
	}
	if name, _, _ := strings.Cut(in.argument, " "); p == nil && namesMessage[in.command] && name != "" && strings.Trim(name, "0123456789") == "" {
		return chat.Errorf(chat.CodeNotFound, "Messages have numbers only at a terminal, so %s names none.", name).
			WithHint("Name the message by its id, which tertulia history --json shows.")
	}
	switch in.command {
	case "/read", "/confirmations":
		if p != nil && (in.argument != "" || in.command == "/read") {
			in.argument, problem = p.idOf(in.argument)
		}
	case "/reply":
		name, text, _ := strings.Cut(in.argument, " ")
		if text = strings.TrimSpace(text); text == "" {
			return chat.Errorf(chat.CodeInvalid, "/reply needs a message and your answer to it.").WithHint("As in: /reply 12 I agree.")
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
		if problem = in.change(); problem != nil {
			return problem
		}
	default:
		return problem
	}
	if p == nil || in.command != "" {
		return problem
	}
	if in.replyTo, problem = p.idOf(in.replyTo); problem == nil && in.kind == chat.KindReacted && p.reacted(in.replyTo, in.text) {
		in.kind = chat.KindUnreacted
	}
	return problem
}

// namesMessage has the commands whose first word is a message.
var namesMessage = map[string]bool{
	"/read": true, "/confirmations": true, "/reply": true, "/get": true, "/cancel": true, "/hide": true, "/forward": true,
	"/edit": true, "/delete": true, "/react": true, "/pin": true, "/unpin": true,
}

// wordless has the commands that change a message and take no text.
var wordless = map[string]chat.Kind{"/delete": chat.KindDeleted, "/pin": chat.KindPinned, "/unpin": chat.KindUnpinned}

// change turns a command that changes a message into a line that does so.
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
		return chat.Errorf(chat.CodeInvalid, "/edit needs a message and what it says from now on.").WithHint("As in: /edit 12 See you at eight.")
	case wordless[in.command] != "":
		return chat.Errorf(chat.CodeInvalid, "%s needs one message.", in.command).WithHint("As in: %s 12", in.command)
	default:
		return chat.Errorf(chat.CodeInvalid, "/react needs a message.").WithHint("As in: /react 12 👍")
	}
	*in = changed
	return nil
}
