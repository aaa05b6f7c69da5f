package ui

import (
	"fyne.io/fyne/v2"

	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

// AskPassphrase runs app with a passphrase prompt and returns the first passphrase that open accepts. It
// returns "" if the user cancels.
func AskPassphrase(app fyne.App, set Settings, open func(passphrase string) error) (string, error) {
	win, err := bareWindow(app, set)
	if err != nil {
		return "", err
	}
	var s *kit.Sheet
	var passphrase string
	var field *kit.SecretField
	submit := func() {
		if !s.Begin() {
			return
		}
		entered := field.Entry.Text
		go func() { // checking a passphrase is deliberately slow
			err := open(entered)
			fyne.Do(func() {
				s.Action.Enable()
				if err != nil {
					field.Refuse(kit.Explain(err))
					return
				}
				passphrase = entered
				s.Hide()
			})
		}()
	}
	field = kit.NewSecretField(kit.Tr(phrase.Passphrase), submit)
	s = kit.NewSheet(win, kit.Tr(phrase.PassphraseAsk), kit.Tr(phrase.Quit), kit.Tr(phrase.Open),
		kit.Column(6, field.Root, kit.Small(kit.Tr(phrase.PassphraseForgotten))), submit)
	field.Remark.OnSize, s.First = s.Fit, field.Entry
	runSheet(app, win, s)
	return passphrase, nil
}

// ShowFailure runs app with a dialog that explains why the program cannot start, until the user closes it.
func ShowFailure(app fyne.App, set Settings, message, hint string) error {
	win, err := bareWindow(app, set)
	if err != nil {
		return err
	}
	runSheet(app, win, kit.NewSheet(win, message, kit.Tr(phrase.Quit), "", kit.Small(hint), nil))
	return nil
}

// bareWindow creates a window for a single dialog, for use before the node is open.
func bareWindow(app fyne.App, set Settings) (fyne.Window, error) {
	followDesktop(app)
	if err := set.apply(app); err != nil {
		return nil, err
	}
	app.SetIcon(kit.AppIcon())
	win := app.NewWindow(kit.Tr(phrase.AppName))
	win.SetMaster()
	win.Resize(fyne.NewSize(kit.SizeForm+80, 320))
	win.CenterOnScreen()
	return win, nil
}

func runSheet(app fyne.App, win fyne.Window, s *kit.Sheet) {
	s.OnHide = app.Quit
	app.Lifecycle().SetOnStarted(s.Show)
	win.Show()
	app.Run()
}

// ShowError is like ShowFailure, but explains err in the configured language.
func ShowError(app fyne.App, set Settings, err error) error {
	message, hint := set.Language.resolve().Explain(err)
	return ShowFailure(app, set, message, hint)
}
