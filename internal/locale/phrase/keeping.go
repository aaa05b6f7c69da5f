package phrase

// Texts for queued files, albums, the list of pins and the date range of an export.
const (
	FilesNotHere     = "The files were not sent."
	FilesNotHereHint = "Open a conversation where you can write, close any dialog that covers it, and try again."
	PictureOf        = "Photo {{.Some}} of {{.All}}"
	PinsCopy         = "Copy all"
	PinsCopied       = "Copied all pinned messages."
	PinsGo           = "Show in the conversation"
	PinsOf           = "{{.Name}}: pinned messages"
	ExportDays       = "Days"
	ExportAllDays    = "The whole history"
	ExportToday      = "Only today"
	ExportWeek       = "The last 7 days"
	ExportSinceDay   = "Since a day…"
	ExportSince      = "Since {{.Date}}"
)
