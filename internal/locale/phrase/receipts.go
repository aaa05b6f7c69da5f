package phrase

// ReceiptsWait explains to a phone guest why new messages are not marked as read while they cannot become final.
const ReceiptsWait = "Read marks are waiting for {{.Names}} to come online. Messages still arrive."
