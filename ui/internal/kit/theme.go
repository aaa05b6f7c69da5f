package kit

import (
	"image/color"
	"maps"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale"
	"tertulia/internal/view/monogram"
)

// Colour names in addition to Fyne's.
const (
	ColorSidebar     fyne.ThemeColorName = "tertuliaSidebar"
	ColorBubble      fyne.ThemeColorName = "tertuliaBubble"
	ColorBubbleMine  fyne.ThemeColorName = "tertuliaBubbleMine"
	ColorText        fyne.ThemeColorName = "tertuliaText"
	ColorSecondary   fyne.ThemeColorName = "tertuliaSecondary" // placeholders in a bubble, and explanations
	ColorMuted       fyne.ThemeColorName = "tertuliaMuted"
	ColorClock       fyne.ThemeColorName = "tertuliaClock" // the time on a bubble
	ColorDay         fyne.ThemeColorName = "tertuliaDay"
	ColorDayText     fyne.ThemeColorName = "tertuliaDayText"
	ColorNotice      fyne.ThemeColorName = "tertuliaNotice"
	ColorNoticeText  fyne.ThemeColorName = "tertuliaNoticeText"
	ColorToast       fyne.ThemeColorName = "tertuliaToast"
	ColorToastText   fyne.ThemeColorName = "tertuliaToastText"
	ColorBadge       fyne.ThemeColorName = "tertuliaBadge"
	ColorOnline      fyne.ThemeColorName = "tertuliaOnline"
	ColorOffline     fyne.ThemeColorName = "tertuliaOffline"
	ColorShade       fyne.ThemeColorName = "tertuliaShade"
	ColorCrown       fyne.ThemeColorName = "tertuliaCrown" // marks the leader
	ColorAlarm       fyne.ThemeColorName = "tertuliaAlarm" // for faults that should never happen
	ColorAlarmText   fyne.ThemeColorName = "tertuliaAlarmText"
	ColorViewer      fyne.ThemeColorName = "tertuliaViewer" // behind a viewed picture; dark in both themes
	ColorViewerMuted fyne.ThemeColorName = "tertuliaViewerMuted"
	ColorCodeKeyword fyne.ThemeColorName = "tertuliaCodeKeyword"
	ColorCodeString  fyne.ThemeColorName = "tertuliaCodeString"
	ColorCodeNumber  fyne.ThemeColorName = "tertuliaCodeNumber"
)

// Text sizes in device-independent pixels. Only SetTextSize changes them, on the toolkit's goroutine, before
// the window is rebuilt.
var (
	TextSizeBody    float32 = 14
	TextSizeSmall   float32 = 12
	TextSizeTiny    float32 = 11
	TextSizeHeading float32 = 17

	sizeLabel float32 = 140 // width of a fact's label
)

// SetTextSize makes all text "small", "large" or "largest". Any other name is the normal size.
func SetTextSize(s string) {
	TextSizeBody, TextSizeSmall, TextSizeTiny, TextSizeHeading = 14, 12, 11, 17
	switch s {
	case "small":
		TextSizeBody, TextSizeSmall, TextSizeTiny, TextSizeHeading = 13, 11, 10, 16
	case "large":
		TextSizeBody, TextSizeSmall, TextSizeTiny, TextSizeHeading = 16, 14, 12, 19
	case "largest":
		TextSizeBody, TextSizeSmall, TextSizeTiny, TextSizeHeading = 19, 16, 14, 22
	}
	sizeLabel = forText(140)
}

// forText scales a width designed for the normal text size to the current text size. It never shrinks the
// width.
func forText(width float32) float32 { return max(width, width*TextSizeBody/14) }

// Other sizes, in device-independent pixels.
const (
	MinWidth       float32 = 460 // minimum window width; fits a dialog
	MinHeight      float32 = 360
	SizeSwatch     float32 = 30
	SizeAvatar     float32 = 36
	SizeAvatarRoom float32 = 44
	SizeForm       float32 = 420

	PadEdge        float32 = 16 // window edge to content
	PadRow         float32 = 3  // between messages of one author
	PadGroup       float32 = 12 // between authors
	PadBubbleSide  float32 = 12
	PadBubbleTop   float32 = 7
	PadList        float32 = 12 // above the first and below the last message
	RadiusBubble   float32 = 14
	RadiusCorner   float32 = 4 // the corner that points at the author
	MaxBubbleWidth float32 = 580
)

type palette map[fyne.ThemeColorName]color.NRGBA

// shade is a colour's value in the light and the dark theme.
type shade struct{ light, dark color.NRGBA }

var lightPalette, darkPalette = palettes(map[fyne.ThemeColorName]shade{
	theme.ColorNameBackground:          {rgb(0xf3f1ec), rgb(0x101415)},
	theme.ColorNameForeground:          {rgb(0x1d2523), rgb(0xe6ebe9)},
	theme.ColorNamePrimary:             {rgb(0x0f766e), rgb(0x3aa597)},
	theme.ColorNameForegroundOnPrimary: {rgb(0xffffff), rgb(0x06211d)},
	theme.ColorNameButton:              {rgb(0xe6e8e4), rgb(0x283032)},
	theme.ColorNameDisabledButton:      {rgb(0xe4e5e1), rgb(0x222829)},
	theme.ColorNameDisabled:            {rgb(0x8b9592), rgb(0x738080)},
	theme.ColorNamePlaceHolder:         {rgb(0x75807d), rgb(0x87938f)},
	theme.ColorNameHover:               {rgba(0x0f2622, 0x0f), rgba(0xe6ebe9, 0x10)},
	theme.ColorNamePressed:             {rgba(0x0f2622, 0x1f), rgba(0xe6ebe9, 0x20)},
	theme.ColorNameFocus:               {rgba(0x0f766e, 0x40), rgba(0x3aa597, 0x50)},
	theme.ColorNameSelection:           {rgb(0xdcece8), rgb(0x1f3f3b)},
	theme.ColorNameInputBackground:     {rgb(0xffffff), rgb(0x1f2628)},
	theme.ColorNameInputBorder:         {rgb(0x808a86), rgb(0x66736f)},
	theme.ColorNameSeparator:           {rgb(0xe2e2dd), rgb(0x262d2f)},
	theme.ColorNameOverlayBackground:   {rgb(0xfbfaf7), rgb(0x1a2022)},
	theme.ColorNameMenuBackground:      {rgb(0xffffff), rgb(0x232a2c)},
	theme.ColorNameScrollBar:           {rgba(0x1d2523, 0x66), rgba(0xe6ebe9, 0x66)},
	theme.ColorNameScrollBarBackground: {rgba(0x1d2523, 0x00), rgba(0xe6ebe9, 0x00)},
	theme.ColorNameShadow:              {rgba(0x1d2523, 0x2a), rgba(0x000000, 0x60)},
	theme.ColorNameHyperlink:           {rgb(0x0b6a9c), rgb(0x6cb8e6)},
	theme.ColorNameForegroundOnError:   {rgb(0xffffff), rgb(0x2b0703)},
	theme.ColorNameError:               {rgb(0xb3372b), rgb(0xef7d70)},
	theme.ColorNameHeaderBackground:    {rgb(0xffffff), rgb(0x181e20)},

	ColorSidebar:     {rgb(0xffffff), rgb(0x181e20)},
	ColorBubble:      {rgb(0xffffff), rgb(0x20282a)},
	ColorBubbleMine:  {rgb(0xc6efdf), rgb(0x1d4a44)},
	ColorText:        {rgb(0x1d2523), rgb(0xe6ebe9)},
	ColorSecondary:   {rgb(0x55615e), rgb(0xb4bebb)},
	ColorMuted:       {rgb(0x6b7673), rgb(0x8d9995)},
	ColorClock:       {rgb(0x55615e), rgb(0xa7b2af)},
	ColorDay:         {rgb(0xe2e3dd), rgb(0x232b2d)},
	ColorDayText:     {rgb(0x515c59), rgb(0xa9b4b1)},
	ColorNotice:      {rgb(0xfbe9d6), rgb(0x46331c)},
	ColorNoticeText:  {rgb(0x6b3a0c), rgb(0xf5d7ab)},
	ColorToast:       {rgb(0x2f3a38), rgb(0x394446)},
	ColorToastText:   {rgb(0xffffff), rgb(0xf2f5f4)},
	ColorBadge:       {rgb(0x0f766e), rgb(0x3aa597)},
	ColorOnline:      {rgb(0x2f9e5b), rgb(0x4cc37c)},
	ColorOffline:     {rgb(0xc27a1a), rgb(0xe0a24a)},
	ColorShade:       {rgba(0x1d2523, 0x1c), rgba(0x000000, 0x50)},
	ColorCrown:       {rgb(0xb07d05), rgb(0xf0c04a)},
	ColorAlarm:       {rgb(0xfbdfdb), rgb(0x4f211d)},
	ColorAlarmText:   {rgb(0x7d150b), rgb(0xffd0c8)},
	ColorViewer:      {rgb(0x0b0e0f), rgb(0x0b0e0f)},
	ColorViewerMuted: {rgb(0xa7b2af), rgb(0xa7b2af)},
	ColorCodeKeyword: {rgb(0x7a2fb0), rgb(0xdcb8ff)},
	ColorCodeString:  {rgb(0x17622a), rgb(0xa5e0a0)},
	ColorCodeNumber:  {rgb(0x9a3f00), rgb(0xffc48a)},
})

func palettes(shades map[fyne.ThemeColorName]shade) (light, dark palette) {
	light, dark = palette{}, palette{}
	for name, s := range shades {
		light[name], dark[name] = s.light, s.dark
	}
	return light, dark
}

// AvatarColors tell authors apart; white text is readable on all of them.
var AvatarColors = [monogram.Colors]color.NRGBA{
	rgb(0xcc3b33), rgb(0x00808c), rgb(0x2d6bd8), rgb(0x8a4fd3),
	rgb(0xa85c00), rgb(0xc8358f), rgb(0x35841f), rgb(0x666b73),
}

// OnAvatar is the colour of the initials on an avatar.
var OnAvatar = rgb(0xffffff)

// Seating assigns colours to the people in the open room. It is changed only on the toolkit's goroutine.
var Seating monogram.ColorMap

// AvatarColor returns the colour of a person in the open room.
func AvatarColor(id string) color.NRGBA { return AvatarColors[Seating.Color(id)] }

// accents are the alternative colours for controls and the user's own messages. The default, teal, is in the
// base palettes.
var accents = map[string]shade{
	"blue":   {rgb(0x2563a8), rgb(0x6faaeb)},
	"violet": {rgb(0x6b4aa8), rgb(0xab92ea)},
	"rose":   {rgb(0xa83862), rgb(0xe58aab)},
	"amber":  {rgb(0x855608), rgb(0xd8a548)},
}

// tinted returns a copy of p with accent instead of teal.
func tinted(p palette, accent, ink color.NRGBA, strong, faint float64) palette {
	out := maps.Clone(p)
	out[theme.ColorNamePrimary] = accent
	out[theme.ColorNameForegroundOnPrimary] = ink
	out[ColorBadge] = accent
	focus := accent
	focus.A = p[theme.ColorNameFocus].A
	out[theme.ColorNameFocus] = focus
	out[theme.ColorNameSelection] = mix(accent, p[ColorSidebar], faint)
	out[ColorBubbleMine] = mix(accent, p[ColorBubble], strong)
	return out
}

// mix blends two colours; share is the fraction of a.
func mix(a, b color.NRGBA, share float64) color.NRGBA {
	of := func(a, b uint8) uint8 { return uint8(float64(a)*share + float64(b)*(1-share) + 0.5) }
	return color.NRGBA{R: of(a.R, b.R), G: of(a.G, b.G), B: of(a.B, b.B), A: 255}
}

// appTheme is our palette and spacing over the toolkit's fonts and icons. It
// follows the light or dark variant of the system unless one was chosen.
type appTheme struct {
	fyne.Theme
	look        string
	lang        locale.Language
	light, dark palette
}

// DesktopLook is the desktop's colour scheme, "light" or "dark", or "" to use Fyne's detection. It is changed
// only on the toolkit's goroutine.
var DesktopLook string

// NewTheme returns the theme with a look, "light" or "dark", an accent colour and a language.
// Any other look follows the system, and an unknown accent is teal.
func NewTheme(look, accent string, lang locale.Language) fyne.Theme {
	t := appTheme{theme.DefaultTheme(), look, lang, lightPalette, darkPalette}
	if a, ok := accents[accent]; ok {
		t.light = tinted(lightPalette, a.light, rgb(0xffffff), 0.17, 0.09)
		t.dark = tinted(darkPalette, a.dark, mix(a.dark, rgb(0), 0.16), 0.2, 0.12)
	}
	return t
}

// Color implements fyne.Theme.
func (t appTheme) Color(name fyne.ThemeColorName, variant fyne.ThemeVariant) color.Color {
	look := t.look
	if look != "light" && look != "dark" {
		look = DesktopLook
	}
	switch look {
	case "light":
		variant = theme.VariantLight
	case "dark":
		variant = theme.VariantDark
	}
	p := t.light
	if variant == theme.VariantDark {
		p = t.dark
	}
	if c, ok := p[name]; ok {
		return c
	}
	return t.Theme.Color(name, variant)
}

// Size implements fyne.Theme.
func (t appTheme) Size(name fyne.ThemeSizeName) float32 {
	switch name {
	case theme.SizeNameText:
		return TextSizeBody
	case theme.SizeNameCaptionText:
		return TextSizeSmall
	case theme.SizeNameSubHeadingText:
		return TextSizeHeading
	case theme.SizeNamePadding:
		return 4
	case theme.SizeNameInnerPadding:
		return 9
	case theme.SizeNameInputRadius, theme.SizeNameButtonRadius, theme.SizeNameSelectionRadius:
		return 10
	case theme.SizeNameMenuRadius:
		return 8
	case theme.SizeNameScrollBar:
		return 8
	case theme.SizeNameSeparatorThickness:
		return 1
	case theme.SizeNameModalBlurRadius:
		return 0 // with software rendering, blurring behind a dialog dominates the drawing time
	}
	return t.Theme.Size(name)
}

// AuthorColor returns the text colour for an author's name: the avatar colour, lightened in the dark theme.
func AuthorColor(id string) color.NRGBA {
	c := AvatarColor(id)
	if !Dark() {
		return c
	}
	lift := func(v uint8) uint8 { return v + uint8((255-int(v))*2/5) }
	return color.NRGBA{R: lift(c.R), G: lift(c.G), B: lift(c.B), A: 255}
}

// Dark reports whether the dark theme is in effect.
func Dark() bool {
	red, _, _, _ := theme.Color(ColorBubble).RGBA()
	return red < 0x8000
}

func rgb(v uint32) color.NRGBA { return rgba(v, 0xff) }

func rgba(v uint32, alpha uint8) color.NRGBA {
	return color.NRGBA{R: uint8(v >> 16), G: uint8(v >> 8), B: uint8(v), A: alpha}
}

// Lang returns the language of the running application. Like the look, it is part of the theme.
func Lang() locale.Language {
	if app := fyne.CurrentApp(); app != nil {
		if t, ok := app.Settings().Theme().(appTheme); ok {
			return t.lang
		}
	}
	return locale.English
}

// Tr translates a constant of package phrase into the application's language.
func Tr(text string, blanks ...locale.Args) string { return Lang().Tr(text, blanks...) }
