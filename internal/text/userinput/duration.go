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
	timeUnits = byName(map[string]time.Duration{
		"ms msec millisecond milliseconds":           time.Millisecond,
		"s sec secs second seconds segundo segundos": time.Second,
		"m min mins minute minutes minuto minutos":   time.Minute,
		"h hr hrs hour hours hora horas":             time.Hour,
		"d day days dia dias":                        DayLength,
		"w wk wks week weeks semana semanas":         7 * DayLength,
		"mo month months mês mes meses":              30 * DayLength,
		"y yr yrs year years ano anos":               365 * DayLength,
	})
	timePart = regexp.MustCompile(`^([\d.,]+) ?(\pL+)(?:,? (?:and |e )?)?`)
	onAClock = regexp.MustCompile(`^(\d+):([0-5]\d)$`)
)

// Duration parses a duration such as "7 days", "7D", "90 min" or "1h30m". Anything that [time.ParseDuration]
// accepts keeps its meaning, so "6m" is six minutes.
func Duration(text string) (time.Duration, error) {
	rest := spaced(text)
	if d, err := time.ParseDuration(rest); err == nil {
		return d, nil
	}
	if part := onAClock.FindStringSubmatch(rest); part != nil {
		return 0, ambiguous(text, part[1]+"h"+part[2]+"m", part[1]+"m"+part[2]+"s")
	}
	wrong := chat.Errorf(chat.CodeInvalid, "%q is no length of time.", text)
	for sum := 0.0; ; {
		part := timePart.FindStringSubmatch(rest)
		if part == nil {
			return 0, wrong
		}
		n, grouped, ok := number(part[1])
		unit := timeUnits[strings.ToLower(part[2])]
		sum += n * float64(unit)
		switch {
		case !ok || unit == 0 || sum > float64(maxDuration):
			return 0, wrong
		case grouped != 0:
			return 0, ambiguousNumber(text, n, grouped, part[2])
		case part[2] == "M" && !strings.ContainsAny(text, "hH"):
			return 0, ambiguous(text, part[1]+"min", part[1]+"months")
		}
		rest = rest[len(part[0]):]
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
