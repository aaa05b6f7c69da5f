package roomtext

import (
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// VisibilityTimes lists for how long the user can make a room visible on the network. The first is the default.
var VisibilityTimes = []time.Duration{time.Hour, 8 * time.Hour, 24 * time.Hour, 7 * 24 * time.Hour, 30 * 24 * time.Hour}

// VisibilityText says where and for how long a room with the setting Nearby is visible.
func VisibilityText(lang locale.Language, r *chat.Room, now time.Time) string {
	switch {
	case !r.VisibleHere:
		return lang.Tr(phrase.VisibleElsewhere)
	case r.Settings.NearbyUntil == 0:
		return lang.Tr(phrase.VisibleOnlyHere)
	}
	return lang.Tr(phrase.VisibleUntil, locale.Args{"When": lang.Time(time.UnixMilli(r.Settings.NearbyUntil), now)})
}
