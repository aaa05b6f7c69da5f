package weblink

import (
	"slices"
	"strings"
	"testing"
)

func TestLinkKeepsNonASCIIPathAndExcludesSurroundingPunctuation(t *testing.T) {
	for _, path := range []string{
		"Bose–Einstein", "Москва_—_Тула", "दिल्ली", "กรุงเทพ", "தமிழ்", "cafe\u0301.pdf", "می\u200cروم", "അവന്\u200d", "L’Aquila", "ジョン・レノン", "བོད་ཡིག",
		"Операция_«Ы»", "25°C", "a-🎉-b", "?v=aB3_", "#object.__init__",
	} {
		link := "https://example.org/" + path
		for _, around := range []string{
			"%", "see %, then", "(%).", "«%»", "„%“", "请看%。好", "“%”是", "「%」を", "%（注）", "%।", "%،", "%…so", "%👍🏽", "%❤\ufe0f", "%– no", "%\u00a0x", "%\u202ex",
		} {
			if text := strings.Replace(around, "%", link, 1); !slices.Equal(In(text), []string{link}) {
				t.Errorf("%q has the links %q", text, In(text))
			}
		}
	}
}

func TestLinkExcludesTrailingEmDashAndMarkup(t *testing.T) {
	for text, want := range map[string]string{
		"https://example.org—really":       "https://example.org",
		"example.org/a–b":                  "https://example.org/a–b",
		"__see https://example.org/a__":    "https://example.org/a",
		"__see https://example.org/a___.":  "https://example.org/a_",
		"__see__ https://example.org/a__":  "https://example.org/a__",
		"tertulia:abcdefghij—come and see": "tertulia:abcdefghij",
	} {
		if got := In(text); !slices.Equal(got, []string{want}) {
			t.Errorf("%q has the links %q, want %q", text, got, want)
		}
	}
}
