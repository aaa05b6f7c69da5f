package files

import (
	"context"
	"image"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat/picture"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
)

// Chooser is the built-in file chooser, used if the desktop has none. Its text field holds a folder path,
// optionally followed by words that filter the list.
type Chooser struct {
	*kit.Sheet
	calls  *present.Calls
	Picker *kit.Picker
	Paths  []string // one per list item; folders end with Separator
	listed string   // the last folder that had matching files, as it is typed
	ticked []string
	enter  bool // the next pick comes from Enter rather than from a click

	isReading  bool // a folder is being read
	onePicture bool // only pictures are listed, and picking one ends the dialog
	chosen     func(paths []string)
	thumbnails pictures.Cache[string] // by path
}

// Separator ends the path of a folder.
const Separator = string(filepath.Separator)

// The list has as many rows as fit into the window beside chooserFrame points for the rest of the dialog.
const (
	minChooserRows, maxChooserRows = 3, 12
	chooserFrame                   = 230
)

// ShowChooser opens a chooser in the home directory, for several files or for one picture.
func ShowChooser(win fyne.Window, l *present.Calls, onePicture bool, chosen func(paths []string)) *Chooser {
	row := kit.PickHeight + theme.Padding()
	p := kit.NewPicker("", min(max(int((win.Canvas().Size().Height-chooserFrame)/row), minChooserRows), maxChooserRows))
	c := &Chooser{calls: l, Picker: p, onePicture: onePicture, chosen: chosen}
	c.thumbnails = pictures.Cache[string]{
		OnRead: func(string) { p.List.Refresh() },
		Calls:  l,
		Most:   2 * maxChooserRows,
		Read:   readThumbnail,
	}
	title, hint := phrase.ChooseFiles, phrase.ChooseHow
	act := kit.Tr(phrase.Open)
	if onePicture {
		title, hint = phrase.RoomPicture, phrase.PortraitHint
		act = ""
	}
	listing := container.New(&kit.FixedHeight{Height: float32(p.Most) * row}, p.Box, p.None)
	p.Root = kit.Column(4, p.Entry, listing, kit.Small(kit.Tr(hint)))
	c.Sheet = kit.NewSheet(win, kit.Tr(title), kit.Tr(phrase.Cancel), act, p.Root, func() {
		c.Hide()
		chosen(c.ticked)
	})
	p.OnType = c.list
	p.OnPick = c.pick
	p.OnClose = c.Hide
	p.OnShortcut = c.CtrlEnter
	p.Thumbnail = c.thumbnail
	p.OnKey = func(k *fyne.KeyEvent) bool {
		c.enter = k.Name == fyne.KeyReturn || k.Name == fyne.KeyEnter
		return false
	}
	c.First = p.Entry
	if !onePicture {
		c.Action.Disable()
	}
	c.Show()
	c.Enter("~" + Separator)
	return c
}

// Enter lists a folder.
func (c *Chooser) Enter(folder string) {
	c.Picker.Entry.SetText(folder)
	c.Picker.Entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyEnd})
}

// list reads the folder that the field names. Only one read runs at a time, so that fast typing builds no backlog.
func (c *Chooser) list(typed string) {
	if c.isReading {
		return
	}
	c.isReading = true
	folder, words := filepath.Split(typed)
	if i := strings.LastIndex(folder, "//"); i >= 0 { // an absolute path was typed after the existing text
		folder = folder[i+1:]
	}
	folder = kit.FromHome(filepath.Clean(folder))
	read := func(context.Context) ([]os.FileInfo, error) { return filesIn(folder, words), nil }
	present.Fetch(c.calls, read, func(files []os.FileInfo, err error) {
		c.isReading = false
		c.Fail(err)
		if now := strings.TrimSpace(c.Picker.Entry.Text); now != typed {
			c.list(now)
			return
		}
		c.show(folder, words, files)
	})
}

// show lists the files of a folder that match words.
func (c *Chooser) show(folder, words string, files []os.FileInfo) {
	if len(files) > 0 {
		c.listed = typedFolder(folder)
	}
	var items []kit.PickItem
	c.Paths = nil
	if words == "" && filepath.Dir(folder) != folder {
		up := strings.TrimSuffix(filepath.Dir(folder), Separator) + Separator
		c.Paths = []string{up}
		items = []kit.PickItem{{Icon: theme.IconNameFolder, Title: "..", Text: markup.VisibleLine(up)}}
	}
	c.Picker.First = len(items) // the item after ".."
	for _, f := range files {
		if c.onePicture && !f.IsDir() && !namesPicture(f.Name()) {
			continue
		}
		if f.Name() == words {
			c.Picker.First = len(items)
		}
		path := filepath.Join(folder, f.Name())
		item := kit.PickItem{
			Icon:  kit.FileIcon(path),
			Title: markup.VisibleLine(f.Name()),
			Text:  kit.Lang().FileSize(f.Size()),
			When:  kit.Lang().ShortTime(zone.Local(f.ModTime()), c.calls.Now()),
		}
		item.Tickable = !f.IsDir() && !c.onePicture
		item.Ticked = slices.Contains(c.ticked, path)
		if f.IsDir() {
			path += Separator
			item.Icon = theme.IconNameFolder
			item.Text = ""
		}
		c.Paths = append(c.Paths, path)
		items = append(items, item)
	}
	c.Picker.Set(items, true)
}

// pick enters a folder or toggles a file. Enter on a file whose whole name was typed opens it with the ticked files.
func (c *Chooser) pick(i int) {
	path := c.Paths[i]
	named := c.enter && filepath.Base(path) == filepath.Base(strings.TrimSpace(c.Picker.Entry.Text))
	c.enter = false
	c.Canvas.Focus(c.Picker.Entry)
	if strings.HasSuffix(path, Separator) {
		c.Enter(typedFolder(path))
		return
	}
	if c.onePicture || named {
		if !slices.Contains(c.ticked, path) {
			c.ticked = append(c.ticked, path)
		}
		c.Hide()
		c.chosen(c.ticked)
		return
	}
	if at := slices.Index(c.ticked, path); at >= 0 {
		c.ticked = slices.Delete(c.ticked, at, at+1)
	} else {
		c.ticked = append(c.ticked, path)
	}
	c.Picker.Items[i].Ticked = slices.Contains(c.ticked, path)
	c.Picker.List.RefreshItem(i)
	kit.SetParagraph(c.Title, kit.Tr(phrase.Selected, locale.Args{"Count": len(c.ticked)}))
	kit.SetEnabled(c.Action, len(c.ticked) > 0)
}

// typedFolder returns the text with which the field names a folder.
func typedFolder(path string) string {
	return strings.TrimSuffix(kit.ToHome(path), Separator) + Separator
}

// namesPicture reports whether a file name has the extension of a picture that can be decoded.
func namesPicture(name string) bool {
	return slices.Contains([]string{".jpg", ".jpeg", ".png", ".gif", ".webp"}, strings.ToLower(filepath.Ext(name)))
}

// thumbnail returns the picture of item i, or nil if it has none or is still loading.
func (c *Chooser) thumbnail(i int) (p image.Image) {
	if i < len(c.Paths) && namesPicture(c.Paths[i]) && c.Popup.Visible() {
		p, _ = c.thumbnails.Get(c.Paths[i])
	}
	return p
}

func readThumbnail(_ context.Context, path string) (image.Image, error) {
	u, err := fileUpload(path)
	if err != nil || !rowview.IsPicture(&u.File) {
		return nil, picture.ErrBroken // so that the cache does not try again
	}
	return u.decode(kit.SizeAvatar)
}

// filesIn returns the entries of folder whose names match words, folders first. Hidden files are included
// only if words begins with a dot.
func filesIn(folder, words string) []os.FileInfo {
	var folders, files []os.FileInfo
	entries, _ := os.ReadDir(folder) // ignore errors: the path may be only partly typed
	for _, e := range entries {
		if !kit.Matches(e.Name(), words) || strings.HasPrefix(e.Name(), ".") && !strings.HasPrefix(words, ".") {
			continue
		}
		if info, err := os.Stat(filepath.Join(folder, e.Name())); err == nil && info.IsDir() {
			folders = append(folders, info)
		} else if err == nil {
			files = append(files, info)
		}
	}
	return append(folders, files...)
}
