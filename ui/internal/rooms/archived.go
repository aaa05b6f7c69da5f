package rooms

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

var (
	// ArchiveIcon is a box.
	ArchiveIcon = kit.PathIcon("archive", "M3 4h18v4H3zM4 9.500h16V20H4zM9 12v2h6v-2z")
	filterIcon  = kit.PathIcon("filter", "M3 6h18v2H3zM6 11h12v2H6zM10 16h4v2h-4z")
	pinIcon     = kit.PathIcon("pinned", "M7 2h10v2h-1v6l3 3v2h-6v6l-1 1l-1-1v-6H5v-2l3-3V4H7z")
)

// archiveRow is the content of the "Archived" row.
type archiveRow struct {
	names  string
	unread int  // number of unread archived rooms
	inside bool // the list shows the archived rooms, and this row goes back
}

func (a archiveRow) draw(size fyne.Size) []fyne.CanvasObject {
	const inset = 10 // of the icon in its circle
	s := &kit.Sketch{}
	icon := fyne.Resource(ArchiveIcon)
	below := a.names
	if a.inside {
		icon, below = theme.NavigateBackIcon(), kit.Tr(phrase.ArchivedBack)
	}
	y := (size.Height - kit.SizeAvatarRoom) / 2
	s.Add(canvas.NewCircle(theme.Color(kit.ColorDay)), 6, y, kit.SizeAvatarRoom, kit.SizeAvatarRoom)
	s.Add(mutedIcon(icon), 6+inset, y+inset, kit.SizeAvatarRoom-2*inset, kit.SizeAvatarRoom-2*inset)
	name := kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorText, Bold: true}
	upper, room := (size.Height-name.Height()-kit.TextHeight(kit.TextSizeSmall))/2, size.Width-cellLeft-cellRight
	s.Label(kit.Tr(phrase.ArchivedRooms), name, cellLeft, upper, room)
	if a.unread > 0 && !a.inside {
		room -= s.Badge(kit.Lang().Unread(a.unread), true, size.Width-cellRight, upper+name.Height()) + cellGap
	}
	s.Label(below, kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorMuted}, cellLeft, upper+name.Height()+1, room)
	return s.Objects
}

func mutedIcon(icon fyne.Resource) *canvas.Image {
	return canvas.NewImageFromResource(theme.NewColoredResource(icon, kit.ColorMuted))
}
