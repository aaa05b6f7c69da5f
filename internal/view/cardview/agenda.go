package cardview

import "tertulia/chat"

func init() {
	TypeSpecs[chat.CardAgenda] = TypeSpec{
		draw: drawAgenda, Noun: "meeting agenda", How: "the chair moves from item to item",
		Icon: "M4 5h3v3H4z M9 5.5h11v2H9z M4 10.5h3v3H4z M9 11h11v2H9z M4 16h3v3H4z M9 16.5h11v2H9z",
	}
}

func drawAgenda(*View, *chat.Card, Reader, bool) {}
