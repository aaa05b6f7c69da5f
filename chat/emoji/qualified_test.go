package emoji_test

import (
	"slices"
	"strings"
	"testing"

	"tertulia/chat/emoji"
	"tertulia/chat/emoji/catalog"
)

// The pickers compare their emoji with those of reactions, so both must have the same spelling.
func TestQualifiedNormalizesVariationSelectorsToCatalogForm(t *testing.T) {
	all := []string{"✌🏽", "🕵🏿\u200d♀\ufe0f"} // the catalog has no skin tones
	for _, e := range slices.Concat(catalog.Groups()...) {
		all = append(all, e.Text)
	}
	for _, want := range all {
		for _, spelling := range []string{want, want + "\ufe0f", strings.ReplaceAll(want, "\ufe0f", "")} {
			if got := emoji.Qualified(spelling); got != want {
				t.Errorf("Qualified(%+q) = %+q, want %+q", spelling, got, want)
			}
		}
	}
}
