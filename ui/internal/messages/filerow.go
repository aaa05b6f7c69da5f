package messages

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

const cardWidth, maxCardWidth = 280, 430 // points; a card grows to show the file's name

// layFile measures the card of a non-picture attachment and returns its width.
func (s *Shape) layFile(room float32, m Metrics) float32 {
	if s.row.File == (rowview.RowFile{}) {
		return 0
	}
	wanted := max(cardWidth, files.SizeFileDisc+10+files.FileNameWidth(s.row.File.Name))
	s.file = fyne.NewSize(min(wanted, maxCardWidth, room), max(files.SizeFileDisc, m.body+m.small))
	s.lift, s.fileHeight = files.FileGap, s.file.Height+2*files.FileGap
	return s.file.Width
}

// FileCorner returns the attachment's top left corner within the row.
func (s *Shape) FileCorner(m Metrics) fyne.Position {
	at := fyne.NewPos(s.Top.X+kit.PadBubbleSide, s.textTop(m)-s.fileHeight+s.lift)
	if s.tiles != nil {
		at.X = s.Top.X + (s.Bubble.Width-s.file.Width)/2
	}
	return at
}

// onFile reports whether a point in the row is on the attachment.
func (s *Shape) onFile(at fyne.Position, m Metrics) bool { return inside(at, s.FileCorner(m), s.file) }

// onCard reports whether a point in the row is on an attachment's card. Without a caption, the card extends
// to the bottom of the bubble.
func (s *Shape) onCard(at fyne.Position, m Metrics) bool {
	top, bottom := s.textTop(m)-s.fileHeight, s.textTop(m)
	if !s.hasHead() {
		top = s.Top.Y
	}
	if s.row.File.Alone {
		bottom = s.Height
	}
	corner := fyne.NewPos(s.Top.X, top)
	size := fyne.NewSize(s.Bubble.Width, bottom-top)
	return s.tiles == nil && s.fileHeight > 0 && inside(at, corner, size)
}

func (v *rowView) bindFile(s *Shape, m Metrics) {
	if f := &s.row.File.File; s.tiles != nil {
		v.bindPictures(s, m)
	} else if s.fileHeight > 0 && rowview.IsVoice(f) {
		v.bindVoice(f, s.FileCorner(m), s.file, m)
	} else if s.fileHeight > 0 {
		v.bindCard(f, rowview.FileStatus(kit.Lang(), f), s.FileCorner(m), s.file, m)
	}
}

// bindDisc draws an attachment's round action icon and download progress ring.
func (v *rowView) bindDisc(f *chat.File, at fyne.Position) {
	const inset, ringGap = (files.SizeFileDisc - files.SizeFileSign) / 2, 3
	ground := theme.ColorNamePrimary
	if f.State == chat.FileFailed {
		ground = theme.ColorNameError
	}
	v.show(v.patch(ground, files.SizeFileDisc/2), at.X, at.Y, files.SizeFileDisc, files.SizeFileDisc)
	sign := theme.NewColoredResource(theme.Icon(files.SignOf(f)), theme.ColorNameForegroundOnPrimary)
	v.show(canvas.NewImageFromResource(sign), at.X+inset, at.Y+inset, files.SizeFileSign, files.SizeFileSign)
	if f.State == chat.FileComing {
		degrees := max(360*float32(f.Here)/float32(max(f.Size, 1)), 12)
		ring := canvas.NewArc(0, degrees, 0.85, theme.Color(theme.ColorNameForegroundOnPrimary))
		v.show(ring, at.X+ringGap, at.Y+ringGap, files.SizeFileDisc-2*ringGap, files.SizeFileDisc-2*ringGap)
	}
}

// bindCard draws an attachment's action icon, name and status line.
func (v *rowView) bindCard(f *chat.File, status string, at fyne.Position, size fyne.Size, m Metrics) {
	const left = files.SizeFileDisc + 10
	below := kit.ColorClock
	if f.State == chat.FileFailed {
		below = theme.ColorNameError
	}
	v.bindDisc(f, at.AddXY(0, (size.Height-files.SizeFileDisc)/2))
	x := at.X + left
	y := at.Y + (size.Height-m.body-m.small)/2
	room := size.Width - left
	name := files.FitFileName(f.Name, room)
	v.show(v.word(name, kit.TextSizeBody, theme.Color(kit.ColorText), fyne.TextStyle{Bold: true}), x, y, room, m.body)
	fitted := typeset.FitLine(status, room, kit.TextSizeSmall, false)
	v.show(v.word(fitted, kit.TextSizeSmall, theme.Color(below), fyne.TextStyle{}), x, y+m.body, room, m.small)
}
