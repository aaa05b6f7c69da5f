// Package archive has the sheets that export the history of a room to a file and import one.
// Package transcript lays out the files. This package does not know the open room.
package archive

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// AskImport asks for a file with a history, and shows it as an archive.
func (d *Dialogs) AskImport() {
	trouble := func(err error) string {
		if err = sheets.ReadError(err); chat.CodeOf(err) == chat.CodeInvalid {
			return kit.Explain(err)
		}
		return ""
	}
	d.AskFile(kit.Tr(phrase.Import), kit.Tr(phrase.ImportAbout), kit.Tr(phrase.ImportDo), "", trouble, func(path string, done func(error)) {
		d.Enter(func(ctx context.Context) (chat.Room, error) { return load(ctx, d.Node, path) }, done)
	})
}

// load makes an archive of the history in a file.
func load(ctx context.Context, node Node, path string) (chat.Room, error) {
	f, err := os.Open(path)
	if err != nil {
		return chat.Room{}, err
	}
	defer f.Close()
	base := filepath.Base(path)
	room, _, err := node.Import(ctx, strings.TrimSuffix(base, filepath.Ext(base)), f)
	return room, err
}

// Dialogs are the sheets that export the history of a room and import one.
type Dialogs struct {
	*sheets.Host
	Node Node
}

// Node is what exports and imports need of a node.
type Node interface {
	Export(ctx context.Context, room string, tentative bool, each func(object []byte) error) error
	Import(ctx context.Context, name string, file io.Reader) (room chat.Room, added uint64, err error)
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
	FetchFile(ctx context.Context, room, id string) error
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
}
