package phrase

// Texts for selecting, deleting, searching and joining, translated in ../translations/steps.LANGUAGE.json.
const (
	TicksEnter    = "Add more, or press Enter to finish"
	Done          = "Done"
	DeleteForBoth = "Delete for both of us"
	DeleteDirect  = "The message is deleted for you and for {{.Name}}. Copies that were saved or forwarded stay."
	DeleteNote    = "The message is deleted on all your devices."
	HitsNoWords   = "Emoji and symbols cannot be searched for. Type a word or a number."
	YouCreated    = "You created the conversation"
	CreatedRoom   = "{{.Name}} created the conversation"
	YouJoined     = "You joined"
)
