package markup

import (
	"math/rand/v2"
	"strings"
	"testing"
)

func TestDoubleUnderscoresMakeItalicAndDoubleBarsMakeSpoiler(t *testing.T) {
	for in, want := range map[string]string{
		"an __italic__ word.":         "an i<italic> word.",
		"it was ||the butler||!":      "it was h<the butler>!",
		"**__both__** __**so**__":     "bi<both> bi<so>",
		"||see https://a.de/x_||":     "h<see >h<https://a.de/x_>",
		"||a ||b|| c||":               "h<a >h<b>h< c>",
		"*a __b__ c*":                 "i<a >i<b>i< c>",
		"`__init__` and __this__":     "__init__ and i<this>",
		"https://a.de/__x__/y is it":  "https://a.de/__x__/y is it",
		"凶手是||管家||啊":                  "凶手是h<管家>啊",
		"||[here](https://a.de/x)||.": "h<here>.",
	} {
		if got := marked(in); got != want {
			t.Errorf("%q:\n got %q\nwant %q", in, got, want)
		}
	}
	for _, text := range []string{
		"a__b__c", "__init__.py", "x.__len__()", "__init__(self)", "___", "____a____", "__a*", "*a__", "a || b || c", "a||b||c", "|a|", "|||a|||",
		"test_*a* b", "*a*_test.go", "__open", "||open",
	} {
		if got := marked(text); got != text {
			t.Errorf("%q became %q", text, got)
		}
	}
}

func TestNamedLinkCannotSpoofAnotherAddress(t *testing.T) {
	for in, want := range map[string]string{
		"see [the plan](https://a.de/p).":          "see {the plan→https://a.de/p}.",
		"[a](https://a.de),[b](http://b.de/(c)_)字": "{a→https://a.de},{b→http://b.de/(c)_}字",
		"[**big** news](https://a.de)":             "{big→https://a.de}{ news→https://a.de}",
		"[1] [version 1.2](https://a.de)":          "[1] {version 1.2→https://a.de}",
		"[bank.com](https://evil.de)":              "<https://evil.de>",
		"[https://bank.com/x](https://evil.de)":    "<https://evil.de>",
		"[bаnk․cоm](https://evil.de)":              "<https://evil.de>",
		"[bank.\u200dcom](https://evil.de)":        "<https://evil.de>",
		"[**bank**.com](https://evil.de)":          "<https://evil.de>",
		"[10.0.0.1](https://evil.de)":              "<https://evil.de>",
		"[go to bank.com](https://evil.de) now":    "[go to bank.com](<https://evil.de>) now",
		"[news](tertulia:abcdefgh0123)":            "<tertulia:abcdefgh0123>",
		"[a](javascript:alert(1))":                 "[a](javascript:alert(1))",
		"[a](file:///etc/passwd)":                  "[a](file:///etc/passwd)",
		"[a](https://bank.com@evil.de)":            "[a](https://bank.com@evil.de)",
		"[ ](https://a.de)":                        "[ ](<https://a.de>)",
		"[a]() f[i](x) [a](https://a.de":           "[a]() f[i](x) [a](<https://a.de>",
		"`[a](https://a.de)`":                      "[a](https://a.de)",
	} {
		got := ""
		for _, s := range Parse(in)[0].Spans {
			switch {
			case s.Named:
				got += "{" + s.Text + "→" + s.Link + "}"
			case s.Link != "":
				got += "<" + s.Text + ">"
			default:
				got += s.Text
			}
		}
		if got != want {
			t.Errorf("%q:\n got %q\nwant %q", in, got, want)
		}
	}
}

func covered(text string) (line string) {
	for _, p := range Cover(Parse(text)) {
		for _, s := range p.Spans {
			line += s.Text + s.Link
		}
	}
	return line
}

func TestTruncationNeverRevealsSpoiler(t *testing.T) {
	const text = "it was ||X **X** `X X` | [X](https://X.de/X) X|| and\n||X||, `a||b`"
	if got, want := covered(text), "it was "+Covered+" and"+Covered+", a||b"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	for limit := range len(text) + 1 {
		if got := covered(Fold(text, limit)); strings.Contains(got, "X") {
			t.Errorf("the first %d bytes read %q", limit, got)
		}
	}
	if got := Fold("```\na ||b c|| d\n```", 9); got != "```\na ||b\n```" {
		t.Errorf("a block of code is folded to %q", got)
	}
}

func TestSpanOffsetsAreOrderedAndMatchSource(t *testing.T) {
	parts := []string{"[", "]", "(", ")", "](", "https://a.de", "a", " ", "*", "**", "__", "||", "~~", "`", ".", "ש", "\n"}
	random := rand.New(rand.NewPCG(1, 2))
	for range 20_000 {
		text := ""
		for range random.IntN(14) {
			text += parts[random.IntN(len(parts))]
		}
		end := 0
		for _, p := range Parse(text) {
			for _, s := range p.Spans {
				if s.At < end || !strings.HasPrefix(text[s.At:], s.Text) {
					t.Fatalf("%q has the span %+v", text, s)
				}
				end = s.At + len(s.Text)
			}
		}
	}
}

func BenchmarkHostileMarks(b *testing.B) {
	for _, unit := range []string{"[", "[a](", "[a](https://a.de/(", "[a](https://a.de)", "||a ", "__a ", "[a]"} {
		text := strings.Repeat(unit, 64<<10/len(unit))
		b.Run(unit, func(b *testing.B) {
			for b.Loop() {
				Parse(text)
			}
		})
	}
}
