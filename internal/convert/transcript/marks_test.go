package transcript

import (
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

func TestHTMLTranscriptRendersMarkupAndShowsLinkTargets(t *testing.T) {
	var out strings.Builder
	w, err := NewWriter(&out, Page, "Garden", Words{
		Day: func(time.Time) string { return "" }, Tell: func(m *chat.Message) MessageText { return MessageText{Name: "Ana", Text: m.Text} }, Escape: strings.TrimSpace,
	})
	for _, m := range []chat.Message{
		{ID: "a", Kind: chat.KindText, Text: "**<b>** ||butler|| `x` [plan](https://a.de/p) [no](javascript:x)"},
		{ID: "b", Kind: chat.KindText, Text: "so", ReplyTo: "a"},
	} {
		if err != nil || w.Add(m) != nil {
			t.Fatal("the page is not written", err)
		}
	}
	const want = `<span class="bold">&lt;b&gt;</span> <span class="spoiler">butler</span> <code>x</code> ` +
		`<a href="https://a.de/p" rel="noreferrer">plan</a> (https://a.de/p) [no](javascript:x)</p>`
	if !strings.Contains(out.String(), want) || strings.Count(out.String(), "butler") != 1 {
		t.Errorf("the page is\n%s", out.String())
	}
}
