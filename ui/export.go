package ui

import (
	"bufio"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/chat/folder"
	"tertulia/internal/transcript"
)

// formatNames has the formats of an export, as a person chooses among them.
var formatNames = map[transcript.Format]string{
	transcript.Page: textFormatPage, transcript.Text: textFormatText, transcript.JSON: textFormatJSON, transcript.JSONLines: textFormatLines,
}

// askExport asks for a format and a file, and writes all that the person sees of a room to it.
func (d *archiveDialogs) askExport(room chat.Room) {
	plain := strings.Map(func(r rune) rune {
		if strings.ContainsRune(`/\:*?"<>|`, r) {
			return '-'
		}
		return r
	}, visibleLine(room.Name))
	format := transcript.Page
	name := freeName(tr(textAppName)+" "+plain, d.calls.now(), "."+string(format))
	formats := func(file *fileField) fyne.CanvasObject { return formatField(file, &format) }
	d.askFileBelow(formats, tr(textExport), tr(textExportAbout), tr(textSave), name, exportTrouble, func(path string, done func(error)) {
		x := export{lang: appLang(), room: room, format: format, path: withEnding(path, format)}
		d.calls.act(func(ctx context.Context) error { return x.run(ctx, d.node) }, func(err error) {
			done(err)
			if err == nil {
				d.showSaved(tr(textExportMade), x.path, x.words())
			}
		})
	})
}

// formatField offers the formats. The choice and the ending of the file follow each other.
func formatField(file *fileField, format *transcript.Format) fyne.CanvasObject {
	all := transcript.Formats()
	list := selection(all, *format, func(f transcript.Format) string { return tr(formatNames[f]) + " (." + string(f) + ")" }, func(f transcript.Format) {
		*format = f
		if name := strings.TrimSpace(file.entry.Text); name != "" && withEnding(name, f) != name {
			file.entry.SetText(withEnding(name, f))
		}
	})
	typed := file.entry.OnChanged
	file.entry.OnChanged = func(name string) {
		typed(name)
		if f, known := transcript.FormatOf(strings.TrimSpace(name)); known {
			list.SetSelectedIndex(slices.Index(all, f))
		}
	}
	return field(tr(textFormat), list)
}

// withEnding returns a name that ends as the files of a format do. The ending of another format is replaced.
func withEnding(name string, f transcript.Format) string {
	switch has, known := transcript.FormatOf(name); {
	case has == f:
		return name
	case known:
		name = strings.TrimSuffix(name, filepath.Ext(name))
	}
	return name + "." + string(f)
}

func exportTrouble(err error) string {
	if _, ofFile := errors.AsType[*fs.PathError](err); !ofFile {
		return ""
	}
	if errors.Is(err, fs.ErrExist) {
		return tr(textFileThere)
	}
	return tr(textFileNotWritten)
}

// export is the history of a room on its way to a file.
type export struct {
	lang   tongue
	room   chat.Room
	format transcript.Format
	path   string

	tentative      int // messages that are not final
	saved, missing int // files
}

// run writes the history to a new file, and its files into a folder beside that.
func (x *export) run(ctx context.Context, node archiveNode) error {
	f, err := os.OpenFile(x.path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	out := bufio.NewWriter(f)
	if x.format.ForPeople() {
		err = x.transcribe(ctx, node, out)
	} else {
		err = x.writeObjects(ctx, node, out)
	}
	if err == nil {
		err = errors.Join(out.Flush(), f.Sync())
	}
	if err = errors.Join(err, f.Close()); err == nil {
		x.saved, x.missing, err = folder.Save(ctx, node, x.room.ID, true, folder.Beside(x.path))
	}
	if err != nil {
		os.Remove(x.path) // so that the person can try again under this name
	}
	return err
}

func (x *export) transcribe(ctx context.Context, node archiveNode, out io.Writer) error {
	words := transcript.Words{
		Language: string(x.lang), Bot: tr(textBot), Earlier: tr(textNotHere), NotFinal: tr(textNotFinal), Legend: tr(textNotFinalBelow),
		Day: func(t time.Time) string { return textOfDate(t, time.Time{}) }, Tell: func(m *chat.Message) transcript.Told { return transcribed(m) }, Escape: visibleLine,
	}
	w, err := transcript.NewWriter(out, x.format, visibleLine(x.room.Name), words)
	if err != nil {
		return err
	}
	w.Folder = filepath.Base(folder.Beside(x.path))
	if err := transcript.Read(ctx, node, x.room.ID, w.Add); err != nil {
		return err
	}
	x.tentative = w.Tentative
	return w.End()
}

func (x *export) writeObjects(ctx context.Context, node archiveNode, out io.Writer) error {
	tail, err := transcript.Tentative(ctx, node, x.room.ID)
	if err != nil {
		return err
	}
	x.tentative = len(tail)
	return transcript.WriteObjects(out, x.format, func(each func([]byte) error) error { return node.Export(ctx, x.room.ID, true, each) })
}

// transcribed returns a message in the words of its row.
func transcribed(m *chat.Message) transcript.Told {
	r := rowOf(m)
	told := transcript.Told{Name: visibleLine(m.Author()), Text: r.text}
	if r.note != "" {
		told.Text = "(" + r.note + ")"
	}
	if told.Text != "" {
		return told
	}
	told.Text = visible(r.body)
	remarks := []string{r.forwarded}
	if m.File != nil && m.Text != "" {
		remarks = append(remarks, visibleLine(m.File.Name))
	}
	if m.File != nil {
		remarks = append(remarks, textOfFileSize(m.File.Size))
	}
	if m.Pinned {
		remarks = append(remarks, tr(textPinned))
	}
	if m.Edited {
		remarks = append(remarks, tr(textEdited))
	}
	for _, reaction := range m.Reactions {
		remarks = append(remarks, visibleLine(reaction.Emoji+" "+strings.Join(chat.NamesOf(reaction.By), ", ")))
	}
	told.Remark = strings.TrimPrefix(strings.Join(remarks, " · "), " · ")
	return told
}

// words says what to know of an export that is done.
func (x *export) words() string {
	words := tr(textExportKeep)
	switch x.format {
	case transcript.Page:
		words = tr(textExportPage)
	case transcript.Text:
		words = tr(textExportText)
	case transcript.JSON, transcript.JSONLines:
	}
	if x.tentative > 0 {
		words += " " + tr(textExportNotFinal, args{"Count": count(uint64(x.tentative))})
	}
	if x.saved > 0 {
		words += " " + tr(textExportFiles, args{"Folder": visibleLine(filepath.Base(folder.Beside(x.path)))})
	}
	if x.missing > 0 {
		words += " " + tr(textExportMissing, args{"Count": count(uint64(x.missing))})
	}
	return words
}
