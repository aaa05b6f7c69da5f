package ui

import (
	"context"

	"tertulia/chat"
)

// askBackup asks for a file and a passphrase, and makes a backup.
func (d *settingsDialogs) askBackup() {
	var s *sheet
	var file *fileField
	var next, again *secretField
	submit := func() {
		switch {
		case file.path() == "":
			file.refuse(tr(textFileNeeded))
		case next.entry.Text == "":
			next.refuse(tr(textPassphraseNeeded))
		case next.entry.Text != again.entry.Text:
			again.refuse(tr(textPassphraseDiffers))
		case s.begin():
			again.remark.say(tr(textTakesLong), false)
			path, passphrase := file.path(), next.entry.Text
			d.calls.act(func(ctx context.Context) error { return d.Backup(ctx, path, passphrase) }, func(err error) {
				again.remark.say("", false)
				switch chat.CodeOf(err) { //nolint:exhaustive // the sheet tells the others
				case chat.CodeConflict:
					s.act.Enable()
					file.refuse(tr(textFileThere))
				case chat.CodeDisk:
					s.act.Enable()
					file.refuse(tr(textFileNotWritten))
				default:
					s.done(err)
				}
				if err == nil {
					d.showSaved(tr(textBackupMade), path, tr(textBackupKeep))
				}
			})
		}
	}
	again = newSecretField(tr(textPassphraseAgain), submit)
	next = newSecretField(tr(textPassphrase), again.focus)
	file = newFileField(d.win, freeName(tr(textAppName), d.calls.now(), ".age"), next.focus)
	s = newSheet(d.win, tr(textBackup), tr(textCancel), tr(textSave),
		column(6, small(tr(textBackupAbout)), file.root, next.root, again.root), submit)
	for _, r := range []*remark{file.remark, next.remark, again.remark} {
		r.OnSize = s.fit
	}
	s.first = next.entry
	s.show()
}

// askRestore asks for a backup that takes the place of the data here, of which there is
// none worth keeping. The window closes when that is done, and the program starts anew.
func (d *settingsDialogs) askRestore() {
	var s *sheet
	var file *fileField
	var secret *secretField
	submit := func() {
		switch {
		case file.path() == "":
			file.refuse(tr(textFileNeeded))
		case secret.entry.Text == "":
			secret.refuse(tr(textPassphraseNeeded))
		case s.begin():
			secret.remark.say(tr(textTakesLong), false)
			path, entered := file.path(), secret.entry.Text
			d.calls.act(func(ctx context.Context) error { return d.Restore(ctx, path, entered) }, func(err error) {
				secret.remark.say("", false)
				switch chat.CodeOf(err) { //nolint:exhaustive // the sheet tells the others
				case chat.CodeForbidden:
					s.act.Enable()
					secret.refuse(tr(textPassphraseWrong))
				case chat.CodeInvalid, chat.CodeNotFound:
					s.act.Enable()
					file.refuse(tr(textFileNoBackup))
				default:
					s.done(err)
				}
				if err == nil {
					d.app.Quit()
				}
			})
		}
	}
	secret = newSecretField(tr(textPassphrase), submit)
	file = newFileField(d.win, "", secret.focus)
	s = newSheet(d.win, tr(textRestore), tr(textCancel), tr(textRestoreDo),
		column(6, small(tr(textRestoreAbout)), file.root, secret.root), submit)
	file.remark.OnSize, secret.remark.OnSize = s.fit, s.fit
	s.first = file.entry
	s.show()
}
