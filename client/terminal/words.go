package terminal

import (
	"fmt"
	"strconv"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/words"
)

// This file formats the node's typed values as English text. The window has its own translated texts.

// WaitingWords explains what a room, given by id, is waiting for and what to do. It returns "" if the room is
// not waiting.
func WaitingWords(room string, w chat.Waiting) string { return words.Waiting(room, w) }

// quoted marks where a name begins and ends, so that it cannot pass for a part of the sentence.
func quoted(name string) string { return strconv.Quote(name) }

// count formats n with a singular or plural noun, as in "2 messages".
func count(n uint64, thing string) string {
	if n == 1 {
		return "1 " + thing
	}
	return fmt.Sprintf("%d %ss", n, thing)
}

// hasPhones reports whether a room that waits for other members has people on phones, so it is not empty.
func hasPhones(r *chat.Room) bool {
	if r.Waiting.Reason == chat.WaitAlone {
		return r.Phones > 0
	}
	return r.Waiting.Reason == chat.WaitNobody && r.PhonesHere > 0
}

// progressInterval is the interval between progress lines while a room's history downloads.
const progressInterval = 5 * time.Second

// joiningWords describes what a join is waiting for, and how much history has been downloaded.
func joiningWords(room chat.Room) string {
	text := WaitingWords(room.ID, room.Waiting)
	if p := room.Progress; room.Waiting.Reason == chat.WaitHistory && p.Want > 0 {
		text += fmt.Sprintf(" %d of %d entries have been downloaded.", p.Have, p.Want)
	}
	return text
}
