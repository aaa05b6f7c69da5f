package zone

import (
	"time"

	"golang.org/x/sys/windows"
)

// follow returns a function that returns time.Local while the system has the zone of the start.
// Of another zone it knows only the present offset: package time cannot be given its rules.
func follow() func() *time.Location {
	const summer = 2 // TIME_ZONE_ID_DAYLIGHT
	var first windows.Timezoneinformation
	_, _ = windows.GetTimeZoneInformation(&first)
	_, _ = time.Now().Zone() // time.Local is read at its first use, which must not be after a change
	fixed := map[int32]*time.Location{}
	return func() *time.Location {
		var now windows.Timezoneinformation
		season, err := windows.GetTimeZoneInformation(&now)
		if err != nil || now == first {
			return time.Local
		}
		west := now.Bias // minutes
		if season == summer {
			west += now.DaylightBias
		}
		if fixed[west] == nil {
			fixed[west] = time.FixedZone("", -60*int(west))
		}
		return fixed[west]
	}
}
