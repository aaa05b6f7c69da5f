package typeset

import (
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/internal/text/markup"
)

func TestRightToLeftLinkLabelIsLaidOutRightToLeft(t *testing.T) {
	test.NewTempApp(t)
	lines, _ := NewRuler(14).Flow(markup.Parse("||[שלום](https://a.de)|| עולם"), 1000)
	last := lines[0].Runs[len(lines[0].Runs)-1]
	if !lines[0].Right || last.Text != "שלום" || !last.Level.Right() || !last.Named || last.Emphasis != markup.Spoiler {
		t.Errorf("the line is %+v", lines[0])
	}
}

func TestRightToLeftNameDoesNotReorderFollowingText(t *testing.T) {
	if got, want := VisualRuns("علي: ", "علي: hello", "")[0].Text, VisualOrder("علي")+": hello"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
