package phrase

// Texts about presence and delivery.
const (
	LastSeen       = "last seen {{.When}}"
	AwaitsDelivery = "waiting to deliver"
	LastToOne      = "Your last message has reached at least one other computer."
	InfoNobody     = "nobody yet, as far as this computer knows"
	NoNetworkOpen  = "Keep Tertulia open. Your messages are sent when the network is back."
	LastChangeNone = "Nobody has your last change yet."
	WaitChange     = "Nobody else is connected. Keep Tertulia open, and the others learn of your last change as soon as somebody is."
)
