package phrase

// The sections of the settings, and texts that all dialogs and bars share.
const (
	SectionProfile = "Profile"
	SectionGeneral = "General"
	SectionData    = "Your data"
	Theme          = "Theme"

	DiscardAsk   = "Discard what you wrote?"
	DiscardAbout = "It has not been sent or saved."
	Discard      = "Discard"
	KeepWriting  = "Keep writing"

	NextBar = "Next notice"
)
