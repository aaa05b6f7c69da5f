package messages

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
)

func TestMessageInfoFieldsDoNotOverlap(t *testing.T) {
	test.NewTempApp(t)
	info := fakenode.SampleInfo()
	info.Message = fakenode.Message(7, strings.Repeat("B", 300))
	info.Message.ID = strings.Repeat("0123456789", 20)
	s := &kit.Sketch{Width: kit.SizeForm}
	facts, details := rowview.InfoFacts(kit.Lang(), &info, fakenode.Start)
	kit.DrawFacts(s, rowview.InfoText(kit.Lang(), &info), append(facts, details...), func(string) {})
	drawtest.CheckApart(t, s.Objects, fyne.NewSize(kit.SizeForm, s.Y))
}
