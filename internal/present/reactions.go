package present

import (
	"iter"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
)

// Reaction is an emoji below a message.
type Reaction struct {
	Emoji string
	Count string // of the people who put it there
	Names string // of these people
	Mine  bool   // the reader is one of them
}

// Reactions is an immutable list. It is linked and no slice, so that rows compare with ==.
// The zero value is empty.
type Reactions struct {
	first Reaction
	rest  any // Reactions; nil in an empty list
}

// All yields the reactions in the order in which they are shown.
func (l Reactions) All() iter.Seq[Reaction] {
	return func(yield func(Reaction) bool) {
		for at := l; at.rest != nil && yield(at.first); {
			at = at.rest.(Reactions)
		}
	}
}

func reactionsOf(lang locale.Language, m *chat.Message) (list Reactions) {
	for _, r := range slices.Backward(m.Reactions) {
		names := make([]string, len(r.By))
		for i := range r.By {
			names[i] = r.By[i].Called()
		}
		list = Reactions{Reaction{Emoji: r.Emoji, Count: lang.Number(uint64(len(r.By))), Names: lang.Names(names), Mine: r.Mine}, list}
	}
	return list
}
