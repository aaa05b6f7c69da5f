package terminal

import (
	"fmt"
	"strconv"

	"tertulia/chat"
	"tertulia/internal/words"
)

// Facts become English sentences here. The window has its own, in each language.

// WaitingWords says what the room with the id room waits for and what to do about it, ""
// if it waits for nothing.
func WaitingWords(room string, w chat.Waiting) string { return words.Waiting(room, w) }

func inList(names []string) string { return words.List(names) }

func returned(names []string, enough int) string { return words.Returned(names, enough) }

// quoted marks where a name begins and ends, so that it cannot pass for a part of the sentence.
func quoted(name string) string { return strconv.Quote(name) }

// count names a number of things.
func count(n uint64, thing string) string {
	if n == 1 {
		return "1 " + thing
	}
	return fmt.Sprintf("%d %ss", n, thing)
}
