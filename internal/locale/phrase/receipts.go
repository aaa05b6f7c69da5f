package phrase

// ReceiptsWait explains to a phone guest why new messages are not marked as read while they cannot become final.
const ReceiptsWait = "Read marks are waiting for {{.Names}} to come online. Messages still arrive."

// ReceiptsWaitOthers is shown instead of [ReceiptsWait] when several computers are offline and the node cannot tell
// which of them are needed.
const ReceiptsWaitOthers = "Read marks are waiting for other computers to come online. Messages still arrive."
