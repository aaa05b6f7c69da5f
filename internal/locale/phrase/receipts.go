package phrase

// ReceiptsWait explains to a phone guest why new messages are not marked as read while they cannot become final.
const ReceiptsWait = "Messages cannot be marked as read until {{.Names}} can be reached. Messages still arrive."

// ReceiptsWaitOthers is shown instead of [ReceiptsWait] when several computers are offline and the node cannot tell
// which of them are needed.
const ReceiptsWaitOthers = "Messages cannot be marked as read until other computers come online. Messages still arrive."
