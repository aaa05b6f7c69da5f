package command

import (
	"iter"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"tertulia/client"
)

// Messages suggest commands as `tertulia …`. This file rewrites those commands so that they work when the
// user copies them.

// ownCommand matches the start of a `tertulia …` command in a message.
var ownCommand = regexp.MustCompile("(^|[\\s`(])tertulia ")

// elsewhere matches the phrases that tell the user to run a suggested command on another computer.
var elsewhere = regexp.MustCompile("the other computer|node that created the room|room's creator can")

// Adapt rewrites the commands suggested in text for this invocation. It uses the name or path that the
// program was started with, and adds the flag that selects the same node.
func (env Env) Adapt(text string) string {
	var b strings.Builder
	done, node := 0, nodeIn(env.Args)
	for _, at := range ownCommand.FindAllStringIndex(text, -1) {
		begin := at[1] - len("tertulia ")
		b.WriteString(text[done:begin] + env.Name + " ")
		done = at[1]
		if node == "" || elsewhere.MatchString(text) { // local flags do not apply on another computer
			continue
		}
		if strings.HasPrefix(text[done:], "--headless --data ") { // the node needs its other settings too
			b.WriteString(configIn(env.Args))
		}
		if words, ok := asksNode(env.Commands(env), text[done:]); ok {
			b.WriteString(words + node)
			done += len(words)
		}
	}
	return b.String() + text[done:]
}

// commandWord matches a subcommand name.
var commandWord = regexp.MustCompile("^ ?([a-z]+(-[a-z]+)*)")

// asksNode returns the subcommand names at the start of text, and reports whether that command needs a node
// but text does not select one.
func asksNode(cmd *cobra.Command, text string) (words string, ok bool) {
	rest := text
	for {
		word := commandWord.FindString(rest)
		i := slices.IndexFunc(cmd.Commands(), func(c *cobra.Command) bool {
			return c.Name() == strings.TrimSpace(word)
		})
		if i < 0 {
			break
		}
		cmd, rest = cmd.Commands()[i], rest[len(word):]
	}
	arguments, _, _ := strings.Cut(rest, "\n")
	arguments, _, _ = strings.Cut(arguments, "`")
	selectsNode := strings.Contains(arguments, " --data") ||
		strings.Contains(arguments, " --connect") ||
		strings.Contains(arguments, " --config")
	needsNode := cmd.HasParent() && cmd.Flags().Lookup("data") != nil
	return text[:len(text)-len(rest)], needsNode && !selectsNode
}

// flagValues yields each argument that may be a flag with a value, in the form "--name=value" or "--name value".
func flagValues(args []string) iter.Seq2[string, string] {
	return func(yield func(name, value string) bool) {
		for i, arg := range args {
			if arg == "--" {
				return
			}
			name, value, whole := strings.Cut(arg, "=")
			if !whole && i+1 < len(args) {
				value = args[i+1]
			}
			if value != "" && !yield(name, value) {
				return
			}
		}
	}
}

// nodeIn returns the flag in args that selects the node, formatted for appending to a suggested command.
func nodeIn(args []string) (flag string) {
	for name, value := range flagValues(args) {
		switch {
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

// configIn returns the --config flag in args with a trailing space, or "" if there is none.
func configIn(args []string) string {
	for name, value := range flagValues(args) {
		if name == "--config" {
			return "--config " + client.ShellWord(value) + " "
		}
	}
	return ""
}
