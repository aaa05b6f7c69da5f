package ui

import (
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/dialog"
	"fyne.io/fyne/v2/theme"
)

// fileField asks for the name of a file.
type fileField struct {
	root   fyne.CanvasObject
	entry  *entry
	remark *remark
}

// newFileField makes a field in which Enter calls next. With a name it is for a new file, and
// its button chooses the folder; else the button chooses a file.
func newFileField(win fyne.Window, name string, next func()) *fileField {
	f := &fileField{entry: newEntry(""), remark: newRemark()}
	f.entry.SetText(name)
	f.entry.OnChanged = func(string) { f.remark.say("", false) }
	f.entry.OnSubmitted = func(string) { next() }
	choose := f.chooseFile
	if name != "" {
		choose = f.chooseFolder
	}
	f.root = asking(tr(textFile), f.entry, newButton(tr(textFileChoose), nil, func() { choose(win, next) }), f.remark)
	return f
}

func (f *fileField) chooseFolder(win fyne.Window, next func()) {
	dialog.ShowFolderOpen(func(folder fyne.ListableURI, err error) {
		if err == nil && folder != nil {
			f.entry.SetText(toHome(filepath.Join(folder.Path(), filepath.Base(f.path()))))
			next()
		}
	}, win)
}

func (f *fileField) chooseFile(win fyne.Window, next func()) {
	askFile(win, func(path string) {
		f.entry.SetText(path)
		next()
	})
}

// path is the file as entered. Without a folder it is in the home directory.
func (f *fileField) path() string { return fromHome(strings.TrimSpace(f.entry.Text)) }

func fromHome(name string) string {
	if home, err := os.UserHomeDir(); err == nil && name != "" && !filepath.IsAbs(name) {
		return filepath.Join(home, strings.TrimPrefix(name, "~"))
	}
	return name
}

// toHome is the inverse of fromHome.
func toHome(path string) string {
	home, err := os.UserHomeDir()
	if err != nil {
		return path
	}
	if rest, ok := strings.CutPrefix(path, home+string(filepath.Separator)); ok {
		return filepath.Join("~", rest)
	}
	return path
}

func (f *fileField) refuse(words string) {
	f.remark.say(words, true)
	focus(f.entry)
}

// freeName is a name with a day in the home directory that no file has yet.
func freeName(what string, day time.Time, extension string) string {
	stem := filepath.Join("~", what+" "+day.Format(time.DateOnly))
	name := stem + extension
	for n := 2; ; n++ {
		if _, err := os.Stat(fromHome(name)); err != nil {
			return name
		}
		name = fmt.Sprintf("%s (%d)%s", stem, n, extension)
	}
}

// showSaved says where a new file is, and what to know of it.
func (d *host) showSaved(title, path, about string) {
	var s *sheet
	s = newSheet(d.win, title, tr(textClose), tr(textOpenFolder), column(2, paragraph(visibleLine(toHome(path)), theme.SizeNameText, theme.ColorNameForeground, false), small(about)), func() {
		if err := d.app.OpenURL(&url.URL{Scheme: "file", Path: filepath.ToSlash(filepath.Dir(path))}); err != nil {
			s.fail(err)
		}
	})
	s.show()
}
