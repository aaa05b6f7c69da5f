package chat

// Turn is the former name of [LeaderChange].
//
// Deprecated: Use [LeaderChange].
type Turn = LeaderChange
