package ui

import (
	"bytes"
	"context"
	"errors"
	"image/png"
	"os"
	"path/filepath"

	"fyne.io/fyne/v2"

	"tertulia/chat"
)

// What people do with the file of a message. Nothing is ever opened by another program.

// openFile does what a click on a file asks for.
func (w *Window) openFile(m *chat.Message) {
	if isPicture(m.File) && m.File.State == chat.FileHere {
		w.showPicture(m)
		return
	}
	w.advanceFile(m)
}

// advanceFile fetches a file, stops that, or saves it, as fileDeeds says.
func (w *Window) advanceFile(m *chat.Message) {
	room, call := w.shown.room, w.loop.node.FetchFile
	switch m.File.State {
	case chat.FileHere:
		w.saveFile(fileRef{room, m.ID}, m.File.Name, w.notice)
		return
	case chat.FileComing:
		call = w.loop.node.CancelFile
	case chat.FileElsewhere, chat.FileFailed:
	}
	w.loop.act(func(ctx context.Context) error { return call(ctx, room, m.ID) }, w.notice.fail)
}

// fileItems are what the menu of a message offers for its file.
func (w *Window) fileItems(m *chat.Message) (items []*fyne.MenuItem) {
	if m.File == nil {
		return nil
	}
	if f := (fileRef{w.shown.room, m.ID}); isPicture(m.File) && m.File.State == chat.FileHere {
		items = append(items, fyne.NewMenuItem(tr(textPictureShow), func() { w.showPicture(m) }))
		if w.config.CopyPicture != nil {
			items = append(items, fyne.NewMenuItem(tr(textPictureCopy), func() { w.copyPicture(f, w.notice.fail) }))
		}
	}
	return append(items, fyne.NewMenuItem(tr(fileDeeds[m.File.State].text), func() { w.advanceFile(m) }))
}

func (w *Window) copyPicture(f fileRef, done func(error)) {
	node := w.loop.node
	w.loop.act(func(ctx context.Context) error {
		p, err := readPicture(ctx, node, f.room, f.id, maxViewed)
		if err != nil {
			return err
		}
		var file bytes.Buffer
		if err := (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(&file, p); err != nil {
			return err
		}
		return w.config.CopyPicture(file.Bytes())
	}, done)
}

// saveFile saves a file among the downloads. The notice tells if that fails.
func (w *Window) saveFile(f fileRef, name string, n *notice) {
	node := w.loop.node
	fetch(w.loop, func(ctx context.Context) (string, error) {
		to, err := newDownload(filepath.Base(name)) // a node elsewhere could give any name
		if err != nil {
			return "", err
		}
		if err = errors.Join(node.ReadFile(ctx, f.room, f.id, to), to.Close()); err != nil {
			os.Remove(to.Name())
		}
		return to.Name(), err
	}, func(path string, err error) {
		switch _, ofFile := errors.AsType[*os.PathError](err); {
		case ofFile:
			n.say(tr(textFileNotWritten), "")
		case err != nil:
			n.fail(err)
		default:
			w.dialogs.showSaved(tr(textFileSaved), path, tr(textFileCareful))
		}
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
