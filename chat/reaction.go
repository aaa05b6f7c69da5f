package chat

import "slices"

// maxReactions is how many different emoji are shown under a message.
const maxReactions = 20

// Reaction is an emoji reaction to a message and the people who added it, earliest first.
type Reaction struct {
	Emoji string // normalized with [emoji.Qualified]
	By    []Person
	Mine  bool // By includes a local user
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
