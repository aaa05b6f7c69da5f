package rooms

import (
	"cmp"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// fetchName names a value of chat.RoomSettings.FetchBelow.
func fetchName(below int64) string {
	if below < 0 {
		return kit.Tr(phrase.FetchNothing)
	}
	return kit.Tr(phrase.FetchBelow, locale.Args{"Size": kit.Lang().FileSize(cmp.Or(below, chat.DefaultFetchBelow>>20*1e6))}) // the default is shown as a round decimal size
}

// timerSetting returns the row that shows the timer of disappearing messages. Its button calls change.
func (d *Dialogs) timerSetting(room chat.Room, change func()) fyne.CanvasObject {
	a := d.Actions().Timer(&room)
	return kit.Setting(a.Label, kit.NewButton(a.Below, nil, change))
}

// askErase asks for confirmation to shorten the retention period to days, which erases older texts.
func (d *Dialogs) askErase(days int, erase func()) *kit.Sheet {
	return d.Confirm(kit.Tr(phrase.Keep)+": "+sheets.KeepName(days), kit.Tr(phrase.KeepAbout), kit.Tr(phrase.Erase), func(s *kit.Sheet) {
		erase()
		s.Hide()
	})
}
