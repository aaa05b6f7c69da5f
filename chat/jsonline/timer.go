package jsonline

import (
	"strconv"
	"time"

	"tertulia/chat"
)

var unitWords = map[time.Duration]string{
	7 * 24 * time.Hour: "week",
	24 * time.Hour:     "day",
	time.Hour:          "hour",
	time.Minute:        "minute",
	time.Second:        "second",
}

// TimerWords returns the timer of disappearing messages in English, such as "2 days".
func TimerWords(d time.Duration) string {
	count, unit := chat.TimerUnit(d)
	if count == 1 {
		return "1 " + unitWords[unit]
	}
	return strconv.Itoa(count) + " " + unitWords[unit] + "s"
}
