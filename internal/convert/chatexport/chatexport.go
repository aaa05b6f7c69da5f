// Package chatexport reads what WhatsApp, Telegram and Slack export, and has a node make archives
// of it. It owns these formats, the folders and zips that they come in, and the steps of an import
// that the command and the window share. It reads the files of this computer only, and never the
// network. It does not know how a node keeps an archive, nor how a person is asked or told.
//
// An export is read twice, message by message: [Open] checks it and settles what only the whole
// can tell, and [Export.Import] hands it on.
package chatexport

import (
	"context"
	"errors"
	"io"
	"iter"

	"tertulia/chat"
	"tertulia/internal/convert/importstream"
)

// maxRowBytes limits one message as its export has it, with all its fields.
const maxRowBytes = 1 << 20

// Export is a file, a folder or a zip with conversations.
type Export struct {
	// Doubt is nil unless the dates of the export can be read in two ways.
	Doubt *Doubt

	source *source
	format format // nil for a history that the node reads itself
	file   string // that history
}

// format is the export of one program.
type format interface {
	// conversations calls take for each conversation that has messages.
	conversations(order Order, take func(importstream.Conversation, messages) error) error
}

// messages calls emit for each message of a conversation, the oldest first, until it fails.
type messages func(emit func(importstream.Message) error) error

// Report says what an import has done.
type Report struct {
	Archives []Archive
	Files    int // that came with messages of WhatsApp, Telegram or Slack
	Missing  int // files that messages name and the export lacks
	TooLarge int // files that were left out for their size
	Undated  int // messages whose date cannot be read; each has the time of the message before
	Pasted   int // lines that begin like a message, but were kept as text of the message before
}

// Archive is a conversation that was imported.
type Archive struct {
	Room  chat.Room
	Added uint64 // messages that it did not have
}

// Open finds and checks the export in a file, a folder or a zip. A file that cannot be opened
// is an [*io/fs.PathError].
func Open(ctx context.Context, path string) (*Export, error) {
	s, name, err := openSource(ctx, path)
	if err != nil {
		return nil, err
	}
	return examine(s, name)
}

// OpenStream is Open for what can be read only once, such as a pipe. It keeps a temporary copy until Close.
func OpenStream(ctx context.Context, r io.Reader) (*Export, error) {
	s, name, err := copySource(ctx, r)
	if err != nil {
		return nil, err
	}
	return examine(s, name)
}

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

// check reads the export for the first time.
func (x *Export) check(k kind, name string) (err error) {
	switch k {
	case kindWhatsApp:
		var w *whatsApp
		if w, err = openWhatsApp(x.source, name); err == nil {
			x.format, x.Doubt = w, w.doubt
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

// Import makes an archive of each conversation, or adds to the one that an earlier import has
// made. order says how to read dates, and "" leaves that to the export. After an error, the
// report has the archives that were complete by then.
func (x *Export) Import(ctx context.Context, node importstream.Node, order Order) (Report, error) {
	s := x.source
	s.ctx, s.report, s.attachedBytes = ctx, Report{}, 0
	note := func(room chat.Room, added uint64, err error) error {
		if err == nil {
			s.report.Archives = append(s.report.Archives, Archive{room, added})
		}
		return err
	}
	var err error
	if x.format == nil {
		err = note(importstream.ImportFile(ctx, node, s, x.file))
	} else {
		err = x.format.conversations(order, func(c importstream.Conversation, all messages) error {
			return note(importstream.Import(ctx, node, c, all.sequence()))
		})
	}
	if err == nil && len(s.report.Archives) == 0 {
		err = errNoMessages
	}
	return s.report, err
}

// errEnough ends a reading early.
var errEnough = errors.New("chatexport: no more is needed")

func (all messages) sequence() iter.Seq2[importstream.Message, error] {
	return func(yield func(importstream.Message, error) bool) {
		err := all(func(m importstream.Message) error {
			if !yield(m, nil) {
				return errEnough
			}
			return nil
		})
		if err != nil && !errors.Is(err, errEnough) {
			yield(importstream.Message{}, err)
		}
	}
}

var errNoMessages = chat.Errorf(chat.CodeInvalid, "There are no messages in the file.")

func rowTooLarge(file string, line int) error {
	return chat.Errorf(chat.CodeInvalid, "%s has a message of more than %d MB in line %d.", file, maxRowBytes>>20, line).
		WithHint("The text of a message has at most %d bytes. Shorten it in the file.", chat.MaxTextBytes)
}
