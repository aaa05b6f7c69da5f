package phrase

// Texts of the projector, and card texts used only by the web page.
const (
	ProjectorJoin   = "Scan to join"
	ProjectorCamera = "Use the Camera app"
	ProjectorLost   = "The computer does not answer. If its address has changed, open the projector again from there."
	ProjectorEnded  = "This meeting has ended"
	ProjectorMore   = "and {{.Count}} more"
	PageKey         = "Your key in minutes: {{.Digits}}"
	PageOption      = "Option {{.Count}}"
)
