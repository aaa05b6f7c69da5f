package files

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// Chooser is the built-in file chooser, used if the desktop has none. Its text field holds a folder path,
// optionally followed by words that filter the list.
type Chooser struct {
	*kit.Sheet
	calls  *present.Calls
	Picker *kit.Picker
	Paths  []string // one per list item; folders end with Separator
	ticked []string
}

// Separator ends the path of a folder.
const Separator = string(filepath.Separator)

// ShowChooser opens a chooser in the home directory.
func ShowChooser(win fyne.Window, l *present.Calls, chosen func(paths []string)) *Chooser {
	p := kit.NewPicker("", 6)
	c := &Chooser{calls: l, Picker: p}
	p.Root = kit.Column(4, p.Entry, container.New(&kit.FixedHeight{Height: float32(p.Most) * kit.PickHeight}, p.Box, p.None), kit.Small(kit.Tr(phrase.ChooseHow)))
	c.Sheet = kit.NewSheet(win, kit.Tr(phrase.ChooseFiles), kit.Tr(phrase.Cancel), kit.Tr(phrase.Open), p.Root, func() {
		c.Hide()
		chosen(c.ticked)
	})
	p.OnType, p.OnPick, p.OnClose = c.list, c.pick, c.Hide
	p.OnShortcut = c.CtrlEnter
	c.First = p.Entry
	c.Action.Disable()
	c.Show()
	c.Enter("~" + Separator)
	return c
}

// Enter lists a folder.
func (c *Chooser) Enter(folder string) {
	c.Picker.Entry.SetText(folder)
	c.Picker.Entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyEnd})
}

func (c *Chooser) list(typed string) {
	folder, words := filepath.Split(typed)
	if i := strings.LastIndex(folder, "//"); i >= 0 { // an absolute path was typed after the existing text
		folder = folder[i+1:]
	}
	folder = kit.FromHome(filepath.Clean(folder))
	present.Fetch(c.calls, func(context.Context) ([]os.FileInfo, error) { return filesIn(folder, words), nil }, func(files []os.FileInfo, err error) {
		if c.Fail(err); typed != strings.TrimSpace(c.Picker.Entry.Text) {
			return
		}
		var items []kit.PickItem
		if c.Paths = nil; words == "" && filepath.Dir(folder) != folder {
			up := strings.TrimSuffix(filepath.Dir(folder), Separator) + Separator
			c.Paths, items = []string{up}, []kit.PickItem{{Icon: theme.IconNameFolder, Title: "..", Text: markup.VisibleLine(up)}}
		}
		for _, f := range files {
			path := filepath.Join(folder, f.Name())
			item := kit.PickItem{Icon: kit.FileIcon(path), Title: markup.VisibleLine(f.Name()), Text: kit.Lang().FileSize(f.Size()), When: kit.Lang().ShortTime(zone.Local(f.ModTime()), c.calls.Now())}
			item.Tickable, item.Ticked = !f.IsDir(), slices.Contains(c.ticked, path)
			if f.IsDir() {
				path, item.Icon, item.Text = path+Separator, theme.IconNameFolder, ""
			}
			c.Paths, items = append(c.Paths, path), append(items, item)
		}
		c.Picker.Set(items, true)
	})
}

func (c *Chooser) pick(i int) {
	path := c.Paths[i]
	c.Canvas.Focus(c.Picker.Entry)
	if strings.HasSuffix(path, Separator) {
		c.Enter(strings.TrimSuffix(kit.ToHome(path), Separator) + Separator)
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
