package files

import (
	"bytes"
	"context"
	"image/png"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/sheets"
)

// OpenFile does what a click on a file asks for.
func (d *Downloads) OpenFile(m *chat.Message) {
	if present.IsPicture(m.File) && m.File.State == chat.FileHere {
		d.showPicture(m)
		return
	}
	d.advanceFile(m)
}

// advanceFile fetches a file, stops that, or opens it, as FileDeeds says.
func (d *Downloads) advanceFile(m *chat.Message) {
	room, call := d.Shown.Room, d.Node.FetchFile
	switch m.File.State {
	case chat.FileHere:
		d.openSaved(m)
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
	f := pictures.FileRef{Room: d.Shown.Room, ID: m.ID}
	add := func(label string, do func()) { items = append(items, fyne.NewMenuItem(label, do)) }
	if present.HasFileHere(*m) && present.IsPicture(m.File) {
		add(kit.Tr(phrase.PictureShow), func() { d.showPicture(m) })
		if d.WriteClipboard != nil {
			add(kit.Tr(phrase.PictureCopy), func() { d.copyPicture(f, d.Notice.Fail) })
		}
		if !d.saved.has(f) {
			add(kit.Tr(phrase.FileSave), func() { d.saveFile(f, m.File, d.Notice, func(error) {}) })
		}
	} else {
		add(kit.Tr(FileDeeds[m.File.State].text), func() { d.advanceFile(m) })
	}
	if !present.HasFileHere(*m) {
		return items
	}
	if !present.IsPicture(m.File) || d.saved.has(f) {
		add(kit.Tr(phrase.FileReveal), func() { d.showInFolder(m) })
	}
	add(kit.Tr(phrase.FileSaveAs)+"…", func() { d.saveFileAs(f, m.File.Name) })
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
	away   bool    // the window is hidden, or has no focus
	Viewer *viewer // nil unless it is open
}

// SetFront says whether the window is shown and has the focus. Only then does a GIF move in the viewer.
func (d *Downloads) SetFront(front bool) {
	if d.away = !front; d.Viewer != nil {
		d.Viewer.play()
	}
}

// FollowViewer closes the picture that is open if its message is deleted.
func (d *Downloads) FollowViewer() {
	if d.Viewer != nil {
		d.Viewer.follow()
	}
}
