package chat

import (
	"time"

	"tertulia/chat/emoji"
)

// Take applies the change c (an edit, deletion, pin or reaction) to m. Changes must be applied in room order
// or in the order of their arrival.
// Take assumes one local user. A caller with several must recompute Reaction.Mine from Reaction.By.
func (m *Message) Take(c *Message) {
	by := Person{Name: c.Sender, ID: c.SenderID, Tag: c.Tag}
	switch {
	case m.Deleted() || m.Hidden: // the message cannot change
	case c.Hidden || c.Change.Overruled: // the change does not count
	case c.Kind == KindEdited:
		m.Text = c.Text
		m.Edited = true
		if c.Time.After(m.EditedAt) {
			m.EditedAt = c.Time
		}
	case c.Kind == KindDeleted:
		m.empty()
		m.DeletedBy = by
	case c.Kind == KindPinned:
		m.Pinned = true
		m.PinnedBy = by
	case c.Kind == KindUnpinned:
		m.Pinned = false
		m.PinnedBy = Person{}
	case c.Kind == KindReacted:
		m.react(emoji.Qualified(c.Text), by, c.Mine)
	case c.Kind == KindUnreacted:
		m.unreact(emoji.Qualified(c.Text), by, c.Mine)
	}
}

// Hide clears m's content, leaving a hidden placeholder.
func (m *Message) Hide() {
	m.empty()
	m.Hidden = true
}

// empty clears the fields that a deleted or hidden message must not show.
func (m *Message) empty() {
	m.Text = ""
	m.File = nil
	m.Forwarded = ""
	m.Edited = false
	m.EditedAt = time.Time{}
	m.Reactions = nil
	m.LinkPreview = nil
	m.Replies = 0
	m.Album = ""
	m.Card = ""
	m.Result = nil
	m.Pinned = false
	m.PinnedBy = Person{}
}
