// Package archive provides the dialogs that export a room's history to a file and import a history. Package
// transcript formats the files, and package chatexport reads them.
package archive

import (
	"context"
	"io"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/dialog"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/convert/chatexport"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// Dialogs opens the export and import dialogs.
type Dialogs struct {
	*sheets.Host
	Node Node

	importing *importSheet // the most recent import dialog, or nil
}

// Node is the part of a node that export and import use.
type Node interface {
	Export(ctx context.Context, room string, tentative bool, each func(object []byte) error) error
	Import(ctx context.Context, name string, file io.Reader) (room chat.Room, added uint64, err error)
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
	FetchFile(ctx context.Context, room, id string) error
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
}

// importSheet is the dialog that asks for a chat export and imports it.
type importSheet struct {
	*kit.Sheet
	dialogs *Dialogs
	file    *kit.FileField
	stop    func() // cancels the running import
	asking  bool   // the date format question has replaced this dialog
}

// AskImport asks for a file, folder or zip of exported conversations, and imports each conversation as an
// archive.
func (d *Dialogs) AskImport() {
	s := &importSheet{dialogs: d, stop: func() {}}
	submit := func() { s.begin("") }
	s.file = kit.NewFileField(d.Win, "", submit)
	folder := kit.NewStepRow(theme.FolderIcon(), kit.Tr(phrase.ImportFolder), "", func() {
		dialog.ShowFolderOpen(func(folder fyne.ListableURI, err error) {
			if err == nil && folder != nil {
				s.take(folder)
			}
		}, d.Win)
	})
	body := kit.Column(6, kit.Small(kit.Tr(phrase.ImportAbout)), s.file.Root, folder)
	s.Sheet = kit.NewSheet(d.Win, kit.Tr(phrase.Import), kit.Tr(phrase.Cancel), kit.Tr(phrase.ImportDo), body, submit)
	s.file.Remark.OnSize = s.Fit
	s.First = s.file.Entry
	s.OnHide = func() { s.stop() }
	s.Show()
	d.importing = s
}

// OnDropped returns a handler for files dropped on the window. The files go to the import dialog while it is
// open, and to the handler otherwise at other times.
func (d *Dialogs) OnDropped(otherwise func(fyne.Position, []fyne.URI)) func(fyne.Position, []fyne.URI) {
	return func(at fyne.Position, files []fyne.URI) {
		switch s := d.importing; {
		case s != nil && s.asking: // ignore the drop, so that an export is not posted to the open room
		case s == nil || !s.Popup.Visible():
			otherwise(at, files)
		case len(files) != 1:
			s.file.Refuse(kit.Tr(phrase.ImportOne))
		default:
			s.take(files[0])
		}
	}
}

func (s *importSheet) take(file fyne.URI) {
	if !s.Action.Disabled() {
		s.file.Entry.SetText(file.Path())
		s.begin("")
	}
}

// begin starts the import. If no date order is given and the export's dates are ambiguous, it asks the user
// first.
func (s *importSheet) begin(order chatexport.Order) {
	path := s.file.Path()
	if path == "" {
		s.file.Refuse(kit.Tr(phrase.FileNeeded))
		return
	}
	if !s.Begin() {
		return
	}
	s.file.Remark.Set(kit.Tr(phrase.TakesLong), false)
	var doubt *chatexport.DateAmbiguity
	var report chatexport.Report
	s.stop = s.dialogs.Calls.Try(func(ctx context.Context) error {
		x, err := chatexport.Open(ctx, path)
		if err != nil {
			return sheets.ReadError(err)
		}
		defer x.Close()
		if order == "" && x.Doubt != nil {
			doubt = x.Doubt
			return nil
		}
		report, err = x.Import(ctx, s.dialogs.Node, order)
		return err
	}, func(err error) { s.end(doubt, report, err) })
}

func (s *importSheet) end(doubt *chatexport.DateAmbiguity, report chatexport.Report, err error) {
	s.file.Remark.Set("", false)
	s.Action.Enable()
	switch {
	case doubt != nil:
		s.askOrder(doubt)
	case len(report.Archives) > 0:
		s.Hide()
		s.dialogs.OnEnter(report.Archives[0].Room)
		s.dialogs.showImported(report, err)
	case chat.CodeOf(err) == chat.CodeInvalid:
		s.file.Refuse(kit.Explain(err))
	default:
		s.Fail(err)
	}
}

// askOrder temporarily replaces the dialog with one that asks how to read an ambiguous date.
func (s *importSheet) askOrder(doubt *chatexport.DateAmbiguity) {
	chosen := doubt.Readings[0]
	days := kit.Selection(doubt.Readings[:], chosen, func(r chatexport.Reading) string {
		return kit.Lang().Date(r.Day, time.Time{})
	},
		func(r chatexport.Reading) { chosen = r })
	question := kit.Tr(phrase.ImportWhichDay, locale.Args{"Date": markup.VisibleLine(doubt.Written)})
	var ask *kit.Sheet
	ask = kit.NewSheet(s.dialogs.Win, kit.Tr(phrase.Import), kit.Tr(phrase.Cancel), kit.Tr(phrase.ImportDo),
		kit.Column(6, kit.Small(kit.Tr(phrase.ImportDoubt)), kit.Labelled(question, days)), func() {
			ask.Hide()
			s.begin(chosen.Order)
		})
	ask.OnHide = func() {
		s.asking = false
		s.Show()
	}
	s.Hide()
	s.asking = true
	ask.Show()
}

// showImported shows what was imported and what was skipped. A non-nil err means that the import stopped
// early.
func (d *Dialogs) showImported(report chatexport.Report, err error) {
	title := phrase.ImportMade
	if err != nil {
		title = phrase.ImportPart
	}
	body := kit.Paragraph(roomtext.ImportText(kit.Lang(), &report), theme.SizeNameText, theme.ColorNameForeground, false)
	s := kit.NewSheet(d.Win, kit.Tr(title), kit.Tr(phrase.Close), "", body, nil)
	s.Show()
	s.Fail(err)
}
