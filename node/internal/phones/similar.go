package phones

import (
	"context"
	"slices"
	"strings"
	"unicode"

	"tertulia/chat"
	"tertulia/internal/text/fold"
	"tertulia/node/internal/roomview"
)

// minMistyped is the number of letters from which two names that differ in one letter count as similar.
const minMistyped = 5

// Similar returns the one phone user whom a new browser may mean by the name in pass. It reports false if the browser
// has joined already, or if several people fit.
func (cs *browserClaims) Similar(ctx context.Context, room string, pass chat.Pass) (chat.Person, bool) {
	r, err := cs.rooms.Find(ctx, room)
	if err != nil {
		return chat.Person{}, false
	}
	v := r.View()
	if v.Phones.Find(keyOfSeed(pass.Seed)) != nil || holderOf(v, pass.Name) != nil {
		return chat.Person{}, false
	}
	typed := wordsOf(pass.Name)
	revealsNames := !slices.Contains(v.Rules, chat.RuleAsk) // whoever has the code can read them anyway
	var found []*roomview.Phone
	for _, p := range v.Phones.List {
		held := wordsOf(p.Name)
		isSimilar := isShortFor(held, typed) || isMistyped(typed, held)
		if !isSimilar && revealsNames {
			isSimilar = isShortFor(typed, held)
		}
		if isSimilar && !p.Removed() {
			found = append(found, p)
		}
	}
	if len(found) != 1 {
		return chat.Person{}, false
	}
	return v.PersonOf(found[0].Person, found[0].Name), true
}

// wordsOf splits a name into words without case and accents.
func wordsOf(name string) []string {
	return strings.FieldsFunc(fold.String(name), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
}

// isShortFor reports whether a name has the first word of a longer one, and otherwise only its words or their initials.
func isShortFor(short, long []string) bool {
	if len(short) == 0 || len(long) == 0 || short[0] != long[0] {
		return false
	}
	for _, word := range short[1:] {
		letters := []rune(word)
		isInitial := len(letters) == 1 && unicode.IsLetter(letters[0])
		fits := func(other string) bool { return other == word || isInitial && strings.HasPrefix(other, word) }
		if !slices.ContainsFunc(long[1:], fits) {
			return false
		}
	}
	return true
}

// isMistyped reports whether two names differ by one added, missing or changed letter.
func isMistyped(a, b []string) bool {
	x, y := []rune(strings.Join(a, " ")), []rune(strings.Join(b, " "))
	if min(len(x), len(y)) < minMistyped {
		return false
	}
	for len(x) > 0 && len(y) > 0 && x[0] == y[0] {
		x, y = x[1:], y[1:]
	}
	for len(x) > 0 && len(y) > 0 && x[len(x)-1] == y[len(y)-1] {
		x, y = x[:len(x)-1], y[:len(y)-1]
	}
	return max(len(x), len(y)) <= 1 && !slices.ContainsFunc(slices.Concat(x, y), unicode.IsDigit)
}
