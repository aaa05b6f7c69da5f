package phrase

// Texts about disappearing messages.
const (
	Timer         = "Disappearing messages"
	TimerAfter    = "After {{.Time}}"
	TimerField    = "Delete new messages for everybody"
	TimerAbout    = "The timer applies to messages and files sent from now on. Polls, other cards and minutes stay."
	TimerCannot   = "It cannot erase copies, forwarded messages, screenshots, backups, exports, or what a modified program keeps. While the author's computer is off, members and mailboxes still store the encrypted message."
	TimerIgnored  = "These members have an older version, which keeps some or all of the messages: {{.Names}}."
	TimerOnLine   = "{{.By}} set new messages to disappear after {{.Time}}"
	TimerOffLine  = "{{.By}} turned off disappearing messages"
	TimerYouOn    = "You set new messages to disappear after {{.Time}}"
	TimerYouOff   = "You turned off disappearing messages"
	TimerNever    = "Never"
	PluralWeeks   = "timer weeks"
	PluralHours   = "timer hours"
	PluralMinutes = "timer minutes"
	PluralSeconds = "timer seconds"
)
