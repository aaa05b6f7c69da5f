package ui

import (
	"bufio"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"tertulia/chat"
	"tertulia/chat/folder"
	"tertulia/chat/jsonline"
)

// askExport asks for a file, and writes the history of a room to it.
func (d *dialogs) askExport(room chat.Room) {
	plain := strings.Map(func(r rune) rune {
		if strings.ContainsRune(`/\:*?"<>|`, r) {
			return '-'
		}
		return r
	}, visibleLine(room.Name))
	name := freeName(tr(textAppName)+" "+plain, d.loop.now(), ".jsonl")
	trouble := func(err error) string {
		if _, ofFile := errors.AsType[*fs.PathError](err); !ofFile {
			return ""
		}
		if errors.Is(err, fs.ErrExist) {
			return tr(textFileThere)
		}
		return tr(textFileNotWritten)
	}
	d.askFile(tr(textExport), tr(textExportAbout), tr(textSave), name, trouble, func(path string, done func(error)) {
		var saved, missing int
		d.loop.act(func(ctx context.Context) error {
			err := export(ctx, d.loop.node, room.ID, path)
			if err == nil {
				saved, missing, err = folder.Save(ctx, d.loop.node, room.ID, false, folder.Beside(path))
			}
			return err
		}, func(err error) {
			done(err)
			if err == nil {
				d.showSaved(tr(textExportMade), path, exportedWords(path, saved, missing))
			}
		})
	})
}

// exportedWords says what to know of an export and its files.
func exportedWords(path string, saved, missing int) string {
	words := tr(textExportKeep)
	if saved > 0 {
		words += " " + tr(textExportFiles, args{"Folder": visibleLine(filepath.Base(folder.Beside(path)))})
	}
	if missing > 0 {
		words += " " + tr(textExportMissing, args{"Count": count(uint64(missing))})
	}
	return words
}

// askImport asks for a file with a history, and shows it as an archive.
func (d *dialogs) askImport() {
	trouble := func(err error) string {
		if _, ofFile := errors.AsType[*fs.PathError](err); ofFile || chat.CodeOf(err) == chat.CodeInvalid {
			return tr(textFileNoHistory)
		}
		return ""
	}
	d.askFile(tr(textImport), tr(textImportAbout), tr(textImportDo), "", trouble, func(path string, done func(error)) {
		d.enter(func(ctx context.Context) (chat.Room, error) { return load(ctx, d.loop.node, path) }, done)
	})
}

// askFile asks for a file, a new one if there is a name for it, and has use do something with
// it. trouble has words for an error that another file may mend, else "".
func (d *dialogs) askFile(title, about, act, name string, trouble func(error) string, use func(path string, done func(error))) {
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
	s = newSheet(d.win, title, tr(textCancel), act, column(6, small(about), file.root), submit)
	file.remark.OnSize = s.fit
	s.first = file.entry
	s.show()
}

// export writes the final messages of a room to a new file, an object a line.
func export(ctx context.Context, node Node, room, path string) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	out := bufio.NewWriter(f)
	err = node.Export(ctx, room, false, func(object []byte) error {
		_, err := out.Write(append(jsonline.Escape(object), '\n'))
		return err
	})
	if err == nil {
		err = errors.Join(out.Flush(), f.Sync())
	}
	if err = errors.Join(err, f.Close()); err != nil {
		os.Remove(path)
	}
	return err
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
