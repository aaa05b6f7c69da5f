package phrase

// Texts of the message list, translated in ../translations/messages.LANGUAGE.json.
const (
	ManyJoined      = "{{.Names}} joined"
	ManyJoinedPhone = "{{.Names}} joined in their browsers"
	AskOpenLink     = "Open this link?"
	OpenTheLink     = "Open link"
)
