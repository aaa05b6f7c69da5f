package command

import (
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/client"
)

// Commands in messages for people are to be copied. They are written as `tertulia …` everywhere,
// and get here what they need to work.

// ownCommand finds a command of this program in a message for people.
var ownCommand = regexp.MustCompile("(^|[\\s`(])tertulia ")

// Adapt returns text with its commands as they work here: the program may have another name, or
// lie where the shell does not look. Commands that ask a node ask the one that this command names.
func (env Env) Adapt(text string) string {
	var b strings.Builder
	done, node := 0, nodeIn(env.Args)
	for _, at := range ownCommand.FindAllStringIndex(text, -1) {
		begin := at[1] - len("tertulia ")
		b.WriteString(text[done:begin] + env.Name + " ")
		done = at[1]
		if node == "" || strings.Contains(text, "the other computer") { // where this one's flags mean nothing
			continue
		}
		if words, ok := asksNode(env.Commands(env), text[done:]); ok {
			b.WriteString(words + node)
			done += len(words)
		}
	}
	return b.String() + text[done:]
}

// commandWord is what the name of a command has.
var commandWord = regexp.MustCompile("^ ?([a-z]+(-[a-z]+)*)")

// asksNode returns the words at the beginning of text that name a command, if that asks a node and
// text does not say which.
func asksNode(cmd *cobra.Command, text string) (words string, ok bool) {
	rest := text
	for {
		word := commandWord.FindString(rest)
		i := slices.IndexFunc(cmd.Commands(), func(c *cobra.Command) bool { return c.Name() == strings.TrimSpace(word) })
		if i < 0 {
			break
		}
		cmd, rest = cmd.Commands()[i], rest[len(word):]
	}
	arguments, _, _ := strings.Cut(rest, "\n")
	arguments, _, _ = strings.Cut(arguments, "`")
	named := strings.Contains(arguments, " --data") || strings.Contains(arguments, " --connect") || strings.Contains(arguments, " --config")
	return text[:len(text)-len(rest)], cmd.HasParent() && cmd.Flags().Lookup("data") != nil && !named
}

// nodeIn returns the flag in args that says which node is asked, as a printed command needs it.
func nodeIn(args []string) (flag string) {
	for i, arg := range args {
		if arg == "--" {
			break
		}
		name, value, whole := strings.Cut(arg, "=")
		if !whole && i+1 < len(args) {
			value = args[i+1]
		}
		switch {
		case value == "":
		case name == "--data", name == "--config" && flag == "":
			flag = " " + name + " " + client.ShellWord(value)
		case name == "--connect" && strings.HasPrefix(value, "@"):
			return " --connect " + client.ShellWord(value)
		case name == "--connect":
			return " --connect @FILE" // a link is a secret
		}
	}
	return flag
}
