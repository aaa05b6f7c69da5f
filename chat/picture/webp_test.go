package picture

import (
	"errors"
	"strings"
	"testing"
)

func TestAWebPIsJudgedByItsFrame(t *testing.T) {
	const head = "RIFF\x36\x00\x00\x00WEBPVP8X\x0a\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00" // of one pixel
	const frame = "VP8 \x18\x00\x00\x00\x30\x01\x00\x9d\x01\x2a\x01\x00\x01\x00\x03\x00\x34\x25\xa4\x00\x03\x70\x00\xfe\xfb\x94\x00\x00"
	for chunk, want := range map[string]error{
		frame: nil, frame[:20]: ErrBroken,
		strings.Replace(frame, "\x01\x00\x01\x00", "\xff\x3f\xff\x3f", 1): ErrTooLarge,
	} {
		if _, err := Decode([]byte(head+chunk), 10); !errors.Is(err, want) {
			t.Errorf("%q: %v, want %v", chunk, err, want)
		}
	}
}
