package typeset

import (
	"strings"
	"testing"

	"tertulia/internal/text/markup"
)

func TestHitsAreBoldAlsoAroundEscapes(t *testing.T) {
	line := "Lodz: " + markup.VisibleLine("\x07Łódź 去图书馆看 Stra\u00adße ไป\u200bตลาด")
	var bold []string
	for _, r := range VisualRuns("Lodz: ", line, "lodz 图书馆 strasse ตลาด u200b") {
		if r.Emphasis == markup.Bold {
			bold = append(bold, r.Text)
		}
	}
	if got := strings.Join(bold, " "); got != `Łódź 图书馆 Stra\u00adße ตลาด` {
		t.Errorf("%q is bold", got)
	}
}
