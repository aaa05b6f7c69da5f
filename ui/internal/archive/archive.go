// Package archive has the sheets that export the history of a room to a file and import one.
// Package transcript lays out the files, and package chatexport reads them. This package does not
// know the open room.
package archive

import (
	"context"
	"io"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/dialog"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/convert/chatexport"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// Dialogs are the sheets that export the history of a room and import one.
type Dialogs struct {
	*sheets.Host
	Node Node

	importing *importSheet // the last that was opened, or nil
}

// Node is what exports and imports need of a node.
type Node interface {
	Export(ctx context.Context, room string, tentative bool, each func(object []byte) error) error
	Import(ctx context.Context, name string, file io.Reader) (room chat.Room, added uint64, err error)
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
	FetchFile(ctx context.Context, room, id string) error
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
}

// importSheet asks for an export, and imports it.
type importSheet struct {
	*kit.Sheet
	dialogs *Dialogs
	file    *kit.FileField
	stop    func() // ends the import that runs
	asking  bool   // the question about the dates stands in its place
}

// AskImport asks for a file, a folder or a zip with conversations, and shows each as an archive.
func (d *Dialogs) AskImport() {
	s := &importSheet{dialogs: d, stop: func() {}}
	submit := func() { s.begin("") }
	s.file = kit.NewFileField(d.Win, "", submit)
	folder := kit.NewButton(kit.Tr(phrase.ImportFolder), nil, func() {
		dialog.ShowFolderOpen(func(folder fyne.ListableURI, err error) {
			if err == nil && folder != nil {
				s.take(folder)
			}
		}, d.Win)
	})
	body := kit.Column(6, kit.Small(kit.Tr(phrase.ImportAbout)), s.file.Root, container.NewHBox(folder))
	s.Sheet = kit.NewSheet(d.Win, kit.Tr(phrase.Import), kit.Tr(phrase.Cancel), kit.Tr(phrase.ImportDo), body, submit)
	s.file.Remark.OnSize, s.First, s.OnHide = s.Fit, s.file.Entry, func() { s.stop() }
	s.Show()
	d.importing = s
}

// OnDropped returns what takes the files that are dropped on the window: the sheet of the import
// while it is open, else otherwise.
func (d *Dialogs) OnDropped(otherwise func(fyne.Position, []fyne.URI)) func(fyne.Position, []fyne.URI) {
	return func(at fyne.Position, files []fyne.URI) {
		switch s := d.importing; {
		case s != nil && s.asking: // an export must not be sent to the open room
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

// begin imports the export. Without an order, it asks first if the dates leave a doubt.
func (s *importSheet) begin(order chatexport.Order) {
	path := s.file.Path()
	if path == "" {
		s.file.Refuse(kit.Tr(phrase.FileNeeded))
		return
	}
	if !s.Begin() {
		return
	}
	s.file.Remark.Say(kit.Tr(phrase.TakesLong), false)
	var doubt *chatexport.Doubt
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

func (s *importSheet) end(doubt *chatexport.Doubt, report chatexport.Report, err error) {
	s.file.Remark.Say("", false)
	s.Action.Enable()
	switch {
	case doubt != nil:
		s.askOrder(doubt)
	case len(report.Archives) > 0:
		s.Hide()
		s.dialogs.OnEnter(report.Archives[0].Room.ID)
		s.dialogs.showImported(report, err)
	case chat.CodeOf(err) == chat.CodeInvalid:
		s.file.Refuse(kit.Explain(err))
	default:
		s.Fail(err)
	}
}

// askOrder asks which day a date means, in place of the sheet.
func (s *importSheet) askOrder(doubt *chatexport.Doubt) {
	chosen := doubt.Readings[0]
	days := kit.Selection(doubt.Readings[:], chosen, func(r chatexport.Reading) string { return kit.Lang().Date(r.Day, time.Time{}) },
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

// showImported says what an import has brought and what it has left out. err ended it early, unless it is nil.
func (d *Dialogs) showImported(report chatexport.Report, err error) {
	title := phrase.ImportMade
	if err != nil {
		title = phrase.ImportPart
	}
	s := kit.NewSheet(d.Win, kit.Tr(title), kit.Tr(phrase.Close), "", kit.Paragraph(present.ImportText(kit.Lang(), &report), theme.SizeNameText, theme.ColorNameForeground, false), nil)
	s.Show()
	s.Fail(err)
}
