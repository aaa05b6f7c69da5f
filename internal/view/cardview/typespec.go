package cardview

import (
	"cmp"
	"slices"

	"tertulia/chat"
)

// TypeSpec describes how the front ends present one type of card.
type TypeSpec struct {
	// Icon is the window's icon, a filled SVG path on a 24×24 grid. If it is empty, the poll icon is used.
	Icon string
	List *List // nil if each front end has a custom form for the type

	// The following fields are used by the terminal, and are not translated.
	Noun, How string // name of the type, and a hint on how to take part
	Numbered  bool   // whether items are numbered

	// draw fills in the type-specific parts of v. open is true if the reader can make moves on the card.
	draw func(v *View, c *chat.Card, r Reader, open bool)
}

// List describes a card type that needs only a title to be created. The front ends derive the type's menu
// entry, form, commands and position on the projector from it.
type List struct {
	Type       chat.CardType
	Menu, Wall int    // sort order in menus, and on the projector
	Outline    string // icon for the web page: a stroked SVG path that begins with M

	// Name, Topic, About and Unnamed are keys from package phrase.
	Name, Topic string   // label of the menu entry and form; default title in the window
	About       []string // explanatory notes in the window
	Unnamed     string   // warning about hiding names; "" if the form has no such option

	Title    string // default title in the terminal
	Commands []Command
}

// Command is a terminal command that makes a move on a card. Usage may end in one argument, in brackets if
// optional: TEXT, TIME, the NUMBER of an item, or the NAME of the item's person.
type Command struct {
	Do          chat.Action
	Usage, What string
}

// TypeSpecs is the registry of card types. Each type registers itself in an init function, and the map is
// read-only afterwards.
var TypeSpecs = map[chat.CardType]TypeSpec{}

// Lists returns the [List] of every card type that has one, in menu order.
func Lists() (all []*List) {
	for _, look := range TypeSpecs {
		if look.List != nil {
			all = append(all, look.List)
		}
	}
	slices.SortFunc(all, func(a, b *List) int { return cmp.Or(a.Menu-b.Menu, cmp.Compare(a.Type, b.Type)) })
	return all
}
