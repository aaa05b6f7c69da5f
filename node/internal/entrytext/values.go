package entrytext

import (
	"tertulia/chat/emoji"
	"tertulia/ordering"
	"tertulia/storage"
)

// Value identifies a part of a message that several changes can set, so that only the latest of them counts
// (docs/protocol/changes.md#values).
type Value struct {
	kind   ordering.Kind // LineEdited, LinePinned or LineReacted
	person [32]byte      // zero for the pin, which all members share
	emoji  string
}

// ValueOf returns the value that the change c sets. It returns false for other lines, such as deletions and moves.
func ValueOf(c *storage.Row) (Value, bool) {
	//exhaustive:ignore
	switch c.Kind {
	case ordering.LineEdited:
		return Value{kind: ordering.LineEdited, person: c.ClientKey}, true
	case ordering.LinePinned, ordering.LineUnpinned:
		return Value{kind: ordering.LinePinned}, true
	case ordering.LineReacted, ordering.LineUnreacted:
		return Value{kind: ordering.LineReacted, person: c.ClientKey, emoji: emoji.Qualified(c.Line.Text)}, true
	}
	return Value{}, false
}

// SetSameValue reports whether two changes to one message set the same value.
func SetSameValue(a, b *storage.Row) bool {
	ofA, sets := ValueOf(a)
	ofB, _ := ValueOf(b)
	return sets && ofA == ofB
}
