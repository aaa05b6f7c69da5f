package ui

import (
	"fyne.io/fyne/v2"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/ui/internal/kit"
)

// AskAboutCopy runs app with the question whether the user is owner, whose data comes from another computer. isAnswered is
// false if the user quits.
func AskAboutCopy(app fyne.App, set Settings, owner string) (isOwner, isAnswered bool, err error) {
	win, err := bareWindow(app, set)
	if err != nil {
		return false, false, err
	}
	win.Resize(fyne.NewSize(kit.SizeForm+80, 440))
	name := locale.Args{"Name": markup.VisibleLine(owner)}
	var s *kit.Sheet
	answerWith := func(answer bool) func() {
		return func() {
			isOwner = answer
			isAnswered = true
			s.Hide()
		}
	}
	choices := kit.Column(8,
		kit.Small(kit.Tr(phrase.CopyFound, name)),
		kit.NewButton(kit.Tr(phrase.CopyIsMine), nil, answerWith(true)),
		kit.Small(kit.Tr(phrase.CopyIsMineHint)),
		kit.NewButton(kit.Tr(phrase.CopyIsNotMine), nil, answerWith(false)),
		kit.Small(kit.Tr(phrase.CopyIsNotMineHint)),
	)
	s = kit.NewSheet(win, kit.Tr(phrase.CopyAsk, name), kit.Tr(phrase.Quit), "", choices, nil)
	s.Stays = true
	runSheet(app, win, s)
	return isOwner, isAnswered, nil
}
