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
func (d *downloads) openFile(m *chat.Message) {
	if isPicture(m.File) && m.File.State == chat.FileHere {
		d.showPicture(m)
		return
	}
	d.advanceFile(m)
}

// advanceFile fetches a file, stops that, or saves it, as fileDeeds says.
func (d *downloads) advanceFile(m *chat.Message) {
	room, call := d.shown.room, d.node.FetchFile
	switch m.File.State {
	case chat.FileHere:
		if f := (fileRef{room, m.ID}); d.saved.has(f) {
			d.showInFolder(f)
		} else {
			d.saveFile(f, m.File.Name, d.notice, func(error) {})
		}
		return
	case chat.FileComing:
		call = d.node.CancelFile
	case chat.FileElsewhere, chat.FileFailed:
	}
	d.calls.act(func(ctx context.Context) error { return call(ctx, room, m.ID) }, d.notice.fail)
}

// fileItems are what the menu of a message offers for its file.
func (d *downloads) fileItems(m *chat.Message) (items []*fyne.MenuItem) {
	if m.File == nil {
		return nil
	}
	f, deed := fileRef{d.shown.room, m.ID}, fileDeeds[m.File.State].text
	if isPicture(m.File) && m.File.State == chat.FileHere {
		items = append(items, fyne.NewMenuItem(tr(textPictureShow), func() { d.showPicture(m) }))
		if d.WriteClipboard != nil {
			items = append(items, fyne.NewMenuItem(tr(textPictureCopy), func() { d.copyPicture(f, d.notice.fail) }))
		}
	}
	if hasFileHere(*m) && d.saved.has(f) {
		deed = textFileReveal
	}
	items = append(items, fyne.NewMenuItem(tr(deed), func() { d.advanceFile(m) }))
	if hasFileHere(*m) {
		items = append(items, fyne.NewMenuItem(tr(textFileSaveAs)+"…", func() { d.saveFileAs(f, m.File.Name) }))
	}
	return items
}

func (d *downloads) copyPicture(f fileRef, done func(error)) {
	node := d.node
	d.calls.act(func(ctx context.Context) error {
		p, err := readPicture(ctx, node, f.room, f.id, maxViewed)
		if err != nil {
			return err
		}
		var file bytes.Buffer
		if err := (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(&file, p); err != nil {
			return err
		}
		return d.WriteClipboard(file.Bytes())
	}, done)
}

// downloads fetches, saves and shows the files of messages.
type downloads struct {
	*host
	node  fileNode
	shown *state // the snapshot in the window

	// WriteClipboard puts a PNG into the clipboard. It may block, and may be nil.
	WriteClipboard func(png []byte) error

	saved  savedFiles
	viewer *viewer // nil unless it is open
}

// followViewer closes the picture that is open if its message is deleted.
func (d *downloads) followViewer() {
	if d.viewer != nil {
		d.viewer.follow()
	}
}
