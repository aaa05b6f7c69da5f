package ordering

// Deed is the former name of [AdminAction].
//
// Deprecated: Use [AdminAction].
type Deed = AdminAction

// Pledge is the former name of [SignedHardState].
//
// Deprecated: Use [SignedHardState].
type Pledge = SignedHardState

// Standing is the former name of [ReplicaStatus].
//
// Deprecated: Use [ReplicaStatus].
type Standing = ReplicaStatus
