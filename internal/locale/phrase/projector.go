package phrase

// The projector, and what only the page says of cards.
const (
	ProjectorJoin = "Scan to join"
	PageOption    = "Option {{.Count}}"
)
