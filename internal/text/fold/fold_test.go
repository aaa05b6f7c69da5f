package fold

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"tertulia/internal/text/fold/foldtest"
)

func TestQueryHitsMatchExpectedRangesInSampleTexts(t *testing.T) {
	for _, c := range foldtest.Cases {
		q := ParseQuery(c.Query)
		var hits []string
		for _, h := range q.Hits(c.Text) {
			hits = append(hits, c.Text[h.From:h.To])
		}
		if got := strings.Join(hits, "|"); got != c.Hits || q.In(c.Text) != (c.Hits != "") {
			t.Errorf("%q in %q: %t, at %q; want %q", c.Query, c.Text, q.In(c.Text), got, c.Hits)
		}
	}
}

func TestALongQueryIsCut(t *testing.T) {
	if q := ParseQuery(strings.Repeat("a ", 500)); len(q) != maxPhrases {
		t.Errorf("%d phrases", len(q))
	}
	if long := strings.Repeat("书", 5000); len(ParseQuery(long)[0].Typed) > maxQueryBytes || !ParseQuery(long).In(long) {
		t.Error("a long phrase is kept whole, or not found")
	}
}

func TestFoldingIsIdempotentAndIgnoresCaseAndNormalization(t *testing.T) {
	for r := range rune(0x20000) { // the planes above have no case and few variants
		s := string(r)
		once := String(s)
		if twice := String(once); twice != once {
			t.Errorf("%+q folds to %+q, and then to %+q", s, once, twice)
		}
		for _, other := range []string{string(unicode.ToUpper(r)), norm.NFD.String(s)} {
			if other != s && unicode.IsLetter(r) && !slices.Equal(Words(other), Words(s)) {
				t.Errorf("%+q has the words %+q, but %+q has %+q", s, Words(s), other, Words(other))
			}
		}
	}
}

func TestTokensMatchesAndHitsAgree(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 3000 {
		text := foldtest.Text(r, 6)
		checkAgreement(t, text, foldtest.Piece(r, text))
		if words := Words(text); !slices.Equal(words, Words(norm.NFD.String(text))) || !slices.Equal(words, Words(norm.NFC.String(text))) {
			t.Errorf("the words of %+q depend on its composition", text)
		}
	}
}

func FuzzQuery(f *testing.F) {
	for _, c := range foldtest.Cases {
		f.Add(c.Text, c.Query)
	}
	f.Fuzz(checkAgreement)
}

func checkAgreement(t *testing.T, text, typed string) {
	if once := String(text); String(once) != once {
		t.Errorf("%+q folds to %+q, and then to %+q", text, once, String(once))
	}
	q := ParseQuery(typed)
	tokens := " " + strings.Join(Tokens(text), " ") + " "
	if joined := JoinedTokens(text); " "+joined+" " != tokens {
		t.Errorf("%+q has the tokens %+q, but joined %+q", text, tokens, joined)
	}
	for _, p := range q {
		wanted, open := p.Tokens()
		row := " " + strings.Join(wanted, " ")
		if !open {
			row += " "
		}
		indexed, in, hits := strings.Contains(tokens, row), Query{p}.In(text), Query{p}.Hits(text)
		if indexed != in || in != (hits != nil) {
			t.Errorf("%+q in %+q: tokens %t, In %t, hits %v", p.Typed, text, indexed, in, hits)
		}
		for _, h := range hits {
			if !(Query{p}).In(text[h.From:h.To]) {
				t.Errorf("%+q in %+q: the hit %+q lacks it", p.Typed, text, text[h.From:h.To])
			}
		}
	}
	end := -1
	for _, h := range q.Hits(text) {
		if h.From <= end || h.To <= h.From || h.To > len(text) {
			t.Errorf("%+q in %+q: %v is out of order", typed, text, h)
		}
		end = h.To
	}
}

func TestASCIIFastPathOfCutMatchesGeneralPath(t *testing.T) {
	r, others := rand.New(rand.NewPCG(1, 2)), []rune("é\u0301\u200d\u20e3\ufe0f书ß ")
	for range 20_000 {
		text := make([]rune, r.IntN(12))
		for i := range text {
			if text[i] = r.Int32N(128); r.IntN(6) == 0 {
				text[i] = others[r.IntN(len(others))]
			}
		}
		if got, want := cut(string(text), nil), cut(string(text), new([]Span)); got != want {
			t.Fatalf("%q: %q, want %q", string(text), got, want)
		}
	}
}
