package phrase

// Statuses of a file on a page, while the computer that serves the page does not have the file yet.
const (
	HostFileComing = "{{.Size}} · the computer that serves this page has {{.Here}} so far"
	HostFileFailed = "{{.Size}} · the computer that serves this page could not download it"
)
