package files

import (
	"bytes"
	"context"
	"image/png"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/sheets"
	"tertulia/ui/internal/voice"
)

// OpenFile handles a click on an attachment.
func (d *Downloads) OpenFile(m *chat.Message) {
	if rowview.IsPicture(m.File) && m.File.State == chat.FileHere {
		d.showPicture(m)
		return
	}
	d.advanceFile(m)
}

// advanceFile starts the download of a file, cancels it or opens the file, depending on its state. See
// [FileActions].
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

// FileItems returns the context menu items for m's attachment.
func (d *Downloads) FileItems(m *chat.Message) (items []*fyne.MenuItem) {
	if m.File == nil {
		return nil
	}
	f := pictures.FileRef{Room: d.Shown.Room, ID: m.ID}
	add := func(label string, do func()) { items = append(items, fyne.NewMenuItem(label, do)) }
	if d.Voice != nil && rowview.IsVoice(m.File) {
		player, label := d.Voice.Player, phrase.VoicePlay
		if player.Playback(m.ID).Playing {
			label = phrase.VoicePause
		}
		add(kit.Tr(label), func() { player.Toggle(player.Message(f.Room, m.ID)) })
	}
	if rowview.HasFileHere(*m) && rowview.IsPicture(m.File) {
		add(kit.Tr(phrase.PictureShow), func() { d.showPicture(m) })
		if d.WriteClipboard != nil {
			add(kit.Tr(phrase.PictureCopy), func() { d.copyPicture(f, d.Notice.Fail) })
		}
		if !d.saved.has(f) {
			add(kit.Tr(phrase.FileSave), func() { d.saveFile(f, m.File, d.Notice, func(error) {}) })
		}
	} else {
		add(kit.Tr(FileActions[m.File.State].text), func() { d.advanceFile(m) })
	}
	if !rowview.HasFileHere(*m) {
		return items
	}
	if !rowview.IsPicture(m.File) || d.saved.has(f) {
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
	Shown *present.Snapshot // the currently displayed snapshot

	// WriteClipboard puts a PNG into the clipboard. It may block, and may be nil.
	WriteClipboard func(png []byte) error

	// Open opens a file in its default application, and Reveal shows it in its folder. Both may block. If
	// either is nil, the toolkit opens the URL of the file or folder instead.
	Open, Reveal func(ctx context.Context, path string) error

	Voice *voice.Recorder // nil without audio devices

	saved  savedFiles
	away   bool    // the window is hidden, or has no focus
	Viewer *viewer // the picture viewer; nil unless open
}

// SetFront records whether the window is visible and focused. A GIF in the viewer plays only while it is.
func (d *Downloads) SetFront(front bool) {
	d.away = !front
	if d.Viewer != nil {
		d.Viewer.play()
	}
}

// FollowViewer closes the picture viewer, and stops a voice message, if its message was deleted.
func (d *Downloads) FollowViewer() {
	if d.Voice != nil {
		d.Voice.Follow()
	}
	if d.Viewer != nil {
		d.Viewer.follow()
	}
}
