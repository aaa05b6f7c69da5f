package invite

import (
	"bytes"
	"math/rand/v2"
	"mime/quotedprintable"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/ordering"
)

// broken returns a function that puts between after each width bytes of a link.
func broken(width int, between string) func(string) string {
	return func(link string) string {
		return string(bytes.Join(slices.Collect(slices.Chunk([]byte(link), width)), []byte(between)))
	}
}

func around(before, after string) func(string) string {
	return func(link string) string { return before + link + after }
}

func quotedPrintable(s string) string {
	var b strings.Builder
	w := quotedprintable.NewWriter(&b)
	w.Write([]byte(s))
	w.Close()
	return b.String()
}

func redirected(link string) string {
	return "https://links.example.org/?url=" + url.QueryEscape(link) + "&data=05%7C02"
}

var mistreatments = map[string]func(string) string{
	"quoted":                      broken(60, "\r\n> "),
	"quoted twice":                broken(7, "\n> > "),
	"quoted with initials":        broken(60, "\r\nAB> "),
	"quoted with names, twice":    broken(7, "\n > José> cd>> "),
	"brackets, a short last line": func(s string) string { return "<" + s[:len(s)-3] + "\n> " + s[len(s)-3:] + "> ok" },
	"quoted with bars":            broken(60, "\n| "),
	"quoted, pasted into a field": broken(60, " >> "),
	"quoted in HTML":              broken(60, "<br>\n&gt;&nbsp;"),
	"indented":                    broken(5, "\n\t    "),
	"zero-width spaces":           broken(1, "\u200b"),
	"joiners":                     broken(3, "\u200d\u2060\ufeff\ufe0f"),
	"soft hyphens":                broken(4, "\u00ad"),
	"hyphenated":                  broken(40, "-\n"),
	"no-break spaces":             broken(6, "\u00a0\u202f"),
	"bidi marks":                  broken(9, "\u200e\u202a\u2069"),
	"breaks of a page":            broken(10, "<wbr>&shy;&#8203;"),
	"soft breaks":                 broken(2, "=\r\n"),
	"soft breaks in a field":      broken(2, "= "),
	"lines of a shell":            broken(1, "\\\n"),
	"lines in JSON":               broken(60, `\r\n`),
	"quoted-printable":            func(s string) string { return quotedPrintable("Olá: " + broken(11, "\u200b")(s)) },
	"brackets":                    around("<", ">."),
	"quotes":                      around("«“'", "'”»,"),
	"among words":                 around("On Monday, Ana wrote:\n> 100% sure, use ", " and tell me\n> -- \n> Ana"),
	"Markdown":                    func(s string) string { return "[" + s + "](" + s + ")" },
	"Markdown, shortened":         func(s string) string { return "[" + s[:30] + "…](" + s + ")" },
	"capitalised":                 func(s string) string { return "T" + s[1:] + "!" },
	"typography":                  strings.NewReplacer("-", "\u2011", ":", "\uff1a").Replace,
	"percent-encoded":             func(s string) string { return url.QueryEscape(broken(60, "\r\n> ")(s)) },
	"redirected":                  redirected,
	"redirected twice and quoted": func(s string) string { return broken(13, "\n> ")(redirected(redirected(s))) },
}

func TestCodesSurviveMailAndWebPages(t *testing.T) {
	dice := rand.New(rand.NewPCG(29, 2))
	for range 5 {
		link, attach := sample(), sampleAttach()
		for i := range link.Secret {
			link.Secret[i], attach.Node.Device[i] = byte(dice.Uint32()), byte(dice.Uint32())
		}
		for name, mistreat := range mistreatments {
			if got, err := Parse(mistreat(link.String()), noon); err != nil || !reflect.DeepEqual(got, link) {
				t.Errorf("an invite, %s: %v", name, err)
			}
			if got, err := ParseAttachLinks(mistreat(attach.String()), noon); err != nil || !reflect.DeepEqual(got, []Attach{attach}) {
				t.Errorf("an attach link, %s: %d links, %v", name, len(got), err)
			}
			if got, err := ParseDevice(mistreat(Device(attach).String())); err != nil || !reflect.DeepEqual(got, Device(attach)) {
				t.Errorf("a link code, %s: %v", name, err)
			}
		}
	}
}

func TestTruncatedLinkIsRejectedUnderAnyReformatting(t *testing.T) {
	link, attach := sample().String(), sampleAttach().String()
	newer := write(scheme, ordering.Encoder{B: []byte{version + 1, 2, 3}})
	for name, mistreat := range mistreatments {
		_, cut := Parse(mistreat(link[:70]+link[71:]), noon)
		_, short := ParseAttachLinks(mistreat(attach[:len(attach)-9]), noon)
		for _, err := range []error{cut, short} {
			if chat.CodeOf(err) != chat.CodeInvalid || !strings.Contains(err.Error(), "mistyped or incomplete") {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
	if _, err := Parse("<"+newer+">, see you", noon); err == nil || !strings.Contains(err.Error(), "newer version") {
		t.Errorf("of a newer version: %v", err)
	}
}

func FuzzClean(f *testing.F) {
	for _, mistreat := range mistreatments {
		f.Add(mistreat(sampleAttach().String()))
	}
	f.Fuzz(func(t *testing.T, s string) {
		if got := clean(s); strings.ContainsFunc(got, func(r rune) bool { return plain(r) != r }) {
			t.Fatalf("%q is not clean", got)
		}
		if links, err := ParseAttachLinks(s, noon); (err == nil) != (len(links) > 0) {
			t.Fatalf("%d links, %v", len(links), err)
		}
	})
}
