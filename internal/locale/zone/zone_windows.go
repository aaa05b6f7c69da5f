package zone

import (
	"time"

	"golang.org/x/sys/windows"
)

// follow returns a function that reports the system's zone. That is time.Local while the zone is the same as
// at startup. Otherwise it is a fixed zone with the current offset, because package time cannot be given the
// new zone's rules.
func follow() func() *time.Location {
	const summer = 2 // TIME_ZONE_ID_DAYLIGHT
	var first windows.Timezoneinformation
	_, _ = windows.GetTimeZoneInformation(&first)
	_, _ = time.Now().Zone() // force time.Local to load now, before the zone can change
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
