package phrase

// ReceiptsWait explains to a phone guest why new messages are not marked as read while they cannot become final.
const ReceiptsWait = "Read marks are waiting for {{.Names}} to come online. Messages still arrive."

// ReceiptsWaitOthers replaces [ReceiptsWait] when the room does not say which members must come online.
const ReceiptsWaitOthers = "Read marks are waiting for other computers to come online. Messages still arrive."
