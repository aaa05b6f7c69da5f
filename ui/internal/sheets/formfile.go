package sheets

import (
	"encoding/base64"
	"io"
	"os"
	"path/filepath"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/ui/internal/kit"
)

// fileField returns the widget of a field of the kind action.File. Choosing a file submits the form.
func (m *form) fileField(label string, set func(value string)) fyne.CanvasObject {
	chosen := widget.NewLabel(kit.Tr(phrase.FileNoneChosen))
	chosen.Truncation = fyne.TextTruncateEllipsis
	remark := kit.NewRemark()
	remark.OnSize = func() { m.fit() }
	take := func(path string) {
		content, err := readSmallFile(path)
		if err != nil {
			message, _ := kit.Lang().Explain(err)
			remark.Set(message, true)
			return
		}
		remark.Set("", false)
		chosen.SetText(filepath.Base(path))
		set(base64.StdEncoding.EncodeToString(content))
		m.submit()
		set("") // the form has the file now; after a refusal, the chair can type names instead
	}
	button := kit.NewButton(kit.Tr(phrase.FileChoose), nil, func() { kit.AskFile(m.win, take) })
	return kit.FormField(label, container.NewBorder(nil, nil, button, nil, chosen), nil, remark)
}

// readSmallFile reads a file of at most action.MaxFileBytes.
func readSmallFile(path string) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, chat.Errorf(chat.CodeNotFound, "The file %s cannot be read.", path).WithCause(err)
	}
	defer file.Close()
	content, err := io.ReadAll(io.LimitReader(file, action.MaxFileBytes+1))
	if err == nil && len(content) > action.MaxFileBytes {
		err = chat.Errorf(chat.CodeInvalid, "The file %s is larger than %d bytes.", filepath.Base(path), action.MaxFileBytes)
	}
	return content, err
}
