package ordering

import (
	"bytes"
	"strings"
	"testing"
)

func TestPictureIsEncodedAfterOlderFieldsAndRoundTrips(t *testing.T) {
	plain := File{Name: "sea.png", Type: "image/png", Size: 9}
	file := plain
	file.Picture = Picture{Width: 3, Height: 4, Blur: "00TI:j", Album: [8]byte{7}}
	const tail = "\x00\x00\x00\x03\x00\x00\x00\x04\x00\x00\x00\x0600TI:j\x07\x00\x00\x00\x00\x00\x00\x00"
	b := Payload{Name: "Ana", File: &file, Later: []byte("more")}.Encode()
	if earlier := (Payload{Name: "Ana", File: &plain, Later: []byte(tail + "more")}).Encode(); !bytes.Equal(b, earlier) {
		t.Errorf("it is encoded as %q, want %q", b, earlier)
	}
	if p, err := DecodePayload(b); err != nil || *p.File != file || string(p.Later) != "more" {
		t.Errorf("it came back as %+v, %v", p, err)
	}
	for _, want := range []File{plain, file} {
		if got, err := DecodeFile(want.Encode()); err != nil || *got != want {
			t.Errorf("%+v is stored as %+v, %v", want, got, err)
		}
	}
}

func TestAMessageWithAMalformedPictureIsReadAndKeepsItsBytes(t *testing.T) {
	var long Encoder
	long.picture(Picture{Width: 1, Height: 1, Blur: strings.Repeat("0", MaxBlur+1)})
	for _, later := range [][]byte{{1}, long.B, long.B[:20], make([]byte, 20), bytes.Repeat([]byte{0xff}, 40)} {
		b := Payload{Name: "Ana", File: &File{}, Later: later}.Encode()
		if p, err := DecodePayload(b); err != nil || p.File.Picture != (Picture{}) || !bytes.Equal(p.Encode(), b) {
			t.Errorf("with %x it came back as %+v, %v", later, p, err)
		}
	}
}

func TestTheLongestMessageWithAPictureFitsIntoABody(t *testing.T) {
	const sealing = 64 // bytes
	x := func(n int) string { return strings.Repeat("x", n) }
	file := &File{Name: x(MaxFileName), Type: x(MaxFileType), Picture: Picture{Blur: x(MaxBlur)}}
	if n := len(Payload{Name: x(MaxName), ReplyTo: &EntryID{}, Text: x(MaxText), File: file}.Encode()); n+sealing > MaxBody {
		t.Errorf("it has %d bytes", n)
	}
}
