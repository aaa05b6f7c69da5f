package files

import (
	"context"
	"log/slog"
	"path/filepath"

	"tertulia/chat"
	"tertulia/internal/file/savefile"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
)

// openSaved saves m's attachment and opens it in its default application. An executable needs confirmation
// first.
func (d *Downloads) openSaved(m *chat.Message) {
	d.withSaved(m, func(path string) {
		open := func() { d.openExternally(d.Open, path, path, phrase.FileNoProgram) }
		if !savefile.IsProgram(path) {
			open()
			return
		}
		d.Notice.Hide()
		title := kit.Tr(phrase.ProgramTitle, locale.Args{"Name": markup.VisibleLine(filepath.Base(path))})
		d.Confirm(title, kit.Tr(phrase.ProgramWarn), kit.Tr(phrase.ProgramOpen), func(s *kit.Sheet) {
			s.Hide()
			open()
		})
	})
}

func (d *Downloads) showInFolder(m *chat.Message) {
	d.withSaved(m, func(path string) { d.openExternally(d.Reveal, path, filepath.Dir(path), phrase.FileNoManager) })
}

// withSaved saves the file of a message, unless it is saved already, and calls use with its path.
func (d *Downloads) withSaved(m *chat.Message, use func(path string)) {
	f := pictures.FileRef{Room: d.Shown.Room, ID: m.ID}
	if d.saved.has(f) {
		use(d.saved[f])
		return
	}
	d.saveFile(f, m.File, d.Notice, func(err error) {
		if err == nil {
			use(d.saved[f])
		}
	})
}

// openExternally passes the saved file's path to call or, if call is nil, opens the path instead as a file URL. On
// failure it shows where the file is.
func (d *Downloads) openExternally(call func(context.Context, string) error, path, instead, failure string) {
	done := func(err error) {
		if err != nil {
			slog.Warn("file not handed to the desktop", "err", err)
			where := kit.Tr(phrase.FileWhere, locale.Args{"Path": markup.VisibleLine(kit.ToHome(path))})
			d.Notice.Warn(kit.Tr(failure), where)
		}
	}
	if call == nil {
		done(d.App.OpenURL(kit.FileURL(instead)))
		return
	}
	d.Calls.Do(func(ctx context.Context) error { return call(ctx, path) }, done)
}
