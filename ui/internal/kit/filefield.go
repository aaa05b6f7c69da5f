package kit

import (
	"fmt"
	"mime"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/dialog"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
)

// AskFile lets a person choose a file.
func AskFile(win fyne.Window, chosen func(path string)) {
	d := dialog.NewFileOpen(func(file fyne.URIReadCloser, err error) {
		if err == nil && file != nil {
			file.Close()
			chosen(file.URI().Path())
		}
	}, win)
	showChooser(win.Canvas(), d)
}

// AskFolder lets a person choose a folder.
func AskFolder(win fyne.Window, chosen func(path string)) {
	showChooser(win.Canvas(), dialog.NewFolderOpen(func(folder fyne.ListableURI, err error) {
		if err == nil && folder != nil {
			chosen(folder.Path())
		}
	}, win))
}

func showChooser(c fyne.Canvas, d *dialog.FileDialog) {
	below := c.OnTypedKey() // restored later; a dialog underneath must not receive Enter
	c.SetOnTypedKey(func(e *fyne.KeyEvent) {
		if e.Name == fyne.KeyEscape {
			d.Hide()
		}
	})
	d.SetOnClosed(func() {
		c.SetOnTypedKey(below)
		OverlayClosed(c)
	})
	d.Show()
	d.Resize(c.Size().SubtractWidthHeight(2*PadEdge, 2*PadEdge).Min(fyne.NewSize(820, 560)))
}

// FileField asks for the name of a file.
type FileField struct {
	Root   fyne.CanvasObject
	Entry  *Entry
	Remark *Remark
}

// NewFileField returns a field in which Enter calls next. If name is given, the field names a new file and
// its button chooses the folder. Otherwise the button chooses an existing file.
func NewFileField(win fyne.Window, name string, next func()) *FileField {
	f := &FileField{Entry: NewEntry(""), Remark: NewRemark()}
	f.Entry.SetText(name)
	f.Entry.OnChanged = func(string) { f.Remark.Set("", false) }
	f.Entry.OnSubmitted = func(string) { next() }
	choose := f.chooseFile
	if name != "" {
		choose = f.chooseFolder
	}
	browse := NewButton(Tr(phrase.FileChoose), nil, func() { choose(win, next) })
	f.Root = FormField(Tr(phrase.File), f.Entry, browse, f.Remark)
	return f
}

// FromHome resolves a relative name, or one that starts with "~", against the home directory.
func FromHome(name string) string {
	if home, err := os.UserHomeDir(); err == nil && name != "" && !filepath.IsAbs(name) {
		return filepath.Join(home, strings.TrimPrefix(name, "~"))
	}
	return name
}

// ToHome is the inverse of FromHome.
func ToHome(path string) string {
	home, err := os.UserHomeDir()
	if err != nil {
		return path
	}
	if rest, ok := strings.CutPrefix(path, home+string(filepath.Separator)); ok {
		return filepath.Join("~", rest)
	}
	return path
}

// FreeName returns an unused file name in the home directory, made of what, the date and the extension.
func FreeName(what string, day time.Time, extension string) string {
	stem := filepath.Join("~", what+" "+zone.Local(day).Format(time.DateOnly))
	name := stem + extension
	for n := 2; ; n++ {
		if _, err := os.Stat(FromHome(name)); err != nil {
			return name
		}
		name = fmt.Sprintf("%s (%d)%s", stem, n, extension)
	}
}

// extensionIcons lists the extensions that each icon stands for.
var extensionIcons = map[fyne.ThemeIconName]string{
	theme.IconNameDocument:   ".pdf .doc .docx .odt .rtf .epub",
	theme.IconNameGrid:       ".csv .xls .xlsx .ods",
	theme.IconNameFolder:     ".zip .7z .rar .tar .gz .xz .zst",
	theme.IconNameMediaMusic: ".mp3 .m4a .flac .ogg .opus",
	theme.IconNameMediaVideo: ".mkv .mov",
}

// FileIcon returns the icon for a file, based on its extension.
func FileIcon(name string) fyne.ThemeIconName {
	for icon, extensions := range extensionIcons {
		if slices.Contains(strings.Fields(extensions), strings.ToLower(path.Ext(name))) {
			return icon
		}
	}
	if strings.HasPrefix(mime.TypeByExtension(path.Ext(name)), "image/") {
		return theme.IconNameMediaPhoto
	}
	return theme.IconNameFile
}

func (f *FileField) chooseFolder(win fyne.Window, next func()) {
	dialog.ShowFolderOpen(func(folder fyne.ListableURI, err error) {
		if err == nil && folder != nil {
			f.Entry.SetText(ToHome(filepath.Join(folder.Path(), filepath.Base(f.Path()))))
			next()
		}
	}, win)
}

func (f *FileField) chooseFile(win fyne.Window, next func()) {
	AskFile(win, func(path string) {
		f.Entry.SetText(path)
		next()
	})
}

// Path returns the entered path, without the quotes that Windows adds to copied paths. A relative path is
// resolved against the home directory.
func (f *FileField) Path() string {
	return FromHome(strings.Trim(strings.TrimSpace(f.Entry.Text), `"`))
}

// Refuse shows an error below the field and focuses it.
func (f *FileField) Refuse(words string) {
	f.Remark.Set(words, true)
	Focus(f.Entry)
}

// FileURL returns the URL of an absolute path. The URL's path always starts with a slash, because a Windows
// drive letter would otherwise be parsed as the host.
func FileURL(name string) *url.URL {
	return &url.URL{Scheme: "file", Path: "/" + strings.TrimPrefix(filepath.ToSlash(name), "/")}
}
