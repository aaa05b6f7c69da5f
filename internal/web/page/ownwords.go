package page

import (
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// ownWords are labels that only the page of the node's owner shows.
var ownWords = map[string]string{
	"DeviceHave":      phrase.DeviceHave,
	"Draft":           phrase.Draft,
	"Emoji":           phrase.Emoji,
	"PageOpenAgain":   phrase.PageOpenAgain,
	"PageSettingsOff": phrase.PageSettingsOff,
}

// doorWords are labels that the owner's page needs only once it has reached the node. They are not part of the HTML,
// so that phones do not load them. They have no placeholders.
var doorWords = map[string]string{
	"BackupRestoreHow": phrase.BackupRestoreHow,
	"DeviceCode":       phrase.DeviceCode,
	"DeviceJoin":       phrase.DeviceJoin,
	"DeviceSeeking":    phrase.DeviceSeeking,
	"DeviceWhere":      phrase.DeviceWhere,
	"Internet":         phrase.Internet,
	"InternetAbout":    phrase.InternetAbout,
	"InternetDetails":  phrase.InternetDetails,
	"InternetMore":     phrase.Details,
	"InternetNo":       phrase.InternetNo,
	"InternetYes":      phrase.InternetYes,
	"PageNoLinkCode":   phrase.PageNoLinkCode,
	"Restore":          phrase.Restore,
}

// DoorWords returns the labels that the node sends to its owner's page in the first frame.
func DoorWords(lang locale.Language) map[string]string {
	labels := make(map[string]string, len(doorWords))
	for name, text := range doorWords {
		labels[name] = lang.Tr(text)
	}
	return labels
}
