package ui

import (
	"cmp"
	"slices"

	"tertulia/chat"
)

// keepTimes are the choices of how many days something is kept; 0 is for ever.
func keepTimes(now int) []int { return including(now, 0, 365, 90, 30, 7, 1) }

// including returns the usual choices, and the one that is in force now.
func including[T comparable](now T, usual ...T) []T {
	if slices.Contains(usual, now) {
		return usual
	}
	return append(usual, now)
}

// fetchName names a value of chat.RoomSettings.FetchBelow.
func fetchName(below int64) string {
	if below < 0 {
		return tr(textFetchNothing)
	}
	return tr(textFetchBelow, args{"Size": textOfFileSize(cmp.Or(below, chat.DefaultFetchBelow>>20*1e6))}) // as a round number
}

func keepName(days int) string {
	switch days {
	case 0:
		return tr(textKeepForever)
	case 365:
		return tr(textYear)
	}
	return textOfDays(days)
}

// askErase asks before older texts are erased: they are kept for so many days from now on.
func (d *roomDialogs) askErase(days int, erase func()) *sheet {
	return d.askSure(tr(textKeep)+": "+keepName(days), tr(textKeepAbout), tr(textErase), func(s *sheet) {
		erase()
		s.hide()
	})
}
