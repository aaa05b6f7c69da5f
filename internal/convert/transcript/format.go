package transcript

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"tertulia/chat/jsonline"
)

// Format is an export format. Its value is also the file extension, without the dot.
type Format string

// The formats.
const (
	Page      Format = "html"  // for reading and printing in a browser
	Text      Format = "txt"   // plain text for reading
	JSON      Format = "json"  // for programs: an array of signed objects
	JSONLines Format = "jsonl" // the same objects, each on its own line
)

// History is the JSON format of the two legacy programs that Tertulia replaces. It has no file extension and
// is not listed by Formats.
const History Format = "history"

// Formats returns the formats, human-readable ones first.
func Formats() []Format { return []Format{Page, Text, JSON, JSONLines} }

// FormatOf returns the format that corresponds to the extension of name, if any.
func FormatOf(name string) (f Format, known bool) {
	extension := strings.TrimPrefix(filepath.Ext(name), ".")
	f = Format(strings.ToLower(extension))
	return f, slices.Contains(Formats(), f)
}

// ForPeople reports whether f is a human-readable format, written by [Writer]. [WriteObjects] writes the
// others.
func (f Format) ForPeople() bool { return f == Page || f == Text }

// WriteObjects writes the objects that export yields, as JSON or JSONLines.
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
	if separator == begin { // no objects were written
		end = begin + end
	}
	_, err = io.WriteString(out, end)
	return err
}
