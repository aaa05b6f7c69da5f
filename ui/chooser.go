package ui

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
)

// chooser lets a person tick files where the desktop has no chooser. Its field has a folder, and after it
// words that narrow the list.
type chooser struct {
	*sheet
	calls  *caller
	picker *picker
	paths  []string // of the items; that of a folder ends with a separator
	ticked []string
}

const separator = string(filepath.Separator)

func showChooser(win fyne.Window, l *caller, chosen func(paths []string)) *chooser {
	p := newPicker("", 6)
	c := &chooser{calls: l, picker: p}
	p.root = column(4, p.entry, container.New(&tall{float32(p.most) * pickHeight}, p.box, p.none), small(tr(textChooseHow)))
	c.sheet = newSheet(win, tr(textChooseFiles), tr(textCancel), tr(textOpen), p.root, func() {
		c.hide()
		chosen(c.ticked)
	})
	p.OnType, p.OnPick, p.OnClose = c.list, c.pick, c.hide
	p.OnShortcut = c.ctrlEnter
	c.first = p.entry
	c.act.Disable()
	c.show()
	c.enter("~" + separator)
	return c
}

func (c *chooser) enter(folder string) {
	c.picker.entry.SetText(folder)
	c.picker.entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyEnd})
}

func (c *chooser) list(typed string) {
	folder, words := filepath.Split(typed)
	if i := strings.LastIndex(folder, "//"); i >= 0 { // a whole path was typed after what was there
		folder = folder[i+1:]
	}
	folder = fromHome(filepath.Clean(folder))
	fetch(c.calls, func(context.Context) ([]os.FileInfo, error) { return filesIn(folder, words), nil }, func(files []os.FileInfo, err error) {
		if c.fail(err); typed != strings.TrimSpace(c.picker.entry.Text) {
			return
		}
		var items []pickItem
		if c.paths = nil; words == "" && filepath.Dir(folder) != folder {
			up := strings.TrimSuffix(filepath.Dir(folder), separator) + separator
			c.paths, items = []string{up}, []pickItem{{icon: theme.IconNameFolder, title: "..", text: visibleLine(up)}}
		}
		for _, f := range files {
			path := filepath.Join(folder, f.Name())
			item := pickItem{icon: fileIcon(path), title: visibleLine(f.Name()), text: textOfFileSize(f.Size()), when: textOfMoment(f.ModTime(), c.calls.now())}
			item.tickable, item.ticked = !f.IsDir(), slices.Contains(c.ticked, path)
			if f.IsDir() {
				path, item.icon, item.text = path+separator, theme.IconNameFolder, ""
			}
			c.paths, items = append(c.paths, path), append(items, item)
		}
		c.picker.set(items, true)
	})
}

func (c *chooser) pick(i int) {
	path := c.paths[i]
	c.canvas.Focus(c.picker.entry)
	if strings.HasSuffix(path, separator) {
		c.enter(strings.TrimSuffix(toHome(path), separator) + separator)
		return
	}
	if at := slices.Index(c.ticked, path); at >= 0 {
		c.ticked = slices.Delete(c.ticked, at, at+1)
	} else {
		c.ticked = append(c.ticked, path)
	}
	c.picker.items[i].ticked = slices.Contains(c.ticked, path)
	c.picker.list.RefreshItem(i)
	setParagraph(c.title, tr(textSelected, args{"Count": len(c.ticked)}))
	enable(c.act, len(c.ticked) > 0)
}

// filesIn returns what has some words in its name, folders first. Hidden files need words that begin with a dot.
func filesIn(folder, words string) []os.FileInfo {
	var folders, files []os.FileInfo
	entries, _ := os.ReadDir(folder) // it may be half typed
	for _, e := range entries {
		if !matches(e.Name(), words) || strings.HasPrefix(e.Name(), ".") && !strings.HasPrefix(words, ".") {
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
