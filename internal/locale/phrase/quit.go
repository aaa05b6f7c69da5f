package phrase

// What the question before quitting says is undelivered or would be lost.
const (
	QuitMessage        = "No other person’s computer has your last message in {{.Rooms}} yet."
	QuitPhoneMessage   = "No other computer has received the last message in {{.Rooms}} yet."
	QuitFile           = "A file in {{.Rooms}} has not reached any other member yet."
	QuitChange         = "No other person’s computer has your last change in {{.Rooms}} yet."
	QuitUndelivered    = "Tertulia can deliver messages and files only while it is open."
	QuitRecordingTitle = "Quit without sending your recording?"
	QuitRecording      = "Your voice recording in {{.Rooms}} has not been sent. If you quit, it is lost."
)
