package userinput

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
)

// withTimeOfDay matches an optional date, and then hours, minutes and optional seconds.
var withTimeOfDay = regexp.MustCompile(`^(?:(.*?)(?:,? |T))?([01]?\d|2[0-3])[:h]([0-5]\d)(?::([0-5]\d))?$`)

// PastMoment parses a date as for [Day], a time of day such as "18:30", or a date followed by a time of day, in now's time
// zone. It also accepts RFC 3339. A date alone means the start of that day, and a time of day alone means today. An empty
// text gives the zero time, and a moment after now is an error.
func PastMoment(text string, now time.Time) (time.Time, error) {
	text = strings.TrimSpace(collapseSpaces(text))
	if text == "" {
		return time.Time{}, nil
	}
	t, err := time.Parse(time.RFC3339, text)
	if err != nil {
		t, err = localMoment(text, now)
	}
	if err == nil && t.After(now) {
		return time.Time{}, chat.Errorf(chat.CodeInvalid, "%q is in the future.", text)
	}
	return t, err
}

func localMoment(text string, now time.Time) (time.Time, error) {
	parts := withTimeOfDay.FindStringSubmatch(text)
	if parts == nil {
		return Day(text, now)
	}
	day := now
	if parts[1] != "" {
		var err error
		if day, err = Day(parts[1], now); err != nil {
			return time.Time{}, err
		}
	}
	hour, _ := strconv.Atoi(parts[2])
	minute, _ := strconv.Atoi(parts[3])
	second, _ := strconv.Atoi(parts[4]) // 0 if absent
	return time.Date(day.Year(), day.Month(), day.Day(), hour, minute, second, 0, now.Location()), nil
}
