package userinput

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	"tertulia/chat"
)

var now = time.Date(2024, 3, 10, 23, 30, 0, 0, time.FixedZone("", -3*3600))

// check reads each spelling, with | between two. It wants the value, both readings, or "refused".
func check[T any](t *testing.T, read func(string) (T, error), spellings map[string]string) {
	t.Helper()
	for want, all := range spellings {
		for text := range strings.SplitSeq(all, "|") {
			v, err := read(text)
			got := fmt.Sprint(v)
			if _, two := errors.AsType[AmbiguousError](err); two {
				_, got, _ = strings.Cut(err.Error(), " can mean ")
			} else if err != nil {
				got = "refused"
			}
			if got != want || err != nil && chat.CodeOf(err) != chat.CodeInvalid {
				t.Errorf("%q is %s (%v), want %s", text, got, err, want)
			}
		}
	}
}

func TestDaysAreReadInTheirUsualSpellings(t *testing.T) {
	check(t, func(text string) (string, error) {
		day, err := Day(text, now)
		return strings.TrimSuffix(day.Format(time.RFC3339), "T00:00:00-03:00"), err
	}, map[string]string{
		"2024-03-10": "today|Today| HOJE |Mar 10|10 de março",
		"2024-03-09": "Yesterday|ontem|1d",
		"2024-03-03": "7 days|7D|1 week ago|há 7 dias",
		"2023-01-05": "2023-1-5|2023-01-05|5.1.2023|5. 1. 2023",
		"2023-05-05": "05/05/2023",
		"2023-11-14": "2023/11/14|2023.11.14|20231114|14.11.2023|14.11.23|14/11/2023|14/11/23|11/14/2023|14-11-2023|Nov 14 2023|November 14th, 2023|14 Nov|14-Nov-2023|14th of November 2023|14 de nov. de 2023",

		"2024-02-01 or 2024-01-02.": "01/02/2024|1-2-2024",
		"2014-11-23 or 2023-11-14.": "23-11-14",
		"refused":                   "|2023-02-30|2023-13-01|13/13/2023|2023|Nov|Nov 2023|14 no 2023|6m|-7d|soon",
	})
}

func TestDayStartHandlesMidnightSkippedByDST(t *testing.T) {
	zone, err := time.LoadLocation("America/Sao_Paulo")
	if err != nil {
		t.Fatal(err)
	}
	day, err := Day("2018-11-04", now.In(zone))
	if got := day.Format(time.DateTime) + " to " + NextDay(day).Format(time.DateTime); got != "2018-11-04 01:00:00 to 2018-11-05 00:00:00" {
		t.Error(got, err)
	}
}

func TestSizesAreReadInTheirUsualSpellings(t *testing.T) {
	check(t, Size, map[string]string{
		"5000000000":       "5G|5 gb|5GB|5\u00a0Gigabytes|5e3mb",
		"1500000000":       "1,5GB|1.5 GB|1.50GB|1,500,000 kB|1.500.000kB|1,500.0MB|1.500,0MB",
		"1610612736":       "1.5 GiB|1,5Gi",
		"500":              "500 bytes|0,500kB|0.500kB|.5k",
		"0":                "none|None",
		"1.5MB or 1500MB.": "1,500MB|1.500MB",
		"5MB or 5000MB.":   "5.000MB|5.000 MB",
		"1125000":          "1.125MB",
		"refused":          "|5|GB|0MB|-5GB|5 bits|1,5,5GB|9999TB|nan gb|inf gb",
	})
}

func TestLengthsOfTimeAreReadInTheirUsualSpellings(t *testing.T) {
	check(t, Duration, map[string]string{
		"168h0m0s":         "7d|7D|7 days|1 week|1 Semana|6d24h",
		"1h30m0s":          "1h30m|1H30M|90 min|1,5h|1.5 hours|1 hour and 30 minutes|1h, 30m",
		"6m0s":             "6m|6 m",
		"4320h0m0s":        "6 months|6mo",
		"876000h0m0s":      "100y",
		"0s":               "0|0d",
		"6min or 6months.": "6M",
		"1h30m or 1m30s.":  "1:30",
		"1.5s or 1500s.":   "1,500s",
		"refused":          "|7|d|-1d|101y|7 dwarfs|1h30|1d x",
	})
}

func FuzzRead(f *testing.F) {
	for _, s := range []string{"14 de nov. de 2023", "01/02/24", "1,500.5 MiB", "1 hour and 30M", "7 days ago"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		if day, err := Day(s, now); err == nil {
			if again, err := Day(day.Format(time.DateOnly), now); !again.Equal(day) {
				t.Errorf("%s is read as %s, %v", day, again, err)
			}
		}
		if n, err := Size(s); n < 0 || n > maxSize {
			t.Error(n, err)
		}
		d, err := Duration(s)
		if was, none := time.ParseDuration(s); none == nil && d != was || d < 0 && !strings.Contains(s, "-") {
			t.Error(d, err)
		}
	})
}

func TestFebruary29WithoutAYearIsTheLastLeapDay(t *testing.T) {
	now := time.Date(2027, time.January, 1, 12, 0, 0, 0, time.UTC)
	day, err := Day("feb 29", now)
	if err != nil || day.Format(time.DateOnly) != "2024-02-29" {
		t.Errorf("got %v, %v; want 2024-02-29", day, err)
	}
	if day, err := Day("feb 30", now); err == nil {
		t.Errorf("February 30 is read as %v", day)
	}
}
