package sheets

import (
	"net/url"
	"path/filepath"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/markup"
	"tertulia/ui/internal/kit"
)

// AskFile asks for a file, a new one if there is a name for it, and has use do something with
// it. trouble has words for an error that another file may mend, else "".
func (d *Host) AskFile(title, about, act, name string, trouble func(error) string, use func(path string, done func(error))) {
	d.AskFileBelow(nil, title, about, act, name, trouble, use)
}

// AskFileBelow is AskFile with another field above that of the file, unless above is nil.
func (d *Host) AskFileBelow(above func(*kit.FileField) fyne.CanvasObject, title, about, act, name string, trouble func(error) string, use func(path string, done func(error))) {
	var s *kit.Sheet
	var file *kit.FileField
	submit := func() {
		switch {
		case file.Path() == "":
			file.Refuse(kit.Tr(phrase.FileNeeded))
		case s.Begin():
			file.Remark.Say(kit.Tr(phrase.TakesLong), false)
			use(file.Path(), func(err error) {
				file.Remark.Say("", false)
				if words := trouble(err); words != "" {
					s.Action.Enable()
					file.Refuse(words)
					return
				}
				s.Done(err)
			})
		}
	}
	file = kit.NewFileField(d.Win, name, submit)
	parts := []fyne.CanvasObject{kit.Small(about)}
	if above != nil {
		parts = append(parts, above(file))
	}
	s = kit.NewSheet(d.Win, title, kit.Tr(phrase.Cancel), act, kit.Column(6, append(parts, file.Root)...), submit)
	file.Remark.OnSize = s.Fit
	s.First = file.Entry
	s.Show()
}

// ShowSaved says where a new file is, and what to know of it.
func (d *Host) ShowSaved(title, path, about string) {
	var s *kit.Sheet
	s = kit.NewSheet(d.Win, title, kit.Tr(phrase.Close), kit.Tr(phrase.OpenFolder), kit.Column(2, kit.Paragraph(markup.VisibleLine(kit.ToHome(path)), theme.SizeNameText, theme.ColorNameForeground, false), kit.Small(about)), func() {
		if err := d.App.OpenURL(&url.URL{Scheme: "file", Path: filepath.ToSlash(filepath.Dir(path))}); err != nil {
			s.Fail(err)
		}
	})
	s.Show()
}
