package phrase

// Advice for admins, and texts for navigating within a conversation.
const (
	LoneAdmin      = "You are the only admin. Add another, so that the group still has one if you lose this computer."
	OnlyCopy       = "This group depends on this computer. If you lose it, the phones lose the conversation too. Invite a second computer, or link another of yours."
	LargeRoom      = "Every member can invite people. You can allow only admins to do that."
	KeyNewest      = "Go to the newest message"
	KeyNextMention = "Go to the next mention of you"
	SentBelow      = "Sent. Your message is at the end."
	ForwardedTo    = "Forwarded to {{.Names}}"
	CommentShort   = "Add a comment"
)
