package settings

import (
	"context"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/ui/internal/kit"
)

var lockIcon = kit.PathIcon("lock", `M7 10v-3a5 5 0 0 1 10 0v3h2v11h-14v-11z M9 10h6v-3a3 3 0 0 0-6 0z`)

// PassphraseSetting returns a row that shows whether a passphrase is set, and changes it.
func (d *Dialogs) PassphraseSetting() fyne.CanvasObject {
	words := func(set, none string) kit.RowWords {
		if !d.HasPassphrase() {
			set = none
		}
		return kit.RowWords{Icon: lockIcon, Title: kit.Tr(phrase.Passphrase), Value: set}
	}
	var row *kit.Row
	row = kit.NewRow(words("••••••", kit.Tr(phrase.None)), func() {
		d.askPassphrase(func() { row.Set(words(kit.Tr(phrase.PassphraseSaved), kit.Tr(phrase.PassphraseRemoved))) })
	})
	return row
}

// askPassphrase asks for a new passphrase, and for the current one if set. It calls changed after the
// passphrase was changed or removed.
func (d *Dialogs) askPassphrase(changed func()) {
	var s *kit.Sheet
	var now, next, again *kit.SecretField
	submit := func() {
		if d.checkNewPassphrase(next, again) {
			d.setPassphrase(s, now, next.Entry.Text, changed)
		}
	}
	again = kit.NewSecretField(kit.Tr(phrase.PassphraseAgain), submit)
	next = kit.NewSecretField(kit.Tr(phrase.PassphraseNext), again.Focus)
	now = kit.NewSecretField(kit.Tr(phrase.PassphraseNow), next.Focus)
	body := kit.Column(6, kit.Small(kit.Tr(phrase.PassphraseAbout)), now.Root, next.Root, again.Root)
	first := now
	if d.HasPassphrase() {
		body.Add(kit.NewRow(kit.RowWords{
			Icon:   theme.DeleteIcon(),
			Title:  kit.Tr(phrase.PassphraseRemove),
			Danger: true,
		}, func() {
			s.Hide()
			d.askRemovePassphrase(changed)
		}))
	} else {
		now.Root.Hide()
		first = next
	}
	s = kit.NewSheet(d.Win, kit.Tr(phrase.Passphrase), kit.Tr(phrase.Cancel), kit.Tr(phrase.Save), body, submit)
	for _, f := range []*kit.SecretField{now, next, again} {
		f.Remark.OnSize = s.Fit
	}
	s.First = first.Entry
	s.Show()
}

// checkNewPassphrase reports whether a new passphrase and its repetition are valid. If not, it refuses the wrong field.
func (d *Dialogs) checkNewPassphrase(next, again *kit.SecretField) bool {
	field, problem := d.Actions().CheckNewPassphrase(next.Entry.Text, again.Entry.Text)
	switch field {
	case action.FieldPassphrase:
		next.Refuse(problem)
	case action.FieldAgain:
		again.Refuse(problem)
	}
	return problem == ""
}

// askRemovePassphrase warns about removing the passphrase and asks for the current one. It calls removed on
// success.
func (d *Dialogs) askRemovePassphrase(removed func()) {
	var s *kit.Sheet
	var now *kit.SecretField
	submit := func() { d.setPassphrase(s, now, "", removed) }
	now = kit.NewSecretField(kit.Tr(phrase.PassphraseNow), submit)
	warning := kit.Paragraph(kit.Tr(phrase.PassphraseRemoveSure), theme.SizeNameText, kit.ColorMuted, false)
	s = kit.NewSheet(d.Win, kit.Tr(phrase.PassphraseRemove), kit.Tr(phrase.Cancel), kit.Tr(phrase.Remove),
		kit.Column(6, warning, now.Root), submit)
	s.Action.Importance = widget.DangerImportance
	now.Remark.OnSize, s.First = s.Fit, now.Entry
	s.Show()
}

// setPassphrase changes the passphrase to next and shows any error in the dialog s.
func (d *Dialogs) setPassphrase(s *kit.Sheet, now *kit.SecretField, next string, changed func()) {
	if !s.Begin() {
		return
	}
	old := now.Entry.Text
	d.Calls.Do(func(context.Context) error { return d.SetPassphrase(old, next) }, func(err error) {
		if code := chat.CodeOf(err); code == chat.CodeForbidden || code == chat.CodeInvalid { // the current passphrase is wrong or missing
			s.Action.Enable()
			now.Refuse(kit.Explain(err))
			return
		}
		s.Done(err)
		if err == nil {
			changed()
		}
	})
}
