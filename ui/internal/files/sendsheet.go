package files

import (
	"cmp"
	"context"
	"crypto/rand"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/sheets"
)

// The preview size of a single picture, in points.
const previewWidth, previewHeight = 280, 190

// SendSheet is the dialog that previews and sends files. Each file becomes a message, one of them with the
// caption, and consecutive pictures are grouped into albums. After a failure the dialog keeps the unsent
// files.
type SendSheet struct {
	*kit.Sheet
	OnSent func() // called for the file with the caption, and for each later one

	calls    *present.Calls
	node     Node
	draft    chat.Draft
	Files    []*Upload
	Previews *pictures.Cache[*Upload]
	stop     func()    // cancels the sending
	inAlbum  int       // number of pictures sent in draft.Album
	next     []*Upload // files attached during sending, queued for the next dialog
	refused  error     // error for files refused during sending

	list     *fyne.Container
	Caption  *kit.CaptionEntry
	Metadata *kit.Toggle
	Progress *progress        // shown while files are sent
	waiting  *widget.RichText // shows len(next)
	more     *kit.Button
}

func newSendSheet(win fyne.Window, l *present.Calls, node Node, d chat.Draft) *SendSheet {
	s := &SendSheet{
		calls: l, node: node, draft: d, stop: func() {}, list: kit.Column(6), Caption: kit.NewCaptionEntry(d.Text),
		Metadata: kit.NewToggle(kit.Tr(phrase.KeepMetadata), false), Progress: &progress{}, waiting: kit.Small(""), more: kit.NewButton(kit.Tr(phrase.FileAdd), nil, nil),
	}
	s.Previews = &pictures.Cache[*Upload]{OnRead: func(*Upload) { s.list.Refresh() }, Calls: l, Most: maxUploads, Read: previewOf}
	s.Sheet = kit.NewSheet(win, "", kit.Tr(phrase.Cancel), kit.Tr(phrase.Send), s.list, s.send)
	s.Progress.caption = s.Caption
	s.Progress.ExtendBaseWidget(s.Progress)
	s.Progress.Hide()
	s.waiting.Hide()
	s.Pin(kit.Column(6, s.Metadata, s.Caption, s.Progress, s.waiting))
	s.AddButton(s.more)
	s.First, s.Stays = s.Caption, true
	return s
}

// add appends files, and shows the error for any refused files.
func (s *SendSheet) add(files []*Upload, refused error) {
	if s.Progress.Visible() { // queue the files, so that they are not sent without a preview
		s.next = append(s.next, files...)
		s.next, s.refused = s.next[:min(len(s.next), maxUploads+1)], cmp.Or(refused, s.refused) // one over the limit, so that the next dialog warns
		kit.SetParagraph(s.waiting, kit.Tr(phrase.FilesNext, locale.Args{"Count": len(s.next)}))
		kit.SetVisible(s.waiting, len(s.next) > 0)
		s.Fit()
		return
	}
	s.Notice.Hide()
	if s.Files = append(s.Files, files...); len(s.Files) > maxUploads {
		s.Files = s.Files[:maxUploads]
		s.Notice.Warn(kit.Tr(phrase.FilesTooMany, locale.Args{"Max": maxUploads}), "")
	}
	s.update()
	s.Notice.Fail(sheets.ReadError(refused))
}

// Remove removes a file from the dialog.
func (s *SendSheet) Remove(u *Upload) {
	s.Files = slices.DeleteFunc(s.Files, func(other *Upload) bool { return other == u })
	s.update()
}

// update redraws the remaining files, or closes the dialog if there are none.
func (s *SendSheet) update() {
	if len(s.Files) == 0 {
		s.Hide()
		return
	}
	title, idle := kit.Tr(phrase.SendFile), !s.Progress.Visible()
	if len(s.Files) > 1 {
		title = kit.Tr(phrase.SendFiles, locale.Args{"Count": len(s.Files)})
	}
	kit.SetParagraph(s.Title, title)
	s.list.RemoveAll()
	for _, u := range s.Files {
		remove := kit.NewIconButton("", theme.DeleteIcon(), func() { s.Remove(u) })
		kit.SetEnabled(remove, idle)
		s.list.Add(container.NewBorder(nil, nil, nil, kit.Padded(0, 0, 0, 10, container.NewCenter(remove)), s.fileRow(u)))
		if u.Uncleaned != "" {
			s.list.Add(kit.Paragraph(kit.Tr(uncleanedText(u.Uncleaned)), theme.SizeNameCaptionText, theme.ColorNameError, false))
		}
	}
	kit.SetVisible(s.Metadata, slices.ContainsFunc(s.Files, func(u *Upload) bool { return u.mayHaveMetadata }))
	for _, control := range []fyne.Disableable{s.Action, s.more, s.Metadata, s.Caption} {
		kit.SetEnabled(control, idle)
	}
	s.Fit()
	s.Content.Refresh()
	if s.Canvas.Unfocus(); idle {
		s.Canvas.Focus(s.Caption)
	} else {
		s.Canvas.Focus(s.Progress)
	}
}

// fileRow returns the list row for a file. A single picture is shown as large as in the conversation.
func (s *SendSheet) fileRow(u *Upload) fyne.CanvasObject {
	const pad = 8
	name, below := kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorText, Bold: true}, kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorMuted}
	high := name.Height() + below.Height()
	frame := fyne.NewSize(previewWidth*0.3, previewHeight*0.3)
	words := fyne.NewPos(frame.Width+2*pad, (frame.Height-high)/2)
	if len(s.Files) == 1 && present.IsPicture(&u.File) {
		frame, words = fyne.NewSize(previewWidth, previewHeight), fyne.NewPos(pad, previewHeight+FileGap)
	}
	line := &kit.Paint{Min: fyne.NewSize(frame.Width, max(frame.Height, words.Y+high)), Place: func(size fyne.Size) []fyne.CanvasObject {
		k := &kit.Sketch{}
		sign := canvas.NewImageFromResource(theme.Icon(kit.FileIcon(u.Name)))
		k.Add(&canvas.Rectangle{FillColor: theme.Color(theme.ColorNameHover), CornerRadius: pad}, pad, 0, frame.Width, frame.Height)
		k.Add(sign, pad+(frame.Width-SizeFileSign)/2, (frame.Height-SizeFileSign)/2, SizeFileSign, SizeFileSign)
		if present.IsPicture(&u.File) {
			if p, _ := s.Previews.Get(u); p != nil {
				width, height := float32(p.Bounds().Dx()), float32(p.Bounds().Dy())
				scale := min(frame.Width/width, frame.Height/height)
				sign.Hidden = true
				k.Add(kit.NewImage(p, pad), pad+(frame.Width-width*scale)/2, (frame.Height-height*scale)/2, width*scale, height*scale)
			}
		}
		k.Line(name.Text(FitFileName(u.Name, size.Width-words.X)), words.X, words.Y)
		k.Line(below.Text(kit.Lang().FileSize(u.Size)), words.X, words.Y+name.Height())
		return k.Objects
	}}
	line.ExtendBaseWidget(line)
	return line
}

// chooseAlbum sets draft.Album for files[0]: the current album, a new album, or none.
func (s *SendSheet) chooseAlbum(files []*Upload) {
	isPicture := func(i int) bool { return i < len(files) && present.IsPicture(&files[i].File) }
	if isPicture(0) && s.draft.Album != "" && s.inAlbum < chat.MaxAlbum {
		return
	}
	if s.draft.Album, s.inAlbum = "", 0; isPicture(0) && isPicture(1) {
		s.draft.Album = rand.Text()
	}
}

// captioned returns the index of the file that gets the caption: the first picture of the first album, or else the last file.
func (s *SendSheet) captioned() int {
	for i := range len(s.Files) - 1 {
		if present.IsPicture(&s.Files[i].File) && present.IsPicture(&s.Files[i+1].File) {
			return i
		}
	}
	return len(s.Files) - 1
}

// send sends all files. The dialog keeps listing all of them until the node has accepted them or one fails.
func (s *SendSheet) send() {
	s.Caption.EndWord()
	s.Notice.Hide()
	s.Progress.SetValue(0)
	s.Progress.Show()
	s.update()
	s.addFrom(0, false)
}

// addFrom uploads the files from index i onward to the node, which checks them. Messages are sent only after
// all files are uploaded, and only if the checks produced no warning that the user has not seen yet.
func (s *SendSheet) addFrom(i int, newWarning bool) {
	o := chat.FileOptions{KeepMetadata: s.Metadata.Checked}
	for i < len(s.Files) && s.Files[i].added != "" && s.Files[i].addedWhole == o.KeepMetadata {
		i++
	}
	switch {
	case i == len(s.Files) && newWarning:
		s.pause(nil)
		return
	case i == len(s.Files):
		s.sendFrom(0)
		return
	}
	u, before, all := s.Files[i], sizeOf(s.Files[:i]), max(sizeOf(s.Files), 1)
	var added string
	var uncleaned chat.Uncleaned
	s.stop = s.calls.Try(func(ctx context.Context) (err error) {
		added, uncleaned, err = u.add(ctx, s.node, o, func(bytes int64) {
			s.calls.Post(func() { s.Progress.SetValue(float64(before+bytes) / float64(all)) })
		})
		return err
	}, func(err error) {
		if err != nil {
			s.pause(err)
			return
		}
		newWarning = newWarning || uncleaned != "" && u.Uncleaned == ""
		u.added, u.addedWhole, u.Uncleaned = added, o.KeepMetadata, cmp.Or(uncleaned, u.Uncleaned)
		s.addFrom(i+1, newWarning)
	})
}

// sendFrom sends a message for each file from index i onward. After a failure, the dialog keeps the unsent
// files.
func (s *SendSheet) sendFrom(i int) {
	s.chooseAlbum(s.Files[i:])
	d, captioned := s.draft, s.captioned()
	if d.Text, d.File, d.ClientID = "", s.Files[i].added, rand.Text(); i == captioned {
		d.Text = strings.TrimSpace(s.Caption.Text)
	}
	s.stop = s.calls.Try(func(ctx context.Context) error {
		_, err := s.node.Send(ctx, d)
		return err
	}, func(err error) {
		if err != nil {
			if s.Files = s.Files[i:]; i > captioned {
				s.Caption.SetText("") // the caption was sent already
			}
			for _, u := range s.Files {
				u.added = "" // upload again: a restarted node deletes unreferenced files
			}
			s.pause(err)
			return
		}
		s.draft.ReplyTo = ""
		s.inAlbum++
		if i >= captioned {
			s.OnSent()
		}
		if i+1 < len(s.Files) {
			s.sendFrom(i + 1)
		} else {
			s.Hide()
		}
	})
}

// pause re-enables the dialog to show an error or a new warning.
func (s *SendSheet) pause(err error) {
	s.Progress.Hide()
	if s.update(); err != nil {
		s.Notice.Fail(sheets.ReadError(err))
	}
}

// uncleanedText returns the phrase that explains why location and camera metadata could not be removed from a
// file.
func uncleanedText(why chat.Uncleaned) string {
	switch why {
	case chat.UncleanedDamaged:
		return phrase.KeepsPlaceDamaged
	case chat.UncleanedPart:
		return phrase.KeepsPlacePart
	case chat.UncleanedFormat:
	}
	return phrase.KeepsPlace
}

func sizeOf(files []*Upload) (bytes int64) {
	for _, u := range files {
		bytes += u.Size
	}
	return bytes
}
