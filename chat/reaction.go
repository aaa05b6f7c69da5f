package chat

import (
	"slices"

	"tertulia/chat/emoji"
)

// maxReactions is how many different emoji are shown under a message.
const maxReactions = 20

// Reaction is an emoji under a message, and who put it there, the first one first.
type Reaction struct {
	Emoji string // in the form of [emoji.Qualified], however each person spelled it
	By    []Person
	Mine  bool // a person of this node is among them
}

// Take makes m read as it does since another message has changed it. Those that change a message are taken in
// their order.
func (m *Message) Take(c *Message) {
	by := Person{Name: c.Sender, ID: c.SenderID, Tag: c.Tag}
	switch {
	case m.Deleted() || m.Hidden || c.Hidden || c.Change.Overruled:
	case c.Kind == KindEdited:
		m.Text, m.Edited = c.Text, true
	case c.Kind == KindDeleted:
		m.empty()
		m.DeletedBy = by
	case c.Kind == KindPinned:
		m.Pinned, m.PinnedBy = true, by
	case c.Kind == KindUnpinned:
		m.Pinned, m.PinnedBy = false, Person{}
	case c.Kind == KindReacted:
		m.react(emoji.Qualified(c.Text), by, c.Mine)
	case c.Kind == KindUnreacted:
		m.unreact(emoji.Qualified(c.Text), by, c.Mine)
	}
}

// Hide makes m a message that only keeps its place.
func (m *Message) Hide() {
	m.empty()
	m.Hidden = true
}

func (m *Message) empty() {
	m.Text, m.File, m.Forwarded, m.Edited, m.Reactions = "", nil, "", false, nil
	m.Album, m.Card, m.Result, m.Pinned, m.PinnedBy = "", "", nil, false, Person{}
}

func (m *Message) react(sign string, by Person, mine bool) {
	i := slices.IndexFunc(m.Reactions, func(r Reaction) bool { return r.Emoji == sign })
	switch {
	case i >= 0 && slices.ContainsFunc(m.Reactions[i].By, func(p Person) bool { return p.ID == by.ID }):
	case i >= 0:
		m.Reactions = slices.Clone(m.Reactions) // nobody changes a value that was handed over
		r := &m.Reactions[i]
		r.By, r.Mine = append(slices.Clone(r.By), by), r.Mine || mine
	case len(m.Reactions) < maxReactions:
		m.Reactions = append(slices.Clone(m.Reactions), Reaction{Emoji: sign, By: []Person{by}, Mine: mine})
	}
}

func (m *Message) unreact(sign string, by Person, mine bool) {
	var left []Reaction
	for _, r := range m.Reactions {
		if r.Emoji == sign {
			r.By = slices.DeleteFunc(slices.Clone(r.By), func(p Person) bool { return p.ID == by.ID })
			r.Mine = r.Mine && !mine // one person writes at most nodes
		}
		if len(r.By) > 0 {
			left = append(left, r)
		}
	}
	m.Reactions = left
}
