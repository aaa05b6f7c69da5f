package cardview

import "tertulia/chat"

func init() {
	TypeSpecs[chat.CardRoll] = TypeSpec{
		draw: drawRoll, Noun: "voter roll", How: "the chair marks who is present",
		Icon: "M12 4a4 4 0 1 0 0 8 4 4 0 0 0 0-8z M4 20c0-8 16-8 16 0z",
	}
}

func drawRoll(v *View, _ *chat.Card, _ Reader, _ bool) { v.Docked = false }
