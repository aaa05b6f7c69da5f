package p2p

// Tie is the former name of [LinkPriority].
//
// Deprecated: Use [LinkPriority].
type Tie = LinkPriority
