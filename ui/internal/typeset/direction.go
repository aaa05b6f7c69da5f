package typeset

import (
	"slices"
	"unicode/utf8"

	"golang.org/x/text/unicode/bidi"
)

// level is a bidirectional embedding level. Even levels are left-to-right, and odd levels are right-to-left.
type level int8

func (l level) Right() bool { return l%2 == 1 }

// levelsOf returns the embedding level of each byte of a paragraph, and of the paragraph itself, following
// the Unicode Bidirectional Algorithm (UAX #9). It omits the rules for explicit direction characters, because
// markup.Visible leaves none in a text. levels is nil for purely left-to-right text.
func levelsOf(text string) (levels []level, paragraph level) {
	classes, right := classesOf(text)
	if !right {
		return nil, 0
	}
	for _, c := range classes { // UAX #9, rules P2 and P3
		if isStrong(c) {
			if c != bidi.L {
				paragraph = 1
			}
			break
		}
	}
	outer := bidi.L
	if paragraph.Right() {
		outer = bidi.R
	}
	resolveWeak(classes, outer)
	resolveBrackets(text, classes, outer)
	resolveNeutral(classes, outer)
	levels = make([]level, 0, len(text))
	for _, c := range classes {
		_, width := utf8.DecodeRuneInString(text[len(levels):])
		for range width {
			levels = append(levels, levelOf(c, paragraph))
		}
	}
	return levels, paragraph
}

// classesOf returns the bidi class of each rune, and whether any is right-to-left.
func classesOf(text string) (classes []bidi.Class, right bool) {
	classes = make([]bidi.Class, 0, len(text))
	for _, r := range text {
		c := bidi.L
		isUpper := r >= 'A' && r <= 'Z'
		isLower := r >= 'a' && r <= 'z'
		if !isUpper && !isLower {
			p, _ := bidi.LookupRune(r)
			c = p.Class()
		}
		if c == bidi.R || c == bidi.AL || c == bidi.AN {
			right = true
		}
		classes = append(classes, c)
	}
	return classes, right
}

func isStrong(c bidi.Class) bool { return c == bidi.L || c == bidi.R || c == bidi.AL }

func isNumber(c bidi.Class) bool { return c == bidi.EN || c == bidi.AN }

// resolveWeak resolves the classes of combining marks, numbers and number separators (UAX #9, W1 to W7).
// outer is the paragraph's direction.
func resolveWeak(classes []bidi.Class, outer bidi.Class) {
	before, strong := outer, outer
	for i, c := range classes {
		switch {
		case c == bidi.NSM || c == bidi.BN:
			c = before
		case c == bidi.EN && strong == bidi.AL:
			c = bidi.AN
		case isStrong(c):
			strong = c
		}
		classes[i], before = c, c
	}
	for i, c := range classes {
		if c == bidi.AL {
			classes[i] = bidi.R
		}
		isBetweenEquals := i > 0 && i < len(classes)-1 && classes[i-1] == classes[i+1]
		if !isBetweenEquals {
			continue
		}
		joinsNumbers := c == bidi.CS && isNumber(classes[i-1])
		joinsEuropeanNumbers := c == bidi.ES && classes[i-1] == bidi.EN
		if joinsNumbers || joinsEuropeanNumbers {
			classes[i] = classes[i-1]
		}
	}
	for i := 0; i < len(classes); i++ {
		end := i
		for end < len(classes) && classes[end] == bidi.ET {
			end++
		}
		switch {
		case end > i:
			to := bidi.ON
			followsNumber := i > 0 && classes[i-1] == bidi.EN
			precedesNumber := end < len(classes) && classes[end] == bidi.EN
			if followsNumber || precedesNumber {
				to = bidi.EN
			}
			fill(classes[i:end], to)
			i = end - 1
		case classes[i] == bidi.ES || classes[i] == bidi.CS:
			classes[i] = bidi.ON
		}
	}
	strong = outer
	for i, c := range classes {
		if c == bidi.L || c == bidi.R {
			strong = c
		}
		if c == bidi.EN && strong == bidi.L {
			classes[i] = bidi.L
		}
	}
}

// resolveBrackets gives both brackets of a pair the same direction (UAX #9, N0).
func resolveBrackets(text string, classes []bidi.Class, outer bidi.Class) {
	const deepest = 63 // nesting limit set by UAX #9
	type opened struct {
		at      int
		closing rune
		before  bidi.Class // direction of the text before the bracket
		in, out bool       // the pair encloses text in the paragraph's direction; in the opposite one
	}
	var stack []opened
	last, i := outer, -1
	for _, r := range text {
		i++
		c := directionOf(classes[i])
		if c == bidi.ON {
			if closing, ok := brackets[r]; ok {
				if len(stack) == deepest {
					return
				}
				stack = append(stack, opened{at: i, closing: closing, before: last})
				continue
			}
			n := len(stack) - 1
			for n >= 0 && stack[n].closing != r {
				n--
			}
			if n < 0 {
				continue
			}
			pair := stack[n]
			stack = stack[:n]
			switch {
			case pair.in:
				c = outer
			case pair.out:
				c = pair.before
			default:
				continue
			}
			classes[pair.at], classes[i] = c, c
			last = c
			continue
		}
		last = c
		for n := range stack {
			stack[n].in = stack[n].in || c == outer
			stack[n].out = stack[n].out || c != outer
		}
	}
}

// brackets maps the common opening brackets to their closing brackets.
var brackets = map[rune]rune{'(': ')', '[': ']', '{': '}'}

// directionOf reduces a class to L, R or neutral. Numbers count as R, as the rules for neutrals require.
func directionOf(c bidi.Class) bidi.Class {
	switch {
	case c == bidi.L:
		return bidi.L
	case c == bidi.R || isNumber(c):
		return bidi.R
	}
	return bidi.ON
}

// resolveNeutral gives spaces and punctuation the direction of the surrounding text if both sides agree, and
// otherwise the paragraph's (UAX #9, N1 and N2).
func resolveNeutral(classes []bidi.Class, outer bidi.Class) {
	before := outer
	for i := 0; i < len(classes); i++ {
		if c := directionOf(classes[i]); c != bidi.ON {
			before = c
			continue
		}
		end := i
		for end < len(classes) && directionOf(classes[end]) == bidi.ON {
			end++
		}
		after := outer
		if end < len(classes) {
			after = directionOf(classes[end])
		}
		if before != after {
			after = outer
		}
		fill(classes[i:end], after)
		i = end - 1
	}
}

func fill(classes []bidi.Class, c bidi.Class) {
	for i := range classes {
		classes[i] = c
	}
}

// levelOf returns the embedding level for a resolved class (UAX #9, I1 and I2).
func levelOf(c bidi.Class, paragraph level) level {
	switch {
	case isNumber(c) && !paragraph.Right():
		return paragraph + 2
	case paragraph.Right() == (c == bidi.R):
		return paragraph
	}
	return paragraph + 1
}

// inOrder reorders single-level runs from logical to visual order (UAX #9, L2).
func inOrder(runs []Run) {
	deepest := level(0)
	for i := range runs {
		deepest = max(deepest, runs[i].Level)
	}
	for l := deepest; l > 0; l-- {
		for i := 0; i < len(runs); i++ {
			end := i
			for end < len(runs) && runs[end].Level >= l {
				end++
			}
			slices.Reverse(runs[i:end])
			i = max(i, end)
		}
	}
}
