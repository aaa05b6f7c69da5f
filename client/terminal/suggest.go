package terminal

import (
	"slices"
	"strings"
	"unicode"

	"tertulia/chat"
)

// roomCommands are the commands that switch rooms.
var roomCommands = []string{"/room", "/direct", "/notes"}

// commandNames lists all commands. Those that switch rooms come first, so that they win a tie between
// suggestions.
var commandNames = func() []string {
	names := slices.Concat(roomCommands, []string{"/members", "/exit"})
	for _, c := range commandHelp {
		name, _, _ := strings.Cut(c.usage, " ")
		names = append(names, name)
	}
	return names
}()

// foreignCommands maps the commands of other chat programs to ours.
var foreignCommands = map[string]string{
	"/dm": "/direct", "/pm": "/direct", "/msg": "/direct", "/privmsg": "/direct", "/query": "/direct",
	"/w": "/direct", "/whisper": "/direct", "/tell": "/direct", "/private": "/direct", "/privado": "/direct",
	"/j": "/room", "/join": "/room", "/channel": "/room", "/switch": "/room", "/goto": "/room", "/sala": "/room",
	"/?": "/help", "/names": "/who", "/list": "/rooms", "/q": "/quit",
}

// intended returns the command that typed is, or was probably meant to be. It returns "" if no
// command is similar. A path such as /usr/bin resembles none.
func intended(typed string) string {
	typed = strings.ToLower(typed)
	switch {
	case slices.Contains(commandNames, typed):
		return typed
	case foreignCommands[typed] != "":
		return foreignCommands[typed]
	case strings.Count(typed, "/") > 1:
		return ""
	}
	const shortName, shortestPrefix = len("/room"), len("/di")
	for _, similar := range []func(name string) bool{
		func(name string) bool { return withinEdits([]rune(typed), []rune(name), 1) },
		func(name string) bool { return strings.HasPrefix(typed, name) }, // the space is missing
		func(name string) bool { return len(typed) >= shortestPrefix && strings.HasPrefix(name, typed) },
		func(name string) bool { return len(name) > shortName && withinEdits([]rune(typed), []rune(name), 2) },
	} {
		if i := slices.IndexFunc(commandNames, similar); i >= 0 {
			return commandNames[i]
		}
	}
	return ""
}

// withinEdits reports whether at most n edits turn a into b. An edit inserts, deletes or replaces
// a character, or swaps two neighbours.
func withinEdits(a, b []rune, n int) bool {
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	if len(a) == 0 || len(b) == 0 || n == 0 {
		return len(a)+len(b) <= n
	}
	swapped := len(a) > 1 && len(b) > 1 && a[0] == b[1] && a[1] == b[0]
	return withinEdits(a[1:], b, n-1) || withinEdits(a, b[1:], n-1) || withinEdits(a[1:], b[1:], n-1) ||
		swapped && withinEdits(a[2:], b[2:], n-1)
}

// misspelledRoomSwitch recognizes a complete room-switch command with white space before the slash, or with a
// backslash instead. Any other line without a leading slash is a message, because scripts indent their text
// and escape a leading slash with a space.
func misspelledRoomSwitch(line string) (in input, ok bool) {
	start := strings.TrimLeftFunc(line, func(r rune) bool { return unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) })
	if !strings.HasPrefix(start, "/") && !strings.HasPrefix(start, `\`) || strings.Contains(line, "\n") {
		return input{}, false
	}
	name, argument, _ := strings.Cut(start[1:], " ")
	in = input{
		command:  line[:len(line)-len(start)+1] + name,
		meant:    "/" + strings.ToLower(name),
		argument: strings.TrimSpace(argument),
	}
	return in, slices.Contains(roomCommands, in.meant) && (in.argument == "") == (in.meant == "/notes")
}

// noCommand returns the error for a line whose command does not exist, with a suggestion.
func noCommand(in input) error {
	err := chat.Errorf(chat.CodeInvalid, "There is no command %s; the line was not sent.", Escape(in.command))
	isMeant := func(c helpLine) bool { return strings.HasPrefix(c.usage+" ", in.meant+" ") }
	i := slices.IndexFunc(commandHelp, isMeant)
	switch {
	case !strings.HasPrefix(in.command, "/"):
		return chat.Errorf(chat.CodeInvalid,
			"The line looks like %s, but does not begin with a slash; it was not sent.", in.meant).
			WithHint("Write %s at the very beginning of the line. To send it as a message, write /%s.",
				in.meant, in.meant)
	case i >= 0:
		return err.WithHint(
			"Did you mean %s (%s)? To start a message with a slash, type //.",
			commandHelp[i].usage, commandHelp[i].what)
	}
	return err.WithHint("/help lists the commands. To start a message with a slash, type //.")
}
