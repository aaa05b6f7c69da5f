package terminal

import (
	"fmt"
	"strconv"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/words"
)

// Facts become English sentences here. The window has its own, in each language.

// WaitingWords says what the room with the id room waits for and what to do about it, ""
// if it waits for nothing.
func WaitingWords(room string, w chat.Waiting) string { return words.Waiting(room, w) }

// quoted marks where a name begins and ends, so that it cannot pass for a part of the sentence.
func quoted(name string) string { return strconv.Quote(name) }

// count names a number of things.
func count(n uint64, thing string) string {
	if n == 1 {
		return "1 " + thing
	}
	return fmt.Sprintf("%d %ss", n, thing)
}

// hasPhones reports whether a room that waits for other members has people on phones, so it is not empty.
func hasPhones(r *chat.Room) bool {
	return r.Waiting.Reason == chat.WaitAlone && r.Phones > 0 || r.Waiting.Reason == chat.WaitNobody && r.PhonesHere > 0
}

// countAgain is the time between two lines that say how much of a history is here.
const countAgain = 5 * time.Second

// joiningWords says what a room that is being joined waits for, and how much of its history is here.
func joiningWords(room chat.Room) string {
	text := WaitingWords(room.ID, room.Waiting)
	if p := room.Progress; room.Waiting.Reason == chat.WaitHistory && p.Want > 0 {
		text += fmt.Sprintf(" %d of %d entries are here.", p.Have, p.Want)
	}
	return text
}
