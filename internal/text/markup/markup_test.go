package markup

import (
	"fmt"
	"strings"
	"testing"
)

func TestLinksAndCodeAreFound(t *testing.T) {
	for in, want := range map[string]string{
		"":                              "",
		"plain words":                   "0:plain words",
		"go to https://a.example/x.":    "0:go to |1:https://a.example/x|0:.",
		"(see http://a.example/(b))":    "0:(see |1:http://a.example/(b)|0:)",
		"HTTPS://A.EXAMPLE now":         "1:HTTPS://A.EXAMPLE|0: now",
		"xhttps://a.example":            "0:xhttps://a.example",
		"https://bank.example@evil.ex":  "0:https://bank.example@evil.ex",
		"https://bаnk.example/":         "0:https://bаnk.example/",
		"https://":                      "0:https://",
		"https://a.example/\u00e9?q=1":  "1:https://a.example/\u00e9?q=1",
		`https://a.example\u202egpj`:    `1:https://a.example|0:\u202egpj`,
		"tertulia:abcdefgh01234567, so": "1:tertulia:abcdefgh01234567|0:, so",
		"tertulia: a chat":              "0:tertulia: a chat",
		"run `make it` now":             "0:run |2:make it|0: now",
		"a `b and c":                    "0:a `b and c",
		"a `b\nc` d":                    "0:a `b|0:c` d",
		"`` none":                       "0:`` none",
		"`https://a.example`":           "2:https://a.example",
		"so:\n```go\nx := 1\n```\nyes":  "0:so:|3:x := 1|0:yes",
		"```x y\nz```":                  "3:x y\nz",
		"```a``` ```b":                  "3:a|0: ```b",
		"``````":                        "0:``````",
	} {
		var got []string
		for _, p := range Parse(Visible(in)) {
			for _, s := range p.Spans {
				got = append(got, fmt.Sprintf("%d:%s", s.Manner, s.Text))
			}
		}
		if g := strings.Join(got, "|"); g != want {
			t.Errorf("passagesOf(%q):\n got %q\nwant %q", in, g, want)
		}
	}
}

// marked writes what was found of a text: its spans in the colours of a pen.
func marked(text string) string {
	var b strings.Builder
	for i, p := range Parse(Visible(text)) {
		if i > 0 {
			b.WriteString("\n")
		}
		if p.Quoted {
			b.WriteString("[quote]")
		}
		if p.Item.Text != "" {
			b.WriteString("[" + p.Item.Text + "]")
		}
		for _, s := range p.Spans {
			for _, e := range []struct {
				Emphasis
				name string
			}{{Bold, "b"}, {Italic, "i"}, {Struck, "s"}, {Spoiler, "h"}} {
				if s.Emphasis&e.Emphasis != 0 {
					b.WriteString(e.name)
				}
			}
			if s.Emphasis != 0 {
				b.WriteString("<" + s.Text + ">")
			} else {
				b.WriteString(s.Text)
			}
			if text[s.At:s.At+len(s.Text)] != s.Text {
				b.WriteString(" is not where it says")
			}
		}
	}
	return b.String()
}

func TestBoldItalicStrikethroughQuotesAndListsAreParsed(t *testing.T) {
	for in, want := range map[string]string{
		"a **bold** word":                   "a b<bold> word",
		"*Italic*, ~~struck~~.":             "i<Italic>, s<struck>.",
		"***both*** (**so**)":               "bi<both> (b<so>)",
		"**bold *and italic***":             "b<bold >bi<and italic>",
		"*italic **and bold***":             "i<italic >bi<and bold>",
		"**see `x*y` and https://a.de/b**":  "b<see >b<x*y>b< and >b<https://a.de/b>",
		"*two words* and *two more*":        "i<two words> and i<two more>",
		"这是**粗体**字":                         "这是b<粗体>字",
		"**שלום** עולם":                     "b<שלום> עולם",
		"> said *before*\n> twice\nnow":     "[quote]said i<before>\n[quote]twice\nnow",
		"- one\n* two\n  - three\n12. four": "[-]one\n[*]two\n[  -]three\n[12.]four",
	} {
		if got := marked(in); got != want {
			t.Errorf("%q:\n got %q\nwant %q", in, got, want)
		}
	}
}

func TestNonMarkupPunctuationIsLeftUnchanged(t *testing.T) {
	for _, text := range []string{
		"2*3*4", "2 * 3 * 4", "2**3**4", "snake_case_names", "_so_", "**", "a ** b ** c", "****", "* * *", "*", "~~", "~/bin and ~/lib",
		"f(*args, **kwargs)", "char *a, *b;", "/* a comment */", "/*x*/", "*.go and *.md", "**open", "closed**", "** no **", "~one~", "*a\nb*",
		">_<", ">>> print(1)", "a > b", "-5 degrees", "- ", "-", "2026. A year", "1.5 litres", "3.", "*one**", "`open", "***", "5* hotel, 4* food",
	} {
		if got := marked(text); got != text {
			t.Errorf("%q became %q", text, got)
		}
	}
}

func TestBareDomainsAndEmailAddressesBecomeLinks(t *testing.T) {
	for in, want := range map[string]string{
		"see example.org/x.":               "https://example.org/x",
		"(www.uni.example.de)":             "https://www.uni.example.de",
		"globo.com.br, then":               "https://globo.com.br",
		"example.org:8080/a?b=c#d":         "https://example.org:8080/a?b=c#d",
		"go.dev/blog":                      "https://go.dev/blog",
		"www.sapo.pt":                      "https://www.sapo.pt",
		"main.go":                          "",
		"e.g. this, i.e. that":             "",
		"README.md, run.sh, a.py and x.rs": "",
		"model.pt is.it done.in time":      "",
		"ana@example.org.":                 "mailto:ana@example.org",
		"(a_b.c+d@mail.example.io)":        "mailto:a_b.c+d@mail.example.io",
		"git@example.org:repo":             "",
		"josé.a@example.org, @ana, a@b":    "",
		"ana@example.orgé":                 "",
		"src/example.org":                  "",
		"1.2.3 and 10.0.0.1":               "",
		"x.com(1)":                         "",
		"bаnk.com":                         "",
		"example.org@evil.com":             "mailto:example.org@evil.com",
		"and...com":                        "",
		"Yes.No":                           "",
	} {
		got := ""
		for _, s := range Parse(in)[0].Spans {
			got += s.Link
		}
		if got != want {
			t.Errorf("%q links to %q, want %q", in, got, want)
		}
	}
}

func TestCutTruncatesAtCharacterBoundary(t *testing.T) {
	for text, want := range map[string]string{"ab👨‍👩‍👧": "ab", "abcdefge\u0301": "abcdefg", "👨‍👩‍👧": "👨\u200d", "abcdefghi": "abcdefgh"} {
		if got := Cut(text, 8); got != want {
			t.Errorf("%q is cut to %q, want %q", text, got, want)
		}
	}
}
