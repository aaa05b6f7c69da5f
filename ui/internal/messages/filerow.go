package messages

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/present"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/typeset"
)

// layFile measures the file of a message, and returns its width.
func (s *Shape) layFile(room float32, m Metrics) float32 {
	if s.row.File == (present.RowFile{}) {
		return 0
	}
	s.file = fyne.NewSize(min(pictures.FrameWidth, room), max(files.SizeFileDisc, m.body+m.small))
	if present.IsPicture(&s.row.File.File) {
		s.file.Height = s.file.Width * pictures.FrameHeight / pictures.FrameWidth
	}
	s.filed = s.file.Height + 2*files.FileGap
	return s.file.Width
}

// FileCorner is where the file begins in the row.
func (s *Shape) FileCorner(m Metrics) fyne.Position {
	return fyne.NewPos(s.Top.X+kit.PadBubbleSide, s.textTop(m)-s.filed+files.FileGap)
}

// onFile reports whether the file is at a place in the row.
func (s *Shape) onFile(at fyne.Position, m Metrics) bool {
	in := at.Subtract(s.FileCorner(m))
	return in.X >= 0 && in.X < s.file.Width && in.Y >= 0 && in.Y < s.file.Height
}

func (v *rowView) bindFile(s *Shape, m Metrics) {
	if s.filed == 0 {
		return
	}
	f, at := &s.row.File.File, s.FileCorner(m)
	if !present.IsPicture(f) {
		v.bindCard(f, present.FileStatus(kit.Lang(), f), at, s.file, m)
		return
	}
	const inset, radius = 10, 8
	v.show(v.patch(theme.ColorNameHover, radius), at.X, at.Y, s.file.Width, s.file.Height)
	card := func(status string) {
		v.bindCard(f, status, at.AddXY(inset, 0), s.file.SubtractWidthHeight(2*inset, 0), m)
	}
	if f.State != chat.FileHere {
		card(present.FileStatus(kit.Lang(), f))
	} else if p, broken := v.pictures.Get(pictures.FileRef{Room: s.row.File.Room, ID: s.row.Key}); broken {
		card(kit.Tr(phrase.BadPicture))
	} else if p != nil {
		v.Picture.Image, v.Picture.CornerRadius = p, radius
		v.Picture.Refresh()
		v.show(v.Picture, at.X, at.Y, s.file.Width, s.file.Height)
	}
}

// bindCard draws the name of a file, a line below it, and a disc that shows what a click does and how much has come.
func (v *rowView) bindCard(f *chat.File, status string, at fyne.Position, size fyne.Size, m Metrics) {
	const inset, ringGap, left = (files.SizeFileDisc - files.SizeFileSign) / 2, 3, files.SizeFileDisc + 10
	ground, below := theme.ColorNamePrimary, kit.ColorClock
	if f.State == chat.FileFailed {
		ground, below = theme.ColorNameError, theme.ColorNameError
	}
	top := at.Y + (size.Height-files.SizeFileDisc)/2
	v.show(v.patch(ground, files.SizeFileDisc/2), at.X, top, files.SizeFileDisc, files.SizeFileDisc)
	sign := theme.NewColoredResource(theme.Icon(files.FileDeeds[f.State].Sign), theme.ColorNameForegroundOnPrimary)
	v.show(canvas.NewImageFromResource(sign), at.X+inset, top+inset, files.SizeFileSign, files.SizeFileSign)
	if f.State == chat.FileComing {
		degrees := max(360*float32(f.Here)/float32(max(f.Size, 1)), 12)
		ring := canvas.NewArc(0, degrees, 0.85, theme.Color(theme.ColorNameForegroundOnPrimary))
		v.show(ring, at.X+ringGap, top+ringGap, files.SizeFileDisc-2*ringGap, files.SizeFileDisc-2*ringGap)
	}
	x, y, room := at.X+left, at.Y+(size.Height-m.body-m.small)/2, size.Width-left
	v.show(v.word(files.FitFileName(f.Name, room), kit.TextSizeBody, theme.Color(kit.ColorText), fyne.TextStyle{Bold: true}), x, y, room, m.body)
	v.show(v.word(typeset.FitLine(status, room, kit.TextSizeSmall, false), kit.TextSizeSmall, theme.Color(below), fyne.TextStyle{}), x, y+m.body, room, m.small)
}
