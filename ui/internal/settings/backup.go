package settings

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/ui/internal/kit"
)

// AskBackup asks for a file and a passphrase, and makes a backup.
func (d *Dialogs) AskBackup() {
	var s *kit.Sheet
	var file *kit.FileField
	var next, again *kit.SecretField
	form := d.Actions().Backup().Dialog
	submit := func() {
		switch {
		case file.Path() == "":
			file.Refuse(kit.Tr(phrase.FileNeeded))
		case !d.checkNewPassphrase(next, again):
		case s.Begin():
			again.Remark.Set(kit.Tr(phrase.TakesLong), false)
			path, passphrase := file.Path(), next.Entry.Text
			d.Calls.Do(func(ctx context.Context) error { return d.Backup(ctx, path, passphrase) }, func(err error) {
				again.Remark.Set("", false)
				if code := chat.CodeOf(err); code == chat.CodeConflict || code == chat.CodeDisk {
					s.Action.Enable()
					file.Refuse(kit.Explain(err))
				} else {
					s.Done(err)
				}
				if err == nil {
					d.ShowSaved(kit.Tr(phrase.BackupMade), path, action.BackupNotice(kit.Lang(), passphrase), false)
				}
			})
		}
	}
	again = kit.NewSecretField(form.Field(action.FieldAgain).Label, submit)
	next = kit.NewSecretField(form.Field(action.FieldPassphrase).Label, again.Focus)
	file = kit.NewFileField(d.Win, kit.FreeName(kit.Tr(phrase.AppName), d.Calls.Now(), ".age"), next.Focus)
	s = kit.NewSheet(d.Win, form.Title, kit.Tr(phrase.Cancel), form.Submit.Label,
		kit.Column(6, kit.Small(form.Text), file.Root, next.Root, again.Root), submit)
	for _, r := range []*kit.Remark{file.Remark, next.Remark, again.Remark} {
		r.OnSize = s.Fit
	}
	s.First = next.Entry
	s.Show()
}

// AskRestore asks for a backup that replaces all local data, so offer it only when there is no data worth
// keeping. On success the window closes and the program restarts.
func (d *Dialogs) AskRestore() {
	var s *kit.Sheet
	var file *kit.FileField
	var secret *kit.SecretField
	submit := func() {
		switch {
		case file.Path() == "":
			file.Refuse(kit.Tr(phrase.FileNeeded))
		case secret.Entry.Text == "":
			secret.Refuse(kit.Tr(phrase.PassphraseNeeded))
		case s.Begin():
			secret.Remark.Set(kit.Tr(phrase.TakesLong), false)
			path, entered := file.Path(), secret.Entry.Text
			d.Calls.Do(func(ctx context.Context) error { return d.Restore(ctx, path, entered) }, func(err error) {
				secret.Remark.Set("", false)
				switch chat.CodeOf(err) { //nolint:exhaustive // the sheet tells the others
				case chat.CodeForbidden:
					s.Action.Enable()
					secret.Refuse(kit.Explain(err))
				case chat.CodeInvalid, chat.CodeNotFound:
					s.Action.Enable()
					file.Refuse(kit.Explain(err))
				default:
					s.Done(err)
				}
				if err == nil {
					d.App.Quit()
				}
			})
		}
	}
	secret = kit.NewSecretField(kit.Tr(phrase.Passphrase), submit)
	file = kit.NewFileField(d.Win, "", secret.Focus)
	s = kit.NewSheet(d.Win, kit.Tr(phrase.Restore), kit.Tr(phrase.Cancel), kit.Tr(phrase.RestoreDo),
		kit.Column(6, kit.Small(kit.Tr(phrase.RestoreAbout)), kit.Small(kit.Tr(phrase.RestoreLater)), file.Root, secret.Root), submit)
	file.Remark.OnSize, secret.Remark.OnSize = s.Fit, s.Fit
	s.First = file.Entry
	s.Show()
}
