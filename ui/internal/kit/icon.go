package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
)

// NotesIcon is a bookmark.
var NotesIcon = PathIcon("notes", `M7 3h10a2 2 0 0 1 2 2v16l-7-4l-7 4v-16a2 2 0 0 1 2-2z`)

// quiet returns a grey copy of a text-coloured icon, and any other icon unchanged.
func quiet(icon fyne.Resource) fyne.Resource {
	themed, ok := icon.(*theme.ThemedResource)
	if !ok || themed.ThemeColorName() != theme.ColorNameForeground {
		return icon
	}
	grey := *themed
	grey.ColorName = ColorMuted
	return &grey
}

// PathIcon returns a text-coloured icon from SVG path data in a 24×24 view box.
func PathIcon(name, path string) *theme.ThemedResource {
	return theme.NewThemedResource(fyne.NewStaticResource(name+".svg",
		[]byte(`<svg xmlns="http://www.w3.org/2000/svg" width="24" height="24" viewBox="0 0 24 24"><path fill="#000000" d="`+path+`"/></svg>`)))
}
