package userfile

import (
	"os"
	"regexp"
	"strings"
)

var shellEscape = regexp.MustCompile(`\\([^\pL\pN])`)

// Typed returns the path that a person typed, pasted or dropped where no shell reads it. It takes
// away the quotes and backslashes that file managers and terminals add, unless a file has that very name.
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

// FromHome returns a path that may begin with ~, as people know it from the shell.
func FromHome(path string) string {
	home, err := os.UserHomeDir()
	if rest, ok := strings.CutPrefix(path, "~"); err == nil && ok && (rest == "" || os.IsPathSeparator(rest[0])) {
		return home + rest
	}
	return path
}
