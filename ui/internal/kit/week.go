package kit

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"
)

// The regions whose weeks do not begin on Monday.
const (
	sundayFirst = "AG AS BD BR BS BT BW BZ CA CO DM DO ET GT GU HK HN ID IL IN JM JP KE KH KR LA MH MM MO MT MX MZ NI NP PA PE PH PK PR PT PY " +
		"SA SG SV TH TT TW UM US VE VI WS YE ZA ZW"
	saturdayFirst = "AF BH DJ DZ EG IQ IR JO KW LY OM QA SD SY"
)

func firstWeekday(l fyne.Locale) time.Weekday {
	for part := range strings.SplitSeq(l.String(), "-") {
		switch {
		case slices.Contains(strings.Fields(sundayFirst), part):
			return time.Sunday
		case slices.Contains(strings.Fields(saturdayFirst), part):
			return time.Saturday
		}
	}
	return time.Monday
}
