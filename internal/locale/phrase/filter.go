package phrase

// The filter of the list of rooms.
const (
	OnlyUnread    = "Show only unread conversations"
	NothingUnread = "You have read everything."
)
