package rowview

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
)

// Reaction is an emoji below a message.
type Reaction struct {
	Emoji string
	Count string // formatted number of people who reacted
	Names string // their names
	Mine  bool   // the reader is one of them
}

// Reactions lists a row's reactions in display order.
type Reactions = List[Reaction]

// UsualReactions are the emoji that the reaction picker offers first.
var UsualReactions = [...]string{"👍", "❤️", "😂", "😮", "😢", "🙏"}

// reactionsOf returns the reactions to a message, or to all pictures of an album. A person counts once for an emoji.
func reactionsOf(lang locale.Language, messages ...*chat.Message) Reactions {
	var all []Reaction
	var people [][]chat.Person
	for _, m := range messages {
		for _, r := range m.Reactions {
			i := slices.IndexFunc(all, func(other Reaction) bool { return other.Emoji == r.Emoji })
			if i < 0 {
				all, people = append(all, Reaction{Emoji: r.Emoji, Mine: r.Mine}), append(people, slices.Clip(r.By))
				continue
			}
			all[i].Mine = all[i].Mine || r.Mine
			for _, p := range r.By {
				if !slices.ContainsFunc(people[i], func(other chat.Person) bool { return other.ID == p.ID }) {
					people[i] = append(people[i], p)
				}
			}
		}
	}
	for i, by := range people {
		names := make([]string, len(by))
		for j := range by {
			names[j] = by[j].Called()
		}
		all[i].Count, all[i].Names = lang.Number(uint64(len(by))), lang.Names(names)
	}
	return listOf(all)
}

// ReactionTo returns the ID of the message on which to toggle the reader's reaction. In an album, that is the
// picture that already has the reaction, if any.
func (r *Row) ReactionTo(emoji string) string {
	for t := range r.Album.All() {
		for reaction := range t.reactions.All() {
			if reaction.Mine && reaction.Emoji == emoji {
				return t.ID
			}
		}
	}
	return r.Key
}
