package phrase

// The projector, and what only the page says of cards.
const (
	ProjectorJoin   = "Scan to join"
	ProjectorCamera = "Use the Camera app"
	ProjectorLost   = "The computer does not answer. If its address has changed, open the projector again from there."
	ProjectorMore   = "and {{.Count}} more"
	PageKey         = "Your key in minutes: {{.Digits}}"
	PageOption      = "Option {{.Count}}"
)
