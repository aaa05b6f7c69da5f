package room

// Vital is the former name of [PeerHealth].
//
// Deprecated: Use [PeerHealth].
type Vital = PeerHealth

// SetBack is the former name of [RolledBack].
//
// Deprecated: Use [RolledBack].
const SetBack = RolledBack
