package ui

import (
	"context"
	"errors"
	"os"
	"path/filepath"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/dialog"

	"tertulia/chat"
)

// Files come by the clip beside the composer, or are dropped on the window. A click on a file fetches it, or
// saves it if it is here.

// chipFile stands for the file of a message among its reactions.
const chipFile = "file"

// fileText says in a message which file comes with it. The name is left out where it is the text of the message.
func fileText(f *chat.File, named bool) string {
	text := textOfSize(int(f.Size))
	if f.Size >= 10<<20 {
		text = count(uint64(f.Size>>20)) + " MB"
	}
	if !named {
		text = f.Name + " · " + text
	}
	switch f.State {
	case chat.FileComing:
		return "… " + text + " · " + count(uint64(100*f.Here/max(f.Size, 1))) + " %"
	case chat.FileElsewhere, chat.FileFailed:
		return "↓ " + text
	case chat.FileHere:
	}
	return "📎 " + text
}

func (w *Window) chooseFile() {
	dialog.ShowFileOpen(func(chosen fyne.URIReadCloser, err error) {
		if err == nil && chosen != nil {
			chosen.Close()
			w.sendFile(chosen.URI().Path())
		}
	}, w.win)
}

// dropped sends what was dropped on the window into the open room.
func (w *Window) dropped(_ fyne.Position, files []fyne.URI) {
	if w.covered() || w.composer.Disabled() || !w.atRoom() {
		return
	}
	for _, f := range files {
		w.sendFile(f.Path())
	}
}

func (w *Window) sendFile(path string) {
	d := chat.Draft{Room: w.shown.room, Username: w.shown.view.Username}
	node := w.loop.node
	w.loop.act(func(ctx context.Context) error {
		file, err := os.Open(path)
		if err != nil {
			return err
		}
		defer file.Close()
		info, err := file.Stat()
		switch {
		case err != nil:
			return err
		case info.IsDir():
			return errFolder
		case info.Size() > maxFile:
			return errTooLarge
		}
		if d.File, err = node.AddFile(ctx, filepath.Base(path), file, chat.FileOptions{}); err == nil {
			_, err = node.Send(ctx, d)
		}
		return err
	}, func(err error) {
		_, ofFile := errors.AsType[*os.PathError](err)
		switch {
		case errors.Is(err, errTooLarge):
			w.notice.say(tr(textFileTooLarge), visibleLine(path))
		case ofFile || errors.Is(err, errFolder):
			w.notice.say(tr(textFileUnread), visibleLine(path))
		case err != nil:
			w.notice.fail(err)
		}
	})
}

// maxFile is how many bytes a file has at most.
const maxFile = 1 << 30

var (
	errFolder   = errors.New("ui: a folder")
	errTooLarge = errors.New("ui: too large")
)

// openFile fetches the file of a message, or shows or saves it if it is here.
func (w *Window) openFile(m *chat.Message) {
	room, id, f, node := w.shown.room, m.ID, m.File, w.loop.node
	if f.State != chat.FileHere {
		w.loop.act(func(ctx context.Context) error { return node.FetchFile(ctx, room, id) }, func(err error) {
			if err != nil {
				w.notice.fail(err)
			}
		})
		return
	}
	if isPicture(f) {
		w.showPicture(m)
		return
	}
	w.saveFile(m)
}

// saveFile saves the file of a message among the downloads.
func (w *Window) saveFile(m *chat.Message) {
	room, id, f, node := w.shown.room, m.ID, m.File, w.loop.node
	fetch(w.loop, func(ctx context.Context) (string, error) {
		to, err := newDownload(f.Name)
		if err != nil {
			return "", err
		}
		if err = errors.Join(node.ReadFile(ctx, room, id, to), to.Close()); err != nil {
			os.Remove(to.Name())
		}
		return to.Name(), err
	}, func(path string, err error) {
		if err != nil {
			w.notice.fail(err)
			return
		}
		w.dialogs.showSaved(tr(textFileSaved), path, tr(textFileCareful))
	})
}

// newDownload makes a file among the downloads of the person, under a name that no other has.
func newDownload(name string) (*os.File, error) {
	home, err := os.UserHomeDir()
	if err != nil {
		return nil, err
	}
	folder := filepath.Join(home, "Downloads")
	if info, err := os.Stat(folder); err != nil || !info.IsDir() {
		folder = home
	}
	end := filepath.Ext(name)
	stem := name[:len(name)-len(end)]
	for n := 1; ; n++ {
		f, err := os.OpenFile(filepath.Join(folder, name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if !errors.Is(err, os.ErrExist) {
			return f, err
		}
		name = stem + " (" + count(uint64(n)) + ")" + end
	}
}
