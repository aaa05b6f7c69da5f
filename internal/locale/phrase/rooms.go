package phrase

// Texts for muting a room and controlling how people can join it.
const (
	MuteHour      = "For 1 hour"
	MuteHours     = "For 8 hours"
	MuteDays      = "For 2 days"
	MuteForEver   = "Forever"
	AlreadyIn     = "You are already in “{{.Room}}”."
	OfferIf       = "Make “{{.Room}}” visible, and anybody on this network can join without an invite."
	OfferIfAsk    = "Make “{{.Room}}” visible, and anybody on this network can ask to join. An admin then lets them in."
	RemoveHide    = "Hide the conversation from this network"
	RemoveHideWhy = "The conversation is visible on this network, so {{.Name}} could come back under another name."
	RemoveStop    = "Stop the code for phones"
	RemoveStopWhy = "{{.Name}} could join again with the code for phones. Stopping the code also disconnects everybody who uses it."
)
