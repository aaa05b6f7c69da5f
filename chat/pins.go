package chat

import "slices"

// MaxPins is how many messages of a room can be pinned.
const MaxPins = 50

// Pins reports whether a message pins or unpins another one.
func (k Kind) Pins() bool { return k == KindPinned || k == KindUnpinned }

// MayPin reports whether the rules of the room let people at this node pin and unpin messages.
func (r *Room) MayPin() bool { return r.Admin || !slices.Contains(r.Rules, RuleClass) }
