package phrase

// Texts of the settings for spelling and recording.
const (
	SpellLanguages      = "Spelling languages"
	SpellLanguagesAbout = "These are the Hunspell dictionaries on this computer. Your system’s package manager has others."
	Microphone          = "Microphone"
)
