package present

import (
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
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

var lossPhrases = map[chat.WarningKind]string{
	chat.WarnUndelivered:     phrase.PluralTimerLost,
	chat.WarnEditUndelivered: phrase.PluralTimerLateEdit,
}

// withLostMessages adds a line to a room's banner if disappearing messages were erased before their delivery. The
// line is added to any other text, because a room whose members are away usually has a banner already.
func withLostMessages(lang locale.Language, banner string, warnings []chat.Warning, room string) string {
	for _, w := range warnings {
		text, isLoss := lossPhrases[w.Kind]
		if !isLoss || w.RoomID != room {
			continue
		}
		banner += "\n" + lang.Plural(text, w.Count, locale.Args{
			"Count": lang.Number(uint64(max(w.Count, 0))),
			"Names": markup.VisibleLine(lang.Names(w.Members)),
		})
	}
	return strings.TrimPrefix(banner, "\n")
}
