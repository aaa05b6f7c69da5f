package userinput

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
)

var (
	daysAgo = expandAliases(map[string]int{"today hoje": 0, "yesterday ontem": 1, "anteontem": 2})
	months  = strings.Fields(`january february march april may june july august september october november december
		janeiro fevereiro março abril maio junho julho agosto setembro outubro novembro dezembro`)

	// yearFirst matches "2023-1-5" and "20230105".
	yearFirst = regexp.MustCompile(`^(\d{4})(?:[-/.](\d\d?)[-/.](\d\d?)|(\d\d)(\d\d))$`)

	// yearLast matches "14.11.2023" and "11/14/23".
	yearLast = regexp.MustCompile(`^(\d\d?)([-/.]) ?(\d\d?)[-/.] ?(\d{4}|\d\d)$`)

	// ordinal matches the filler in "14th of november" and "1º de maio".
	ordinal = regexp.MustCompile(`(\d)(?:st|nd|rd|th|º)| (?:de|of) `)

	// withMonth matches "14 nov" and "nov 14", each with an optional year.
	withMonth = regexp.MustCompile(`^(?:(\d\d?)[-/. ]*(\pL{3,})|(\pL{3,})[-/. ]*(\d\d?))(?:[-/., ]+(\d{4}))?$`)
)

// Day parses a date and returns the start of that day in now's time zone. It accepts forms such as "today",
// "2023-1-5", "14.11.2023", "14/11/2023", "Nov 14 2023" and "7 days ago". Dates with dots have the day before
// the month. A date without a year means its most recent occurrence.
func Day(text string, now time.Time) (time.Time, error) {
	var days []time.Time
	for _, d := range readings(strings.ToLower(collapseSpaces(text)), now) {
		day, exists := d.start(now.Location())
		if exists && !slices.ContainsFunc(days, day.Equal) {
			days = append(days, day)
		}
	}
	switch len(days) {
	case 0:
		return time.Time{}, chat.Errorf(chat.CodeInvalid, "%q is not a valid date.", text).
			WithHint("Enter a date such as %s, or today or yesterday.", now.Format(time.DateOnly))
	case 1:
		return days[0], nil
	}
	return time.Time{}, ambiguous(text, days[0].Format(time.DateOnly), days[1].Format(time.DateOnly))
}

// NextDay returns the start of the day after t.
func NextDay(t time.Time) time.Time {
	next, _ := dateOf(t, 1).start(t.Location())
	return next
}

// date is an unvalidated calendar date.
type date struct{ year, month, day int }

// dateOf returns the date some days after t.
func dateOf(t time.Time, days int) date {
	y, m, d := time.Date(t.Year(), t.Month(), t.Day()+days, 0, 0, 0, 0, time.UTC).Date()
	return date{year: y, month: int(m), day: d}
}

// start returns the first instant of d in zone. exists is false for a date such as February 31.
func (d date) start(zone *time.Location) (t time.Time, exists bool) {
	t = time.Date(d.year, time.Month(d.month), d.day, 0, 0, 0, 0, zone)
	if t.Hour() == 23 { // daylight saving time skipped midnight
		t = t.Add(time.Hour)
	}
	return t, dateOf(t, 0) == d
}

// readings returns all possible interpretations of s, which must be in lower case. They may include invalid dates.
func readings(s string, now time.Time) []date {
	if ago, ok := daysAgo[s]; ok {
		return []date{dateOf(now, -ago)}
	}
	if d, ok := parseYearFirst(s); ok {
		return []date{d}
	}
	if dates := parseYearLast(s); dates != nil {
		return dates
	}
	if d, ok := parseWithMonthName(s, now); ok {
		return []date{d}
	}
	if ago, ok := parseDaysAgo(s); ok {
		return []date{dateOf(now, -ago)}
	}
	return nil
}

func parseYearFirst(s string) (d date, ok bool) {
	m := yearFirst.FindStringSubmatch(s)
	if m == nil {
		return date{}, false
	}
	return date{
		year:  atoi(m[1]),
		month: atoi(cmp.Or(m[2], m[4])),
		day:   atoi(cmp.Or(m[3], m[5])),
	}, true
}

// parseYearLast returns the dates that three numbers can mean in different countries, or nil if s has another form.
func parseYearLast(s string) []date {
	m := yearLast.FindStringSubmatch(s)
	if m == nil {
		return nil
	}
	first, second, third := atoi(m[1]), atoi(m[3]), atoi(m[4])
	separator := m[2]
	shortYear := len(m[4]) == 2
	year := third
	if shortYear {
		year += 2000
	}
	dates := []date{{year: year, month: second, day: first}}
	if separator != "." {
		dates = append(dates, date{year: year, month: first, day: second})
	}
	if separator == "-" && shortYear {
		dates = append(dates, date{year: 2000 + first, month: second, day: third})
	}
	return dates
}

// parseWithMonthName parses a date whose month is a name, or at least three letters of one. Without a year, it
// returns the most recent such date.
func parseWithMonthName(s string, now time.Time) (d date, ok bool) {
	s = collapseSpaces(ordinal.ReplaceAllString(s, "$1 "))
	m := withMonth.FindStringSubmatch(s)
	if m == nil {
		return date{}, false
	}
	day := cmp.Or(m[1], m[4])
	month := cmp.Or(m[2], m[3])
	year := m[5]
	i := slices.IndexFunc(months, func(name string) bool { return strings.HasPrefix(name, month) })
	if i < 0 {
		return date{}, false
	}
	d = date{year: atoi(year), month: i%12 + 1, day: atoi(day)} // months has twelve names per language
	if year == "" {
		d = d.mostRecent(now)
	}
	return d, true
}

// mostRecent returns d in the latest year in which that day exists and has begun. A day that exists in no year is
// returned as an invalid date.
func (d date) mostRecent(now time.Time) date {
	const longestLeapGap = 8 // years, as from 2096 to 2104
	for back := range longestLeapGap + 1 {
		d.year = now.Year() - back
		start, exists := d.start(now.Location())
		if exists && !start.After(now) {
			break
		}
	}
	return d
}

// parseDaysAgo parses a duration of whole days, such as "7 days ago", "há 2 semanas" or "3d".
func parseDaysAgo(s string) (days int, ok bool) {
	s = strings.TrimPrefix(s, "há ")
	s = strings.TrimSuffix(s, " ago")
	ago, err := Duration(s)
	isWholeDays := ago > 0 && ago%DayLength == 0
	if err != nil || !isWholeDays {
		return 0, false
	}
	return int(ago / DayLength), true
}

// atoi parses the digits that a regular expression has matched. It returns 0 for "".
func atoi(digits string) int {
	n, _ := strconv.Atoi(digits)
	return n
}
