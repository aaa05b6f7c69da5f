package picture

import (
	"encoding/binary"
	"errors"
	"strings"
	"testing"
)

// Chunks of a WebP with one pixel.
const (
	lossyPixel    = "VP8 \x18\x00\x00\x00\x30\x01\x00\x9d\x01\x2a\x01\x00\x01\x00\x03\x00\x34\x25\xa4\x00\x03\x70\x00\xfe\xfb\x94\x00\x00"
	losslessPixel = "VP8L\x0d\x00\x00\x00\x2f\x00\x00\x00\x10\x07\x10\x11\x11\x88\x88\xfe\x07\x00" // transparent
)

func webpOf(chunks string) []byte {
	return append(binary.LittleEndian.AppendUint32([]byte("RIFF"), uint32(len("WEBP"+chunks))), "WEBP"+chunks...)
}

// canvas returns the extended header of a WebP with one pixel.
func canvas(flags string) string { return "VP8X\x0a\x00\x00\x00" + flags + strings.Repeat("\x00", 9) }

func TestAWebPKeepsItsTransparency(t *testing.T) {
	for chunks, want := range map[string]uint8{
		lossyPixel: 0xff, losslessPixel: 0,
		canvas("\x10") + "ALPH\x02\x00\x00\x00\x00\x80" + lossyPixel: 0x80,
	} {
		if p, err := Decode(webpOf(chunks), 10); err != nil || p.RGBAAt(0, 0).A != want {
			t.Errorf("%q: %v, %v, want the opacity %d", chunks, p, err, want)
		}
	}
}

func TestWebPWithHugeFrameIsRejectedDespiteSmallCanvas(t *testing.T) {
	huge := strings.Replace(lossyPixel, "\x01\x00\x01\x00", "\xff\x3f\xff\x3f", 1)
	for chunks, want := range map[string]error{
		huge: ErrTooLarge, canvas("\x00") + huge: ErrBroken, lossyPixel[:20]: ErrBroken,
	} {
		if _, err := Decode(webpOf(chunks), 10); !errors.Is(err, want) {
			t.Errorf("%q: %v, want %v", chunks, err, want)
		}
	}
}

func TestAnAnimatedWebPHasNoSize(t *testing.T) {
	if _, err := Size(webpOf(canvas("\x02") + "ANIM\x06\x00\x00\x00\x00\x00\x00\x00\x00\x00")); !errors.Is(err, ErrBroken) {
		t.Errorf("got %v, although Decode cannot read the picture", err)
	}
}
