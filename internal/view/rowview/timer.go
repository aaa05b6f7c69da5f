package rowview

import (
	"time"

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

// expiry says when a message disappears.
type expiry struct {
	period time.Duration
	at     time.Time // zero while the timer waits for the message's delivery
}

func expiryOf(m *chat.Message) expiry { return expiry{period: m.Timer, at: m.Disappears} }

func (e expiry) text(lang locale.Language, now time.Time) string {
	if e.at.IsZero() {
		return lang.Tr(phrase.TimerWaits, locale.Args{"Time": lang.Timer(e.period)})
	}
	return lang.Time(e.at, now)
}
