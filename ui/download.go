package ui

import (
	"bytes"
	"context"
	"image/png"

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
		if f := (fileRef{room, m.ID}); w.saved.has(f) {
			w.showInFolder(f)
		} else {
			w.saveFile(f, m.File.Name, w.notice, func(error) {})
		}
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
	f, deed := fileRef{w.shown.room, m.ID}, fileDeeds[m.File.State].text
	if isPicture(m.File) && m.File.State == chat.FileHere {
		items = append(items, fyne.NewMenuItem(tr(textPictureShow), func() { w.showPicture(m) }))
		if w.config.CopyPicture != nil {
			items = append(items, fyne.NewMenuItem(tr(textPictureCopy), func() { w.copyPicture(f, w.notice.fail) }))
		}
	}
	if hasFileHere(*m) && w.saved.has(f) {
		deed = textFileReveal
	}
	items = append(items, fyne.NewMenuItem(tr(deed), func() { w.advanceFile(m) }))
	if hasFileHere(*m) {
		items = append(items, fyne.NewMenuItem(tr(textFileSaveAs)+"…", func() { w.saveFileAs(f, m.File.Name) }))
	}
	return items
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
