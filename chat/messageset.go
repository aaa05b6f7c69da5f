package chat

import (
	"context"
	"slices"
	"strconv"
	"strings"
)

// MessageSet is a set of messages that is independent of their order in the room. It lists at most one message ID for each
// computer that writes, and contains those messages and all that the same computers wrote before them. Equal sets are
// equal strings. The zero value is the empty set.
type MessageSet string

// MessageSetOf returns the smallest set that contains the messages with the given IDs. It ignores malformed IDs.
func MessageSetOf(ids ...string) MessageSet {
	type last struct {
		id  string
		seq uint64
	}
	byChain := make(map[string]last)
	for _, id := range ids {
		if chain, seq := splitID(id); seq > byChain[chain].seq && !strings.Contains(chain, " ") {
			byChain[chain] = last{id, seq}
		}
	}
	kept := make([]string, 0, len(byChain))
	for _, l := range byChain {
		kept = append(kept, l.id)
	}
	slices.Sort(kept)
	return MessageSet(strings.Join(kept, " "))
}

// IDs returns the ID of each computer's last message in s.
func (s MessageSet) IDs() []string {
	if s == "" {
		return nil
	}
	return strings.Split(string(s), " ")
}

// Has reports whether s contains the message with the given ID.
func (s MessageSet) Has(id string) bool {
	if s == "" {
		return false
	}
	chain, seq := splitID(id)
	for last := range strings.SplitSeq(string(s), " ") {
		if lastChain, lastSeq := splitID(last); lastChain == chain {
			return seq > 0 && seq <= lastSeq
		}
	}
	return false
}

// Union returns the set of the messages that are in s or in other.
func (s MessageSet) Union(other MessageSet) MessageSet {
	switch {
	case other == "" || other == s:
		return s
	case s == "":
		return other
	}
	return MessageSetOf(append(s.IDs(), other.IDs()...)...)
}

// splitID splits a message ID into the tag of its author's chain and its number in that chain. The number is 0 if the ID
// is malformed.
func splitID(id string) (chain string, seq uint64) {
	chain, digits, _ := strings.Cut(id, "/")
	seq, err := strconv.ParseUint(digits, 10, 64)
	if err != nil {
		return chain, 0
	}
	return chain, seq
}

// PhoneReading records which messages a phone user has read. A [Node] may implement it.
type PhoneReading interface {
	// MarkSetRead is like MarkRead for the calling phone user, but names the messages instead of a position. An older
	// message that arrived after the phone had displayed them therefore stays unread.
	MarkSetRead(ctx context.Context, room string, read MessageSet) error
}

// CarefulReading lets a front end mark a room as read without covering a message that it has not shown. A [Node] may implement it.
type CarefulReading interface {
	// MarkKnownRead is like MarkRead. firstUnread is the Room.FirstUnread that the caller knows. The call has no effect if
	// position covers another first unread message, such as an older one that has just arrived above the screen.
	MarkKnownRead(ctx context.Context, room, position, firstUnread string) error
	// MarkSeen marks only the messages with the given IDs as read, up to MaxPage of them. Their author gets a receipt once
	// the earlier messages from that computer are read too.
	MarkSeen(ctx context.Context, room string, ids []string) error
}
