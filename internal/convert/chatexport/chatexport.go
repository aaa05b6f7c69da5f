// Package chatexport imports WhatsApp, Telegram and Slack exports into a node as read-only archives. It
// parses these formats, finds them in folders and zip files, and implements the import steps shared by the
// command line and the window. It reads only local files and has no user interface.
//
// An export is streamed twice. [Open] validates it and determines properties of the whole file, such as the
// date order. [Export.Import] then sends the messages to the node.
package chatexport

import (
	"context"
	"errors"
	"io"
	"iter"

	"tertulia/chat"
	"tertulia/internal/convert/importstream"
)

// maxRowBytes is the maximum raw size of one exported message, including all its fields.
const maxRowBytes = 1 << 20

// Export is a file, a folder or a zip with conversations.
type Export struct {
	// Doubt is non-nil if the export's date order is ambiguous.
	Doubt *DateAmbiguity

	source *source
	format format // nil for a history file that the node parses itself
	file   string // name of the history file, if format is nil
}

// format reads the export format of one chat program.
type format interface {
	// conversations calls visit for each conversation that has messages.
	conversations(order Order, visit func(importstream.Conversation, messages) error) error
}

// messages is a function that calls emit for each message of a conversation, oldest first. It stops at the
// first error.
type messages func(emit func(importstream.Message) error) error

// Report says what an import has done.
type Report struct {
	Archives []Archive
	Files    int // attachments imported from WhatsApp, Telegram or Slack
	Missing  int // attachments that are referenced but not in the export
	TooLarge int // attachments skipped because of their size
	Undated  int // messages with an invalid date; they get the previous one's time
	Pasted   int // lines that look like a message but were kept in the previous one
}

// Archive is a conversation that was imported.
type Archive struct {
	Room  chat.Room
	Added uint64 // number of new messages
}

// Open locates and validates the export in a file, folder or zip file. If the path cannot be opened, the
// error is an [*io/fs.PathError].
func Open(ctx context.Context, path string) (*Export, error) {
	s, name, err := openSource(ctx, path)
	if err != nil {
		return nil, err
	}
	return examine(s, name)
}

// OpenStream is like [Open] for input that can be read only once, such as a pipe. It keeps a temporary copy
// until Close.
func OpenStream(ctx context.Context, r io.Reader) (*Export, error) {
	s, name, err := copySource(ctx, r)
	if err != nil {
		return nil, err
	}
	return examine(s, name)
}

// examine finds the export at the path name in s, and validates it. On error, it closes s.
func examine(s *source, name string) (*Export, error) {
	x := &Export{source: s}
	k, name, err := s.find(name)
	if err == nil {
		err = x.check(k, name)
	}
	if err != nil {
		x.Close()
		return nil, err
	}
	return x, nil
}

// check makes the first, validating pass over the export.
func (x *Export) check(k kind, name string) (err error) {
	switch k {
	case kindWhatsApp:
		var w *whatsApp
		w, err = openWhatsApp(x.source, name)
		if err == nil {
			x.format = w
			x.Doubt = w.ambiguity
		}
	case kindTelegram:
		x.format, err = openTelegram(x.source, name)
	case kindSlack:
		x.format, err = openSlack(x.source, name)
	case kindHistory:
		x.file = name
	case kindUnknown:
		err = errUnknown
	}
	return err
}

// Close releases the files of the export.
func (x *Export) Close() { x.source.close() }

// Import creates an archive for each conversation, or extends the archive of an earlier import. order is the
// date order, or "" to use the detected one. On error, the report lists the archives that were completed.
func (x *Export) Import(ctx context.Context, node importstream.Node, order Order) (Report, error) {
	s := x.source
	s.ctx = ctx
	s.report = Report{}
	s.attachedBytes = 0
	addToReport := func(room chat.Room, added uint64, err error) error {
		if err == nil {
			s.report.Archives = append(s.report.Archives, Archive{Room: room, Added: added})
		}
		return err
	}
	var err error
	if x.format == nil {
		err = addToReport(importstream.ImportFile(ctx, node, s, x.file))
	} else {
		err = x.format.conversations(order, func(c importstream.Conversation, all messages) error {
			return addToReport(importstream.Import(ctx, node, c, all.sequence()))
		})
	}
	if err == nil && len(s.report.Archives) == 0 {
		err = errNoMessages
	}
	return s.report, err
}

// errStop is a sentinel that stops reading early.
var errStop = errors.New("chatexport: no more is needed")

// sequence returns the messages as an iterator. If reading fails, the last element has the error.
func (all messages) sequence() iter.Seq2[importstream.Message, error] {
	return func(yield func(importstream.Message, error) bool) {
		err := all(func(m importstream.Message) error {
			if !yield(m, nil) {
				return errStop
			}
			return nil
		})
		if err != nil && !errors.Is(err, errStop) {
			yield(importstream.Message{}, err)
		}
	}
}

var errNoMessages = chat.Errorf(chat.CodeInvalid, "There are no messages in the file.")

func rowTooLarge(file string, line int) error {
	const limitMB = maxRowBytes >> 20
	return chat.Errorf(chat.CodeInvalid, "%s contains a message larger than %d MB on line %d.", file, limitMB, line).
		WithHint("A message can have at most %d bytes of text. Shorten the message in the file.", chat.MaxTextBytes)
}
