package cardview

import (
	"cmp"
	"slices"

	"tertulia/chat"
)

// Look is what the front ends know of a type of card.
type Look struct {
	Icon string // for the window: a filled SVG path on a grid of 24; "": that of a poll
	List *List  // nil if each front end has a form of its own for the type

	// The terminal's words, which are English.
	Noun, How string // what it is called, and how people take part
	Numbered  bool   // its items get numbers

	draw func(v *View, c *chat.Card, r Reader, open bool) // open says that the reader can make moves
}

// List describes a type that needs only a title to be opened. The front ends make its menu entry, its form, its
// commands and its place on the projector from this.
type List struct {
	Type       chat.CardType
	Menu, Wall int    // its place among the lists in menus, and on the projector
	Outline    string // the icon for the page: an SVG path of strokes, which begins with M

	// Phrases.
	Name, Topic string   // of the menu entry and the form; the title that the window proposes
	About       []string // the window's small print
	Unnamed     string   // the warning if names are left off; "": the form does not offer that

	Title    string // in the terminal, if none is given
	Commands []Command
}

// Command is a move in the terminal. Its Usage may end in TEXT, TIME, the NUMBER of an item or the NAME of its
// person, in brackets if that is optional.
type Command struct {
	Do          chat.Action
	Usage, What string
}

// Looks has all types. The file of each adds it, and nothing changes it later.
var Looks = map[chat.CardType]Look{}

// Lists returns the lists in the order of menus.
func Lists() (all []*List) {
	for _, look := range Looks {
		if look.List != nil {
			all = append(all, look.List)
		}
	}
	slices.SortFunc(all, func(a, b *List) int { return cmp.Or(a.Menu-b.Menu, cmp.Compare(a.Type, b.Type)) })
	return all
}
