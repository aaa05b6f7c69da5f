package terminal

import (
	"strings"

	"github.com/clipperhouse/uax29/v2/graphemes"
	"github.com/mattn/go-runewidth"
)

// tab replaces tab characters, because tab stops differ between terminals.
const tab = "    "

// wrap breaks text into rows of at most width columns and escapes its controls; width
// 0 is no limit. It breaks between words where it can, else between characters. The
// terminal must never break a row itself: a message could then put words of its
// own at the left margin, where they look like somebody else's message.
func wrap(text string, width int) []string {
	var rows []string
	for line := range strings.SplitSeq(text, "\n") {
		line = Escape(strings.ReplaceAll(line, "\t", tab))
		begin := 0 // the offset of the row's start
		used := 0  // the row's width in columns
		word := 0  // the offset of the row's last word
		for char := graphemes.FromString(line); width > 0 && char.Next(); {
			for i, r := range char.Value() {
				i += char.Start()
				for used+columnsOf(r) > width && i > begin {
					end := i
					if word > begin {
						end = word
					} else if char.Start() > begin {
						end = char.Start()
					}
					rows = append(rows, line[begin:end])
					begin, used = end, columns(line[end:i])
				}
				used += columnsOf(r)
			}
			if char.Value() == " " {
				word = char.End()
			}
		}
		rows = append(rows, line[begin:])
	}
	return rows
}

// columnsOf returns how many columns r takes at most. Terminals differ: some give an
// accent a column of its own, draw the parts of an emoji side by side, or know
// emoji that are newer than the library.
func columnsOf(r rune) int {
	const firstEmoji = 0x1f000 // start of the Unicode blocks to which emoji are added
	if r >= firstEmoji {
		return 2
	}
	return max(1, runewidth.RuneWidth(r))
}

func columns(s string) int {
	n := 0
	for _, r := range s {
		n += columnsOf(r)
	}
	return n
}
