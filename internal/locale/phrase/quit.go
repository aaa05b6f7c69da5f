package phrase

// What the question before quitting says is undelivered or would be lost.
const (
	QuitMessage        = "Your last message in {{.Rooms}} has reached nobody else yet."
	QuitPhoneMessage   = "The last message in {{.Rooms}} has reached no other computer yet."
	QuitFile           = "A file in {{.Rooms}} has reached no other computer yet."
	QuitChange         = "Your last change in {{.Rooms}} has reached nobody else yet."
	QuitUndelivered    = "Tertulia can only deliver while it is open."
	QuitRecordingTitle = "Quit without sending your recording?"
	QuitRecording      = "Your voice recording in {{.Rooms}} has not been sent. If you quit, it is lost."
)
