package phrase

// Texts of the composer's menu, translated in ../translations/writing.LANGUAGE.json.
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
