package rooms

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// Folders is the row of tabs above the room list. It is hidden while there are no folders.
type Folders struct {
	Win fyne.Window
	// OnChange is called with all folders after the user has changed one.
	OnChange func([]chat.Folder)

	Root *fyne.Container
	Tabs *fyne.Container // the button for all rooms, then one for each folder
	Menu *kit.Button     // renames or deletes the selected folder

	all       []chat.Folder
	selected  string // the name of the selected folder, or "" for all rooms
	rooms     []chat.Room
	rearrange func() // redraws the room list
}

func newFolders(rearrange func()) *Folders {
	f := &Folders{Tabs: container.NewHBox(), rearrange: rearrange}
	f.Menu = kit.NewMenuButton(func() []*fyne.MenuItem {
		return []*fyne.MenuItem{
			kit.Item(kit.Tr(phrase.FolderRename), theme.DocumentCreateIcon(), f.askRename),
			kit.DangerItem(kit.Tr(phrase.FolderDelete), theme.DeleteIcon(), f.askDelete),
		}
	})
	row := container.NewBorder(nil, nil, nil, f.Menu, container.NewHScroll(f.Tabs))
	f.Root = container.NewStack(kit.Padded(0, 6, kit.PadEdge-4, 8, row))
	f.Root.Hide()
	return f
}

// Restore sets the folders that were saved, or that have come from a linked device.
func (f *Folders) Restore(all []chat.Folder) {
	f.all = all
	if f.find(f.selected) < 0 {
		f.selected = ""
	}
	f.draw()
}

// setRooms sets the rooms whose unread counts the tabs show. A successor takes the place of the rooms that it continues.
func (f *Folders) setRooms(rooms []chat.Room) {
	f.rooms = rooms
	for i := range rooms {
		for _, earlier := range rooms[i].Continues {
			f.replace(earlier, rooms[i].ID)
		}
	}
}

func (f *Folders) replace(room, successor string) {
	for i := range f.all {
		at := slices.Index(f.all[i].Rooms, room)
		if at < 0 {
			continue
		}
		f.all = slices.Clone(f.all) // the saved state shares the old folders
		f.all[i].Rooms = slices.Clone(f.all[i].Rooms)
		f.all[i].Rooms[at] = successor
		f.OnChange(f.all)
	}
}

// Select lists only the rooms of the folder with a name, or all rooms if name is "".
func (f *Folders) Select(name string) {
	f.selected = name
	f.rearrange()
}

// find returns the index of the folder with a name, or -1.
func (f *Folders) find(name string) int {
	return slices.IndexFunc(f.all, func(folder chat.Folder) bool { return strings.EqualFold(folder.Name, name) })
}

// hides reports whether the selected folder leaves a room out.
func (f *Folders) hides(room string) bool {
	i := f.find(f.selected)
	return i >= 0 && !slices.Contains(f.all[i].Rooms, room)
}

// draw updates the tabs. Each shows how many of its rooms are unread.
func (f *Folders) draw() {
	kit.SetVisible(f.Root, len(f.all) > 0)
	kit.SetVisible(f.Menu, f.selected != "")
	for len(f.Tabs.Objects) <= len(f.all) {
		f.Tabs.Add(kit.NewButton("", nil, nil))
	}
	f.Tabs.Objects = f.Tabs.Objects[:len(f.all)+1]
	f.drawTab(0, "", func(r *chat.Room) bool { return !r.Settings.Archived })
	for i, folder := range f.all {
		f.drawTab(i+1, folder.Name, func(r *chat.Room) bool { return slices.Contains(folder.Rooms, r.ID) })
	}
	if f.Root.Visible() {
		f.Root.Refresh()
	}
}

func (f *Folders) drawTab(i int, name string, contains func(*chat.Room) bool) {
	unread := 0
	for i := range f.rooms {
		if room := &f.rooms[i]; contains(room) && present.IsUnread(room) {
			unread++
		}
	}
	tab := f.Tabs.Objects[i].(*kit.Button)
	tab.Text = name
	if name == "" {
		tab.Text = kit.Tr(phrase.FolderAll)
	}
	if unread > 0 {
		tab.Text += " (" + kit.Lang().Unread(unread) + ")"
	}
	tab.Importance = widget.LowImportance
	if name == f.selected {
		tab.Importance = widget.HighImportance
	}
	tab.OnTapped = func() { f.Select(name) }
}

// change edits a copy of the folders, because the saved state shares the old ones.
func (f *Folders) change(edit func([]chat.Folder) []chat.Folder) {
	f.all = edit(slices.Clone(f.all))
	f.OnChange(f.all)
	f.rearrange()
}

// changeNamed is like change for the folder with a name. It does nothing if a linked device has deleted that folder meanwhile.
func (f *Folders) changeNamed(name string, edit func(all []chat.Folder, i int) []chat.Folder) {
	if i := f.find(name); i >= 0 {
		f.change(func(all []chat.Folder) []chat.Folder { return edit(all, i) })
	}
}

// AskFor opens the menu of ItemsFor at a position. If there is no folder yet, it asks for the name of the first.
func (f *Folders) AskFor(room string, at fyne.Position) {
	if len(f.all) == 0 {
		f.askNew(room)
		return
	}
	kit.PopMenu(f.Win.Canvas(), at, f.ItemsFor(room)...)
}

// ItemsFor returns the menu that puts a room into folders and takes it out of them.
func (f *Folders) ItemsFor(room string) []*fyne.MenuItem {
	var items []*fyne.MenuItem
	for _, folder := range f.all {
		item := kit.Item(folder.Name, nil, func() { f.toggle(folder.Name, room) })
		item.Checked = slices.Contains(folder.Rooms, room)
		items = append(items, item)
	}
	if len(f.all) < chat.MaxFolders {
		items = append(items, kit.Item(kit.Tr(phrase.FolderNew), theme.ContentAddIcon(), func() { f.askNew(room) }))
	}
	return items
}

func (f *Folders) toggle(name, room string) {
	f.changeNamed(name, func(all []chat.Folder, i int) []chat.Folder {
		rooms := slices.Clone(all[i].Rooms)
		if at := slices.Index(rooms, room); at >= 0 {
			rooms = slices.Delete(rooms, at, at+1)
		} else {
			rooms = append(rooms, room)
		}
		all[i].Rooms = rooms
		return all
	})
}

func (f *Folders) askNew(room string) {
	f.askName(phrase.FolderNew, "", func(name string) {
		f.change(func(all []chat.Folder) []chat.Folder {
			return append(all, chat.Folder{Name: name, Rooms: []string{room}})
		})
	})
}

func (f *Folders) askRename() {
	old := f.selected
	f.askName(phrase.FolderRename, old, func(name string) {
		f.changeNamed(old, func(all []chat.Folder, i int) []chat.Folder {
			f.selected = name
			all[i].Name = name
			return all
		})
	})
}

// askName asks for a name that no other folder has.
func (f *Folders) askName(title, now string, save func(name string)) {
	field := sheets.NewNameField(kit.Tr(phrase.FolderName), "")
	field.Entry.SetText(now)
	body := kit.Column(2, field.Root, kit.Small(kit.Tr(phrase.FolderAbout)))
	s := kit.NewSheet(f.Win, kit.Tr(title), kit.Tr(phrase.Cancel), kit.Tr(phrase.Save), body, field.Submit)
	field.Remark.OnSize = s.Fit
	field.OnSubmit = func(name string) {
		if f.find(name) >= 0 && !strings.EqualFold(name, now) {
			field.Remark.Set(kit.Tr(phrase.FolderTaken), true)
			return
		}
		s.Hide()
		save(name)
	}
	s.First = field.Entry
	s.Show()
	field.SelectAll()
}

func (f *Folders) askDelete() {
	name := f.selected
	about := kit.Tr(phrase.FolderDeleteAbout, locale.Args{"Name": name})
	body := kit.Paragraph(about, theme.SizeNameText, kit.ColorText, false)
	var s *kit.Sheet
	s = kit.NewSheet(f.Win, kit.Tr(phrase.FolderDelete), kit.Tr(phrase.Cancel), kit.Tr(phrase.Remove), body, func() {
		s.Hide()
		f.selected = ""
		f.changeNamed(name, func(all []chat.Folder, i int) []chat.Folder { return slices.Delete(all, i, i+1) })
	})
	s.Action.Importance = widget.DangerImportance
	s.First = s.Dismiss
	s.Show()
}
