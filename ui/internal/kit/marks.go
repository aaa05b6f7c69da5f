package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/assets"
)

// SizeMark is the width and height of a small icon beside a name.
const SizeMark float32 = 14

var (
	iconMuted    = fyne.NewStaticResource("muted.svg", assets.MutedSVG)
	iconVerified = fyne.NewStaticResource("verified.svg", assets.VerifiedSVG)
)

// MuteMark returns the icon for a muted room.
func MuteMark() *canvas.Image { return markOf(iconMuted, ColorMuted) }

// VerifiedMark returns the icon for a person whose identity was verified by comparing codes.
func VerifiedMark() *canvas.Image { return markOf(iconVerified, theme.ColorNamePrimary) }

func markOf(icon fyne.Resource, c fyne.ThemeColorName) *canvas.Image {
	mark := canvas.NewImageFromResource(theme.NewColoredResource(icon, c))
	mark.FillMode = canvas.ImageFillContain
	return mark
}
