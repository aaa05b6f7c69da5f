package ui

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"fyne.io/fyne/v2"

	"tertulia/chat"
)

// askImport asks for a file with a history, and shows it as an archive.
func (d *archiveDialogs) askImport() {
	trouble := func(err error) string {
		if _, ofFile := errors.AsType[*fs.PathError](err); ofFile || chat.CodeOf(err) == chat.CodeInvalid {
			return tr(textFileNoHistory)
		}
		return ""
	}
	d.askFile(tr(textImport), tr(textImportAbout), tr(textImportDo), "", trouble, func(path string, done func(error)) {
		d.enter(func(ctx context.Context) (chat.Room, error) { return load(ctx, d.node, path) }, done)
	})
}

// askFile asks for a file, a new one if there is a name for it, and has use do something with
// it. trouble has words for an error that another file may mend, else "".
func (d *host) askFile(title, about, act, name string, trouble func(error) string, use func(path string, done func(error))) {
	d.askFileBelow(nil, title, about, act, name, trouble, use)
}

// askFileBelow is askFile with another field above that of the file, unless above is nil.
func (d *host) askFileBelow(above func(*fileField) fyne.CanvasObject, title, about, act, name string, trouble func(error) string, use func(path string, done func(error))) {
	var s *sheet
	var file *fileField
	submit := func() {
		switch {
		case file.path() == "":
			file.refuse(tr(textFileNeeded))
		case s.begin():
			file.remark.say(tr(textTakesLong), false)
			use(file.path(), func(err error) {
				file.remark.say("", false)
				if words := trouble(err); words != "" {
					s.act.Enable()
					file.refuse(words)
					return
				}
				s.done(err)
			})
		}
	}
	file = newFileField(d.win, name, submit)
	parts := []fyne.CanvasObject{small(about)}
	if above != nil {
		parts = append(parts, above(file))
	}
	s = newSheet(d.win, title, tr(textCancel), act, column(6, append(parts, file.root)...), submit)
	file.remark.OnSize = s.fit
	s.first = file.entry
	s.show()
}

// load makes an archive of the history in a file.
func load(ctx context.Context, node archiveNode, path string) (chat.Room, error) {
	f, err := os.Open(path)
	if err != nil {
		return chat.Room{}, err
	}
	defer f.Close()
	base := filepath.Base(path)
	room, _, err := node.Import(ctx, strings.TrimSuffix(base, filepath.Ext(base)), f)
	return room, err
}

// archiveDialogs are the sheets that export the history of a room and import one.
type archiveDialogs struct {
	*host
	node archiveNode
}

// archiveNode is what exports and imports need of a node.
type archiveNode interface {
	Export(ctx context.Context, room string, tentative bool, each func(object []byte) error) error
	Import(ctx context.Context, name string, file io.Reader) (room chat.Room, added uint64, err error)
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
	FetchFile(ctx context.Context, room, id string) error
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
}
