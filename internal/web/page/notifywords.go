package page

import "tertulia/internal/locale/phrase"

// notifyWords are the labels for notifications and the home screen.
var notifyWords = map[string]string{
	"AllMessages":      phrase.AllMessages,
	"AnywhereHome":     phrase.AnywhereHome,
	"AnywhereAway":     phrase.AnywhereAway,
	"AnywhereHostOff":  phrase.AnywhereHostOff,
	"HomeMoveFirst":    phrase.HomeMoveFirst,
	"PushOn":           phrase.PushOn,
	"HomeAdd":          phrase.HomeAdd,
	"HomeSteps":        phrase.HomeSteps,
	"HomeStepsIOS":     phrase.HomeStepsIOS,
	"Notify":           phrase.Notify,
	"PageNotifyDenied": phrase.PageNotifyDenied,
	"PageNotifyOff":    phrase.PageNotifyOff,
	"PageNotifyOn":     phrase.PageNotifyOn,
	"PushAbout":        phrase.PushAbout,
	"PushImportant":    phrase.PushImportant,
	"PushImportantOwn": phrase.PushImportantOwn,
	"PushNeedsHTTPS":   phrase.PushNeedsHTTPS,
	"PushNeedsHome":    phrase.PushNeedsHome,
	"PushOnlyOpen":     phrase.PushOnlyOpen,
	"PushStopped":      phrase.PushStopped,
}
