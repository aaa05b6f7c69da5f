package phrase

// The list of conversations.
const (
	PinRoom       = "Pin to top"
	UnpinRoom     = "Unpin from top"
	ArchiveRoom   = "Archive conversation"
	UnarchiveRoom = "Unarchive conversation"
	MarkRead      = "Mark as read"
	MarkUnread    = "Mark as unread"
	ArchivedRooms = "Archived"
	ArchivedBack  = "Back to all conversations"
)

// Search.
const (
	OneHit      = "1 result"
	ManyHits    = "{{.Count}} results"
	OlderHit    = "Older result"
	NewerHit    = "Newer result"
	ListHits    = "Show the results as a list"
	HitFilters  = "Filters"
	FoundPeople = "People"
	HitsIn      = "Found in {{.Room}}"
)

// Contacts, and inviting them.
const (
	KnownFrom         = "In {{.Rooms}}"
	KnownDirectly     = "You have a direct conversation"
	SearchPeople      = "Search people"
	InviteKnown       = "Invite people you know"
	InviteKnownHow    = "Each gets an invite as a direct message. It works for 7 days."
	InviteKnownChoose = "Select the people to invite."
	InviteKnownSend   = "Send invites"
	InviteKnownNone   = "Everybody you know is in this conversation already."
	InviteKnownFull   = "Up to {{.Count}} people can be invited at once."
	InviteKnownSent   = "Invited: {{.Names}}."
	InviteKnownLater  = "Keep Tertulia open, so that they can join."
	InviteKnownMissed = "Not invited: {{.Names}}."
)

// Summary of the messages being forwarded.
const (
	ForwardOne  = "Forwarding “{{.First}}”"
	ForwardMany = "Forwarding {{.Count}} messages"
)

// The list of pinned messages.
const (
	AllPins = "All pinned messages"
)
