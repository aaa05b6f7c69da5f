package files

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/sheets"
)

// The preview size of a single picture, in points.
const previewWidth, previewHeight = 280, 190

// SendSheet is the dialog that previews files before they are sent.
type SendSheet struct {
	*kit.Sheet

	Files    []*Upload
	Previews *pictures.Cache[*Upload]

	list     *fyne.Container
	Caption  *kit.CaptionEntry
	Metadata *kit.Toggle
	more     *kit.Button
}

// newSendSheet returns a dialog for b. It fills in b, and calls send, when the user confirms.
func newSendSheet(win fyne.Window, l *present.Calls, b *Batch, send func()) *SendSheet {
	s := &SendSheet{
		list:     kit.Column(6),
		Caption:  kit.NewCaptionEntry(b.Draft.Text),
		Metadata: kit.NewToggle(kit.Tr(phrase.KeepMetadata), b.KeepMetadata),
		more:     kit.NewButton(kit.Tr(phrase.FileAdd), nil, nil),
	}
	s.Previews = &pictures.Cache[*Upload]{
		OnRead: func(*Upload) { s.list.Refresh() },
		Calls:  l,
		Most:   maxUploads,
		Read:   previewOf,
	}
	s.Sheet = kit.NewSheet(win, "", kit.Tr(phrase.Cancel), kit.Tr(phrase.Send), s.list, func() {
		s.Caption.EndWord()
		b.Files, b.KeepMetadata = s.Files, s.Metadata.Checked
		b.Draft.Text = strings.TrimSpace(s.Caption.Text)
		send()
	})
	s.Pin(kit.Column(6, s.Metadata, s.Caption))
	s.AddButton(s.more)
	s.First, s.Stays = s.Caption, true
	return s
}

// add appends files, and shows the error for any refused files.
func (s *SendSheet) add(files []*Upload, refused error) {
	s.Notice.Hide()
	s.Files = append(s.Files, files...)
	if len(s.Files) > maxUploads {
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
	title := kit.Tr(phrase.SendFile)
	if len(s.Files) > 1 {
		title = kit.Tr(phrase.SendFiles, locale.Args{"Count": len(s.Files)})
	}
	kit.SetParagraph(s.Title, title)
	s.list.RemoveAll()
	for _, u := range s.Files {
		remove := kit.NewIconButton("", theme.DeleteIcon(), func() { s.Remove(u) })
		button := kit.Padded(0, 0, 0, 10, container.NewCenter(remove))
		s.list.Add(container.NewBorder(nil, nil, nil, button, s.fileRow(u)))
		if u.Uncleaned != "" {
			warning := kit.Tr(uncleanedText(u.Uncleaned))
			s.list.Add(kit.Paragraph(warning, theme.SizeNameCaptionText, theme.ColorNameError, false))
		}
	}
	kit.SetVisible(s.Metadata, slices.ContainsFunc(s.Files, func(u *Upload) bool { return u.mayHaveMetadata }))
	s.Fit()
	s.Content.Refresh()
	s.Canvas.Unfocus()
	s.Canvas.Focus(s.Caption)
}

// fileRow returns the list row for a file. A single picture is shown as large as in the conversation.
func (s *SendSheet) fileRow(u *Upload) fyne.CanvasObject {
	const pad = 8
	name := kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorText, Bold: true}
	below := kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorMuted}
	high := name.Height() + below.Height()
	frame := fyne.NewSize(previewWidth*0.3, previewHeight*0.3)
	words := fyne.NewPos(frame.Width+2*pad, (frame.Height-high)/2)
	if len(s.Files) == 1 && rowview.IsPicture(&u.File) {
		frame, words = fyne.NewSize(previewWidth, previewHeight), fyne.NewPos(pad, previewHeight+FileGap)
	}
	line := &kit.Paint{
		Min: fyne.NewSize(frame.Width, max(frame.Height, words.Y+high)),
		Place: func(size fyne.Size) []fyne.CanvasObject {
			k := &kit.Sketch{}
			sign := canvas.NewImageFromResource(theme.Icon(kit.FileIcon(u.Name)))
			ground := &canvas.Rectangle{FillColor: theme.Color(theme.ColorNameHover), CornerRadius: pad}
			k.Add(ground, pad, 0, frame.Width, frame.Height)
			k.Add(sign, pad+(frame.Width-SizeFileSign)/2, (frame.Height-SizeFileSign)/2, SizeFileSign, SizeFileSign)
			if rowview.IsPicture(&u.File) {
				if p, _ := s.Previews.Get(u); p != nil {
					width, height := float32(p.Bounds().Dx()), float32(p.Bounds().Dy())
					scale := min(frame.Width/width, frame.Height/height)
					sign.Hidden = true
					left := pad + (frame.Width-width*scale)/2
					top := (frame.Height - height*scale) / 2
					k.Add(kit.NewImage(p, pad), left, top, width*scale, height*scale)
				}
			}
			k.Line(name.Text(FitFileName(u.Name, size.Width-words.X)), words.X, words.Y)
			k.Line(below.Text(kit.Lang().FileSize(u.Size)), words.X, words.Y+name.Height())
			return k.Objects
		},
	}
	line.ExtendBaseWidget(line)
	return line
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
