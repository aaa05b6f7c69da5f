package cards

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestMinutesAreDrawnWithHeadingsColumnsAndEmphasis(t *testing.T) {
	sheetstest.New(t, locale.English)
	k := &kit.Sketch{Width: 600}
	for _, b := range []chat.MinutesBlock{
		{Shape: "section", Text: "Roof", Note: "11:18"},
		{Shape: "account", Text: "Wet\n**Cold**"},
		{Shape: "count", Label: "For", Text: "9.5", Note: strings.Repeat("Ana Ribeiro, ", 20) + "Bo"},
		{Shape: "verdict", Text: "Carried"},
	} {
		drawBlock(k, &b)
	}
	drawn, lowest := map[string]*canvas.Text{}, fyne.Position{}
	for _, o := range k.Objects {
		if text, ok := o.(*canvas.Text); ok {
			if drawn[text.Text] = text; strings.HasSuffix(text.Text, "Bo") {
				lowest = text.Position()
			}
		}
	}
	heading, option, votes, verdict := drawn["Roof"], drawn["For"], drawn["9.5"], drawn["Carried"]
	switch {
	case !heading.TextStyle.Bold || heading.TextSize <= option.TextSize || !verdict.TextStyle.Bold:
		t.Error("the heading or the verdict does not stand out")
	case drawn["**Cold**"].Position().Y <= drawn["Wet"].Position().Y:
		t.Error("the note has lost its line break")
	case votes.Position().Y != option.Position().Y || lowest.X <= votes.Position().X || lowest.Y >= verdict.Position().Y:
		t.Error("the count is not a row above the verdict")
	}
}
