package phrase

// Texts that only the page for phones has. ../translations/page.LANGUAGE.json translates them.
const (
	PageScan = "Scan the code to join the conversation."
)
