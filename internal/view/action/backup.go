package action

import (
	"context"
	"unicode/utf8"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// IDs of the fields of [Set.Backup].
const (
	FieldPassphrase = "passphrase"
	FieldAgain      = "again"
)

// Backup asks for the passphrase of a backup. Saving the file is up to the front end.
func (s Set) Backup() Action {
	d := &Dialog{Title: s.Lang.Tr(phrase.Backup)}
	a := Action{ID: "backup", Label: s.Lang.Tr(phrase.BackupMake), Icon: IconSave, Dialog: d}
	if s.Remote {
		d.Text = s.Lang.Tr(phrase.BackupOnlyThere)
		return a
	}
	d.Text = s.Lang.Tr(phrase.BackupAbout) + " " + s.Lang.Tr(phrase.BackupAdvice)
	d.Notes = []string{s.Lang.Tr(phrase.BackupRestoreHow)}
	d.Fields = []Field{
		{ID: FieldPassphrase, Kind: Secret, Label: s.Lang.Tr(phrase.Passphrase)},
		{ID: FieldAgain, Kind: Secret, Label: s.Lang.Tr(phrase.PassphraseAgain)},
	}
	d.Submit = s.submit(phrase.Save, func(_ context.Context, v Values) (Result, error) {
		passphrase := v.Get(FieldPassphrase)
		if _, problem := s.CheckNewPassphrase(passphrase, v.Get(FieldAgain)); problem != "" {
			return Result{}, &Refusal{chat.CodeInvalid, problem}
		}
		return Result{Passphrase: passphrase, Notice: BackupNotice(s.Lang, passphrase)}, nil
	})
	return a
}

// CheckNewPassphrase checks a new passphrase and its repetition. It returns the ID of the field that is wrong and the
// reason, or two empty strings.
func (s Set) CheckNewPassphrase(passphrase, again string) (field, problem string) {
	switch {
	case passphrase == "":
		return FieldPassphrase, s.Lang.Tr(phrase.PassphraseNeeded)
	case passphrase != again:
		return FieldAgain, s.Lang.Tr(phrase.PassphraseDiffers)
	}
	return "", ""
}

// shortPassphrase is the length in characters below which a backup's passphrase gets a warning.
const shortPassphrase = 12

// BackupNotice returns the advice or the warning that follows a backup with this passphrase.
func BackupNotice(lang locale.Language, passphrase string) string {
	if utf8.RuneCountInString(passphrase) < shortPassphrase {
		return lang.Tr(phrase.BackupWeak)
	}
	return lang.Tr(phrase.BackupKeep)
}
