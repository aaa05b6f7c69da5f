package chat

import (
	"slices"

	"tertulia/chat/emoji"
)

// maxReactions is how many different emoji are shown under a message.
const maxReactions = 20

// Reaction is an emoji reaction to a message and the people who added it, earliest first.
type Reaction struct {
	Emoji string // normalized with [emoji.Qualified]
	By    []Person
	Mine  bool // By includes a local user
}

// Take applies the change c (an edit, deletion, pin or reaction) to m. Changes must be applied in room order.
// Take assumes one local user. A caller with several must recompute Reaction.Mine from Reaction.By.
func (m *Message) Take(c *Message) {
	by := Person{Name: c.Sender, ID: c.SenderID, Tag: c.Tag}
	switch {
	case m.Deleted() || m.Hidden: // the message cannot change
	case c.Hidden || c.Change.Overruled: // the change does not count
	case c.Kind == KindEdited:
		m.Text = c.Text
		m.Edited = true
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

func (m *Message) empty() {
	m.Text = ""
	m.File = nil
	m.Forwarded = ""
	m.Edited = false
	m.Reactions = nil
	m.LinkPreview = nil
	m.Replies = 0
	m.Album = ""
	m.Card = ""
	m.Result = nil
	m.Pinned = false
	m.PinnedBy = Person{}
}

func (m *Message) react(sign string, by Person, mine bool) {
	i := slices.IndexFunc(m.Reactions, func(r Reaction) bool { return r.Emoji == sign })
	switch {
	case i >= 0 && slices.ContainsFunc(m.Reactions[i].By, func(p Person) bool { return p.ID == by.ID }):
	case i >= 0:
		m.Reactions = slices.Clone(m.Reactions) // copy on write: the slice may be shared
		r := &m.Reactions[i]
		r.By = append(slices.Clone(r.By), by)
		r.Mine = r.Mine || mine
	case len(m.Reactions) < maxReactions:
		m.Reactions = append(slices.Clone(m.Reactions), Reaction{Emoji: sign, By: []Person{by}, Mine: mine})
	}
}

func (m *Message) unreact(sign string, by Person, mine bool) {
	var left []Reaction
	for _, r := range m.Reactions {
		if r.Emoji == sign {
			r.By = slices.DeleteFunc(slices.Clone(r.By), func(p Person) bool { return p.ID == by.ID })
			r.Mine = r.Mine && !mine
		}
		if len(r.By) > 0 {
			left = append(left, r)
		}
	}
	m.Reactions = left
}
