package kit

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"
)

func TestFirstWeekdayFollowsLocale(t *testing.T) {
	for locale, want := range map[fyne.Locale]time.Weekday{"en-GB": time.Monday, "en-US-Latn": time.Sunday, "pt-BR": time.Sunday, "ar-EG": time.Saturday} {
		if got := firstWeekday(locale); got != want {
			t.Errorf("in %s it begins on %s", locale, got)
		}
	}
}
