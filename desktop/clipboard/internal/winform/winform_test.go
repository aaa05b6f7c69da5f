package winform

import (
	"bytes"
	"image"
	"image/draw"
	"image/png"
	"math"
	"slices"
	"testing"
	"unicode/utf16"
)

// dib returns a bitmap of two pixels a row. rest follows the first 40 bytes of its header.
func dib(headBytes uint32, height int32, depth uint16, storage, colours uint32, rest string) []byte {
	b := make([]byte, infoBytes)
	for at, value := range map[int]uint32{0: headBytes, 4: 2, 8: uint32(height), 12: 1 | uint32(depth)<<16, 16: storage, 32: colours} {
		le.PutUint32(b[at:], value)
	}
	return slices.Concat(b, []byte(rest))
}

const (
	masks   = "\x00\x00\xff\x00\x00\xff\x00\x00\xff\x00\x00\x00"
	redBlue = "\xff\x00\x00\xff\x00\x00\xff\xff" // as NRGBA
	palette = "\x00\x00\xff\x00\xff\x00\x00\x00" // red, blue
)

var v5 = masks + "\x00\x00\x00\xff" + string(make([]byte, 68))

var bitmaps = map[string]struct {
	dib  []byte
	want string
}{
	"24 bits, from the bottom": {dib(40, 2, 24, 0, 0, "\x00\xff\x00\x01\x02\x03..\x00\x00\xff\xff\x00\x00.."), redBlue + "\x00\xff\x00\xff\x03\x02\x01\xff"},
	"24 bits, from the top":    {dib(40, -2, 24, 0, 0, "\x00\x00\xff\xff\x00\x00..\x00\xff\x00\x01\x02\x03.."), redBlue + "\x00\xff\x00\xff\x03\x02\x01\xff"},
	"32 bits without alpha":    {dib(40, 1, 32, 0, 0, "\x00\x00\xff\x07\xff\x00\x00\x00"), redBlue},
	"a screenshot":             {dib(40, 1, 32, 3, 0, masks+"\x00\x00\xff\x00\xff\x00\x00\x00"), redBlue},
	"alpha":                    {dib(124, 1, 32, 3, 0, v5+"\x00\x00\xff\x80\xff\x00\x00\xff"), "\xff\x00\x00\x80\x00\x00\xff\xff"},
	"alpha without masks":      {dib(124, 1, 32, 0, 0, v5+"\x00\x00\xff\x80\xff\x00\x00\xff"), "\xff\x00\x00\x80\x00\x00\xff\xff"},
	"alpha that is empty":      {dib(124, 1, 32, 3, 0, v5+"\x00\x00\xff\x00\xff\x00\x00\x00"), redBlue},
	"the masks twice":          {dib(124, 1, 32, 3, 0, v5+masks+"\x00\x00\xff\xff\xff\x00\x00\xff"), redBlue},
	"spare bytes":              {dib(124, 1, 32, 3, 0, v5+"\x00\x00\xff\xff\xff\x00\x00\xff................"), redBlue},
	"5-5-5":                    {dib(40, 1, 16, 0, 0, "\x00\x7c\x1f\x00"), redBlue},
	"5-6-5":                    {dib(40, 1, 16, 3, 0, "\x00\xf8\x00\x00\xe0\x07\x00\x00\x1f\x00\x00\x00\x00\xf8\x1f\x00"), redBlue},
	"8 bits":                   {dib(40, 1, 8, 0, 2, palette+"\x00\x01.."), redBlue},
	"4 bits":                   {dib(40, 1, 4, 0, 2, palette+"\x01..."), redBlue},
	"1 bit":                    {dib(40, 1, 1, 0, 0, palette+"\x40..."), redBlue},
	"a colour that is missing": {dib(40, 1, 8, 0, 2, palette+"\x00\x09.."), "\xff\x00\x00\xff\x00\x00\x00\xff"},
}

func TestBitmapsBecomePNGs(t *testing.T) {
	for name, c := range bitmaps {
		file, err := Picture(c.dib)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		p, err := png.Decode(bytes.NewReader(file))
		if err != nil {
			t.Fatal(err)
		}
		got := image.NewNRGBA(p.Bounds())
		if draw.Draw(got, got.Rect, p, image.Point{}, draw.Src); string(got.Pix) != c.want {
			t.Errorf("%s has the pixels %x, want %x", name, got.Pix, c.want)
		}
		if !bytes.Equal(TrimPNG(append(slices.Clone(file), 0, 0, 7)), file) {
			t.Errorf("%s keeps what follows it", name)
		}
	}
}

func TestABitmapThatIsCutOrClaimsTooMuchIsRefused(t *testing.T) {
	whole, pixels := bitmaps["alpha"].dib, "12345678"
	bad := [][]byte{
		dib(40, math.MaxInt32, 32, 0, 0, pixels), dib(40, math.MinInt32, 32, 0, 0, pixels), dib(40, 0, 32, 0, 0, pixels), dib(math.MaxUint32, 1, 32, 0, 0, pixels),
		dib(12, 1, 32, 0, 0, pixels), dib(40, 1, 7, 0, 1, pixels), dib(40, 1, 8, 1, 1, pixels), dib(40, 1, 8, 0, math.MaxUint32, pixels),
	}
	for n := range whole {
		bad = append(bad, whole[:n])
	}
	for _, b := range bad {
		if _, err := Picture(b); err == nil {
			t.Errorf("%x was read", b)
		}
	}
}

func FuzzABitmapIsRefusedOrBecomesAPNG(f *testing.F) {
	for _, c := range bitmaps {
		f.Add(c.dib)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		Paths(b)
		if file, err := Picture(b); err == nil {
			if _, err := png.DecodeConfig(bytes.NewReader(file)); err != nil {
				t.Error(err)
			}
		}
	})
}

func TestPathsParsesDropFilesListUpToDoubleNULTerminator(t *testing.T) {
	drop := []byte{0: 20, 16: 1, 19: 0}
	for _, unit := range utf16.Encode([]rune("C:\\maçã 🍎.png\x00D:\\b\x00\x00spare\x00")) {
		drop = le.AppendUint16(drop, unit)
	}
	want := []string{`C:\maçã 🍎.png`, `D:\b`}
	if got := Paths(drop); !slices.Equal(got, want) {
		t.Errorf("the paths are %q", got)
	}
	for n := range drop {
		if got := Paths(drop[:n]); !slices.Equal(got, want[:len(got)]) {
			t.Errorf("%d bytes have the paths %q", n, got)
		}
	}
}
