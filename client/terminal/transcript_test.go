package terminal

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

func written(t *testing.T, page bool) string {
	t.Helper()
	at := time.Date(2026, 5, 4, 9, 30, 0, 0, time.Local)
	var b strings.Builder
	tr, err := NewTranscript(&b, "a <b>", page)
	for _, m := range []chat.Message{
		{ID: "x/1", Kind: chat.KindJoined, Change: chat.Change{Who: "Ana"}, State: chat.Final, Time: at},
		{ID: "x/2", Kind: chat.KindText, Sender: "Ana", SenderID: "1", Tag: "4b41 61c9", Text: "<script>alert(1)</script>\nsee https://example.org/?a=1&b=2.", State: chat.Final, Time: at},
		{ID: "x/3", Kind: chat.KindText, Sender: "Ana", SenderID: "1", Tag: "4b41 61c9", Text: "more", State: chat.Final, Time: at.Add(time.Minute)},
		{ID: "y/1", Kind: chat.KindText, Sender: `"onclick="x`, SenderID: "2", Text: "yes \u202e", ReplyTo: "x/3", State: chat.Tentative, Time: at.AddDate(0, 0, 1)},
	} {
		if err == nil {
			err = tr.Add(m)
		}
	}
	if err == nil {
		err = tr.End()
	}
	if err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestTextTranscriptShowsDaysSendersAndQuotes(t *testing.T) {
	const want = `a <b>

Monday, 4 May 2026 (ZONE)
09:30  * Ana joined
09:30  Ana (4b41 61c9): <script>alert(1)</script>
       see https://example.org/?a=1&b=2.
09:31  Ana (4b41 61c9): more

Tuesday, 5 May 2026 (ZONE)
09:30  "onclick="x: > Ana (4b41 61c9): more
       yes \u202e  (not final)
`
	if got := regexp.MustCompile(`\(.*UTC.*\)`).ReplaceAllString(written(t, false), "(ZONE)"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestHTMLTranscriptEscapesMarkupAndRendersLinks(t *testing.T) {
	page := written(t, true)
	for _, want := range []string{
		"<title>a &lt;b&gt;</title>", "&lt;script&gt;alert(1)&lt;/script&gt;\nsee ",
		`<a href="https://example.org/?a=1&amp;b=2" rel="noreferrer">https://example.org/?a=1&amp;b=2</a>.</p>`,
		`<a class="quote" dir="auto" href="#x%2f3">Ana (4b41 61c9): more</a>`, `class="follows"`, "</html>",
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the page has no %s", want)
		}
	}
	if strings.Contains(page, "<script") || strings.Contains(page, `"onclick`) || strings.Contains(page, "ZgotmplZ") {
		t.Errorf("something got through:\n%s", page)
	}
}

func TestAQuoteHasSpacesForItsLineBreaks(t *testing.T) {
	asked := chat.Message{ID: "x/1", Kind: chat.KindText, Sender: "Ana", Text: "one\r\ntwo"}
	answer := chat.Message{ID: "y/1", Kind: chat.KindText, Sender: "Bob", Text: "yes", ReplyTo: asked.ID}
	var b strings.Builder
	(&Printer{Out: &b}).live(answer, &asked)
	tr, _ := NewTranscript(&b, "a", false)
	if tr.Add(asked) != nil || tr.Add(answer) != nil || !strings.Contains(b.String(), "“one two”") || !strings.Contains(b.String(), "> Ana: one two\n") {
		t.Error(b.String())
	}
}
