package page

import "tertulia/internal/locale/phrase"

// notifyWords are the labels for notifications and the home screen.
var notifyWords = map[string]string{
	"AnywhereHome":     phrase.AnywhereHome,
	"PageNotifyDenied": phrase.PageNotifyDenied,
	"PageNotifyOff":    phrase.PageNotifyOff,
	"PageNotifyOn":     phrase.PageNotifyOn,
}
