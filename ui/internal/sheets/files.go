package sheets

import (
	"errors"
	"io/fs"
	"path/filepath"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/ui/internal/kit"
)

// AskFile asks for a file path and passes it to use. A non-empty name is the suggested name for a new file.
// trouble returns the text to show below the field for errors that a different path could fix, and "" for
// others.
func (d *Host) AskFile(
	title, about, act, name string,
	trouble func(error) string,
	use func(path string, done func(error)),
) {
	d.AskFileBelow(nil, title, about, act, name, trouble, use)
}

// AskFileBelow is like AskFile, with optional extra controls above the file field.
func (d *Host) AskFileBelow(
	above func(*kit.FileField) fyne.CanvasObject,
	title, about, act, name string,
	trouble func(error) string,
	use func(path string, done func(error)),
) {
	var s *kit.Sheet
	var file *kit.FileField
	submit := func() {
		switch {
		case file.Path() == "":
			file.Refuse(kit.Tr(phrase.FileNeeded))
		case s.Begin():
			file.Remark.Set(kit.Tr(phrase.TakesLong), false)
			use(file.Path(), func(err error) {
				file.Remark.Set("", false)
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

// ShowSaved shows the path of a saved file with the note about, and offers to open its folder. If the file is
// readable, the main action opens the file itself.
func (d *Host) ShowSaved(title, path, about string, readable bool) {
	var s *kit.Sheet
	open := func(path string) func() { return func() { s.Fail(d.App.OpenURL(kit.FileURL(path))) } }
	shownPath := markup.VisibleLine(kit.ToHome(path))
	pathLabel := kit.Paragraph(shownPath, theme.SizeNameText, theme.ColorNameForeground, false)
	body := kit.Column(2, pathLabel, kit.Small(about))
	if readable {
		s = kit.NewSheet(d.Win, title, kit.Tr(phrase.Close), kit.Tr(phrase.Open), body, open(path))
		openFolder := kit.NewButton(kit.Tr(phrase.OpenFolder), nil, open(filepath.Dir(path)))
		s.Buttons.Objects = slices.Insert(s.Buttons.Objects, len(s.Buttons.Objects)-1, fyne.CanvasObject(openFolder))
	} else {
		s = kit.NewSheet(d.Win, title, kit.Tr(phrase.Close), kit.Tr(phrase.OpenFolder), body, open(filepath.Dir(path)))
	}
	s.Show()
}

// pathError returns the fs.PathError in err. It returns nil if there is none, or if err is a chat.Error,
// which already has a user-facing message.
func pathError(err error) *fs.PathError {
	if _, told := errors.AsType[*chat.Error](err); told {
		return nil
	}
	file, _ := errors.AsType[*fs.PathError](err)
	return file
}

// ReadError converts a file read error into a user-facing chat.Error. It returns other errors unchanged.
func ReadError(err error) error {
	switch file := pathError(err); {
	case file == nil:
		return err
	case errors.Is(err, fs.ErrNotExist):
		return chat.Errorf(chat.CodeInvalid, "There is no file or directory %s.", kit.ToHome(file.Path)).WithCause(err)
	default:
		return chat.Errorf(chat.CodeInvalid, "%s cannot be read.", kit.ToHome(file.Path)).WithCause(err)
	}
}

// WriteTrouble returns a user-facing explanation and hint for a file write error, and "" for other errors.
func WriteTrouble(err error) string {
	switch file := pathError(err); {
	case file == nil:
		return ""
	case errors.Is(err, fs.ErrExist):
		conflict := chat.Errorf(chat.CodeConflict, "A file called %s already exists.", kit.ToHome(file.Path))
		return kit.Explain(conflict.WithHint("Choose another name."))
	default:
		return kit.Explain(chat.Errorf(chat.CodeDisk, "%s cannot be written.", kit.ToHome(file.Path)).
			WithHint("Check the directory, its permissions and the free disk space."))
	}
}
