package archive

import (
	"bufio"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/chat/folder"
	"tertulia/internal/convert/transcript"
	"tertulia/internal/earlier"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// formatNames maps each export format to the phrase that labels it.
var formatNames = map[transcript.Format]string{
	transcript.Page:      phrase.FormatPage,
	transcript.Text:      phrase.FormatText,
	transcript.JSON:      phrase.FormatJSON,
	transcript.JSONLines: phrase.FormatLines,
}

// AskExport asks for a format, a period and a file, and exports the room's visible messages from that period.
func (d *Dialogs) AskExport(room chat.Room) {
	plain := strings.Map(func(r rune) rune {
		if strings.ContainsRune(`/\:*?"<>|`, r) {
			return '-'
		}
		return r
	}, markup.VisibleLine(room.Name))
	format := transcript.Page
	name := kit.FreeName(kit.Tr(phrase.AppName)+" "+plain, d.Calls.Now(), "."+string(format))
	var since time.Time
	var keepDisappearing bool
	formats := func(file *kit.FileField) fyne.CanvasObject {
		days := d.daysField(&since)
		fields := []fyne.CanvasObject{formatField(file, &format, days), kit.Labelled(kit.Tr(phrase.ExportDays), days)}
		if room.State != chat.Archived { // messages keep their timer after the room's timer is turned off
			fields = append(fields, disappearingField(&keepDisappearing))
		}
		return kit.Column(6, fields...)
	}
	about := kit.Tr(phrase.ExportAbout)
	save := func(path string, done func(error)) {
		node := recent{d.Node, since}
		if !keepDisappearing {
			node.Node = lasting{d.Node}
		}
		x := export{lang: kit.Lang(), room: room, format: format, path: withExtension(path, format)}
		d.Calls.Do(func(ctx context.Context) error { return x.run(ctx, node) }, func(err error) {
			done(err)
			if err == nil {
				d.ShowSaved(kit.Tr(phrase.ExportMade), x.path, x.summary(), x.format.ForPeople())
			}
		})
	}
	d.AskFileBelow(formats, kit.Tr(phrase.Export), about, kit.Tr(phrase.Save), name, sheets.WriteTrouble, save)
}

// formatField returns the format selector, and keeps it in sync with the file's extension. Machine-readable
// formats disable the period selector, because only a complete history can be verified.
func formatField(file *kit.FileField, format *transcript.Format, days *kit.Dropdown) fyne.CanvasObject {
	all := transcript.Formats()
	label := func(f transcript.Format) string { return kit.Tr(formatNames[f]) + " (." + string(f) + ")" }
	list := kit.Selection(all, *format, label, func(f transcript.Format) {
		*format = f
		kit.SetEnabled(days, f.ForPeople())
		if !f.ForPeople() {
			days.SetSelectedIndex(0)
		}
		if name := strings.TrimSpace(file.Entry.Text); name != "" && withExtension(name, f) != name {
			file.Entry.SetText(withExtension(name, f))
		}
	})
	typed := file.Entry.OnChanged
	file.Entry.OnChanged = func(name string) {
		typed(name)
		if f, known := transcript.FormatOf(strings.TrimSpace(name)); known {
			list.SetSelectedIndex(slices.Index(all, f))
		}
	}
	return kit.Labelled(kit.Tr(phrase.Format), list)
}

// withExtension returns name with the file extension of format f, replacing the extension of any other format.
func withExtension(name string, f transcript.Format) string {
	switch has, known := transcript.FormatOf(name); {
	case has == f:
		return name
	case known:
		name = strings.TrimSuffix(name, filepath.Ext(name))
	}
	return name + "." + string(f)
}

// export holds the parameters and results of one export.
type export struct {
	lang   locale.Language
	room   chat.Room
	format transcript.Format
	path   string

	tentative      int // messages that are not final
	saved, missing int // numbers of attachments

	earlierFiles folder.List // the attachments in a transcript that belong to the rooms which the room continues
}

// run writes the history to a new file, and the attachments to a folder next to it.
func (x *export) run(ctx context.Context, node Node) error {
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
	if err == nil {
		err = x.addEarlierParts(ctx, node)
	}
	if err != nil {
		os.Remove(x.path) // so that the person can try again under this name
	}
	return err
}

// addEarlierParts saves what the file lacks of the rooms that the room continues. A transcript lacks only their attachments.
// Signatures hold only within one room, so a signed export needs another file for each.
func (x *export) addEarlierParts(ctx context.Context, node Node) error {
	saved, missing, err := x.earlierFiles.Save(ctx, node, folder.Beside(x.path))
	x.saved += saved
	x.missing += missing
	if err != nil || x.format.ForPeople() {
		return err
	}
	for i, id := range x.room.Continues {
		part := export{lang: x.lang, room: chat.Room{ID: id}, format: x.format, path: earlier.FileName(x.path, i+1)}
		if err := part.run(ctx, node); err != nil {
			return err
		}
		x.missing += part.missing
	}
	return nil
}

func (x *export) transcribe(ctx context.Context, node Node, out io.Writer) error {
	w, err := transcript.NewWriter(out, x.format, markup.VisibleLine(x.room.Name), rowview.TranscriptWords(x.lang))
	if err != nil {
		return err
	}
	w.Folder = filepath.Base(folder.Beside(x.path))
	for i, id := range slices.Backward(x.room.Continues) {
		err := transcript.Read(ctx, node, id, func(m chat.Message) error {
			m.RoomID = id // a placeholder has none
			earlier.Show(&m, x.room.ID, i+1)
			x.earlierFiles.Add(&m)
			return w.Add(m)
		})
		if err != nil {
			return err
		}
	}
	if err := transcript.Read(ctx, node, x.room.ID, w.Add); err != nil {
		return err
	}
	x.tentative = w.Tentative
	return w.End()
}

func (x *export) writeObjects(ctx context.Context, node Node, out io.Writer) error {
	tail, err := transcript.Tentative(ctx, node, x.room.ID)
	if err != nil {
		return err
	}
	x.tentative = len(tail)
	return transcript.WriteObjects(out, x.format, func(each func([]byte) error) error {
		return node.Export(ctx, x.room.ID, true, each)
	})
}

// summary returns the summary shown after the export has finished.
func (x *export) summary() string {
	words := x.lang.Tr(phrase.ExportKeep)
	switch x.format {
	case transcript.Page:
		words = x.lang.Tr(phrase.ExportPage)
	case transcript.Text:
		words = x.lang.Tr(phrase.ExportText)
	case transcript.JSON, transcript.JSONLines, transcript.History:
	}
	if len(x.room.Continues) > 0 && !x.format.ForPeople() {
		words += " " + x.lang.Tr(phrase.ExportParts)
	}
	if x.tentative > 0 {
		words += " " + x.lang.Tr(phrase.ExportNotFinal, locale.Args{"Count": x.lang.Number(uint64(x.tentative))})
	}
	if x.saved > 0 {
		name := markup.VisibleLine(filepath.Base(folder.Beside(x.path)))
		words += " " + x.lang.Tr(phrase.ExportFiles, locale.Args{"Folder": name})
	}
	if x.missing > 0 {
		words += " " + x.lang.Tr(phrase.ExportMissing, locale.Args{"Count": x.lang.Number(uint64(x.missing))})
	}
	return words
}
