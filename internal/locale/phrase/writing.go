package phrase

// The menu of a field in which a message is written. ../translations/writing.LANGUAGE.json translates it.
const (
	EditUndo      = "Undo"
	EditRedo      = "Redo"
	EditCut       = "Cut"
	EditPaste     = "Paste"
	EditSelectAll = "Select all"

	Formatting    = "Formatting"
	FormatBold    = "Bold"
	FormatItalic  = "Italic"
	FormatStruck  = "Strikethrough"
	FormatQuote   = "Quote"
	FormatCode    = "Monospace"
	FormatSpoiler = "Spoiler"
	FormatLink    = "Create link"

	LinkName    = "Text to show"
	LinkAddress = "Web address"
	LinkWrong   = "Enter an address such as example.org/page."
)
