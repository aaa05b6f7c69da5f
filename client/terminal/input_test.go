package terminal

import (
	"slices"
	"strings"
	"testing"

	"tertulia/internal/charset/charsettest"
)

// linesOf returns the texts in an input, or what is wrong in their place.
func linesOf(t *testing.T, in string, jsonMode bool) (got []string) {
	lines := make(chan input)
	go readLines(t.Context(), strings.NewReader(in), jsonMode, lines)
	for line := range lines {
		if line.problem != nil {
			line.text = line.clientID + "! " + line.problem.Message
		}
		got = append(got, line.text)
	}
	return got
}

func TestInputIsReadInEverySpelling(t *testing.T) {
	for text, jsonMode := range map[string]bool{"hello\n\nolá 🤣\n": false, `{"text":"hello"}` + "\n" + `{"text":"olá \ud83e\udd23"}` + "\n": true} {
		for _, in := range charsettest.Spellings(text) {
			if got := linesOf(t, in, jsonMode); !slices.Equal(got, []string{"hello", "olá 🤣"}) {
				t.Errorf("%q gives %q", in, got)
			}
		}
	}
}

func TestALineThatIsNotUnicodeIsNamedAndTheOthersGoOut(t *testing.T) {
	in := "\ufeff{\"text\":\"one\"}\r\n{\"text\":\"caf\xe9\"}\r\n" + `{"text":"\ud800","client_id":"c3"}` + "\r\na\x00b\n\ufeff{\"text\":\"two \ufffd\"}"
	want := []string{
		"one",
		"! Line 2 is not UTF-8. The line was not sent.",
		`c3! The escape \ud800 is half of a character (a lone surrogate). The line was not sent.`,
		"! Line 4 has a NUL byte, so it is not text. The line was not sent.",
		"two \ufffd",
	}
	if got := linesOf(t, in, true); !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}
