package cardview

import "tertulia/chat"

func init() {
	TypeSpecs[chat.CardMotion] = TypeSpec{
		draw: drawPoll, Noun: "motion", How: "/vote NUMBER votes; /close ends it", Numbered: true,
		Icon: "M9 16.2 4.8 12l-1.4 1.4L9 19 21 7l-1.4-1.4z",
	}
	TypeSpecs[chat.CardElection] = TypeSpec{
		draw: drawPoll, Noun: "ballot", How: "/vote NUMBERS votes; /close ends it", Numbered: true,
		Icon: "M7 3h10v10H7z M3 13h2v2h14v-2h2v8H3z",
	}
}
