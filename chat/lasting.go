package chat

import (
	"context"
	"slices"
)

// LastingExporter exports a room without its disappearing messages. A [Node] may implement it.
type LastingExporter interface {
	// ExportLasting is like Export, but leaves out the content of disappearing messages, and of their edits and
	// reactions. Their records remain as unreadable ones, because only a complete history can be verified.
	ExportLasting(ctx context.Context, room string, tentative bool, each func(object []byte) error) error
}

// WillDisappear reports whether the message has a timer, running or not, and is still shown. Unlike Timer, it also
// works with an older node that reports only Disappears.
func (m *Message) WillDisappear() bool {
	return !m.Hidden && (m.Timer > 0 || !m.Disappears.IsZero())
}

// AwaitsReader reports whether the message has a timer that has not started, because none of the computers to which it
// was written has it yet.
func (m *Message) AwaitsReader() bool { return m.Timer > 0 && m.Disappears.IsZero() && !m.Hidden }

// WasReadBy reports whether a read receipt covers the message's current text. For a disappearing message, a newcomer's receipt does
// not count, because the newcomer may never have been shown the message. While the message awaits its reader, a receipt
// from another computer can only be a newcomer's.
func (m *Message) WasReadBy(r *Reader) bool {
	covers := r.HasRead(m.ID, m.Index) && r.ID != m.SenderID
	isNewcomer := m.Timer > 0 && r.Joined > m.Lamport
	if !covers || isNewcomer || slices.Contains(m.LackEdit, r.ID) {
		return false
	}
	return r.Phone || !m.AwaitsReader()
}
