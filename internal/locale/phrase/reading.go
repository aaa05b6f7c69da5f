package phrase

// Texts about pins, quotes and fonts, translated in ../translations/reading.LANGUAGE.json.
const (
	PinnedByYou = "pinned by you"
	PinBarBy    = "by {{.Name}}"
	PinBarByYou = "by you"
	QuotePart   = "Quote selected text"
	FontMissing = "Some characters appear as boxes, because this computer has no font for them."
	FontInstall = "Install a font for that language, then restart Tertulia."
	FontPackage = "Install a font for that language, then restart Tertulia. On Debian and Ubuntu, the package is {{.Name}}."
)
