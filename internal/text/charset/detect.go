package charset

import (
	"bytes"
	"strings"
	"unicode/utf8"
)

type encoding int

const (
	unknown encoding = iota
	utf8Text
	utf16LE
	utf16BE
	utf32Text
)

// sampleBytes is the maximum number of bytes used to guess the encoding.
const sampleBytes = 1 << 10

// marks lists the byte order marks. A mark must come before any mark that is its prefix.
var marks = []struct {
	bytes    string
	encoding encoding
}{
	{"\xef\xbb\xbf", utf8Text},
	{"\xff\xfe\x00\x00", utf32Text},
	{"\xff\xfe", utf16LE},
	{"\xfe\xff", utf16BE},
}

// mark returns the encoding and size of the BOM at the start of b, or a size of 0. undecided is true if more
// bytes could change the result.
func mark(b []byte) (e encoding, size int, undecided bool) {
	head := string(b[:min(len(b), 4)])
	for _, m := range marks {
		if strings.HasPrefix(head, m.bytes) {
			return m.encoding, len(m.bytes), undecided
		}
		undecided = undecided || strings.HasPrefix(m.bytes, head)
	}
	return unknown, 0, undecided
}

// guess returns the likely encoding of text without a BOM. It recognizes UTF-16 by its high bytes, which for
// most alphabets are control characters that do not occur in UTF-8 text.
func guess(sample []byte) encoding {
	first, rest, _ := bytes.Cut(sample, []byte("\n"))
	switch {
	case len(first) >= 4 && isPlain(first) && bytes.IndexByte(first, 0) < 0 && !bytes.HasPrefix(rest, []byte{0}):
		return utf8Text
	case len(sample) >= 4 && (string(sample[2:4]) == "\x00\x00" && sample[1] < ' ' || string(sample[:2]) == "\x00\x00"):
		return utf32Text
	}
	le, be := evidence(sample, 0, 1), evidence(sample, 1, 0)
	switch {
	case be > le:
		return utf16BE
	case le > 0:
		return utf16LE
	}
	return utf8Text
}

// evidence scores the sample as UTF-16, with each code unit's bytes at the offsets low and high. It returns 0
// if the sample is more likely something else.
func evidence(sample []byte, low, high int) int {
	var leading, letters, ends, nuls int
	units := len(sample) / 2
	for i := range units {
		l, h := sample[2*i+low], sample[2*i+high]
		switch {
		case h == 0 && l == 0:
			nuls++
		case h == 0 && (l == '\r' || l == '\n'):
			ends++
		case h == 0 && (l >= ' ' || l == '\t'), h >= 1 && h <= 6, h == 0x0e, h == 0x10: // Latin to Arabic, Thai, Georgian
			letters++
		}
		if letters+ends == i+1 {
			leading++
		}
	}
	// Text in other scripts can be recognized only by its line endings.
	byEnds := nuls == 0 && (ends > 1 || ends == 1 && !isPlain(sample))
	if leading >= 2 || 2*(letters+ends) > units || byEnds {
		return letters + units*(min(leading, 2)+3*ends) // line endings weigh most, then the first units
	}
	return 0
}

// isPlain reports whether b is valid UTF-8 without unusual control characters. NUL bytes are ignored.
func isPlain(b []byte) bool {
	return utf8.Valid(b) && !bytes.ContainsFunc(b, func(r rune) bool {
		return r < ' ' && !strings.ContainsRune("\x00\t\n\r\x1b", r)
	})
}
