package phrase

// What the list of messages says. ../translations/messages.LANGUAGE.json translates it.
const (
	ManyJoined      = "{{.Names}} joined"
	ManyJoinedPhone = "{{.Names}} joined on their phones"
	AskOpenLink     = "Open this link?"
	OpenTheLink     = "Open link"
)
