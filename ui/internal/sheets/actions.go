package sheets

import (
	"context"
	"errors"
	"maps"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// This file draws the actions and dialogs of package action.

const sizeCodeQR float32 = 99 // 3 pixels a module

// Actions returns the shared actions, in the window's language.
func (d *Host) Actions() action.Set {
	return action.Set{Node: d.Actor, Lang: kit.Lang(), Now: d.Calls.Now, MarkRead: d.MarkRead, StartAtLogin: d.StartAtLogin}
}

// Do opens the dialog of a, or runs a at once. It does nothing if a is not offered.
func (d *Host) Do(a action.Action) {
	switch {
	case a.Dialog != nil:
		d.open(a, a.Dialog)
	case a.Load != nil:
		present.Fetch(d.Calls, a.Load, func(dialog *action.Dialog, err error) {
			Fail(d.Notice, err)
			if err == nil {
				d.open(a, dialog)
			}
		})
	case a.Change != nil:
		d.Settings.Change(a.Change.Room, a.Change.Apply, d.Notice.Fail)
	case a.Run != nil:
		d.Run(a, nil, func(err error) { Fail(d.Notice, err) })
	}
}

// Run runs a in the background, calls done, and then shows the result.
func (d *Host) Run(a action.Action, values action.Values, done func(error)) {
	request := func(ctx context.Context) (action.Result, error) { return a.Run(ctx, values) }
	present.Fetch(d.Calls, request, func(r action.Result, err error) {
		done(err)
		if err == nil {
			d.ShowResult(r)
		}
	})
}

// ShowResult shows the result of an action that has succeeded.
func (d *Host) ShowResult(r action.Result) {
	if r.Notice != "" {
		d.Notice.InfoBriefly(r.Notice, "", d.Calls.Post)
	}
	if r.Room != "" {
		d.HideMembers()
		d.OnEnter(chat.Room{ID: r.Room})
	}
	if r.Dialog != nil {
		d.Show(r.Dialog)
	}
}

// Write runs a, which must result in a private room with the given name. The user can type there before a has finished.
func (d *Host) Write(a action.Action, name string) {
	d.HideMembers()
	arrive := d.OnAwait(name)
	request := func(ctx context.Context) (action.Result, error) { return a.Run(ctx, nil) }
	present.Fetch(d.Calls, request, func(r action.Result, err error) {
		if err != nil {
			arrive("")
			Fail(d.Notice, err)
			return
		}
		arrive(r.Room)
	})
}

// Fail shows the error of an action, unless it is nil.
func Fail(n *kit.Notice, err error) {
	if r, ok := errors.AsType[*action.Refusal](err); ok {
		n.Warn(r.Text, "")
		return
	}
	n.Fail(err)
}

// Row returns a row that closes the dialog s and takes the action a.
func (d *Host) Row(s *kit.Sheet, a action.Action) *kit.Row {
	return kit.NewRow(RowWords(a), func() {
		s.Hide()
		d.Do(a)
	})
}

// Show opens a form, a confirmation or a code.
func (d *Host) Show(dialog *action.Dialog) *kit.Sheet { return d.ShowThen(dialog, func() {}) }

// ShowThen is like Show, and calls then after an action of the dialog has succeeded.
func (d *Host) ShowThen(dialog *action.Dialog, then func()) *kit.Sheet { return d.show(dialog, then) }

// ShowWith is like Show, and puts extra below the dialog's texts.
func (d *Host) ShowWith(dialog *action.Dialog, extra fyne.CanvasObject) *kit.Sheet {
	return d.show(dialog, func() {}, extra)
}

func (d *Host) show(dialog *action.Dialog, then func(), extra ...fyne.CanvasObject) *kit.Sheet {
	var s *kit.Sheet
	fields := &form{win: d.Win, values: action.Values{}, fit: func() {}, changed: func() {}}
	run := func(a action.Action) {
		d.Run(a, maps.Clone(fields.values), func(err error) {
			if s.Action != nil {
				s.Action.Enable()
			}
			Fail(s.Notice, err)
			if err == nil {
				s.Hide()
				then()
			}
		})
	}
	body := dialogBody(dialog)
	body.Objects = append(body.Objects, extra...)
	fields.add(body, dialog)
	for _, a := range dialog.Items {
		body.Add(kit.NewRow(RowWords(a), func() {
			if a.Run == nil {
				d.Do(a)
				return
			}
			run(a)
		}))
	}
	dismiss := phrase.Cancel
	act := dialog.Submit.Label
	do := func() {
		if s.Begin() {
			run(dialog.Submit)
		}
	}
	if dialog.Code != nil || act == "" {
		dismiss = phrase.Close
	}
	if code := dialog.Code; code != nil && act == "" {
		act, do = code.Copy, func() {
			d.App.Clipboard().SetContent(code.Text)
			s.Action.SetText(kit.Tr(phrase.Copied))
		}
	}
	s = kit.NewSheet(d.Win, dialog.Title, kit.Tr(dismiss), act, body, do)
	if dialog.Submit.Offered() {
		s.First = s.Dismiss // a stray Enter must not confirm
	}
	if fields.first != nil {
		s.First = fields.first
	}
	fields.changed = s.Notice.Hide // the notice was about the earlier input
	fields.submit, fields.fit = do, func() {
		s.Fit()
		kit.Relayout(body)
		s.Fit()
	}
	if dialog.Submit.Danger {
		s.Action.Importance = widget.DangerImportance
	}
	s.Show()
	return s
}

// dialogBody returns the texts of a dialog.
func dialogBody(dialog *action.Dialog) *fyne.Container {
	body := kit.Column(2)
	if dialog.Text != "" {
		body.Add(kit.Paragraph(dialog.Text, theme.SizeNameText, kit.ColorText, false))
	}
	if dialog.Code != nil {
		body.Add(codeView(dialog.Code))
	}
	AddNotes(body, dialog.Notes)
	return body
}

// AddNotes appends notes to body, in small print.
func AddNotes(body *fyne.Container, notes []string) {
	for _, note := range notes {
		body.Add(kit.Small(note))
	}
}

func codeView(code *action.Code) fyne.CanvasObject {
	if code.Lines == nil { // too long to read, so it can only be copied
		line := widget.NewLabel(code.Text)
		line.Truncation = fyne.TextTruncateEllipsis
		return kit.Padded(2, 2, 0, 0, container.NewStack(kit.NewBackground(theme.ColorNameInputBackground, 10), line))
	}
	text := strings.Join(code.Lines, "\n")
	if !code.QR {
		return kit.Mono(text)
	}
	digits := kit.ParagraphNoWrap(text, theme.SizeNameSubHeadingText, theme.ColorNameForeground, false)
	digits.Segments[0].(*widget.TextSegment).Style.TextStyle.Monospace = true
	picture := kit.NewQRPicture()
	picture.Raster.SetMinSize(fyne.NewSize(sizeCodeQR, sizeCodeQR))
	picture.Set(code.Text)
	row := container.NewHBox(container.NewCenter(digits), container.NewCenter(picture.Raster))
	return kit.Padded(4, 4, 0, 0, container.NewCenter(row))
}
