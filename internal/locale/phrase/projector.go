package phrase

// Texts of the projector, and card texts used only by the web page.
const (
	ProjectorJoin   = "Scan to join"
	ProjectorCamera = "Use the Camera app"
	ProjectorLost   = "The computer is not responding. If its address has changed, open the projector page again from that computer."
	ProjectorEnded  = "This meeting has ended"
	ProjectorMore   = "and {{.Count}} more"
	PageKey         = "Your key in the minutes: {{.Digits}}"
	PageOption      = "Option {{.Count}}"
)
