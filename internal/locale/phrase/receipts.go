package phrase

// ReceiptsWait explains to a phone guest why new messages are not marked as read while they cannot become final.
const ReceiptsWait = "A computer of this conversation is offline. People who are connected still get new messages, but read marks wait until it is back."
