package chat

import "context"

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
