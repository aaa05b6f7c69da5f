package composer

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat/emoji"
	"tertulia/chat/emoji/catalog"
	"tertulia/internal/locale"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

func TestEveryEmojiOnOfferIsOnePictureAndCanBeAReaction(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(kit.NewTheme("system", "teal", locale.English))
	if len(catalog.Groups())+1 != len(emojiGroups) {
		t.Errorf("%d groups", len(catalog.Groups()))
	}
	one := typeset.TextWidth("😀", 28, fyne.TextStyle{})
	for _, e := range slices.Concat(catalog.Groups()...) {
		if w := typeset.TextWidth(e.Text, 28, fyne.TextStyle{}); w < one-1 || w > one+1 || !emoji.IsOne(e.Text) {
			t.Errorf("%s (%s) is %.1f wide, 😀 %.1f", e.Text, e.English, w, one)
		}
	}
}
