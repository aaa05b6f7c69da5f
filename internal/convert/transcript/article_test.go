package transcript

import (
	"html/template"
	"io"
	"strconv"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

var plainWords = Words{
	Day:  func(t time.Time) string { return t.Format(time.DateOnly) },
	Tell: func(m *chat.Message) MessageText { return MessageText{Name: "Ana", Text: m.Text} }, Escape: strings.TrimSpace,
}

// The text stands in every field. Each bit of shape turns a part of the message on.
func FuzzAMessageIsEscapedAsByATemplate(f *testing.F) {
	model := template.Must(template.ParseFiles("testdata/article.html"))
	for _, text := range []string{
		"", "javascript:x", "\"'><script>&amp;+=\x00\xff\ufdd0\u2028é",
		"**<script>** `<script>` ||[<script>](https://example.org/?a='&b=é)||\n> <script>\n```\n<script>\n```",
	} {
		f.Add(text, uint8(0xfe))
		for bit := range 8 {
			f.Add(text, uint8(1<<bit))
		}
	}
	f.Fuzz(func(t *testing.T, text string, shape uint8) {
		at := func(bit int) string { return strings.Repeat(text, int(shape>>bit&1)) }
		l := line{
			System: shape&1 != 0, Follows: shape&2 != 0, Picture: shape&4 != 0, Bot: at(3), NotFinal: at(4), Quote: at(5), File: at(6),
			MessageText: MessageText{Name: text, Text: text, Remark: at(7)}, ID: text, Time: text, ReplyTo: text, FileLink: text, Hue: uint32(shape),
		}
		var got, want strings.Builder
		if err := model.ExecuteTemplate(&want, "message", l); err != nil {
			t.Fatal(err)
		}
		if err := new(article).write(&got, &l); err != nil || got.String() != want.String() || strings.Contains(got.String(), "<script") {
			t.Errorf("got %q, %v\nwant %q", &got, err, &want)
		}
	})
}

func TestReplyQuoteIsTruncatedIdenticallyForShortAndLongOriginals(t *testing.T) {
	for _, length := range []int{quoteRunes, keptBytes} {
		var out strings.Builder
		w, _ := NewWriter(&out, Page, "Garden", plainWords)
		w.Add(chat.Message{ID: "a", Kind: chat.KindText, Text: "**so**\n" + strings.Repeat("x", length)})
		w.Add(chat.Message{ID: "b", Kind: chat.KindText, ReplyTo: "a"})
		if want := ">Ana: so " + strings.Repeat("x", quoteRunes-3) + "…</a>"; !strings.Contains(out.String(), want) {
			t.Errorf("the page lacks %q:\n%s", want, &out)
		}
	}
}

// Every tenth message answers the one before.
func BenchmarkAMessageOnAPage(b *testing.B) {
	w, _ := NewWriter(io.Discard, Page, "Garden", plainWords)
	m := chat.Message{Kind: chat.KindText, State: chat.Final, Text: "The garden club meets on Sunday, and we'll bring soup and bread."}
	for i := 0; b.Loop(); i++ {
		m.ID, m.ReplyTo = strconv.Itoa(i), m.ID
		if i%10 != 0 {
			m.ReplyTo = ""
		}
		if err := w.Add(m); err != nil {
			b.Fatal(err)
		}
	}
}
