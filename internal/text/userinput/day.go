package userinput

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
)

var (
	daysAgo = byName(map[string]int{"today hoje": 0, "yesterday ontem": 1, "anteontem": 2})
	months  = strings.Fields(`january february march april may june july august september october november december
		janeiro fevereiro março abril maio junho julho agosto setembro outubro novembro dezembro`)

	yearFirst = regexp.MustCompile(`^(\d{4})(?:[-/.](\d\d?)[-/.](\d\d?)|(\d\d)(\d\d))$`)
	yearLast  = regexp.MustCompile(`^(\d\d?)([-/.]) ?(\d\d?)[-/.] ?(\d{4}|\d\d)$`)
	ordinal   = regexp.MustCompile(`(\d)(?:st|nd|rd|th|º)| (?:de|of) `)
	withMonth = regexp.MustCompile(`^(?:(\d\d?)[-/. ]*(\pL{3,})|(\pL{3,})[-/. ]*(\d\d?))(?:[-/., ]+(\d{4}))?$`)
)

// Day parses a date and returns the start of that day in now's time zone. It accepts forms such as "today",
// "2023-1-5", "14.11.2023", "14/11/2023", "Nov 14 2023" and "7 days ago". Dates with dots have the day before
// the month. A date without a year means its most recent occurrence.
func Day(text string, now time.Time) (time.Time, error) {
	var days []time.Time
	for _, d := range readings(strings.ToLower(spaced(text)), now) {
		if day, ok := d.begin(now.Location()); ok && !slices.ContainsFunc(days, day.Equal) {
			days = append(days, day)
		}
	}
	switch len(days) {
	case 0:
		return time.Time{}, chat.Errorf(chat.CodeInvalid, "%q is not a day.", text).WithHint("Write %s, today or yesterday.", now.Format(time.DateOnly))
	case 1:
		return days[0], nil
	}
	return time.Time{}, ambiguous(text, days[0].Format(time.DateOnly), days[1].Format(time.DateOnly))
}

// NextDay returns the start of the day after t.
func NextDay(t time.Time) time.Time {
	next, _ := dateOf(t, 1).begin(t.Location())
	return next
}

// date is an unvalidated calendar date.
type date struct{ year, month, day int }

// dateOf returns the date some days after t.
func dateOf(t time.Time, days int) date {
	y, m, d := time.Date(t.Year(), t.Month(), t.Day()+days, 0, 0, 0, 0, time.UTC).Date()
	return date{y, int(m), d}
}

func (d date) begin(zone *time.Location) (t time.Time, exists bool) {
	t = time.Date(d.year, time.Month(d.month), d.day, 0, 0, 0, 0, zone)
	if t.Hour() == 23 { // daylight saving time skipped midnight
		t = t.Add(time.Hour)
	}
	return t, dateOf(t, 0) == d
}

// readings returns all possible interpretations of s.
func readings(s string, now time.Time) []date {
	n := func(digits string) int {
		n, _ := strconv.Atoi(digits)
		return n
	}
	if ago, ok := daysAgo[s]; ok {
		return []date{dateOf(now, -ago)}
	}
	if p := yearFirst.FindStringSubmatch(s); p != nil {
		return []date{{n(p[1]), n(p[2] + p[4]), n(p[3] + p[5])}}
	}
	if p := yearLast.FindStringSubmatch(s); p != nil {
		first, mark, second, year, short := n(p[1]), p[2], n(p[3]), n(p[4]), len(p[4]) == 2
		if short {
			year += 2000
		}
		all := []date{{year, second, first}}
		if mark != "." {
			all = append(all, date{year, first, second})
		}
		if mark == "-" && short {
			all = append(all, date{2000 + first, second, n(p[4])})
		}
		return all
	}
	if p := withMonth.FindStringSubmatch(spaced(ordinal.ReplaceAllString(s, "$1 "))); p != nil {
		if i := slices.IndexFunc(months, func(m string) bool { return strings.HasPrefix(m, p[2]+p[3]) }); i >= 0 {
			d := date{n(p[5]), i%12 + 1, n(p[1] + p[4])}
			if p[5] == "" {
				d.year = now.Year()
				if t, _ := d.begin(now.Location()); t.After(now) {
					d.year--
				}
			}
			return []date{d}
		}
	}
	if ago, err := Duration(strings.TrimSuffix(strings.TrimPrefix(s, "há "), " ago")); err == nil && ago > 0 && ago%DayLength == 0 {
		return []date{dateOf(now, -int(ago/DayLength))}
	}
	return nil
}
