package userfile

import (
	"os"
	"regexp"
	"strings"
)

// shellEscape matches a backslash before a character that is neither a letter nor a digit.
var shellEscape = regexp.MustCompile(`\\([^\pL\pN])`)

// Typed normalizes a path that was typed, pasted or dropped without passing through a shell. It expands ~,
// and removes the quotes and backslashes that file managers and terminals add, unless a file with the literal
// name exists.
func Typed(text string) string {
	if _, err := os.Lstat(FromHome(text)); err != nil {
		text = unquote(text, os.PathSeparator == '/')
	}
	return FromHome(text)
}

// unquote undoes the quoting of a path. Backslashes are escapes only on Unix.
func unquote(text string, unix bool) string {
	quoted := len(text) > 2 && text[0] == text[len(text)-1]
	switch {
	case quoted && text[0] == '\'':
		return strings.ReplaceAll(text[1:len(text)-1], `'\''`, "'")
	case quoted && text[0] == '"':
		return text[1 : len(text)-1]
	case unix:
		return shellEscape.ReplaceAllString(text, "$1")
	}
	return text
}

// FromHome expands a leading ~ in path to the home directory.
func FromHome(path string) string {
	home, err := os.UserHomeDir()
	if err != nil {
		return path
	}
	rest, hasTilde := strings.CutPrefix(path, "~")
	if !hasTilde {
		return path
	}
	if rest != "" && !os.IsPathSeparator(rest[0]) { // for example, ~ana
		return path
	}
	return home + rest
}
