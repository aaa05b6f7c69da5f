package phrase

// Texts of the spell check, translated in ../translations/spelling.LANGUAGE.json.
const (
	SpellCheck          = "Check spelling"
	SpellingUnsupported = "Spell check is available only on Linux."
	DictionariesUsed    = "Dictionaries: {{.Names}}."
	NoDictionary        = "No language can be checked yet."
	DictionariesMissing = "Install {{.Names}} with your package manager, then restart Tertulia."
	AddWord             = "Add to dictionary"
	RemoveWord          = "Remove from dictionary"
	KeySpelling         = "Correct a misspelt word"
)
