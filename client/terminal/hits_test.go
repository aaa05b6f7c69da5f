package terminal

import (
	"strings"
	"testing"

	"tertulia/chat"
)

func TestSearchMatchesAreUnderlinedAcrossRowsAndEscapes(t *testing.T) {
	m := chat.Message{Kind: chat.KindText, State: chat.Final, Sender: "Lodz", Text: "\x07\tŁódź\n明天我们一起去图书馆 Straße"}
	for _, colour := range []bool{true, false} {
		var out strings.Builder
		p := Printer{Out: &out, Colour: colour, Width: minWidth, Query: "lodz 图书馆 STRASS"}
		p.Message(m)
		var marked []string
		for _, after := range strings.Split(out.String(), underlineOn)[1:] {
			hit, _, _ := strings.Cut(after, underlineOff)
			marked = append(marked, hit)
		}
		want := ""
		if colour {
			want = "Łódź 图书 馆 Straß"
		}
		if got := strings.Join(marked, " "); got != want {
			t.Errorf("%q is underlined in %q, want %q", got, out.String(), want)
		}
	}
}
