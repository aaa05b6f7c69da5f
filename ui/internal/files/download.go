package files

import (
	"bytes"
	"context"
	"image/png"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/sheets"
)

// What people do with the file of a message. Nothing is ever opened by another program.

// OpenFile does what a click on a file asks for.
func (d *Downloads) OpenFile(m *chat.Message) {
	if present.IsPicture(m.File) && m.File.State == chat.FileHere {
		d.showPicture(m)
		return
	}
	d.advanceFile(m)
}

// advanceFile fetches a file, stops that, or saves it, as FileDeeds says.
func (d *Downloads) advanceFile(m *chat.Message) {
	room, call := d.Shown.Room, d.Node.FetchFile
	switch m.File.State {
	case chat.FileHere:
		if f := (pictures.FileRef{Room: room, ID: m.ID}); d.saved.has(f) {
			d.showInFolder(f)
		} else {
			d.saveFile(f, m.File.Name, d.Notice, func(error) {})
		}
		return
	case chat.FileComing:
		call = d.Node.CancelFile
	case chat.FileElsewhere, chat.FileFailed:
	}
	d.Calls.Do(func(ctx context.Context) error { return call(ctx, room, m.ID) }, d.Notice.Fail)
}

// FileItems are what the menu of a message offers for its file.
func (d *Downloads) FileItems(m *chat.Message) (items []*fyne.MenuItem) {
	if m.File == nil {
		return nil
	}
	f, deed := pictures.FileRef{Room: d.Shown.Room, ID: m.ID}, FileDeeds[m.File.State].text
	if present.IsPicture(m.File) && m.File.State == chat.FileHere {
		items = append(items, fyne.NewMenuItem(kit.Tr(phrase.PictureShow), func() { d.showPicture(m) }))
		if d.WriteClipboard != nil {
			items = append(items, fyne.NewMenuItem(kit.Tr(phrase.PictureCopy), func() { d.copyPicture(f, d.Notice.Fail) }))
		}
	}
	if present.HasFileHere(*m) && d.saved.has(f) {
		deed = phrase.FileReveal
	}
	items = append(items, fyne.NewMenuItem(kit.Tr(deed), func() { d.advanceFile(m) }))
	if present.HasFileHere(*m) {
		items = append(items, fyne.NewMenuItem(kit.Tr(phrase.FileSaveAs)+"…", func() { d.saveFileAs(f, m.File.Name) }))
	}
	return items
}

func (d *Downloads) copyPicture(f pictures.FileRef, done func(error)) {
	node := d.Node
	d.Calls.Do(func(ctx context.Context) error {
		p, err := pictures.ReadPicture(ctx, node, f.Room, f.ID, kit.MaxViewed)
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

// Downloads fetches, saves and shows the files of messages.
type Downloads struct {
	*sheets.Host
	Node  Node
	Shown *present.Snapshot // the snapshot in the window

	// WriteClipboard puts a PNG into the clipboard. It may block, and may be nil.
	WriteClipboard func(png []byte) error

	// Open hands a file to the desktop's program for it, and Reveal shows it in its folder. Both may block.
	// If one is nil, the toolkit opens the file's or the folder's address.
	Open, Reveal func(ctx context.Context, path string) error

	saved  savedFiles
	Viewer *viewer // nil unless it is open
}

// FollowViewer closes the picture that is open if its message is deleted.
func (d *Downloads) FollowViewer() {
	if d.Viewer != nil {
		d.Viewer.follow()
	}
}
