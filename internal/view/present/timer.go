package present

import (
	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// timerMark precedes the time of a message that will disappear.
const timerMark = "⏳"

// timerText returns the text of a line that sets the timer of disappearing messages. who names its author.
func timerText(lang locale.Language, m *chat.Message, who locale.Args) string {
	on, off := phrase.TimerOnLine, phrase.TimerOffLine
	if Own(m) {
		on, off = phrase.TimerYouOn, phrase.TimerYouOff
	}
	if m.Change.Timer() == 0 {
		return lang.Tr(off, who)
	}
	who["Time"] = lang.Timer(m.Change.Timer())
	return lang.Tr(on, who)
}
