package phrase

// Texts about presence and delivery.
const (
	LastSeen      = "last seen {{.When}}"
	LastToOne     = "Your last message has reached at least one other computer."
	InfoNobody    = "nobody yet"
	NoNetworkOpen = "Keep Tertulia open. Your messages go out when the network is back."
)
