package charset

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf8"

	"tertulia/chat"
	"tertulia/internal/text/charset/charsettest"
)

var le, be, spellings = charsettest.LE, charsettest.BE, charsettest.Spellings

func TestDecodeGivesSameTextForEveryEncoding(t *testing.T) {
	for _, text := range []string{
		"", "a", "\n", "hi\n", "é\n", "Łódź", "пароль", "пароль 1\nдва\n", "明天我们去图书馆\n", "一起\n", "上午好\nok\n", "🤣kkk\n",
		"พรุ่งนี้ไปตลาด\n", "a\ufffdb", "a\ufeffb\n", `{"text":"明天我们去图书馆看书明天我们去图书馆看书"}`, strings.Repeat("añ🤣", 9000) + "\nend",
	} {
		for _, in := range spellings(text) {
			if got, err := Decode([]byte(in)); got != text || err != nil {
				t.Errorf("Decode(%.60q) = %.60q, %v; want %.60q", in, got, err, text)
			}
		}
	}
}

func TestReaderDecodesRandomTextInAnyEncodingAndChunking(t *testing.T) {
	dice := rand.New(rand.NewPCG(29, 1))
	letters := []rune("ab {\"\t\n\néЖ上不一\ufffd🤣𐐀")
	for range 100 {
		text := []rune("ab")
		for range dice.IntN(40) {
			text = append(text, letters[dice.IntN(len(letters))])
		}
		want := string(text)
		for _, in := range spellings(want) {
			cut := dice.IntN(len(in))
			for _, source := range []io.Reader{
				iotest.OneByteReader(strings.NewReader(in)),
				iotest.DataErrReader(io.MultiReader(strings.NewReader(in[:cut]), strings.NewReader(in[cut:]))),
			} {
				if err := iotest.TestReader(NewReader(source), []byte(want)); err != nil {
					t.Fatalf("%q, cut at %d: %v", in, cut, err)
				}
			}
		}
	}
}

func TestConcatenatedFilesAreDecodedByTheirOwnBOMs(t *testing.T) {
	in := "zero\n\ufeffone\r\n" + le("\ufefftwo\r\n") + be("\ufeffthree\n") + "\ufefffour"
	if got, err := Decode([]byte(in)); got != "zero\none\ntwo\nthree\nfour" || err != nil {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestReaderReturnsValidPrefixThenEncodingError(t *testing.T) {
	for _, c := range []struct{ in, before, says string }{
		{"one\r\ncaf\xe9\r\nthree", "one\ncaf", "Line 2 is not UTF-8"},
		{"caf\xc3", "caf", "Line 1 is not UTF-8"},
		{"\xef", "", "Line 1 is not UTF-8"},
		{"a\xed\xa0\x80", "a", "Line 1 is not UTF-8"},
		{"abc\x00def\n", "abc", "Line 1 contains a NUL"},
		{"ok\n\x00bad\n", "ok\n", "Line 2 contains a NUL"},
		{le("\ufeffa\n\x00"), "a\n", "Line 2 contains a NUL"},
		{le("\ufeffa\n") + "\x00\xd8" + le("b"), "a\n", "Line 2 contains an incomplete Unicode character"},
		{be("ab") + "\xdc\x00", "ab", "Line 1 contains an incomplete Unicode character"},
		{le("ab") + "\x00\xd8", "ab", "Line 1 contains an incomplete Unicode character"},
		{le("\ufeffab") + "c", "ab", "odd number of bytes"},
		{"\xff\xfe\x00\x00a\x00\x00\x00", "", "UTF-32"},
		{"\x00\x00\xfe\xff\x00\x00\x00a", "", "UTF-32"},
		{"a\x00\x00\x00b\x00\x00\x00", "", "UTF-32"},
		{"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR", "", "Line 1 is not UTF-8"},
	} {
		r := NewReader(strings.NewReader(c.in))
		got, err := io.ReadAll(r)
		e, ok := errors.AsType[*chat.Error](err)
		if string(got) != c.before || !ok || e.Code != chat.CodeInvalid || !strings.Contains(e.Message, c.says) || e.Hint == "" {
			t.Errorf("%q gives %q, %v; want %q, %s", c.in, got, err, c.before, c.says)
		}
		if n, again := r.Read(make([]byte, 9)); n > 0 || !errors.Is(again, err) {
			t.Errorf("%q: the reader goes on after its error", c.in)
		}
	}
}

func TestTheErrorOfTheSourceIsPassedOn(t *testing.T) {
	got, err := io.ReadAll(NewReader(io.MultiReader(strings.NewReader("caf\xc3"), iotest.ErrReader(io.ErrClosedPipe))))
	if string(got) != "caf" || !errors.Is(err, io.ErrClosedPipe) {
		t.Errorf("got %q, %v", got, err)
	}
}

// silent is a pipe whose writer waits for an answer.
type silent struct{ t *testing.T }

func (s silent) Read([]byte) (int, error) {
	s.t.Error("the reader waits for more than a line")
	return 0, io.EOF
}

func TestALineIsDeliveredWithoutWaitingForMore(t *testing.T) {
	for _, line := range []string{"y\n", "é\n", "да\n"} {
		want := line
		for _, in := range spellings(line) {
			got := make([]byte, len(want))
			source := iotest.OneByteReader(io.MultiReader(strings.NewReader(in), silent{t}))
			if _, err := io.ReadFull(NewReader(source), got); string(got) != want || err != nil {
				t.Errorf("%q gives %q, %v", in, got, err)
			}
		}
	}
}

func TestLinesContinueAfterInvalidLine(t *testing.T) {
	lines := NewLines(strings.NewReader("first\r\ncaf\xe9 \xe9\r\n\n"+strings.Repeat("x", 3*bufferBytes)+"\xff\r\na\x00\n12345678\nlast\xc3"), 8)
	for _, want := range []struct{ begins, says string }{
		{"first", ""}, {"caf", "Line 2 is not UTF-8."}, {"", ""}, {"xxx", bufio.ErrTooLong.Error()},
		{"a", "Line 5 contains a NUL byte, so it is not valid text."}, {"12345678", ""}, {"last", "Line 7 is not UTF-8."}, {"", "EOF"},
	} {
		line, err := lines.Next()
		if !strings.HasPrefix(line, want.begins) || err == nil && (want.says != "" || line != want.begins) || err != nil && err.Error() != want.says {
			t.Errorf("got %.20q, %v; want %q", line, err, want)
		}
	}
}

func TestCheckJSONRejectsUnpairedSurrogateEscapes(t *testing.T) {
	for in, ok := range map[string]bool{
		`"\ud83e\udd23"`: true, `"\\ud800"`: true, `"\ufffd\u00e9\n"`: true, `"\`: true, `"\ud8`: true,
		`"\ud800"`: false, `"\uDC00\uD800"`: false, `"\\\ud83e\n"`: false, `"\ud83e\udd23\udd23"`: false, "\"\xe9\"": false,
	} {
		if err := CheckJSON([]byte(in)); (err == nil) != ok {
			t.Errorf("CheckJSON(%s) = %v", in, err)
		}
	}
}

func FuzzDecode(f *testing.F) {
	for _, in := range append(spellings("a\r\né🤣\r"), "caf\xe9", `"\ud83e\udd23"`) {
		f.Add([]byte(in))
	}
	f.Fuzz(func(t *testing.T, in []byte) {
		text, err := Decode(in)
		if err != nil && chat.CodeOf(err) != chat.CodeInvalid || !utf8.ValidString(text) || strings.ContainsAny(text, "\r\x00") {
			t.Fatalf("got %q, %v", text, err)
		}
		if streamed, failure := io.ReadAll(NewReader(bytes.NewReader(in))); (err == nil) != (failure == nil) || err == nil && string(streamed) != text {
			t.Fatalf("the reader gives %q, %v; Decode gives %q, %v", streamed, failure, text, err)
		}
		if strings.ContainsRune(text, utf8.RuneError) && bytes.IndexByte(in, 0xfd) < 0 && bytes.IndexByte(in, 0xbd) < 0 {
			t.Fatalf("%q has a replacement sign", text)
		}
		var s string
		written := bytes.Contains(bytes.ToLower(in), []byte("fffd")) || bytes.Contains(in, []byte("\ufffd"))
		if CheckJSON(in) == nil && json.Unmarshal(in, &s) == nil && strings.ContainsRune(s, utf8.RuneError) && !written {
			t.Fatalf("CheckJSON lets %q pass", in)
		}
	})
}
