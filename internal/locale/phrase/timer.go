package phrase

// Texts about disappearing messages.
const (
	Timer          = "Disappearing messages"
	TimerAfter     = "After {{.Time}}"
	TimerField     = "Delete new messages for everybody"
	TimerIgnored   = "These members have an older version, which keeps some or all of the messages: {{.Names}}."
	TimerOnLine    = "{{.By}} set new messages to disappear after {{.Time}}"
	TimerOffLine   = "{{.By}} turned off disappearing messages"
	TimerYouOn     = "You set new messages to disappear after {{.Time}}"
	TimerYouOff    = "You turned off disappearing messages"
	TimerNever     = "Never"
	PluralWeeks    = "timer weeks"
	PluralHours    = "timer hours"
	PluralMinutes  = "timer minutes"
	PluralSeconds  = "timer seconds"
	TimerAbout     = "The timer applies to messages and files sent from now on. Polls, lists and minutes stay."
	TimerCannot    = "People can still copy, forward or photograph a message, and backups keep it."
	InfoDisappears = "Disappears"

	TimerDelivery     = "For each person, the timer starts when the message reaches their computer."
	TimerPhones       = "A phone shows the message only until the timer runs out."
	TimerCopies       = "For a computer that is away, members and mailboxes keep an encrypted copy for {{.Time}}."
	TimerCopiesLater  = "A computer that is off or not connected to other members erases its copy later."
	TimerWaits        = "{{.Time}} after delivery"
	TimerOriginalGone = "The original message has disappeared"
	TimerExportOmit   = "Leave them out"
	TimerExportKeep   = "Keep them in the file permanently"
	PluralTimerLost   = "timer undelivered"

	PluralTimerLateEdit = "timer late edit"
	EditOriginalGone    = "The message that you were editing is gone. Your text would now be sent as a new message."
)
