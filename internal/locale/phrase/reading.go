package phrase

// Texts about pins, quotes and fonts, translated in ../translations/reading.LANGUAGE.json.
const (
	PinnedByYou = "pinned by you"
	PinBarBy    = "by {{.Name}}"
	PinBarByYou = "by you"
	QuotePart   = "Quote selected text"
	FontMissing = "A font is missing."
	FontInstall = "Install a font for this language and restart Tertulia."
	FontPackage = "Install the font package {{.Name}} (Debian, Ubuntu) and restart Tertulia."
)
