package terminal

import (
	"io"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/internal/text/charset/charsettest"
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

func TestInputIsDecodedFromEverySupportedEncoding(t *testing.T) {
	for text, jsonMode := range map[string]bool{"hello\n\nolá 🤣\n": false, `{"text":"hello"}` + "\n" + `{"text":"olá \ud83e\udd23"}` + "\n": true} {
		for _, in := range charsettest.Spellings(text) {
			if got := linesOf(t, in, jsonMode); !slices.Equal(got, []string{"hello", "olá 🤣"}) {
				t.Errorf("%q gives %q", in, got)
			}
		}
	}
}

func TestInvalidUnicodeLineIsReportedAndOtherLinesAreSent(t *testing.T) {
	in := "\ufeff{\"text\":\"one\"}\r\n{\"text\":\"caf\xe9\"}\r\n" + `{"text":"\ud800","client_id":"c3"}` + "\r\na\x00b\n\ufeff{\"text\":\"two \ufffd\"}"
	want := []string{
		"one",
		"! Line 2 is not UTF-8. The line was not sent.",
		`c3! The escape sequence \ud800 is an incomplete Unicode character (a lone surrogate). The line was not sent.`,
		"! Line 4 contains a NUL byte, so it is not valid text. The line was not sent.",
		"two \ufffd",
	}
	if got := linesOf(t, in, true); !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

func TestAnObjectOnSeveralLinesIsSentWholeOrNotAtAll(t *testing.T) {
	const broken, rest = "! A line that begins with { is not valid JSON and was not sent.", "! A line was not sent, because it is part of a rejected JSON object."
	const list = "! The line was not sent, because JSON arrays are not supported."
	long := `"a":"` + strings.Repeat("x", maxLineBytes/2) + `",` + "\n"
	for in, want := range map[string][]string{
		"{\r\n    \"text\":  \"pretty\"\r\n}\r\n{\n\"text\": \"a } \\\" {\"\n}\n \"plain\"": {"pretty", `a } " {`, ` "plain"`},
		"{\n \"x\": [\n  {\n  },\n  1\n ],\n\n \"text\": \"deep\" }\n}":                     {"deep", "}"},
		"[\r\n  {\r\n    \"text\": \"a\"\r\n  }\r\n]\r\n[{\"text\":\"b\"}]\n[ci] ok\n[":     {list, list, "[ci] ok", "["},
		"{\n  text: 'a'\n  \"b\" 1\n}\nnext":                                                {broken, "next"},
		"{\"text\": \"a\",\n \"client_id\": \"b\"\n}\nnext":                                 {broken, rest, rest, "next"},
		"{\"text\":\n{\"text\":\"good\"}\n{broken\n  \"Hi\", she said":                      {broken, "good", broken, `  "Hi", she said`},
		"{\n{\"text\":\"good\"}\n{\nplain\n{":                                               {broken, "good", broken, "plain", broken},
		"{\n\"text\": \"caf\xe9\"\n}\nnext":                                                 {"! Line 2 is not UTF-8. The line was not sent.", rest, "next"},
		"{\n" + long + long + "\"text\":\"a\"}\nnext":                                       {broken, rest, rest, "next"},
	} {
		synctest.Test(t, func(t *testing.T) {
			if got := linesOf(t, in, true); !slices.Equal(got, want) {
				t.Errorf("%.80q gives %.80q", in, got)
			}
		})
	}
	if got := linesOf(t, "{\n}", false); !slices.Equal(got, []string{"{", "}"}) {
		t.Errorf("without JSON it gives %q", got)
	}
}

func TestMalformedJSONLineIsRejectedWithoutWaitingForEOF(t *testing.T) {
	for line, wait := range map[string]time.Duration{`{"text":"a"`: 0, `{"text":`: 0, "{": objectPause} {
		synctest.Test(t, func(t *testing.T) {
			r, w := io.Pipe()
			defer w.Close()
			lines, begun := make(chan input), time.Now()
			go readLines(t.Context(), r, true, lines)
			io.WriteString(w, line+"\n")
			if in := <-lines; in.problem == nil || time.Since(begun) != wait {
				t.Errorf("%s gives %v after %s", line, in, time.Since(begun))
			}
		})
	}
}
