package transcript

import (
	"testing"
	"time"
)

func TestTimeZoneLabelIncludesUTCOffset(t *testing.T) {
	for want, zone := range map[string]*time.Location{
		"UTC": time.UTC, "JST, UTC+09:00": time.FixedZone("JST", 9*3600), "UTC-03:00": time.FixedZone("-03", -3*3600),
	} {
		if got := zoneOf(time.Unix(0, 0).In(zone)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
