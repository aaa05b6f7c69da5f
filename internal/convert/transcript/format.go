package transcript

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"tertulia/chat/jsonline"
)

// Format is a kind of export. It is also the ending of its file, without the dot.
type Format string

// The formats.
const (
	Page      Format = "html"  // for people: a browser shows and prints it
	Text      Format = "txt"   // for people
	JSON      Format = "json"  // for programs: an array of signed objects
	JSONLines Format = "jsonl" // the same objects, each on its own line
)

// History is the JSON of the two older programs. It has no ending of its own, and is not among Formats.
const History Format = "history"

// Formats returns the formats, those for people first.
func Formats() []Format { return []Format{Page, Text, JSON, JSONLines} }

// FormatOf returns the format that the ending of a file's name stands for, if any.
func FormatOf(name string) (f Format, known bool) {
	f = Format(strings.ToLower(strings.TrimPrefix(filepath.Ext(name), ".")))
	return f, slices.Contains(Formats(), f)
}

// ForPeople reports whether a Writer writes the format. WriteObjects writes the others.
func (f Format) ForPeople() bool { return f == Page || f == Text }

// WriteObjects writes the objects that export hands over, as JSON or JSONLines.
func WriteObjects(out io.Writer, f Format, export func(each func(object []byte) error) error) error {
	begin, between, end := "", "\n", "\n"
	if f == JSON {
		begin, between, end = "[\n", ",\n", "\n]\n"
	}
	separator := begin
	err := export(func(object []byte) error {
		_, err := fmt.Fprintf(out, "%s%s", separator, jsonline.Escape(object))
		separator = between
		return err
	})
	if err != nil {
		return err
	}
	if separator == begin { // there was none
		end = begin + end
	}
	_, err = io.WriteString(out, end)
	return err
}
