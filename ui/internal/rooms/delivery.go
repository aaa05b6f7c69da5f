package rooms

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// drawDeliveryStatus draws a message's delivery status icon, a clock or ticks, right-aligned at right and centred
// on y. It returns the width used.
func drawDeliveryStatus(s *kit.Sketch, stand rowview.Delivery, right, y float32) float32 {
	const radius = 4.5 // of the clock icon
	ink := theme.Color(kit.ColorMuted)
	strokes := func(from, corner, to fyne.Position, width float32) {
		s.Objects = append(s.Objects,
			&canvas.Line{Position1: from, Position2: corner, StrokeColor: ink, StrokeWidth: width},
			&canvas.Line{Position1: corner, Position2: to, StrokeColor: ink, StrokeWidth: width})
	}
	tick := func(x float32) { strokes(fyne.NewPos(x, y+0.5), fyne.NewPos(x+3, y+3.5), fyne.NewPos(x+9, y-3.5), 1.5) }
	switch stand {
	case rowview.DeliveryLocal:
		x := right - radius
		s.Add(&canvas.Circle{StrokeColor: ink, StrokeWidth: 1.2}, x-radius, y-radius, 2*radius, 2*radius)
		strokes(fyne.NewPos(x, y-2.5), fyne.NewPos(x, y+0.5), fyne.NewPos(x+2, y+0.5), 1.2)
	case rowview.DeliveryReceived:
		tick(right - 9)
	case rowview.DeliveryRead:
		ink = theme.Color(theme.ColorNamePrimary)
		tick(right - 14)
		tick(right - 9)
	case rowview.DeliveryNone:
		return 0
	}
	return 14
}
