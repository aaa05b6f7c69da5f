package messages

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/text/markup"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// A block of code has a button that copies it, in a margin to the right of its lines.

const (
	copyIcon   float32 = 16
	copyMargin float32 = 22
)

var tokenColors = map[markup.Token]fyne.ThemeColorName{
	markup.TokenComment: kit.ColorClock,
	markup.TokenString:  kit.ColorCodeString,
	markup.TokenNumber:  kit.ColorCodeNumber,
	markup.TokenKeyword: kit.ColorCodeKeyword,
}

func isBlock(p markup.Passage) bool { return p.Block }

// copyCorner returns the position of a code block's copy button within the row.
func (s *Shape) copyCorner(block area, m Metrics) fyne.Position {
	return fyne.NewPos(s.Top.X+s.Bubble.Width-kit.PadBubbleSide-copyMargin, s.textTop(m)+block.top+typeset.BlockPad)
}

func (v *rowView) bindCopy(at fyne.Position) {
	icon := canvas.NewImageFromResource(theme.NewColoredResource(theme.ContentCopyIcon(), kit.ColorClock))
	v.show(icon, at.X, at.Y, copyIcon, copyIcon)
}

// copyAt returns the index of the code block whose copy button is at a point in the row, or -1.
func (s *Shape) copyAt(at fyne.Position, m Metrics) int {
	const around = 4
	for n, b := range s.blocks {
		if inside(at, s.copyCorner(b, m).SubtractXY(around, around), fyne.NewSquareSize(copyIcon+2*around)) {
			return n
		}
	}
	return -1
}

// code returns the full source of code block n, including tabs, even if the message is collapsed.
func (s *Shape) code(n int) string {
	for _, p := range markup.Parse(s.row.Body) {
		if p.Block {
			n--
			if n < 0 {
				return p.Text
			}
		}
	}
	return ""
}
