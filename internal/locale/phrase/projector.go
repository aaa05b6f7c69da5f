package phrase

// The projector, and what only the page says of cards.
const (
	ProjectorJoin = "Scan to join"
	ProjectorMore = "and {{.Count}} more"
	PageKey       = "Your key in minutes: {{.Digits}}"
	PageOption    = "Option {{.Count}}"
)
