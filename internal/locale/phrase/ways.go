package phrase

// Advice for admins, and the ways through a conversation.
const (
	LoneAdmin      = "You are the only admin. Add another, in case this computer is lost."
	LargeRoom      = "Every member can invite people. You can leave that to admins."
	KeyNewest      = "Go to the newest message"
	KeyNextMention = "Go to the next mention of you"
	SentBelow      = "Sent. Your message is at the end."
	ForwardedTo    = "Forwarded to {{.Names}}"
	CommentShort   = "Add a comment"
)
