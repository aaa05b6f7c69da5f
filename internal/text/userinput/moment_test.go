package userinput

import (
	"testing"
	"time"
)

func TestPastMomentReadsDatesAndTimesInTheReadersZone(t *testing.T) {
	now := time.Date(2027, time.January, 9, 21, 40, 0, 0, time.FixedZone("", -3*60*60))
	for text, want := range map[string]string{
		"18:30":                "2027-01-09 18:30:00",
		" 8h05 ":               "2027-01-09 08:05:00",
		"yesterday":            "2027-01-08 00:00:00",
		"yesterday, 23:59:58":  "2027-01-08 23:59:58",
		"2026-12-24T07:00":     "2026-12-24 07:00:00",
		"24.12.2026 7:00":      "2026-12-24 07:00:00",
		"2027-01-09T12:00:00Z": "2027-01-09 09:00:00",
	} {
		if got, err := PastMoment(text, now); err != nil || got.In(now.Location()).Format(time.DateTime) != want {
			t.Errorf("%q gives %v, %v; want %s", text, got, err, want)
		}
	}
	for _, text := range []string{"21:41", "2027-01-10", "24:00", "today 7:60", "soon 18:30", "6:30 pm"} {
		if got, err := PastMoment(text, now); err == nil {
			t.Errorf("%q gives %v", text, got)
		}
	}
	if got, err := PastMoment(" ", now); err != nil || !got.IsZero() {
		t.Errorf("an empty text gives %v, %v", got, err)
	}
}
