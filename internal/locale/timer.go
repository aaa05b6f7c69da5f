package locale

import (
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

var timerUnits = map[time.Duration]string{
	7 * 24 * time.Hour: phrase.PluralWeeks,
	24 * time.Hour:     phrase.PluralDays,
	time.Hour:          phrase.PluralHours,
	time.Minute:        phrase.PluralMinutes,
	time.Second:        phrase.PluralSeconds,
}

// Timer returns the timer of disappearing messages in words, such as "2 days".
func (l Language) Timer(d time.Duration) string {
	count, unit := chat.TimerUnit(d)
	return l.Plural(timerUnits[unit], count, Args{"Count": l.Number(uint64(count))})
}
