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

// boms lists the byte order marks. A mark must come before any mark that is its prefix.
var boms = []struct {
	bytes    string
	encoding encoding
}{
	{"\xef\xbb\xbf", utf8Text},
	{"\xff\xfe\x00\x00", utf32Text},
	{"\xff\xfe", utf16LE},
	{"\xfe\xff", utf16BE},
}

// detectBOM returns the encoding and size of the BOM at the start of b, or a size of 0. undecided is true if more
// bytes could change the result.
func detectBOM(b []byte) (e encoding, size int, undecided bool) {
	head := string(b[:min(len(b), 4)])
	for _, m := range boms {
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
	switch {
	case beginsWithUTF8Line(sample):
		return utf8Text
	case beginsLikeUTF32(sample):
		return utf32Text
	}
	littleEndian := scoreUTF16(sample, 0, 1)
	bigEndian := scoreUTF16(sample, 1, 0)
	switch {
	case bigEndian > littleEndian:
		return utf16BE
	case littleEndian > 0:
		return utf16LE
	}
	return utf8Text
}

// beginsWithUTF8Line reports whether the first line of sample is clearly UTF-8. In UTF-16, the LF would have a NUL
// byte before or after it.
func beginsWithUTF8Line(sample []byte) bool {
	const minBytes = 4
	line, rest, _ := bytes.Cut(sample, []byte("\n"))
	hasNUL := bytes.IndexByte(line, 0) >= 0 || bytes.HasPrefix(rest, []byte{0})
	return len(line) >= minBytes && !hasNUL && isPlain(line)
}

// beginsLikeUTF32 reports whether the first four bytes of sample look like one UTF-32 character.
func beginsLikeUTF32(sample []byte) bool {
	if len(sample) < 4 {
		return false
	}
	littleEndian := sample[1] < ' ' && string(sample[2:4]) == "\x00\x00"
	bigEndian := string(sample[:2]) == "\x00\x00"
	return littleEndian || bigEndian
}

// scoreUTF16 scores the sample as UTF-16, with each code unit's bytes at the offsets lowAt and highAt. It returns 0
// if the sample is more likely something else.
func scoreUTF16(sample []byte, lowAt, highAt int) int {
	var letters, lineEnds, nuls int
	leading := 0 // letters and line endings before the first other unit
	units := len(sample) / 2
	for i := range units {
		low, high := sample[2*i+lowAt], sample[2*i+highAt]
		switch {
		case high == 0 && low == 0:
			nuls++
		case high == 0 && (low == '\r' || low == '\n'):
			lineEnds++
		case isTypicalUTF16(low, high):
			letters++
		}
		if letters+lineEnds == i+1 {
			leading++
		}
	}
	beginsAsText := leading >= 2
	mostlyText := 2*(letters+lineEnds) > units
	// Text in other scripts can be recognized only by its line endings. A single one counts if the sample is no UTF-8.
	enoughLineEnds := lineEnds > 1 || (lineEnds == 1 && !isPlain(sample))
	hasTextLines := nuls == 0 && enoughLineEnds
	if !beginsAsText && !mostlyText && !hasTextLines {
		return 0
	}
	return letters + units*(min(leading, 2)+3*lineEnds) // line endings weigh most, then the first units
}

// isTypicalUTF16 reports whether a code unit is a printable character whose high byte would be unusual in UTF-8 text.
func isTypicalUTF16(low, high byte) bool {
	switch high {
	case 0x00: // ASCII and Latin-1
		return low >= ' ' || low == '\t'
	case 0x01, 0x02, 0x03, 0x04, 0x05, 0x06: // Latin to Arabic
		return true
	case 0x0e, 0x10: // Thai, Georgian
		return true
	}
	return false
}

// isPlain reports whether b is valid UTF-8 without unusual control characters. NUL bytes are ignored.
func isPlain(b []byte) bool {
	return utf8.Valid(b) && !bytes.ContainsFunc(b, func(r rune) bool {
		return r < ' ' && !strings.ContainsRune("\x00\t\n\r\x1b", r)
	})
}
