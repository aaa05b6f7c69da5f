package ui

import (
	"context"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// secretField asks for a passphrase.
type secretField struct {
	root   fyne.CanvasObject
	entry  *entry
	remark *remark
}

// newSecretField makes a field in which Enter calls next.
func newSecretField(label string, next func()) *secretField {
	f := &secretField{entry: newEntry(""), remark: newRemark()}
	f.entry.Password = true
	f.entry.OnChanged = func(string) { f.remark.say("", false) }
	f.entry.OnSubmitted = func(string) { next() }
	f.root = asking(label, f.entry, nil, f.remark)
	return f
}

func (f *secretField) focus() { focus(f.entry) }

// refuse says what is wrong with what was entered, and has it entered again.
func (f *secretField) refuse(words string) {
	f.entry.SetText("")
	f.remark.say(words, true)
	f.focus()
}

// AskPassphrase runs app until a person has entered a passphrase that open takes,
// which it returns, or has given up: then it returns "".
func AskPassphrase(app fyne.App, set Settings, open func(passphrase string) error) (string, error) {
	win, err := bareWindow(app, set)
	if err != nil {
		return "", err
	}
	var s *sheet
	var passphrase string
	var field *secretField
	submit := func() {
		if !s.begin() {
			return
		}
		entered := field.entry.Text
		go func() { // it takes a moment, on purpose
			err := open(entered)
			fyne.Do(func() {
				s.act.Enable()
				if err != nil {
					field.refuse(tr(textPassphraseWrong))
					return
				}
				passphrase = entered
				s.hide()
			})
		}()
	}
	field = newSecretField(tr(textPassphrase), submit)
	s = newSheet(win, tr(textPassphraseAsk), tr(textQuit), tr(textOpen),
		column(6, field.root, small(tr(textPassphraseForgotten))), submit)
	field.remark.OnSize, s.first = s.fit, field.entry
	runSheet(app, win, s)
	return passphrase, nil
}

// ShowFailure runs app until a person has read why the program does not start.
func ShowFailure(app fyne.App, set Settings, message, hint string) error {
	win, err := bareWindow(app, set)
	if err != nil {
		return err
	}
	runSheet(app, win, newSheet(win, message, tr(textQuit), "", small(hint), nil))
	return nil
}

// bareWindow makes a window for one sheet, before there is a node.
func bareWindow(app fyne.App, set Settings) (fyne.Window, error) {
	if err := set.apply(app); err != nil {
		return nil, err
	}
	app.SetIcon(appIcon())
	win := app.NewWindow(tr(textAppName))
	win.SetMaster()
	win.Resize(fyne.NewSize(sizeForm+80, 320))
	win.CenterOnScreen()
	return win, nil
}

func runSheet(app fyne.App, win fyne.Window, s *sheet) {
	s.OnHide = app.Quit
	app.Lifecycle().SetOnStarted(s.show)
	win.Show()
	app.Run()
}

// passphraseSetting tells whether there is a passphrase, and offers to change it.
func (d *settingsDialogs) passphraseSetting() fyne.CanvasObject {
	now := paragraph("", theme.SizeNameText, theme.ColorNameForeground, false)
	change := newButton("", nil, nil)
	tell := func(set, none string) {
		if d.HasPassphrase() {
			setParagraph(now, set)
			change.SetText(tr(textSwitch))
		} else {
			setParagraph(now, none)
			change.SetText(tr(textPassphraseSet))
		}
	}
	tell("••••••", tr(textNone))
	change.OnTapped = func() {
		d.askPassphrase(func() { tell(tr(textPassphraseSaved), tr(textPassphraseRemoved)) })
	}
	return container.NewBorder(nil, nil, nil, change, now)
}

// askPassphrase asks for a new passphrase, and for the current one where there is one.
// Changed is called once another one, or none, opens the data.
func (d *settingsDialogs) askPassphrase(changed func()) {
	var s *sheet
	var now, next, again *secretField
	submit := func() {
		switch {
		case next.entry.Text == "":
			next.refuse(tr(textPassphraseNeeded))
		case next.entry.Text != again.entry.Text:
			again.refuse(tr(textPassphraseDiffers))
		default:
			d.setPassphrase(s, now, next.entry.Text, changed)
		}
	}
	again = newSecretField(tr(textPassphraseAgain), submit)
	next = newSecretField(tr(textPassphraseNext), again.focus)
	now = newSecretField(tr(textPassphraseNow), next.focus)
	body := column(6, small(tr(textPassphraseAbout)), now.root, next.root, again.root)
	first := now
	if d.HasPassphrase() {
		body.Add(container.NewHBox(newButton(tr(textPassphraseRemove), nil, func() {
			s.hide()
			d.askRemovePassphrase(changed)
		})))
	} else {
		now.root.Hide()
		first = next
	}
	s = newSheet(d.win, tr(textPassphrase), tr(textCancel), tr(textSave), body, submit)
	for _, f := range []*secretField{now, next, again} {
		f.remark.OnSize = s.fit
	}
	s.first = first.entry
	s.show()
}

// askRemovePassphrase says what it means to have no passphrase, and asks for the current
// one. Removed is called once the data opens without it.
func (d *settingsDialogs) askRemovePassphrase(removed func()) {
	var s *sheet
	var now *secretField
	submit := func() { d.setPassphrase(s, now, "", removed) }
	now = newSecretField(tr(textPassphraseNow), submit)
	s = newSheet(d.win, tr(textPassphraseRemove), tr(textCancel), tr(textRemove),
		column(6, paragraph(tr(textPassphraseRemoveSure), theme.SizeNameText, colorMuted, false), now.root), submit)
	s.act.Importance = widget.DangerImportance
	now.remark.OnSize, s.first = s.fit, now.entry
	s.show()
}

// setPassphrase does what the sheet s asks for.
func (d *settingsDialogs) setPassphrase(s *sheet, now *secretField, next string, changed func()) {
	if !s.begin() {
		return
	}
	old := now.entry.Text
	d.calls.act(func(context.Context) error { return d.SetPassphrase(old, next) }, func(err error) {
		if code := chat.CodeOf(err); code == chat.CodeForbidden || code == chat.CodeInvalid { // wrong, or none
			s.act.Enable()
			now.refuse(tr(textPassphraseWrong))
			return
		}
		s.done(err)
		if err == nil {
			changed()
		}
	})
}
