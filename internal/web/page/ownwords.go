package page

import "tertulia/internal/locale/phrase"

// ownWords are labels that only the page of the node's owner shows.
var ownWords = map[string]string{
	"BackupRestoreHow": phrase.BackupRestoreHow,
	"DeviceCode":       phrase.DeviceCode,
	"DeviceHave":       phrase.DeviceHave,
	"DeviceJoin":       phrase.DeviceJoin,
	"DeviceSeeking":    phrase.DeviceSeeking,
	"DeviceWhere":      phrase.DeviceWhere,
	"Draft":            phrase.Draft,
	"Emoji":            phrase.Emoji,
	"PageNoLinkCode":   phrase.PageNoLinkCode,
	"PageOpenAgain":    phrase.PageOpenAgain,
	"PageSettingsOff":  phrase.PageSettingsOff,
	"Restore":          phrase.Restore,
}
