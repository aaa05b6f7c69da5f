package phrase

// Texts about presence and delivery.
const (
	LastSeen      = "last seen {{.When}}"
	LastToOne     = "Your last message has reached at least one other computer."
	InfoNobody    = "nobody yet"
	NoNetworkOpen = "Keep Tertulia open. Your messages are sent when the network is back."
	WaitChange    = "Not delivered yet: nobody else can be reached, so the others do not know of your last change. Keep Tertulia open until somebody can be reached."
)
