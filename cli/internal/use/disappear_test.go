package use

import (
	"testing"
	"time"

	"tertulia/chat"
)

func TestParseTimerAcceptsOnlyValidDurations(t *testing.T) {
	const day, wrong = 24 * time.Hour, -1
	for text, want := range map[string]time.Duration{
		"off": 0, "OFF": 0, "never": 0, "5s": 5 * time.Second, "1d": day, "2 weeks": 14 * day, "1y": 365 * day,
		"4s": wrong, "366d": wrong, "-1h": wrong, "5500ms": wrong, "on": wrong, "1": wrong, "1M": wrong,
	} {
		d, err := parseTimer(text)
		if want == wrong && chat.CodeOf(err) != chat.CodeInvalid || want != wrong && (err != nil || d != want) {
			t.Errorf("%q is %s, %v", text, d, err)
		}
	}
}
