package dbfile

import (
	"bytes"
	"errors"

	"github.com/ncruces/go-sqlite3"

	"tertulia/chat/search"
	"tertulia/chat/weblink"
	"tertulia/internal/text/fold"
	"tertulia/ordering"
	"tertulia/storage/internal/packed"
)

// Flags in the content column of the traits table, which search filters use.
const (
	ContentPicture = 1 << iota
	ContentDocument
	ContentLink
)

// registerIndexFunctions registers the SQL functions that build the search index or examine an entry.
func registerIndexFunctions(c *sqlite3.Conn) error {
	return errors.Join(
		c.CreateFunction("portrait_id", 1, sqlite3.DETERMINISTIC, sqlPortraitID),
		c.CreateFunction("kind_of", 1, sqlite3.DETERMINISTIC, sqlKindOf),
		c.CreateFunction("file_name", 1, sqlite3.DETERMINISTIC, sqlFileName),
		c.CreateFunction("tokens", 2, sqlite3.DETERMINISTIC, sqlTokens),
		c.CreateFunction("folding", 0, sqlite3.DETERMINISTIC, func(ctx sqlite3.Context, _ ...sqlite3.Value) {
			ctx.ResultText(fold.Version)
		}),
		c.CreateFunction("written_ms", 1, sqlite3.DETERMINISTIC, sqlWrittenMS),
		c.CreateFunction("content_of", 2, sqlite3.DETERMINISTIC, sqlContentOf))
}

func sqlFileName(ctx sqlite3.Context, arg ...sqlite3.Value) {
	if f, err := ordering.DecodeFile(arg[0].RawBlob()); err == nil {
		ctx.ResultText(f.Name)
	}
}

// sqlTokens implements tokens(text, file): the space-separated search tokens of a text and its attachment's
// name.
func sqlTokens(ctx sqlite3.Context, arg ...sqlite3.Value) {
	text := arg[0].Text()
	if file := arg[1].RawBlob(); len(file) > 0 {
		if f, err := ordering.DecodeFile(file); err == nil {
			text += " " + f.Name
		}
	}
	ctx.ResultText(fold.JoinedTokens(text))
}

// sqlWrittenMS implements written_ms(entry): the author's wall clock time. It is NULL except for messages and
// edits, which keeps other entries out of the traits table.
func sqlWrittenMS(ctx sqlite3.Context, arg ...sqlite3.Value) {
	if e, err := packed.HeaderOf(arg[0].RawBlob()); err == nil && (e.Kind.Said() || e.Kind == ordering.LineEdited) {
		ctx.ResultInt64(e.WallMS)
	}
}

// sqlKindOf implements kind_of(entry): the ordering.Kind of a packed or unpacked entry.
func sqlKindOf(ctx sqlite3.Context, arg ...sqlite3.Value) {
	if e, err := packed.HeaderOf(arg[0].RawBlob()); err == nil {
		ctx.ResultInt(int(e.Kind))
	}
}

func sqlContentOf(ctx sqlite3.Context, arg ...sqlite3.Value) {
	content := 0
	if file := arg[1].RawBlob(); len(file) > 0 {
		content = ContentDocument
		if f, err := ordering.DecodeFile(file); err == nil && search.IsPicture(f.Type) {
			content = ContentPicture
		}
	}
	if bytes.ContainsAny(arg[0].RawText(), ".:") && weblink.In(arg[0].Text()) != nil { // an address has a domain or a scheme
		content |= ContentLink
	}
	ctx.ResultInt(content)
}

// sqlPortraitID implements portrait_id(bytes): the client id of an unpacked entry of kind LinePortrait, or else NULL.
func sqlPortraitID(ctx sqlite3.Context, arg ...sqlite3.Value) {
	e, err := ordering.DecodeEntry(arg[0].RawBlob())
	if err == nil && e.Kind == ordering.LinePortrait && e.Client != nil {
		ctx.ResultText(e.Client.ID)
	}
}
