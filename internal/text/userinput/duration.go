package userinput

import (
	"math"
	"regexp"
	"strings"
	"time"

	"tertulia/chat"
)

// DayLength is the length of a day in durations. A month is 30 days and a year 365.
const DayLength = 24 * time.Hour

const maxDuration = 100 * 365 * DayLength

var (
	timeUnits = expandAliases(map[string]time.Duration{
		"ms msec millisecond milliseconds":           time.Millisecond,
		"s sec secs second seconds segundo segundos": time.Second,
		"m min mins minute minutes minuto minutos":   time.Minute,
		"h hr hrs hour hours hora horas":             time.Hour,
		"d day days dia dias":                        DayLength,
		"w wk wks week weeks semana semanas":         7 * DayLength,
		"mo month months mês mes meses":              30 * DayLength,
		"y yr yrs year years ano anos":               365 * DayLength,
	})

	// timePart matches a number and a unit, and the separator before any further part.
	timePart = regexp.MustCompile(`^([\d.,]+) ?(\pL+)(?:,? (?:and |e )?)?`)

	// clockForm matches "1:30", which can be hours and minutes, or minutes and seconds.
	clockForm = regexp.MustCompile(`^(\d+):([0-5]\d)$`)
)

// Duration parses a duration such as "7 days", "7D", "90 min" or "1h30m". Anything that [time.ParseDuration]
// accepts keeps its meaning, so "6m" is six minutes.
func Duration(text string) (time.Duration, error) {
	rest := collapseSpaces(text)
	if d, err := time.ParseDuration(rest); err == nil {
		return d, nil
	}
	if m := clockForm.FindStringSubmatch(rest); m != nil {
		return 0, ambiguous(text, m[1]+"h"+m[2]+"m", m[1]+"m"+m[2]+"s")
	}
	errInvalid := chat.Errorf(chat.CodeInvalid, "%q is not a valid duration.", text)
	sum := 0.0 // nanoseconds
	for {
		m := timePart.FindStringSubmatch(rest)
		if m == nil {
			return 0, errInvalid
		}
		digits, unitName := m[1], m[2]
		n, grouped, isNumber := parseNumber(digits)
		unit, isUnit := timeUnits[strings.ToLower(unitName)]
		if !isNumber || !isUnit {
			return 0, errInvalid
		}
		sum += n * float64(unit)
		switch {
		case sum > float64(maxDuration):
			return 0, errInvalid
		case grouped != 0:
			return 0, ambiguousNumber(text, n, grouped, unitName)
		case unitName == "M" && !strings.ContainsAny(text, "hH"): // next to hours, "M" means minutes
			return 0, ambiguous(text, digits+"min", digits+"months")
		}
		rest = rest[len(m[0]):]
		if rest == "" {
			return time.Duration(math.Round(sum)), nil
		}
	}
}

// Forever reports whether text is "forever" or "never", ignoring case and spaces.
func Forever(text string) bool {
	word := strings.ToLower(strings.ReplaceAll(text, " ", ""))
	return word == "forever" || word == "never"
}
