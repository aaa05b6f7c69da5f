package ui

import (
	"path"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
)

// The file of a message stands above its text: a picture in its frame, any other as a card. Neither changes
// its size while the file comes.

const (
	fileGap      float32 = 4  // above and below
	sizeFileDisc float32 = 42 // with the sign of what a click does
	sizeFileSign float32 = 22
)

// rowFile is the file of a row. The zero value is none.
type rowFile struct {
	chat.File
	room  string
	alone bool // the message has no text
}

// layFile measures the file of a message, and returns its width.
func (s *shape) layFile(room float32, m metrics) float32 {
	if s.row.file == (rowFile{}) {
		return 0
	}
	s.file = fyne.NewSize(min(frameWidth, room), max(sizeFileDisc, m.body+m.small))
	if isPicture(&s.row.file.File) {
		s.file.Height = s.file.Width * frameHeight / frameWidth
	}
	s.filed = s.file.Height + 2*fileGap
	return s.file.Width
}

// fileCorner is where the file begins in the row.
func (s *shape) fileCorner(m metrics) fyne.Position {
	return fyne.NewPos(s.top.X+padBubbleSide, s.textTop(m)-s.filed+fileGap)
}

// onFile reports whether the file is at a place in the row.
func (s *shape) onFile(at fyne.Position, m metrics) bool {
	in := at.Subtract(s.fileCorner(m))
	return in.X >= 0 && in.X < s.file.Width && in.Y >= 0 && in.Y < s.file.Height
}

func (v *rowView) bindFile(s *shape, m metrics) {
	if s.filed == 0 {
		return
	}
	f, at := &s.row.file.File, s.fileCorner(m)
	if !isPicture(f) {
		v.bindCard(f, fileStatus(f), at, s.file, m)
		return
	}
	const inset, radius = 10, 8
	v.show(v.patch(theme.ColorNameHover, radius), at.X, at.Y, s.file.Width, s.file.Height)
	card := func(status string) {
		v.bindCard(f, status, at.AddXY(inset, 0), s.file.SubtractWidthHeight(2*inset, 0), m)
	}
	if f.State != chat.FileHere {
		card(fileStatus(f))
	} else if p, broken := v.pictures.get(fileRef{s.row.file.room, s.row.key}); broken {
		card(tr(textBadPicture))
	} else if p != nil {
		v.picture.Image, v.picture.CornerRadius = p, radius
		v.picture.Refresh()
		v.show(v.picture, at.X, at.Y, s.file.Width, s.file.Height)
	}
}

// bindCard draws the name of a file, a line below it, and a disc that shows what a click does and how much has come.
func (v *rowView) bindCard(f *chat.File, status string, at fyne.Position, size fyne.Size, m metrics) {
	const inset, ringGap, left = (sizeFileDisc - sizeFileSign) / 2, 3, sizeFileDisc + 10
	ground, below := theme.ColorNamePrimary, colorClock
	if f.State == chat.FileFailed {
		ground, below = theme.ColorNameError, theme.ColorNameError
	}
	top := at.Y + (size.Height-sizeFileDisc)/2
	v.show(v.patch(ground, sizeFileDisc/2), at.X, top, sizeFileDisc, sizeFileDisc)
	sign := theme.NewColoredResource(theme.Icon(fileDeeds[f.State].sign), theme.ColorNameForegroundOnPrimary)
	v.show(canvas.NewImageFromResource(sign), at.X+inset, top+inset, sizeFileSign, sizeFileSign)
	if f.State == chat.FileComing {
		degrees := max(360*float32(f.Here)/float32(max(f.Size, 1)), 12)
		ring := canvas.NewArc(0, degrees, 0.85, theme.Color(theme.ColorNameForegroundOnPrimary))
		v.show(ring, at.X+ringGap, top+ringGap, sizeFileDisc-2*ringGap, sizeFileDisc-2*ringGap)
	}
	x, y, room := at.X+left, at.Y+(size.Height-m.body-m.small)/2, size.Width-left
	v.show(v.word(fitFileName(f.Name, room), textSizeBody, theme.Color(colorText), fyne.TextStyle{Bold: true}), x, y, room, m.body)
	v.show(v.word(fitLine(status, room, textSizeSmall, false), textSizeSmall, theme.Color(below), fyne.TextStyle{}), x, y+m.body, room, m.small)
}

// fileDeeds has what can be done with a file in each state.
var fileDeeds = map[chat.FileState]struct {
	sign fyne.ThemeIconName
	text string
}{
	chat.FileElsewhere: {theme.IconNameDownload, textFileFetch},
	chat.FileComing:    {theme.IconNameCancel, textFileCancel},
	chat.FileFailed:    {theme.IconNameViewRefresh, textFileAgain},
	chat.FileHere:      {theme.IconNameFile, textFileSave},
}

// fileStatus says how large a file is, how much of it has come, or why it has not.
func fileStatus(f *chat.File) string {
	size := textOfFileSize(f.Size)
	switch {
	case f.State == chat.FileComing && f.Here == 0 && !f.Arriving:
		return size + " · " + tr(textFileAwaited)
	case f.State == chat.FileComing:
		return textOfFileSize(f.Here) + " / " + size
	case f.State != chat.FileFailed:
		return size
	case f.Failure == chat.FileDiskFull:
		return tr(textFileDiskFull)
	case f.Failure == chat.FileInvalid:
		return tr(textFileInvalid)
	}
	return tr(textFileDisk)
}

// fitFileName cuts a name to a width in bold letters. Its ending stays, since that says what opening the file does.
func fitFileName(name string, width float32) string {
	name = visibleLine(name)
	stem := name[:len(name)-len(path.Ext(name))]
	end := cutLine(name[len(stem):], width/2, textSizeBody, true)
	return inOne(cutLine(stem, width-textWidth(end, textSizeBody, fyne.TextStyle{Bold: true}), textSizeBody, true) + end)
}
