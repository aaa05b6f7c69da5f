package search

import (
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

func TestParseExtractsFiltersFromQueryText(t *testing.T) {
	zone := time.FixedZone("", -3*3600)
	day := func(d int) time.Time { return time.Date(2026, 3, d, 0, 0, 0, 0, zone) }
	now := day(10).Add(23 * time.Hour)
	for line, want := range map[string]chat.SearchQuery{
		`soup from:"Ana Maria" hot has:link`: {Text: "soup hot", From: "Ana Maria", Has: chat.HasLink},
		`from:@Bob on:yesterday`:             {From: "Bob", Since: day(9), Until: day(10)},
		`since:2026-03-01 until:today`:       {Since: day(1), Until: day(11)},
		`a since:Mar 1 2026 until:Hoje b`:    {Text: "a b", Since: day(1), Until: day(11)},
		`on:2 de março de 2026 3 soups`:      {Text: "3 soups", Since: day(2), Until: day(3)},
		`since:7 days`:                       {Since: day(3)},
		"a\u3000from:Ana\u3000has:link":      {Text: "a", From: "Ana", Has: chat.HasLink},
		`reason:x from: 12:30`:               {Text: "reason:x from: 12:30"},
	} {
		var q chat.SearchQuery
		if err := Parse(&q, line, now); err != nil || q != want {
			t.Errorf("%s: %+v, %v", line, q, err)
		}
	}
	for _, line := range []string{"has:soup", "on:2026-02-30", "on:01/02/2026"} {
		if err := Parse(&chat.SearchQuery{}, line, now); chat.CodeOf(err) != chat.CodeInvalid {
			t.Errorf("%s: %v", line, err)
		}
	}
}

func TestHitsMatchWordPrefixes(t *testing.T) {
	const text = "Smart ART, a reunião: cafe\u0301s art"
	var got []string
	for _, h := range Hits(text, "ar art REUNIAO café") {
		got = append(got, text[h.From:h.To])
	}
	if strings.Join(got, " ") != "ART reunião cafe\u0301 art" {
		t.Errorf("the hits are %q", got)
	}
}
