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
	TimerCannot    = "People can still copy, forward or photograph a message, and backups keep it. While its author's computer is off, an encrypted copy stays on the other computers."
	InfoDisappears = "Disappears"
	TimerExport    = "Disappearing messages stay in the file."
)
